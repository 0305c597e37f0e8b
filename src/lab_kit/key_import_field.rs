//! Keys that people bring: pasted, opened as a file, or dropped here. They stay in the page and are sent nowhere.
//!
//! A text is read a piece at a time, from a file as from the field, so fifty megabytes freeze nothing, and reading can
//! be stopped. Its first rows say how it is read; if they leave that open, the page shows the columns and asks. A file
//! without a key changes nothing. What is wrong with rows is told by [`account`], from what was read, wherever that is
//! kept.

use std::cell::Cell;
use std::rc::Rc;

use faultline_model::placement::key_import::{BadRow, Format, ImportedKeys, Reader};
use faultline_model::placement::keys::BYTES_MAX;
use web_sys::{Blob, HtmlInputElement, HtmlTextAreaElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::platform::browser;
use crate::platform::file_import::{self, Doubt, Reading as How, Unread};
use crate::ui::format::grouped;
use crate::ui::table::{Row, head, table, text};
use crate::ui::widgets::{hint, message, nothing};
use crate::viz::strings::{self, own_keys as key_words};

/// How much is read at a time, in bytes: some milliseconds' worth, also on a slow phone.
const PIECE_BYTES: usize = 1 << 17;
/// How often the page says how far it is, in milliseconds.
const NEWS_MS: f64 = 150.0;

/// What was read.
#[derive(Clone)]
pub struct Taken {
    pub own: ImportedKeys,
    /// What it was read from, if that is short.
    pub text: Option<String>,
}

#[derive(Properties)]
pub struct OwnKeysFieldProps {
    /// The longest text that is given back, in bytes.
    pub text_max: usize,
    /// What stands in the field at first.
    #[prop_or_default]
    pub text: AttrValue,
    pub on_take: Callback<Taken>,
}

/// `on_take` is made anew with each rendering, as is what it does.
impl PartialEq for OwnKeysFieldProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// What is going on.
#[derive(Clone, PartialEq)]
enum Stage {
    Idle,
    /// Of so many bytes, so many are read.
    Reading {
        n_bytes: usize,
        n_read: usize,
    },
    Stopped,
    /// Why nothing was taken.
    Failed(&'static str),
    /// What is asked of a text before it is read.
    Asking(Blob, Doubt),
}

/// The field, the file, and how far they are read.
#[component]
pub fn OwnKeysField(props: &OwnKeysFieldProps) -> Html {
    let stage = use_state(|| Stage::Idle);
    let field = use_node_ref();
    file_import::use_readers_ahead();
    // Which reading is wanted: those of other numbers stop.
    let wanted = use_memo((), |()| Cell::new(0_u32));
    {
        let wanted = wanted.clone();
        use_effect_with((), move |()| move || wanted.set(u32::MAX));
    }
    let reading = Reading { wanted, stage: stage.setter(), text_max: props.text_max, on_take: props.on_take.clone() };
    let on_paste = {
        let (reading, field) = (reading.clone(), field.clone());
        Callback::from(move |_: MouseEvent| {
            let text = field.cast::<HtmlTextAreaElement>().map(|field| field.value()).unwrap_or_default();
            reading.begin(browser::blob_of(&text), How::default());
        })
    };
    let on_open = {
        let reading = reading.clone();
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            if let Some(file) = field.files().and_then(|files| files.get(0)) {
                reading.begin(Some(file.into()), How::default());
            }
            field.set_value("");
        })
    };
    let on_drop = {
        let reading = reading.clone();
        Callback::from(move |event: DragEvent| {
            let file = event.data_transfer().and_then(|data| data.files()?.get(0));
            if let Some(file) = file {
                event.prevent_default();
                reading.begin(Some(file.into()), How::default());
            }
        })
    };
    let on_over = Callback::from(|event: DragEvent| event.prevent_default());
    html! {
        <div ondragover={on_over} ondrop={on_drop}>
            <div class="field">
                <label for="own-text">{ key_words::FIELD }</label>
                <textarea ref={field} id="own-text" rows="4" spellcheck="false" autocapitalize="off" autocomplete="off"
                    value={props.text.clone()} aria-describedby="own-hint" />
                <p id="own-hint" class="hint">{ key_words::FIELD_HINT }</p>
            </div>
            <div class="tools">
                <button type="button" onclick={on_paste}>{ key_words::USE }</button>
                <label class="button file">
                    <span>{ key_words::OPEN }</span>
                    <input type="file" accept=".csv,.tsv,.txt,.xlsx,text/*" onchange={on_open} />
                </label>
            </div>
            { progress(&stage, reading) }
            { hint(key_words::STAYS) }
        </div>
    }
}

