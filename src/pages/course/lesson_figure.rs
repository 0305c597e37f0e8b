//! Interactive figure in a lesson: a lab's visualisation with playback controls, at most one setting, and a caption.
//!
//! Each lab's renderer is a separate chunk, lazy-loaded after the lesson text is displayed. Until then the figure
//! reuses its prerendered DOM node (see `save_prerendered_svgs`).

use faultline_lab_kit::descriptor::{InLesson, StaticViewProps};
use faultline_model::units::tick::{Tick, parse_duration};
use faultline_platform::content::{self, Figure, FigureControl};
use faultline_platform::navigation::Link;
use faultline_platform::query::{self, Query};
use faultline_platform::route::Route;
use faultline_platform::{browser, loader};
use faultline_ui::lazy::use_lazy;
use faultline_ui::rich_text::rich_text;
use faultline_ui::viewport::use_viewport;
use faultline_ui::widgets::{dynamic_text, placeholder};
use faultline_viz::playback::{Playhead, animated, use_clip};
use faultline_viz::strings::{PAUSE, PLAY};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::labs;

#[derive(Properties, PartialEq)]
pub struct FigureProps {
    pub figure: &'static Figure,
    /// 1-based number of the figure within the lesson.
    pub nth: usize,
}

/// A lab's picture in a lesson, with its caption, its player and at most one setting.
#[component]
pub fn LessonFigure(props: &FigureProps) -> Html {
    let FigureProps { figure, nth } = *props;
    let lazy_view = labs::static_view(&figure.lab).expect("the content build validates lab ids");
    let render = use_lazy(lazy_view).get_prerendered();
    use_effect_with(&figure.lab, |lab| drop(loader::load_stylesheet(lab)));
    let viewport = use_viewport();

    let prerendered = use_state(|| browser::take_prerendered_figure(nth));
    let setting_value = use_state(|| control_value(&figure.query, figure.control.as_ref()));
    let end = end_time(&figure.query);
    // The figure starts paused at the end of its run.
    let playhead = use_clip(end, end);

    let query = with_value(&figure.query, figure.control.as_ref(), &setting_value);
    let visualisation = match (render, &*prerendered) {
        (Some(render), _) => {
            let query = query.clone();
            animated(&playhead, move |at| {
                let query = if figure.from_ms.is_some() { at_time(&query, at) } else { query.clone() };
                render(&StaticViewProps { query: query::encode_query(&query), viewport })
            })
        }
        // The lab's code has not loaded yet, so the prerendered picture stays.
        (None, Some(node)) => Html::VRef(node.clone()),
        (None, None) => html! { <p class="waiting" data-announce="">{ "Loading the picture …" }</p> },
    };

    let play_from = figure.from_ms.map(|ms| Tick::from_millis(u64::from(ms)));
    let on_choose = {
        let setting_value = setting_value.clone();
        let playhead = playhead.clone();
        Callback::from(move |value: String| {
            setting_value.set(value);
            if let Some(play_from) = play_from {
                playhead.play_briefly(play_from, end);
            }
        })
    };

    let id = format!("figure-{nth}");
    let lab = content::lab(&figure.lab).map(Route::Lab).unwrap_or(Route::Home);
    html! {
        <figure class="run-figure" id={id.clone()} aria-labelledby={format!("{id}-caption")}>
            <div class="squared" data-announce="caption">
                <ContextProvider<InLesson> context={InLesson}>{ visualisation }</ContextProvider<InLesson>>
            </div>
            <div class="controls">
                { play_from.map_or_else(placeholder, |play_from| player(&playhead, play_from, end)) }
                { setting(&id, figure, &setting_value, &on_choose) }
                <Link to={lab} query={query::encode_scene(&query)}>{ "Open in the lab" }</Link>
            </div>
            <figcaption id={format!("{id}-caption")}>
                <strong>{ format!("Figure {nth}.") }</strong>{ " " }{ rich_text(&figure.caption) }
            </figcaption>
        </figure>
    }
}

