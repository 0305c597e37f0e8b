//! The text of an example: its caption, its text alternative and its report.

use faultline_model::units::tick::Tick;
use faultline_platform::format::{pluralise, with_percent_sign};

use super::example::ExampleRun;

const UNFINISHED: &str = "Each row is a request. It arrives, waits if no server is free, and is then served.";

/// Formats a time in whole milliseconds.
pub fn whole_ms(time: Tick) -> String {
    format!("{} ms", rounded_ms(time))
}

pub fn rounded_ms(time: Tick) -> u64 {
    (time.0 + Tick::MILLISECOND.0 / 2) / Tick::MILLISECOND.0
}

/// Names a request within a sentence.
pub fn request_name(example: &ExampleRun, index: usize) -> String {
    if index == example.ana() { "Ana’s request".to_owned() } else { format!("request {}", index + 1) }
}

/// Says how many requests waited, once the example has played to its end.
pub fn caption(example: &ExampleRun, now: Tick) -> String {
    if now < example.end() {
        return UNFINISHED.to_owned();
    }
    let waited = match example.n_waited() {
        0 => "No request had to wait.".to_owned(),
        n => format!("{n} of {} requests had to wait.", example.requests.len()),
    };
    let overload = if example.utilisation_percent() > 100 { " Work arrives faster than it can be done." } else { "" };
    waited + overload
}

/// Describes the picture for screen readers.
pub fn description(example: &ExampleRun, now: Tick) -> String {
    let arrivals: Vec<String> = example.requests.iter().map(|request| whole_ms(request.arrived)).collect();
    let setting = format!(
        "Requests arrive at {}. With {}, the utilisation is {}.",
        arrivals.join(", "),
        pluralise(example.n_servers.into(), "server"),
        with_percent_sign(example.utilisation_percent()),
    );
    if now < example.end() {
        return setting;
    }
    let [mean, ana] = [example.mean_wait(), example.anas_wait()].map(whole_ms);
    format!("{setting} {} The mean wait is {mean}, and Ana waits {ana}.", caption(example, now))
}

/// Formats the outcome as plain text.
pub fn report(example: &ExampleRun) -> String {
    let count = example.requests.len();
    let servers = pluralise(example.n_servers.into(), "server");
    let mut lines =
        vec![format!("{servers}, {} % busy; {count} requests in one second", example.utilisation_percent())];
    for (number, request) in (1..).zip(&example.requests) {
        let [arrived, wait, service] = [request.arrived, request.wait(), request.done - request.began].map(whole_ms);
        lines.push(format!("Request {number}: arrives at {arrived}, waits {wait}, is served for {service}"));
    }
    lines.push(format!("Requests that wait: {} of {count}", example.n_waited()));
    lines.push(format!("Mean wait: {}", whole_ms(example.mean_wait())));
    lines.push(format!("Ana’s wait: {}", whole_ms(example.anas_wait())));
    lines.join("\n") + "\n"
}
