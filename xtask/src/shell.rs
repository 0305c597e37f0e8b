//! Runs subprocesses, either with their output on the terminal or with a log file and a periodic progress line.
//!
//! An error names the step that failed. For a logged step it also gives the end of the log and, where the log shows
//! one, the likely cause.

use crate::{background, files};
use anyhow::{Context, Result, bail, ensure};
use std::{
    env,
    ffi::OsStr,
    fmt::Display,
    fs,
    path::{Path, PathBuf},
    process::{Command, ExitStatus, Stdio},
    thread,
    time::{Duration, Instant},
};

const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(15);
/// The number of log lines included in an error.
const LOG_TAIL_LINES: usize = 20;

/// Creates a command that runs in the repository's root.
pub fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    command.current_dir(crate::root());
    // Lets rustc's allocator use huge pages, where the system offers them on request.
    if env::var_os("MALLOC_CONF").is_none() && Path::new("/sys/kernel/mm/transparent_hugepage").exists() {
        command.env("MALLOC_CONF", "thp:always,metadata_thp:always");
    }
    command
}

/// Creates a command for the cargo that started xtask.
pub fn cargo() -> Command {
    command(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
}

/// Creates a cargo command with the lowest scheduling priority, so that it uses only idle CPU time.
pub fn low_priority_cargo() -> Command {
    let Some(nice) = which("nice") else { return cargo() };
    let mut command = command(nice);
    command.args(["-n", "19"]).arg(cargo().get_program());
    command
}

/// Returns cargo's target directory.
pub fn target_dir() -> PathBuf {
    env::var_os("CARGO_TARGET_DIR").map_or_else(|| crate::root().join("target"), PathBuf::from)
}

/// Prints a progress message. In a background task, the message is labelled with the task's name.
pub fn progress(message: impl Display) {
    match background::current_task() {
        Some(task) => println!("({task}) {message}"),
        None => println!("{message}"),
    }
}

/// Runs a command with its output on the terminal or, in a background task, in the task's log.
///
/// `step` describes the command in errors: "{step} failed".
pub fn run(command: &mut Command, step: &str) -> Result<()> {
    if let Some(task) = background::current_task() {
        return run_logged(command, step, task);
    }
    let status = command.status().with_context(|| spawn_error(command, step))?;
    if status.success() {
        return Ok(());
    }
    bail!("{step} failed ({}): {}", describe_exit(status), command_line(command))
}

/// Runs a command with its output in `.tools/log/<log_name>.log`.
pub fn run_logged(command: &mut Command, step: &str, log_name: &str) -> Result<()> {
    run_with_log(command, step, log_name, OnCancel::Kill)
}

/// Like [`run_logged`], but never kills the command. An interrupted package manager could leave the system broken.
pub fn run_uninterrupted(command: &mut Command, step: &str, log_name: &str) -> Result<()> {
    run_with_log(command, step, log_name, OnCancel::Wait)
}

/// What becomes of a running command when its task is cancelled.
#[derive(Clone, Copy, PartialEq)]
enum OnCancel {
    Kill,
    Wait,
}

/// Runs a command with its output in a log. If it fails, the error quotes the end of the log.
fn run_with_log(command: &mut Command, step: &str, log_name: &str, on_cancel: OnCancel) -> Result<()> {
    ensure!(!background::is_cancelled(), "{step} was cancelled");
    let log = log_path(log_name);
    // Unlike `File::create`, this also creates the log's directory.
    files::write(&log, "")?;
    let file = fs::File::create(&log).with_context(|| format!("cannot write {}", log.display()))?;
    command.stdin(Stdio::null()).stdout(file.try_clone()?).stderr(file);
    let mut child = command.spawn().with_context(|| spawn_error(command, step))?;

    let mut heartbeat = Heartbeat::new(log_name);
    let status = loop {
        if let Some(status) = child.try_wait()? {
            break status;
        }
        thread::sleep(background::POLL_INTERVAL);
        if on_cancel == OnCancel::Kill && background::is_cancelled() {
            child.kill()?;
        }
        heartbeat.print_if_due();
    };
    if status.success() {
        return Ok(());
    }

    let output = read_log(&log);
    let cause = likely_cause(&output).map_or(String::new(), |cause| format!(": {cause}"));
    let tail: String = last_lines(&output, LOG_TAIL_LINES).lines().map(|line| format!("    {line}\n")).collect();
    bail!(
        "{step} failed ({}){cause}\n  command: {}\n  last lines of {}:\n{tail}",
        describe_exit(status),
        command_line(command),
        log.display(),
    )
}

/// A periodic progress line with the elapsed time and the last line of a log.
pub struct Heartbeat {
    log: PathBuf,
    start: Instant,
    next: Duration,
}

impl Heartbeat {
    pub fn new(log_name: &str) -> Heartbeat {
        Heartbeat { log: log_path(log_name), start: Instant::now(), next: HEARTBEAT_INTERVAL }
    }

    /// Prints the line if the interval has passed. Background tasks print nothing.
    pub fn print_if_due(&mut self) {
        if self.start.elapsed() >= self.next && background::current_task().is_none() {
            self.next += HEARTBEAT_INTERVAL;
            println!("    {}  {}", format_duration(self.start.elapsed()), last_lines(&read_log(&self.log), 1));
        }
    }
}

/// Returns a command's trimmed standard output, or `None` if it cannot be started or fails.
pub fn output(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_string())
}

