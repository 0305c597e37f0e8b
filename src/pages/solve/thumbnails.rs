//! The small pictures on the cards of the list.

use faultline_lab_kit::solve::drawing::{chip, rift};
use faultline_viz::shapes::{circle, path, text};
use yew::prelude::*;

const SQUARE: [i32; 2] = [18, 19];

/// Draws the picture of the kind with this id.
pub fn thumbnail(id: &str) -> Html {
    let parts = match id {
        "availability" => vec![
            line("pen", "M4 42H56M112 42H106M56 26V58H106V26Z"),
            chip("", [29, 42], [38, 19], "99 %"),
            chip("", [81, 26], [38, 19], "95 %"),
            chip("", [81, 58], [38, 19], "95 %"),
        ],
        "downtime" => vec![
            line("pen", "M8 34H54V56H72V34H108"),
            line("red", "M54 56H72"),
            text("blue", [31, 26], 13, "up"),
            text("red", [63, 73], 13, "down"),
        ],
        "reliability" => vec![
            line("ink", "M16 12V70H106"),
            line("pen", "M16 18Q44 60 104 63"),
            line("dashed", "M54 70V50H16"),
            circle("pen", [54, 50], 4),
            text("blue", [80, 36], 14, "R(t)"),
        ],
        "quorums" => vec![
            chip("lit", [58, 42], [23, 54], ""),
            chips("pen", [16, 30], "WWW"),
            chips("hole", [79, 30], "  "),
            chips("hole", [16, 54], "  "),
            chips("pencil", [58, 54], "RRR"),
        ],
        "votes" => vec![rift([67, 10], 60), voter(18, "A", 3), voter(42, "B", 1), voter(95, "C", 2)],
        "levels" => vec![
            chip("hole", [31, 42], [48, 54], ""),
            chip("hole", [85, 42], [48, 54], ""),
            chips("pen", [20, 31], "AB"),
            chips("pen", [31, 54], "C"),
            chips("pen", [75, 31], "D"),
            chips("", [96, 31], "E"),
            text("red", [85, 61], 24, "×"),
        ],
        "ring" => vec![
            line("arc", "M58 13A29 29 0 0 1 83 56"),
            circle("rim", [58, 42], 29),
            chips("", [58, 13], "A"),
            chips("", [83, 56], "B"),
            chips("", [33, 56], "C"),
            circle("pen", [82, 26], 4),
        ],
        "mod-n" => {
            vec![
                chips("", [26, 20], "012"),
                chips("", [26, 64], "0123"),
                line("pen", "M26 32 89 52M47 32 26 52M68 32 47 52"),
            ]
        }
        "queue" => vec![
            line("ink", "M8 28H72V56H8M72 42H112"),
            [26, 43, 60].map(|x| chip("pencil", [x, 42], [12, 18], "")).into_iter().collect(),
            circle("port", [92, 42], 14),
            chip("pen", [92, 42], [11, 15], ""),
        ],
        "history" => {
            vec![
                line("thin", "M6 28H110M6 57H110"),
                chip("pen", [33, 28], [44, 19], "W(x)1"),
                chip("pencil", [83, 57], [44, 19], "R(x)0"),
            ]
        }
        "clocks" => vec![
            line("thin", "M6 28H110M6 57H110"),
            line("pen", "M40 28 74 57"),
            event([16, 28], 19, "1"),
            event([40, 28], 19, "2"),
            event([24, 57], 76, "1"),
            event([74, 57], 76, "3"),
        ],
        _ => vec![
            chips("", [26, 20], "11"),
            chips("pen", [68, 20], "23"),
            chips("", [26, 42], "11"),
            chips("pen", [68, 42], "2"),
            chips("", [26, 64], "111"),
        ],
    };
    html! { <svg class="people-picture drawing" viewBox="0 0 116 84" aria-hidden="true">{ for parts }</svg> }
}

fn line(class: &'static str, data: &str) -> Html {
    path(class, data.to_owned())
}

/// Draws a square for each character, from left to right.
fn chips(class: &'static str, [left, y]: [i32; 2], labels: &str) -> Html {
    (0..).zip(labels.chars()).map(|(nth, label)| chip(class, [left + nth * 21, y], SQUARE, label)).collect()
}

fn voter(x: i32, name: &str, n_votes: i32) -> Html {
    html! { <>{ chips("", [x, 54], name) }{ for (1..=n_votes).map(|nth| circle("pen", [x, 46 - nth * 10], 4)) }</> }
}

fn event([x, y]: [i32; 2], label_y: i32, timestamp: &'static str) -> Html {
    html! { <>{ circle("port", [x, y], 4) }{ text("blue", [x, label_y], 13, timestamp) }</> }
}
