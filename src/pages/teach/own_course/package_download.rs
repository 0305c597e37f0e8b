//! The button that saves a course's package, below what that would do to students' marks.

use faultline_platform::browser;
use faultline_platform::format::pluralise;
use faultline_ui::notice::notice;
use faultline_ui::widgets::{hint, paragraph};
use yew::prelude::*;

use super::items::Contents;
use super::package_change::{PackageChange, PackageVersion, next_record, with_marks_kept};
use super::package_request::{PackageSettings, request};
use super::scored_questions::{PackagedCourse, ScoredQuestion};
use super::state::CourseHandle;
use crate::pages::teach::package_maker::{PackageMaker, use_package_maker};

#[derive(Properties, Clone, PartialEq)]
pub struct PackageDownloadProps {
    pub course: CourseHandle,
    pub contents: Contents,
    pub settings: PackageSettings,
    /// Whether the course is whole, and its scored questions are known.
    pub is_ready: bool,
}

/// The download button, with a warning about what has changed since the last package.
#[component]
pub fn PackageDownload(props: &PackageDownloadProps) -> Html {
    let PackageDownloadProps { course, contents, settings, is_ready } = props;
    let scored = use_memo((contents.clone(), settings.clone(), *is_ready), |(contents, settings, is_ready)| {
        if !is_ready {
            return Vec::new();
        }
        PackagedCourse::new(contents, &settings.questions, &settings.asked_again).scored(&settings.questions)
    });
    use_first_record(course, &scored);

    let maker = use_package_maker();
    use_effect_with((contents.clone(), settings.clone()), {
        let maker = maker.clone();
        move |_| maker.clear_message()
    });

    let last_record = course.value.handouts.last_package.as_deref().unwrap_or_default();
    let onclick = {
        let props = props.clone();
        let maker = maker.clone();
        Callback::from(move |_| download(&maker, props.clone()))
    };

    let change = if *is_ready { PackageChange::new(last_record, &scored) } else { None };
    let total_note = format!("The package has {}, including those of any stories.", pluralise(scored.len(), "mark"));
    html! {
        <>
            <div hidden={!is_ready}>{ hint(total_note) }</div>
            <div hidden={change.is_none()}>{ for change.map(|change| warning(course, &change)) }</div>
            <button type="button" class="primary download-package" disabled={!is_ready} {onclick}
                aria-disabled={maker.is_busy().to_string()}>{ "Download package" }</button>
            { maker.view() }
        </>
    }
}

/// Earlier releases kept no record of a package. It had the questions that the course has on its first visit.
#[hook]
fn use_first_record(course: &CourseHandle, scored: &[ScoredQuestion]) {
    let is_unknown = course.value.handouts.last_package.as_deref() == Some("");
    let first_record = (is_unknown && !scored.is_empty()).then(|| next_record("", scored));

    use_effect_with((first_record, course.clone()), |(first_record, course)| {
        if let Some(text) = first_record {
            course.amend(|course| course.handouts.last_package = Some(text.clone()));
        }
    });
}

fn warning(course: &CourseHandle, change: &PackageChange) -> Html {
    let content = html! {
        <>
            { for change.sentences().into_iter().map(paragraph) }
            <ul class="rekeyed" hidden={change.rekeyed.is_empty()} tabindex="0" aria-label="Questions with another right answer">
                { for change.rekeyed.iter().map(|question| rekeyed_row(course, question)) }
            </ul>
        </>
    };
    notice("The scored questions have changed", content)
}

fn rekeyed_row(course: &CourseHandle, question: &ScoredQuestion) -> Html {
    let prompt = question.own.as_ref().map_or("", |own| &own.prompt);
    let on_keep = {
        let question = question.clone();
        course.callback(move |course, _| {
            course.change(|course| {
                let record = &mut course.handouts.last_package;
                *record = record.as_deref().map(|record| with_marks_kept(record, &question));
            });
            browser::focus_after_render(".download-package".to_owned(), browser::focus_if_lost);
        })
    };

    html! {
        <li key={question.id.clone()}>
            <bdi>{ prompt }</bdi>
            <button type="button" aria-label={format!("Keep the marks: {prompt}")} onclick={on_keep}>{ "Keep the marks" }</button>
        </li>
    }
}

/// Makes and saves the package, and then records it in the course.
fn download(maker: &PackageMaker, props: PackageDownloadProps) {
    let PackageDownloadProps { course, contents, settings, .. } = props;
    let version = PackageVersion::new(&contents, &settings.questions, &course.value.handouts);
    let settings = PackageSettings { asked_again: version.asked_again.clone(), ..settings };

    let request = request(&maker.root_url(), &contents, &settings).to_string();
    maker.make(request, move || course.amend(|course| version.save(&mut course.handouts)));
}
