//! The panel "Availability": the probability that a quorum is up, as a sum over the number of replicas that are up.

use std::rc::Rc;

use yew::prelude::*;

use super::QuorumSession;
use crate::lab_kit::controls::lockable::Lockable;
use crate::lab_kit::editing::editor_controls::switch;
use crate::lab_kit::problem::equation::math;
use crate::labs::quorum::run::ClosedForm;
use crate::labs::quorum::run::analysis::{Analysis, Summand, summands};
use crate::labs::quorum::settings::QuorumConfig;
use crate::labs::quorum::strings;
use crate::labs::quorum::tabs::metrics::strict_note;
use crate::platform::number::Quantity;
use crate::platform::query_values::parse_percent;
use crate::ui::format::{self, fixed, significant};
use crate::ui::text_field::{TextField, Validator, error_sentence};
use crate::ui::widgets::{dynamic_text, paragraph, placeholder};

pub fn panel(session: &QuorumSession) -> Html {
    html! { <Working session={session.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct WorkingProps {
    session: QuorumSession,
}

#[component]
fn Working(WorkingProps { session }: &WorkingProps) -> Html {
    let chosen = use_state(|| 0_usize);
    let setter = chosen.setter();
    let on_choose = Callback::from(move |nth| setter.set(nth));
    let is_write = *chosen == 0;

    let config = &session.config;
    let analysis = Analysis::of(config);
    let family = if is_write { &analysis.writes } else { &analysis.completed_reads };

    html! {
        <>
            { strict_note(config) }
            <div class="quorum-inputs">
                { switch("Operation", &[strings::WRITES, strings::READS], Some(*chosen), Some(on_choose)) }
                { replica_availability_field(session) }
            </div>
            { sums_table(summands(config, family)) }
            { result(config, &analysis, is_write) }
        </>
    }
}

fn replica_availability_field(session: &QuorumSession) -> Html {
    let own = session.clone();
    let on_input = Callback::from(move |input| own.set("node", input));
    let validate: Validator = Rc::new(|text| parse_percent(text).map(|node| node.to_string()).map_err(error_sentence));

    html! {
        <span data-setting="node">
            { "Each replica: " }
            <Lockable setting="node">
                <TextField
                    id="replica-availability"
                    label={strings::NODE_LABEL}
                    value={session.config.node.to_string()}
                    {validate}
                    {on_input}
                    quantity={Quantity::Availability}
                    is_inline=true
                />
            </Lockable>
            { " %" }
        </span>
    }
}

fn sums_table(summands: Vec<Summand>) -> Html {
    html! {
        <table class="quorum-sums" aria-label="Working">
            <caption>{ "Add up the quorums with each number of replicas up:" }</caption>
            <thead>
                <tr>
                    <th scope="col">{ "Up" }</th>
                    <th scope="col">{ "Quorums" }</th>
                    <th scope="col" colspan="2">{ "Probability" }</th>
                </tr>
            </thead>
            <tbody>{ for summands.into_iter().map(summand_row) }</tbody>
        </table>
    }
}

fn summand_row(Summand { n_up, n_quorums, formula, value }: Summand) -> Html {
    let probability = if value < 1e-4 { small(value) } else { dynamic_text(fixed(value, 6)) };
    html! {
        <tr key={format!("{n_up} {formula}")}>
            <th scope="row">{ n_up.to_string() }</th>
            <td>{ n_quorums.to_string() }</td>
            <td>{ math(&formula) }</td>
            <td>{ probability }</td>
        </tr>
    }
}

/// Renders the availability of writes, or else of reads.
fn result(config: &QuorumConfig, analysis: &Analysis, is_write: bool) -> Html {
    let (of_reads, of_writes) = ClosedForm::new(config).availability;
    let availability = if is_write { of_writes } else { of_reads };
    let kind = if is_write { "Write" } else { "Read" };

    let write_back = if !is_write && analysis.completed_reads != analysis.reads {
        paragraph("With write-back, a read needs a write quorum too.")
    } else {
        placeholder()
    };

    html! {
        <div class="quorum-result" data-announce="">
            <b>{ dynamic_text(format!("{kind} availability: {}", format::probability(availability))) }</b>
            <p>{ "Probability of blocking: " }{ small(availability.down) }</p>
            { write_back }
        </div>
    }
}

/// Renders a small probability to four significant digits, with any power of ten as a superscript.
fn small(probability: f64) -> Html {
    let text = significant(probability);
    match text.split_once('^') {
        Some((base, exponent)) => math(&format!("{base}^({})", exponent.replace('-', "−"))),
        None => math(&text),
    }
}
