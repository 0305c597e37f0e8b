//! Lazily loaded chunk for long histories: checks linearizability as a job, and shows the sheet meanwhile.

use faultline_jobs::tasks::LinearizabilityTask;
use faultline_model::consistency::LongCheck;
use yew::prelude::*;

use super::sheet::{Sheet, SheetProps};
use crate::platform::jobs::{ProgressStrings, progress_bar, use_job};

const PROGRESS: ProgressStrings = ProgressStrings {
    running: "Searching for a linearization …",
    stopped: "The search is paused.",
    stop: "Pause the search",
    resume: "Resume the search",
};

pub fn render(props: &SheetProps) -> Html {
    html! { <LongSheet ..props.clone() /> }
}

#[component]
fn LongSheet(props: &SheetProps) -> Html {
    let job = use_job(props.judged.clone(), || Some(LongCheck::new(props.judged.clone())));
    job.offload.single(LinearizabilityTask(props.judged.clone()));
    let is_shown = props.session.config.shows_verdicts && !props.is_asking;
    let sheet = SheetProps {
        assessment: job.output.filter(|_| job.is_settled && is_shown),
        status: if is_shown { "The verdict appears when the search has finished." } else { props.status },
        ..props.clone()
    };
    html! { <><Sheet ..sheet />{ progress_bar(&job.progress, &PROGRESS) }</> }
}
