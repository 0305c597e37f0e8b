//! Random faults and requests, in the notation of `do=`.

use faultline_lab_kit::settings::setting::Config;
use faultline_model::partitioning::store::node_name;
use faultline_model::units::prng::SimRng;
use rand::RngExt;
use rand::seq::SliceRandom;

use super::generate::{pick, set};

/// Returns the number of servers that a lab's settings ask for.
pub fn n_servers(lab: &str, is_live: bool, value: &dyn Fn(&str) -> String) -> u8 {
    let count = |key| value(key).parse::<u8>().expect("a count");
    match (lab, is_live) {
        ("quorum", true) if value("hints") == "off" => count("n"),
        ("quorum", _) => count("n") + count("spares"),
        ("single_leader", _) => count("followers") + 1,
        ("multi_leader", true) => 2,
        ("multi_leader", false) => count("sites") * (count("followers") + 1),
        ("cap", false) => count("nodes"),
        ("membership", true) if value("watch") == "monitor" => 3,
        ("cap" | "families", _) => 3,
        _ => count("servers"),
    }
}

/// Returns no fault, a blackout of most servers, or a few faults and repairs. A finite run gets requests too.
pub fn steps(n_servers: u8, length_ms: u32, is_live: bool, rng: &mut SimRng) -> String {
    let mut steps = Vec::new();
    match rng.random_range(0..4) {
        0 => {}
        1 => {
            let at = pick(&[0, length_ms / 5], rng);
            steps
                .extend((0..n_servers).filter(|_| rng.random_bool(0.8)).map(|server| (at, format!("crash r{server}"))));
        }
        _ => {
            for _ in 0..rng.random_range(1..=4) {
                let (fault, repair) = fault_and_repair(n_servers, rng);
                let at = rng.random_range(0..length_ms / 2);
                steps.push((at, fault));
                if rng.random_bool(0.6) {
                    steps.push((at + rng.random_range(1..length_ms / 2), repair));
                }
            }
        }
    }
    if !is_live {
        let gap = pick(&[5, length_ms / 8], rng);
        steps.extend((0..8).map(|nth| (1 + nth * gap, request(nth + 1, rng))));
    }
    steps.sort_by_key(|(at, _)| *at);
    steps.iter().map(|(at, action)| format!("{at} {action}")).collect::<Vec<_>>().join(";")
}

fn request(value: u32, rng: &mut SimRng) -> String {
    let client = rng.random_range(0..2);
    if rng.random_bool(0.5) { format!("write c{client} x={value}") } else { format!("read c{client} x") }
}

pub fn fault_and_repair(n_servers: u8, rng: &mut SimRng) -> (String, String) {
    let server = rng.random_range(0..n_servers);
    let mut ends: Vec<String> = (0..n_servers).map(|it| format!("r{it}")).chain(["c0".into(), "c1".into()]).collect();
    ends.shuffle(rng);
    let (left, right) = ends.split_at(rng.random_range(1..ends.len()));
    let links = match rng.random_range(0..9) {
        0..3 => return (format!("crash r{server}"), format!("restart r{server}")),
        3 => return (format!("slow r{server} {}", pick(&[5, 15, 40], rng)), format!("slow r{server} 0")),
        4 => return (format!("skew r{server} {}", pick(&[-50, 5_000], rng)), format!("skew r{server} 0")),
        5 => format!("{} > {}", left[0], right[0]),
        6 => format!("{} | {}", left[0], right[0]),
        _ => format!("{} | {}", left.join(" "), right.join(" ")),
    };
    (format!("partition {links}"), format!("heal {links}"))
}

/// Gives the store timed events, of which it keeps those that its topology allows.
pub fn add_store_events<C: Config>(config: &mut C, rng: &mut SimRng) {
    let mut events = String::new();
    set(config, "do", &events).expect("no event is valid");
    for _ in 0..pick(&[0, 3, 8], rng) {
        let region = pick(&["eu", "us", "asia"], rng);
        let node = node_name(rng.random_range(0..10)).to_owned();
        let zone = format!("{region}{}", rng.random_range(1..=3));
        let part = pick(&[node.as_str(), &node, &zone, region], rng);
        let from = rng.random_range(0..900);
        let until = from + rng.random_range(1..600);
        let more = match rng.random_range(0..6) {
            0 => format!("{from} cut {region};{until} heal {region}"),
            1 => format!("{from} join {region}:{}", rng.random_range(0..360)),
            2 => format!("{from} follow likes;{until} follow cart"),
            _ => format!("{from} crash {part};{until} restart {part}"),
        };
        let all = if events.is_empty() { more } else { format!("{events};{more}") };
        if set(config, "do", &all).is_ok() {
            events = all;
        }
    }
    set(config, "at", "2s").expect("the playhead is valid");
}
