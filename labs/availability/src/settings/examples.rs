//! The systems in the Examples menu.

use faultline_lab_kit::page_state::scene;
use faultline_platform::query::value_of;

use super::AvailabilityConfig;

/// A system from a textbook or a certification exam.
pub struct Example {
    pub title: &'static str,
    /// The scene, not URL-encoded.
    pub query: &'static str,
    /// Replaces the text of Play mode while the diagram is unchanged.
    pub text: &'static str,
}

pub static EXAMPLES: [Example; 9] = [
    Example {
        title: "Composite SLA of a web app",
        query: "d=app 99.95% > (database 99.99% | queue 99.9%)&month=30d",
        text: "The app needs its database, or else a queue that holds the work. Their SLAs combine into a [composite SLA](term:composite-sla).",
    },
    Example {
        title: "Two regions",
        query: "d=router 99.99% > (app1 99.9% > db1 99.5% | app2 99.9% > db2 99.5%)&month=30d",
        text: "Either region can serve Ana, but every request passes through one router. It now causes most of the downtime.",
    },
    Example {
        title: "Failure rates in series",
        query: "d=a rate 0.0002/h > b rate 0.0005/h > c rate 0.0001/h&t=150h",
        text: "In series, [failure rates](term:failure-rate) add up. Without repair, the system’s [MTTF](term:mttf) is one divided by their sum.",
    },
    Example {
        title: "Triple modular redundancy",
        query: "d=2 of 3 module mttf 1000h mttr 10h&t=200h",
        text: "With [TMR](term:tmr), a voter follows two of three modules. Drag the mission time: on a long mission, three are worse than one.",
    },
    Example {
        title: "Cold standby",
        query: "d=standby 3 unit mttf 1000h mttr 10h&t=800h",
        text: "In [cold standby](term:cold-standby), a spare does not age until it takes over. Each spare adds a whole lifetime.",
    },
    Example {
        title: "Bridge",
        query: "d=bridge (a 90% | b 90% | c 90% | d 90% | e 90%)&mttr=24h",
        text: "A [bridge](term:bridge) is neither series nor parallel. The working splits it into two cases: e works, or e has failed.",
    },
    Example {
        title: "RAID 5 with four disks",
        query: "d=3 of 4 disk mttf 100000h mttr 24h",
        text: "RAID 5 survives the loss of any one disk. Switch repair off to see how much it depends on replacing that disk.",
    },
    Example {
        title: "A log of outages",
        query: "d=server down 1h, 2h, 5h in 200h&target=99&solve=server",
        text: "Divide the uptime by the number of outages to estimate the [MTTF](term:mttf). The downtime gives the MTTR in the same way.",
    },
    Example {
        title: "A fleet of disks",
        query: "d=disk mttf 1000000h&month=30d&fleet=10000",
        text: "One disk rarely fails, but [failure rates](term:failure-rate) add up. Among 10,000 disks, one fails about every four days.",
    },
];

impl Example {
    pub fn scene(&self) -> AvailabilityConfig {
        scene::parse(self.query)
    }
}

/// Returns the example whose diagram is on screen.
pub fn current_example(config: &AvailabilityConfig) -> Option<&'static Example> {
    let diagram = config.diagram.to_string();
    EXAMPLES.iter().find(|example| value_of(example.query, "d") == Some(&diagram))
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;
    use faultline_platform::content::{TextBundle, split_terms};
    use faultline_platform::query::encode_query;

    use super::*;

    #[test]
    fn every_example_is_valid_is_recognised_and_links_known_terms() {
        let glossary = TextBundle::Glossary.texts().expect("the glossary is embedded");
        for example in &EXAMPLES {
            assert_eq!(AvailabilityConfig::from_query(&encode_query(example.query)).1, []);
            assert_eq!(current_example(&example.scene()).map(|it| it.title), Some(example.title));
            for id in split_terms(example.text).filter_map(|(_, id)| id) {
                assert!(glossary.terms.iter().any(|term| term.id == id), "{id}");
            }
        }
    }
}
