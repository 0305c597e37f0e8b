//! A lab's table of measures, and the evaluator of its conditions.

use super::values::{self, Bound, one_of, setting_value, whole};
use super::{Condition, ConditionText, Measure, Vocabulary};
use crate::settings::setting::Config;

/// The conditions that goals can set on a configuration `C` and its run `R`. Evaluating one gives an `O`.
///
/// Each method adds a row of one kind, from its name, an example value, and a function that measures and words it.
pub struct Table<C, R: ?Sized = (), O = Condition> {
    pub vocabulary: Vocabulary,
    /// One for each of the vocabulary's measures.
    evaluators: Vec<Box<EvaluateFn<C, R, O>>>,
}

/// Evaluates a row on a value, which is an upper bound if the flag is set. Returns `None` if the value is bad.
type EvaluateFn<C, R, O> = dyn Fn(&C, &R, &str, bool) -> Option<O>;

impl<C, R: ?Sized, O> Default for Table<C, R, O> {
    fn default() -> Self {
        Table { vocabulary: Vocabulary::default(), evaluators: Vec::new() }
    }
}

impl<C, R: ?Sized, O> Table<C, R, O> {
    /// Evaluates a condition. Returns `None` if [`Vocabulary::check`] rejects it, which also gives the reason.
    pub fn evaluate(&self, name: &str, value: &str, config: &C, run: &R) -> Option<O> {
        let found = self.vocabulary.find(name)?;
        self.evaluators[found.index](config, run, value, found.is_max)
    }

    /// Adds a limit on a quantity. A name that ends in `_*` takes both `_min` and `_max`.
    pub fn bound<T>(
        &mut self,
        name: &str,
        example: &str,
        parse: impl Fn(&str) -> Result<T, String> + Clone + 'static,
        evaluate: impl Fn(&C, &R, Bound<T>) -> O + 'static,
    ) -> &mut Measure {
        let check = parse.clone();
        self.evaluators.push(Box::new(move |config, run, text, is_max| {
            // A condition's label has its own unit.
            let bound = Bound { value: parse(text).ok()?, text: text.trim_end_matches('%').to_owned(), is_max };
            Some(evaluate(config, run, bound))
        }));
        self.vocabulary.add(name, example, Box::new(move |text| check(text).map(drop)))
    }

    /// Adds a condition whose value has its own parser.
    pub fn parsed<T>(
        &mut self,
        name: &str,
        example: &str,
        parse: impl Fn(&str) -> Result<T, String> + Clone + 'static,
        evaluate: impl Fn(&C, &R, T) -> O + 'static,
    ) -> &mut Measure {
        self.bound(name, example, parse, move |config, run, parsed| evaluate(config, run, parsed.value))
    }

    /// Adds a condition whose value is one of the named `options`.
    pub fn choice<T: Copy + 'static>(
        &mut self,
        name: &str,
        example: &str,
        options: &[(&'static str, T)],
        evaluate: impl Fn(&C, &R, T) -> O + 'static,
    ) -> &mut Measure {
        let options = options.to_vec();
        self.parsed(name, example, move |text| one_of(text, &options), evaluate)
    }

    /// Adds a statement that must hold. Its value is `word`. If that means yes, any other word for yes will do.
    pub fn flag(&mut self, name: &str, word: &'static str, evaluate: impl Fn(&C, &R) -> O + 'static) -> &mut Measure {
        self.parsed(name, word, move |text| check_flag(text, word), move |config, run, ()| evaluate(config, run))
    }
}

impl<C: Config, R: ?Sized + 'static> Table<C, R> {
    /// Adds a limit on a count, in the standard wording.
    pub fn count(&mut self, name: &str, example: &str, label: &'static str, count: fn(&C, &R) -> usize) {
        self.bound(name, example, whole::<u64>, move |config, run, bound| bound.on_count(label, count(config, run)));
    }

    /// Adds the condition that a setting has a value. It is named after the setting's key.
    pub fn setting(&mut self, key: &'static str, example: &str) -> &mut Measure {
        let setting = values::setting::<C>(key);
        let parse = move |text: &str| setting_value::<C>(key, text);
        self.parsed(key, example, parse, move |config, _, wanted| {
            let actual = setting.value.write(config);
            Condition::new(ConditionText::equal(setting.label, &wanted, &actual), actual == wanted)
        })
    }

    /// Adds every setting that has no row yet, with its default as the example.
    pub fn other_settings(&mut self) {
        let defaults = C::default();
        for setting in C::SETTINGS {
            if self.vocabulary.find(setting.key).is_some() {
                continue;
            }

            let measure = self.setting(setting.key, &setting.value.write(&defaults));
            // Page state, such as the playhead, has no label to word a condition with.
            if setting.label.is_empty() {
                measure.unlisted();
            }
        }
    }
}

fn check_flag(text: &str, word: &str) -> Result<(), String> {
    if text == word { Ok(()) } else { Err(format!("expected `{word}`")) }
}