/// Looks up a program on `PATH`.
pub fn which(program: &str) -> Option<PathBuf> {
    env::split_paths(&env::var_os("PATH")?).map(|dir| dir.join(program)).find(|path| path.is_file())
}

/// Returns whether xtask runs as root, which may install system packages and needs `--no-sandbox` for Chromium.
pub fn is_root() -> bool {
    output(Command::new("id").arg("-u")).as_deref() == Some("0")
}

/// Formats a duration such as `1 min 05 s`.
pub fn format_duration(duration: Duration) -> String {
    match duration.as_secs() {
        seconds if seconds < 10 => format!("{:.1} s", duration.as_secs_f64()),
        seconds if seconds < 60 => format!("{seconds} s"),
        seconds => format!("{} min {:02} s", seconds / 60, seconds % 60),
    }
}

fn spawn_error(command: &Command, step: &str) -> String {
    format!("{step}: cannot start `{}`", command.get_program().to_string_lossy())
}

fn describe_exit(status: ExitStatus) -> String {
    match status.code() {
        Some(code) => format!("exit code {code}"),
        None => "killed by a signal".into(),
    }
}

fn command_line(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

fn log_path(name: &str) -> PathBuf {
    crate::root().join(".tools/log").join(format!("{name}.log"))
}

fn read_log(path: &Path) -> String {
    fs::read(path).map_or(String::new(), |bytes| String::from_utf8_lossy(&bytes).into_owned())
}

fn last_lines(text: &str, count: usize) -> String {
    let lines: Vec<&str> = text.lines().filter(|line| !line.trim().is_empty()).collect();
    lines[lines.len().saturating_sub(count)..].join("\n")
}

/// Recognises a full disk or a network failure in a command's output.
fn likely_cause(output: &str) -> Option<&'static str> {
    const DISK: &[&str] = &["No space left on device", "ENOSPC"];
    const NETWORK: &[&str] = &[
        "Could not resolve host",
        "Couldn't resolve host",
        "Temporary failure resolving",
        "Could not connect",
        "Connection refused",
        "Connection timed out",
        "spurious network error",
        "Network is unreachable",
        "ENOTFOUND",
        "EAI_AGAIN",
        "ECONNREFUSED",
        "ETIMEDOUT",
        "dns error",
    ];
    let contains_any = |patterns: &[&str]| patterns.iter().any(|pattern| output.contains(pattern));
    if contains_any(DISK) {
        Some("the disk is full; free some space and try again")
    } else if contains_any(NETWORK) {
        Some("the package registry is unreachable; check the network connection and try again")
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognises_disk_and_network_failures() {
        let check = |output: &str, expected: Option<&str>| match (likely_cause(output), expected) {
            (Some(actual), Some(expected)) => assert!(actual.contains(expected), "{output}: {actual}"),
            (actual, expected) => assert_eq!(actual, expected, "{output}"),
        };
        check("error: No space left on device (os error 28)", Some("disk is full"));
        check("npm error code ENOTFOUND", Some("network"));
        check("[6] Could not resolve host: example.org", Some("network"));
        check("error[E0308]: mismatched types", None);
    }

    #[test]
    fn last_lines_skips_blank_lines() {
        assert_eq!(last_lines("a\nb\n\nc\n\n", 2), "b\nc");
        assert_eq!(last_lines("", 2), "");
    }

    #[test]
    fn formats_durations() {
        assert_eq!(format_duration(Duration::from_millis(1234)), "1.2 s");
        assert_eq!(format_duration(Duration::from_secs(42)), "42 s");
        assert_eq!(format_duration(Duration::from_secs(65)), "1 min 05 s");
    }
}
