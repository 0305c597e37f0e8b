//! [`Tab`]: the tabs of a lab's panel.

/// A tab of the panel, other than the guide.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tab {
    /// What is true of any run.
    Theory,
    /// The details of the run in the picture.
    Run,
    /// The settings that are not beside the picture.
    Settings,
    /// How the result follows from the settings.
    Working,
}

impl Tab {
    /// Returns the DOM id of the tab's sections.
    pub fn id(self) -> &'static str {
        match self {
            Tab::Theory => "tab-theory",
            Tab::Run => "tab-run",
            Tab::Settings => "tab-settings",
            Tab::Working => "tab-working",
        }
    }

    pub fn name(self) -> &'static str {
        match self {
            Tab::Theory => "Theory",
            Tab::Run => "This run",
            Tab::Settings => "Settings",
            Tab::Working => "Working",
        }
    }
}
