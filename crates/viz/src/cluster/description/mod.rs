//! The cluster picture in plain sentences. They are made from the frame that is drawn, so they hide what it hides.

mod clients;
mod network;
mod servers;

use faultline_model::units::tick::Tick;
use faultline_platform::format::join_words;

use super::canvas::{Canvas, SystemFrame};
use super::labels::{Anchor, Label};
use super::layout::PictureStyle;
use super::view_model::{Panel, Participant, QuorumKind};

/// Describes one system, with whatever the lab's overlay adds to it.
pub type DescribeSystem = fn(&SystemState) -> Vec<String>;

/// One system at one time, as its picture shows it.
pub struct SystemState<'a> {
    pub canvas: &'a Canvas,
    pub panel: &'a Panel,
    pub frame: SystemFrame<'a>,
    pub at: Tick,
    index: usize,
}

/// Describes each system of a picture at `at`, after its title.
pub fn describe(canvas: &Canvas, at: Tick, describe_system: DescribeSystem) -> String {
    let mut sentences = Vec::new();
    for (index, panel) in canvas.run.model.panels.iter().enumerate() {
        let title = canvas.title(index);
        if !title.is_empty() {
            sentences.push(if title.ends_with(['.', '?']) { title.to_owned() } else { format!("{title}.") });
        }
        sentences.extend(describe_system(&SystemState { canvas, panel, frame: canvas.frame(index, at), at, index }));
    }
    sentences.join(" ")
}

/// Describes a system that has no overlay.
pub fn describe_system(system: &SystemState) -> Vec<String> {
    [system.servers(), system.network(), system.clients(), system.marks()].concat()
}

impl SystemState<'_> {
    /// Says which servers made up the latest quorums, and which ones the lab or "Why?" has labelled.
    pub fn marks(&self) -> Vec<String> {
        let quorums = &self.frame.snapshot.quorums;
        let roles = [(&quorums.write, "confirmed the latest write"), (&quorums.read, "answered the latest read")];
        let roles = roles.into_iter().filter(|(servers, _)| !servers.is_empty());
        let roles = roles.map(|(servers, role)| format!("{} {role}.", self.list(servers.iter().copied())));
        let labels = self.labels().into_iter().filter_map(|Label { term, anchor }| match anchor {
            Anchor::Server(server) => Some(format!("{} is marked “{}”.", self.name(server), term.text.trim_end())),
            _ => None,
        });
        roles.chain(self.bands()).chain(labels).collect()
    }

    /// Says what the bands of a row add to the badges: who is awaited, and where they overlap.
    fn bands(&self) -> Vec<String> {
        if self.frame.layout.style != PictureStyle::Row {
            return Vec::new();
        }
        let quorums = &self.frame.snapshot.quorums;

        let mut sentences = Vec::new();
        for (awaited, quorum) in quorums.awaited.iter().zip(["write", "read"]) {
            if !awaited.is_empty() {
                let servers = (0..self.n_servers()).filter(|server| awaited.contains(server));
                sentences.push(format!("The {quorum} quorum awaits {}.", self.list(servers)));
            }
        }

        let has_members = |kind| (0..self.n_servers()).any(|server| quorums.membership(kind, server).is_some());
        if QuorumKind::BOTH.into_iter().all(has_members) {
            let shared = self.list((0..self.n_servers()).filter(|server| quorums.is_in_both(*server)));
            let shared = if shared.is_empty() { "no replica" } else { &shared };
            sentences.push(format!("The two quorums share {shared}."));
        }
        sentences
    }

    fn labels(&self) -> Vec<Label> {
        match &self.canvas.spotlight {
            Some(spotlight) if spotlight.system == self.index => spotlight.labels(&[]),
            Some(_) => Vec::new(),
            None => self.panel.labels.at(self.at).cloned().unwrap_or_default(),
        }
    }

    fn n_servers(&self) -> u8 {
        self.frame.snapshot.servers.len() as u8
    }

    /// Returns a server's name.
    pub fn name(&self, server: u8) -> &'static str {
        self.frame.layout.name(Participant::Server(server))
    }

    /// Lists servers by their names: `A, B and C`.
    pub fn list(&self, servers: impl IntoIterator<Item = u8>) -> String {
        let names: Vec<String> = servers.into_iter().map(|server| self.name(server).to_owned()).collect();
        join_words(&names, "and")
    }
}