/// Renders the play/pause button and the time slider.
fn player(time: &Playhead, from: Tick, end: Tick) -> Html {
    let is_playing = time.is_playing;
    let onclick = {
        let time = time.clone();
        Callback::from(move |_: MouseEvent| time.toggle_briefly(from, end))
    };
    let oninput = {
        let time = time.clone();
        Callback::from(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            time.seek(Tick(field.value_as_number() as u64));
        })
    };
    let now = format_time(time.at, end);
    html! {
        <div class="player">
            <button type="button" data-playback={time.state_name()} {onclick}>
                { dynamic_text(if is_playing { PAUSE } else { PLAY }) }
            </button>
            <input type="range" aria-label="Time" aria-valuetext={now.clone()} min={from.0.to_string()}
                max={end.0.to_string()} step="any" value={time.at.0.to_string()} {oninput} />
            <output aria-live="off">{ dynamic_text(now) }</output>
        </div>
    }
}

/// Formats a time in a unit that suits the run's length: `43 ms`, `4.2 s`, `4 min 05 s`.
fn format_time(at: Tick, end: Tick) -> String {
    let seconds = at.0 / Tick::SECOND.0;
    if end < Tick::SECOND {
        format!("{} ms", at.0 / Tick::MILLISECOND.0)
    } else if end.0 <= 2 * Tick::MINUTE.0 {
        format!("{seconds}.{} s", at.0 % Tick::SECOND.0 / 100_000)
    } else {
        format!("{} min {:02} s", seconds / 60, seconds % 60)
    }
}

/// Renders the figure's adjustable setting as radio buttons.
fn setting(id: &str, figure: &Figure, chosen: &str, on_choose: &Callback<String>) -> Html {
    let Some(control) = &figure.control else { return placeholder() };
    let keys = labs::embed_options(&figure.lab).map_or(&[][..], |options| options.lockable);
    let lab_label = keys.iter().find(|(key, _)| *key == control.key).map_or(control.key.as_str(), |(_, label)| label);
    let label = if control.label.is_empty() { lab_label } else { control.label.as_str() };
    let choice = |(value, text): &(String, String)| {
        let on_choose = on_choose.clone();
        let selected = value.clone();
        let onchange = Callback::from(move |_: Event| on_choose.emit(selected.clone()));
        html! {
            <label key={value.clone()}>
                <input type="radio" name={format!("{id}-{}", control.key)} checked={value == chosen} {onchange} />
                <span>{ text }</span>
            </label>
        }
    };
    html! {
        <fieldset class="segments">
            <legend>{ label }</legend>
            { for control.values.iter().map(choice) }
        </fieldset>
    }
}

// --- Queries as written in content files (not percent-encoded)

/// Returns the control's value in `query`. The content build checks that it is present.
fn control_value(query: &str, control: Option<&FigureControl>) -> String {
    let Some(control) = control else { return String::new() };
    query::value_of(query, &control.key).unwrap_or_default().to_owned()
}

fn with_value(query: &str, control: Option<&FigureControl>, value: &str) -> String {
    control.map_or_else(|| query.to_owned(), |control| with_param(query, &control.key, value))
}

/// Replaces the value of an existing key in `query`.
fn with_param(query: &str, key: &str, value: &str) -> String {
    let pairs = Query::new(query).pairs().map(|pair| match pair.split_once('=') {
        Some((name, _)) if name == key => format!("{key}={value}"),
        _ => pair.to_owned(),
    });
    pairs.collect::<Vec<_>>().join("&")
}

fn at_time(query: &str, at: Tick) -> String {
    with_param(query, "at", &at.compact())
}

/// Returns the playhead position (`at=`) of `query`, where the figure's playback ends.
fn end_time(query: &str) -> Tick {
    query::value_of(query, "at").and_then(|at| parse_duration(at).ok()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_unit_depends_on_the_length_of_the_run() {
        let table = [(43_000, 125_000, "43 ms"), (0, 4_000_000, "0.0 s"), (59_990_000, 60_000_000, "59.9 s")];
        for (at, end, expected) in table.into_iter().chain([(245_000_000, 270_000_000, "4 min 05 s")]) {
            assert_eq!(format_time(Tick(at), Tick(end)), expected);
        }
    }

    #[test]
    fn replacing_a_param_keeps_the_others() {
        let query = "r=1&at=43ms&do=0 write c0 x=1;5 read c1 x";
        assert_eq!(with_param(query, "r", "2"), "r=2&at=43ms&do=0 write c0 x=1;5 read c1 x");
        assert_eq!(at_time(query, Tick(2_500)), "r=1&at=2.5ms&do=0 write c0 x=1;5 read c1 x");
        assert_eq!((end_time(query), query::value_of(query, "do")), (Tick(43_000), Some("0 write c0 x=1;5 read c1 x")));
    }
}
