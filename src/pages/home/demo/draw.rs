//! Renders the home page demo with the cluster renderer, and adds the scissors and the lost write.

use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_ui::memo::memo;
use faultline_viz::cluster::draw::{self, card};
use faultline_viz::cluster::layout::{ClusterLayout, LinkCurve, RING_RADIUS};
use faultline_viz::cluster::snapshot::ClusterSnapshot;
use faultline_viz::cluster::view_model::{
    Expression, MessageGlyph, MessageHop, Panel, Participant, Quorums, SecondLine, ServerView, Speech, ValueCard,
    ValueStyle,
};
use faultline_viz::shapes::{bezier_point, coord, translate, view_box};
use yew::prelude::*;

use super::scenario::{Client, DemoRun, DemoSettings, Hop, MessageKind, SERVERS, TIMEOUT};

/// The link that the visitor cuts.
const CUT_LINK: (Participant, Participant) = (Participant::Client(0), Participant::Server(SERVERS - 1));
/// Position of the scissors along that link, ahead of the paused write.
const SCISSORS_AT: f64 = 0.78;
/// How long the lost write takes to fall.
const FALL: Tick = Tick::from_micros(2_500);

/// Renders both layouts, of which CSS shows the one that fits. `on_cut` is `None` once the link has been cut.
pub fn demo_view(run: &DemoRun, at: Tick, on_cut: Option<&Callback<()>>) -> Html {
    let (lost, flying): (Vec<&Hop>, Vec<&Hop>) = run.hops.iter().partition(|hop| hop.is_lost && at > lost_at(hop));
    let panel = Panel { hops: flying.into_iter().map(|hop| message_hop(run, hop)).collect(), ..Panel::default() };
    let svg = |is_narrow: bool, name: &'static str| {
        let layout = Rc::new(demo_layout(is_narrow));
        let cut = layout.links.iter().find(|link| link.ends == CUT_LINK);
        html! {
            <svg class={classes!(layout.style.class(), name)} viewBox={view_box(layout.size)}
                role="img" aria-label={run.sentence(at)}>
                { rings(run, &layout, at) }
                { memo((layout.clone(), snapshot(run, &layout, at)), |(layout, snapshot)| draw::topology(layout, snapshot)) }
                <g>{ for cut.zip(on_cut).map(|(link, on_cut)| scissors(link, on_cut)) }</g>
                <g>{ for cut.zip(lost.first()).map(|(link, hop)| lost_write(link, hop, is_narrow, at)) }</g>
                { draw::messages(&panel, &layout, at) }
                { memo((layout.clone(), speeches(run, at)), |(layout, speeches)| draw::clients(layout, speeches)) }
            </svg>
        }
    };
    html! { <>{ svg(false, "wide") }{ svg(true, "tall") }</> }
}

/// Returns the quorum lab's row, without the handles of its links.
fn demo_layout(is_narrow: bool) -> ClusterLayout {
    let mut layout = ClusterLayout::row(SERVERS, is_narrow).expect("three servers fit");
    for link in &mut layout.links {
        link.can_partition = false;
    }
    layout
}

/// Renders the rings that show how long Ana and Ben have waited.
fn rings(run: &DemoRun, layout: &ClusterLayout, at: Tick) -> Html {
    let waited = |from: Tick, until: Option<Tick>| until.unwrap_or(at).min(at).0.saturating_sub(from.0);
    let ana = waited(Tick::ZERO, run.acked_at);
    let ben = waited(run.read_at, run.read_result.map(|(returned, _)| returned));

    let waits = [("write", ana), ("read", ben)];
    let rings = layout.clients.iter().flatten().zip(waits).map(|(slot, (class, waited_us))| {
        draw::ring(class, slot.at, RING_RADIUS * slot.scale, waited_us as f64 / TIMEOUT.0 as f64)
    });
    html! { <g>{ for rings }</g> }
}

/// Returns when a lost message reaches the cut.
fn lost_at(hop: &Hop) -> Tick {
    Tick(hop.sent.0.midpoint(hop.arrives.0)).max(DemoSettings::PARTITION_AT)
}

fn value_card(value: i64, newest: i64) -> ValueCard {
    ValueCard::new(value, if value < newest { ValueStyle::Stale } else { ValueStyle::Latest })
}