/// How far it is, and the way to stop it. There from the beginning, so that it is read out.
fn progress(stage: &Stage, reading: Reading) -> Html {
    let (text, bar) = match stage {
        Stage::Idle => ("", nothing()),
        Stage::Stopped => (key_words::STOPPED, nothing()),
        Stage::Failed(why) => (*why, nothing()),
        Stage::Asking(blob, doubt) => {
            let blob = blob.clone();
            ("", doubt.view(&Callback::from(move |how| reading.begin(Some(blob.clone()), how))))
        }
        Stage::Reading { n_bytes, n_read } => {
            let onclick = Callback::from(move |_: MouseEvent| reading.stop());
            let (max, value) = (n_bytes.to_string(), n_read.to_string());
            let bar = html! {
                <span class="work">
                    <progress {max} {value} aria-label={key_words::READING} />
                    <button type="button" {onclick}>{ strings::CANCEL }</button>
                </span>
            };
            (key_words::READING, bar)
        }
    };
    html! { <div class="work"><span role="status">{ text }</span>{ bar }</div> }
}

/// A reading that goes on while it is the one that is wanted.
#[derive(Clone)]
struct Reading {
    wanted: Rc<Cell<u32>>,
    stage: UseStateSetter<Stage>,
    text_max: usize,
    on_take: Callback<Taken>,
}

impl Reading {
    /// Begins with another text; what was being read is given up.
    fn begin(&self, blob: Option<Blob>, how: How) {
        let number = self.wanted.get().wrapping_add(1);
        self.wanted.set(number);
        let Some(blob) = blob else { return self.stage.set(Stage::Failed(key_words::FAILED)) };
        let reading = self.clone();
        spawn_local(async move {
            let taken = reading.read(&blob, number, how).await;
            if reading.wanted.get() != number {
                return;
            }
            match taken {
                Ok(taken) if taken.own.keys.is_empty() => reading.stage.set(Stage::Failed(key_words::NOTHING)),
                Ok(taken) => {
                    reading.stage.set(Stage::Idle);
                    reading.on_take.emit(taken);
                }
                Err(Unread::Fault(why)) => reading.stage.set(Stage::Failed(why)),
                Err(Unread::Doubt(doubt)) => reading.stage.set(Stage::Asking(blob, doubt)),
            }
        });
    }

    fn stop(&self) {
        self.wanted.set(self.wanted.get().wrapping_add(1));
        self.stage.set(Stage::Stopped);
    }

    /// All of a text, unless it is not wanted any more.
    async fn read(&self, blob: &Blob, number: u32, mut how: How) -> Result<Taken, Unread> {
        let readers = file_import::readers().await?;
        let blob = &(readers.plain)(blob.clone()).await;
        // One byte more than is read, so that the reader knows of it.
        let n_bytes = (blob.size() as usize).min(BYTES_MAX + 1);
        let mut whole = Vec::new();
        let (mut reader, mut decoder, mut is_plain) = (Reader::new(n_bytes), None, true);
        let (mut n_read, mut told_ms) = (0, browser::clock_ms());
        while n_read < n_bytes {
            let end = (n_read + PIECE_BYTES).min(n_bytes);
            let piece = browser::piece_of(blob, n_read, end).await.ok_or(Unread::Fault(key_words::FAILED))?;
            if self.wanted.get() != number {
                break;
            }
            if n_read == 0 {
                let plan = (readers.keys)(&piece, how)?;
                reader = Reader::new(n_bytes);
                if let Some((layout, n_above)) = plan.layout {
                    reader = reader.by(layout, n_above);
                }
                decoder = (plan.letters != UTF_8).then(|| (readers.decoder)(plan.letters));
                is_plain = decoder.is_none() && plan.layout.is_none();
            } else if decoder.is_none() {
                // The first letters that are not UTF-8 may come late; then the text is read again from its start.
                let n_cut = piece.iter().take(3).take_while(|byte| **byte & 0xc0 == 0x80).count();
                let plan = (readers.keys)(&piece[n_cut..], How { letters: None, part: Some(0) });
                match plan {
                    Ok(plan) if plan.letters == UTF_8 => {}
                    Ok(plan) => {
                        (how.letters, n_read) = (Some(plan.letters), 0);
                        continue;
                    }
                    Err(Unread::Doubt(mut doubt)) => {
                        doubt.answers.iter_mut().for_each(|(_, answer)| answer.part = how.part);
                        return Err(Unread::Doubt(doubt));
                    }
                    Err(why) => return Err(why),
                }
            }
            match &mut decoder {
                Some(decoder) => reader.take(decoder(&piece, end == n_bytes).as_bytes()),
                // The mark would be the first letter of the first key.
                None if n_read == 0 => reader.take(piece.strip_prefix(b"\xef\xbb\xbf").unwrap_or(&piece)),
                None => reader.take(&piece),
            }
            if n_bytes <= self.text_max {
                whole.extend_from_slice(&piece);
            }
            n_read = end;
            if browser::clock_ms() - told_ms > NEWS_MS {
                told_ms = browser::clock_ms();
                self.stage.set(Stage::Reading { n_bytes, n_read });
            }
        }
        let own = reader.finish();
        // A link reads the text without asking, so it gets one that leaves nothing open.
        let text = if is_plain { String::from_utf8(whole).ok() } else { Some(written(&own)) };
        Ok(Taken { own, text: text.filter(|text| n_bytes <= self.text_max && text.len() <= self.text_max) })
    }
}

