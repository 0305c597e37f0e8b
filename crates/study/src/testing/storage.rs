//! A stand-in for localStorage.

use std::cell::RefCell;
use std::collections::BTreeMap;

use faultline_platform::browser::storage::StorageError;

use crate::progress::storage::Storage;

/// In-memory localStorage shared by all tabs, with an optional quota.
#[derive(Default)]
pub struct FakeStorage {
    pub texts: RefCell<BTreeMap<String, String>>,
    pub bytes_max: RefCell<Option<usize>>,
    pub is_blocked: bool,
}

/// One tab's view of the storage. It sees other tabs' writes only after a refresh.
pub struct TabView<'a> {
    disk: &'a FakeStorage,
    seen: RefCell<BTreeMap<String, String>>,
}

impl FakeStorage {
    pub fn view(&self) -> TabView<'_> {
        TabView { disk: self, seen: RefCell::new(self.texts.borrow().clone()) }
    }

    pub fn with(texts: &[(&str, &str)]) -> FakeStorage {
        let texts = texts.iter().map(|(key, text)| ((*key).to_owned(), (*text).to_owned())).collect();
        FakeStorage { texts: RefCell::new(texts), ..FakeStorage::default() }
    }

    /// Lists all keys and their values.
    pub fn dump(&self) -> String {
        self.texts.borrow().iter().map(|(key, text)| format!("[{key}]\n{text}")).collect()
    }
}

impl TabView<'_> {
    /// Makes the other tabs' writes visible.
    pub fn refresh(&self) {
        self.seen.replace(self.disk.texts.borrow().clone());
    }

    fn change(&self, key: &str, text: Option<&str>) {
        for texts in [&self.disk.texts, &self.seen] {
            match text {
                Some(text) => drop(texts.borrow_mut().insert(key.to_owned(), text.to_owned())),
                None => drop(texts.borrow_mut().remove(key)),
            }
        }
    }
}

impl Storage for TabView<'_> {
    fn read(&self, key: &str) -> Result<Option<String>, StorageError> {
        if self.disk.is_blocked { Err(StorageError::Blocked) } else { Ok(self.seen.borrow().get(key).cloned()) }
    }

    fn write(&self, key: &str, text: &str) -> Result<(), StorageError> {
        let others: usize =
            self.disk.texts.borrow().iter().filter(|(other, _)| *other != key).map(|(_, text)| text.len()).sum();
        if self.disk.bytes_max.borrow().is_some_and(|max| others + text.len() > max) {
            return Err(StorageError::Full);
        }
        self.change(key, Some(text));
        Ok(())
    }

    fn remove(&self, key: &str) -> Result<(), StorageError> {
        self.change(key, None);
        Ok(())
    }
}