fn message_hop(run: &DemoRun, hop: &Hop) -> MessageHop {
    let client = Participant::Client(hop.client as u8);
    let server = Participant::Server(hop.server);
    let (from, to, glyph) = match hop.kind {
        MessageKind::Write(value) => (client, server, MessageGlyph::Value(value_card(value, value))),
        MessageKind::Read => (client, server, MessageGlyph::Request),
        MessageKind::Ack => (server, client, MessageGlyph::Ack),
        MessageKind::Reply(value) => (server, client, MessageGlyph::Reply(value_card(value, run.newest(hop.sent)))),
    };
    MessageHop::new(from, to, [hop.sent, hop.arrives], glyph)
}

fn snapshot(run: &DemoRun, layout: &ClusterLayout, at: Tick) -> ClusterSnapshot {
    let server =
        |server| ServerView { cards: vec![value_card(run.value(server, at), run.newest(at))], ..ServerView::default() };
    let is_cut = run.settings.is_partitioned && at >= DemoSettings::PARTITION_AT;
    ClusterSnapshot {
        servers: (0..SERVERS).map(server).collect(),
        is_link_down: layout.links.iter().map(|link| is_cut && link.ends == CUT_LINK).collect(),
        quorums: Quorums {
            write: quorum(run, Client::Ana, run.acked_at, at),
            read: quorum(run, Client::Ben, run.read_result.map(|(returned, _)| returned), at),
            ..Quorums::default()
        },
        ..ClusterSnapshot::default()
    }
}

/// Returns the servers whose replies have reached a client by `at`, and before its request `ended`.
fn quorum(run: &DemoRun, client: Client, ended: Option<Tick>, at: Tick) -> Vec<u8> {
    let until = ended.map_or(at, |ended| ended.min(at));
    let replies = run.hops.iter().filter(|hop| matches!(hop.kind, MessageKind::Ack | MessageKind::Reply(_)));
    replies.filter(|hop| hop.client == client && !hop.is_lost && hop.arrives <= until).map(|hop| hop.server).collect()
}

/// Returns what Ana and Ben say.
fn speeches(run: &DemoRun, at: Tick) -> [Speech; 2] {
    let written = run.newest(run.end);
    let ana = if run.acked_at.is_some_and(|acked_at| acked_at <= at) {
        Speech::with_value("Saved", written, ValueStyle::Latest, Expression::Good)
    } else {
        Speech::with_value("Write", written, ValueStyle::Latest, Expression::Calm)
    };
    let ben = match run.read_result.filter(|(returned, _)| *returned <= at) {
        Some((_, value)) if run.is_stale() => Speech {
            second_line: SecondLine::ShouldBe(written.to_string()),
            ..Speech::with_value("Got", value, ValueStyle::Stale, Expression::Bad)
        },
        Some((_, value)) => Speech::with_value("Got", value, ValueStyle::Latest, Expression::Good),
        None if at >= run.read_at => Speech::from_text("What is it?", Expression::Calm),
        None => Speech::default(),
    };
    [ana, ben]
}

fn scissors(link: &LinkCurve, on_cut: &Callback<()>) -> Html {
    html! {
        <g class="snip" transform={translate(bezier_point(link.curve, SCISSORS_AT))} onclick={on_cut.reform(|_| ())}>
            <circle r="19" />
            <path d="M-7.5-9 5.5 7M7.5-9-5.5 7" />
            <circle class="loop" cx="-7.5" cy="9" r="3.2" />
            <circle class="loop" cx="7.5" cy="9" r="3.2" />
        </g>
    }
}

/// Renders the lost write, which stays next to the cut so that the cause remains visible.
fn lost_write(link: &LinkCurve, hop: &Hop, is_narrow: bool, at: Tick) -> Html {
    let MessageKind::Write(value) = hop.kind else { return Html::default() };
    let fallen = ((at.0 - lost_at(hop).0) as f64 / FALL.0 as f64).min(1.0).powi(2);
    let (x, y) = link.mark();
    let (dx, dy, size) = if is_narrow { (70.0, 32.0, 22.0) } else { (90.0, 38.0, 26.0) };
    html! {
        <g class="lost" transform={translate((x + dx * fallen, y + dy * fallen))}>
            { card((0.0, 0.0), &value_card(value, value), size) }
            <text y={coord(size * 1.1)} font-size="14">{ "lost" }</text>
        </g>
    }
}