const UTF_8: &str = "utf-8";

/// Keys and their numbers as a table that can be read in one way only.
pub fn written(own: &ImportedKeys) -> String {
    let columns = [("reads", &own.reads), ("writes", &own.writes), ("bytes", &own.bytes)];
    let columns = columns.into_iter().filter_map(|(name, column)| Some((name, column.as_ref()?)));
    let mut text = columns.clone().fold("key".to_owned(), |text, (name, _)| text + "," + name);
    for (at, key) in own.keys.iter().enumerate() {
        let key = String::from_utf8_lossy(key);
        text.push('\n');
        text += &if key.contains([',', '"']) { format!("\"{}\"", key.replace('"', "\"\"")) } else { key.into_owned() };
        columns.clone().for_each(|(_, column)| text += &format!(",{}", column[at]));
    }
    text
}

/// What was read, in a sentence, and the first rows that could not be used, each with its fix. `n_keys` may have been
/// taken out of it.
pub fn account(own: &ImportedKeys, n_keys: usize) -> Html {
    let bad_row = |bad: &BadRow| Row {
        class: "",
        name: text(bad.line.to_string()),
        cells: vec![text(bad.text.clone()), message(&bad.fault.to_string())],
    };
    let n_more = own.n_bad as usize - own.bad.len();
    html! {
        <div>
            <p role="status">{ sentence(own, n_keys) }</p>
            if !own.bad.is_empty() {
                { table(key_words::BAD, &head(&key_words::BAD_HEAD), own.bad.iter().map(bad_row).collect()) }
                if n_more > 0 {
                    <p class="hint">{ strings::more_faults(n_more) }</p>
                }
            }
        </div>
    }
}

/// What was read: `1,200 keys from 1,204 rows of a table; 3 rows could not be used; 1 row repeated an earlier key.`
pub fn sentence(own: &ImportedKeys, n_keys: usize) -> String {
    let format = match own.format {
        None => return key_words::NOTHING.to_owned(),
        Some(Format::Lines) => "one per line",
        Some(Format::Table) => "a table without a header",
        Some(Format::TableWithHeader) => "a table with a header",
    };
    let rows = |n: u32| format!("{} {}", grouped(n.into()), if n == 1 { "row" } else { "rows" });
    let keys = if n_keys == 1 { "key" } else { "keys" };
    let mut text = format!("{} {keys} from {} ({format})", grouped(n_keys as u64), rows(own.n_rows));
    if own.n_bad > 0 {
        text.push_str(&format!("; {} could not be used", rows(own.n_bad)));
    }
    if own.n_duplicates > 0 {
        text.push_str(&format!("; {} repeated an earlier key", rows(own.n_duplicates)));
    }
    text.push('.');
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, expect: &str) {
        let mut reader = Reader::new(text.len());
        reader.take(text.as_bytes());
        let own = reader.finish();
        assert_eq!(sentence(&own, own.keys.len()), expect, "{text:?}");
    }

    #[test]
    fn a_list_that_was_asked_about_is_written_so_that_a_link_need_not_ask() {
        let read = |text: &str| {
            let mut reader = Reader::new(text.len());
            reader.take(text.as_bytes());
            reader.finish()
        };
        for text in ["key,reads\nann,3\n\"Smith, \"\"Jo\"\"\",4", "key\nann", "key,writes,bytes\na,1,2"] {
            assert_eq!(written(&read(text)), text);
        }
    }

    #[test]
    fn what_was_read_is_said_with_what_was_not() {
        check("ann\nbob\nann\n", "2 keys from 3 rows (one per line); 1 row repeated an earlier key.");
        check(
            "key,reads\nann,5\nbob,many\ncy,1,2\n",
            "1 key from 3 rows (a table with a header); 2 rows could not be used.",
        );
        check("ann,5\n", "1 key from 1 row (a table without a header).");
        check(" \n", key_words::NOTHING);
    }
}
