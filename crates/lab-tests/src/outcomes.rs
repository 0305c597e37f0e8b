//! Story steps that answer their own question: predictions, decisions and tasks.

use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::page_state::{Move, PageState, scene};
use faultline_platform::content::{self, strip_terms};

use crate::page::{RenderedPage, open, press};

pub fn guide<C: LabSpec>(state: &PageState<C>) -> String {
    RenderedPage::new(state).text_of(&["guide"])
}

/// Returns the words of a text, without terms, punctuation or special spaces.
fn words(text: &str) -> String {
    strip_terms(text).chars().filter(|letter| letter.is_alphanumeric()).collect()
}

/// Returns whether a page's guide has the first words of `text`, which come before any term or emphasis.
fn says<C: LabSpec>(state: &PageState<C>, text: &str) -> bool {
    words(&guide(state)).contains(&words(text.split('[').next().unwrap_or(text)))
}

pub fn check<C: LabSpec>() {
    let asking = || content::exercises(C::LAB).story.iter().enumerate().filter(|(_, step)| !step.ask.is_empty());
    for (index, goal) in asking().filter(|(_, step)| step.is_goal()) {
        let asked = press(&open::<C>(""), Move::OpenStep(index));
        assert!(says(&asked, &goal.ask), "step {}", index + 1);
    }
    for (index, step) in asking().filter(|(_, step)| !step.is_goal()) {
        let asked = press(&open::<C>(""), Move::OpenStep(index));
        assert!(says(&asked, &step.ask) && asked.next_step().is_none(), "step {}", index + 1);
        assert_eq!(RenderedPage::new(&asked).attribute("data-asking").is_some(), !step.is_task());
        for (nth, outcome) in step.outcomes.iter().enumerate() {
            let (answered, context) = (press(&asked, Move::Answer(Some(nth))), format!("step {}, {nth}", index + 1));
            let (page, text) = (RenderedPage::new(&answered), &outcome.shown.takeaway);
            assert!(says(&answered, text) && !says(&asked, text), "{context}: {}", guide(&answered));
            assert!(scene::is_same(answered.scene(), &scene::parse(&outcome.shown.scene.query)), "{context}");
            assert!(open::<C>(&answered.to_query()).screen() == answered.screen(), "{context}");
            assert_eq!(
                guide(&answered).contains(&outcome.shown.next),
                outcome.is_right || !step.is_task(),
                "{context}"
            );
            let is_marked = step.correct().is_some() || outcome.is_right && index > 0;
            assert_eq!(page.has_class("verdict"), is_marked, "{context}");
        }
        // "Show me" earns no praise.
        let shown = press(&asked, Move::Answer(None));
        assert!(!shown.mode().awaits_answer() && !RenderedPage::new(&shown).has_class("verdict"), "step {}", index + 1);
    }
}
