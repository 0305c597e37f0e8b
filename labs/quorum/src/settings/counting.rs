//! How the lab counts a quorum: by replicas, by votes or as sets, and the settings that depend on that.

use faultline_lab_kit::scenario::live_params::live_setting;
use faultline_lab_kit::settings::setting::{Control, SettingValue, SliderSetting};
use faultline_model::protocols::quorum_system::{NOTATION_CHARS_MAX, Quorum, QuorumSystem, first, letters};
use faultline_model::sim::scenario::{Action, parse_steps};
use faultline_platform::query::QueryParams;
use faultline_platform::query_values::{parse_count, steps_param};

use super::{N_MAX, PreferredQuorums, QuorumConfig, STEPS};

/// Maximum number of votes of one replica.
pub const VOTES_MAX: u8 = 9;

/// What makes a set of replicas a quorum.
#[derive(Debug, Clone, PartialEq)]
pub enum Counting {
    /// R or W replicas.
    Replicas,
    /// R or W of these votes. There is an entry for each replica, and at least one vote.
    Votes(Vec<u8>),
    /// The sets of reads and of writes. One may be missing, and is then every set that overlaps the other's.
    Sets([Option<Sets>; 2]),
}

/// Quorums with the notation in which they were entered.
#[derive(Debug, Clone, PartialEq)]
pub struct Sets {
    text: String,
    quorum: Quorum,
}

impl Sets {
    /// Parses the notation of [`Quorum`].
    pub fn parse(text: &str) -> Result<Sets, String> {
        let quorum = text.parse::<Quorum>().map_err(|error| error.to_string())?;
        Ok(Sets { text: text.split_whitespace().collect::<Vec<_>>().join(" "), quorum })
    }
}

impl QuorumConfig {
    /// Returns whether any R or W replicas are a quorum, which the estimates of staleness and latency assume.
    pub fn counts_replicas(&self) -> bool {
        self.counting == Counting::Replicas
    }

    /// Returns the votes of each replica, or none unless votes are counted.
    pub fn votes(&self) -> &[u8] {
        if let Counting::Votes(votes) = &self.counting { votes } else { &[] }
    }

    /// Returns the total from which R and W are chosen, or `None` for sets.
    pub fn total(&self) -> Option<u8> {
        match &self.counting {
            Counting::Replicas => Some(self.n),
            Counting::Votes(votes) => Some(votes.iter().sum()),
            Counting::Sets(_) => None,
        }
    }

    /// Returns whether R + W exceeds their total. That says nothing about sets, or about a sloppy quorum's stand-ins.
    pub fn sizes_overlap(&self) -> bool {
        self.total().is_some_and(|total| self.r + self.w > total)
    }

    /// Returns the read and write quorums.
    pub fn quorums(&self) -> QuorumSystem {
        let sizes = [self.r, self.w].map(u32::from);
        let [read, write] = match &self.counting {
            Counting::Votes(votes) => sizes.map(|size| Quorum::from_votes(size, votes)),
            Counting::Sets([Some(read), Some(write)]) => [read.quorum.clone(), write.quorum.clone()],
            Counting::Sets([Some(read), None]) => [read.quorum.clone(), read.quorum.dual()],
            Counting::Sets([None, Some(write)]) => [write.quorum.dual(), write.quorum.clone()],
            Counting::Replicas | Counting::Sets([None, None]) => {
                sizes.map(|size| Quorum::from_count(size, first(self.n)))
            }
        };
        QuorumSystem::new(read, write)
    }

    /// Changes what is counted. Votes and sets decide N and allow no spares. R and W become a majority.
    pub fn set_counting(&mut self, counting: Counting) {
        if counting == self.counting {
            return;
        }
        (self.n, self.spares) = match &counting {
            Counting::Replicas => (self.n.min(self.n_max()), self.spares),
            Counting::Votes(votes) => (votes.len() as u8, 0),
            Counting::Sets(sides) => (sides.iter().flatten().map(|sets| sets.quorum.n_replicas()).fold(1, u8::max), 0),
        };
        self.counting = counting;
        let majority = self.total().map_or(1, |total| total / 2 + 1);
        self.r = majority;
        self.w = majority;
        self.preferred = PreferredQuorums::default();
    }
}

/// Reads sets in `r` and `w` as `reads` and `writes`, and `grid` as both. Without steps, votes, sets and round trips open
/// a live run.
pub fn apply_aliases(params: &mut QueryParams) {
    params.rename("r", "reads", looks_like_sets);
    params.rename("w", "writes", looks_like_sets);

    if !params.has("reads")
        && !params.has("writes")
        && let Some(size) = params.take_text("grid")
    {
        let sets = format!("grid {size}");
        params.imply("reads", &sets);
        params.imply("writes", &sets);
    }

    let tells_replicas_apart = ["votes", "reads", "writes", "rtt"].iter().any(|key| params.has(key));
    if tells_replicas_apart && !params.has("do") && !params.has("live") {
        params.imply("live", "on");
    }

    // Distances are about Ana and Ben, so only requests of the link's own make it a finite scenario.
    let has_distances = params.peek("distance").is_some_and(|text| !matches!(text, "" | "off"));
    let steps = parse_steps(params.peek("do").unwrap_or_default()).0;
    let has_requests = steps.iter().any(|step| matches!(step.action, Action::Request(_)));
    if has_distances && !has_requests && !params.has("live") {
        params.imply("live", "0");
    }
}

fn looks_like_sets(text: &str) -> bool {
    // Letters after L do not count, because `w=N` does not mean the replica N.
    let joins_letters = text.contains(|c| matches!(c, 'a'..='l')) && text.contains(['*', '+', ',', '(', '{']);
    let names_grid = text.contains(' ') && text.contains(['x', '×']);
    joins_letters || names_grid || text.contains(|c| matches!(c, 'A'..='L' | '|' | '>' | '{'))
}

/// The setting `live`. A link omits the default steps and `live=off`, so with votes, sets or round trips they need
/// `live=no`. So does any finite scenario with distances.
pub struct LiveSetting;

impl SettingValue<QuorumConfig> for LiveSetting {
    fn read(&self, config: &mut QuorumConfig, text: &str) -> Result<(), String> {
        live_setting::<QuorumConfig>().value.read(config, if text == "no" { "off" } else { text })
    }

    fn write(&self, config: &QuorumConfig) -> String {
        let scenario = &config.scenario;
        let has_votes_sets_or_round_trips = !config.counts_replicas() || config.has_round_trips();
        let is_finite = scenario.live.until.is_none();
        let has_default_steps = || steps_param(&scenario.steps, STEPS).is_none();
        let would_open_live = config.distances.is_some() || has_votes_sets_or_round_trips && has_default_steps();
        if is_finite && would_open_live { "no".to_owned() } else { live_setting::<QuorumConfig>().value.write(config) }
    }

    fn control(&self, _: &QuorumConfig) -> Control {
        Control::Hidden
    }
}

/// The setting `votes`.
pub struct VotesSetting;

impl SettingValue<QuorumConfig> for VotesSetting {
    fn read(&self, config: &mut QuorumConfig, text: &str) -> Result<(), String> {
        let votes = parse_votes(text)?;
        if config.votes().is_empty() {
            config.set_counting(Counting::Votes(votes));
            return Ok(());
        }

        // When the votes are retyped, a majority stays a majority, and any other size stays while it can be reached.
        let QuorumConfig { r, w, .. } = *config;
        let old_majority = config.total().unwrap_or(0) / 2 + 1;
        config.set_counting(Counting::Votes(votes));

        let total = config.total().unwrap_or(0);
        let stays = |size: u8| size != old_majority && size <= total;
        if stays(r) {
            config.r = r;
        }
        if stays(w) {
            config.w = w;
        }
        Ok(())
    }

    fn write(&self, config: &QuorumConfig) -> String {
        config.votes().iter().map(u8::to_string).collect::<Vec<_>>().join(" ")
    }

    fn control(&self, _: &QuorumConfig) -> Control {
        Control::Text { chars_max: 60 }
    }
}

/// Parses the votes of each replica, such as `2 1 1` or `A=2, B=1`.
fn parse_votes(text: &str) -> Result<Vec<u8>, String> {
    let words: Vec<&str> = text.split([' ', ',', ';']).filter(|word| !word.is_empty()).collect();
    if words.len() > N_MAX.into() {
        return Err(format!("expected the votes of at most {N_MAX} replicas, not {}", words.len()));
    }

    let mut votes = Vec::new();
    for (replica, word) in words.into_iter().enumerate() {
        let name = letters(1 << replica);
        let count = match word.split_once(['=', ':']) {
            Some((prefix, count)) if prefix.eq_ignore_ascii_case(&name) => count,
            _ => word,
        };
        votes.push(parse_count(count, 0, VOTES_MAX).map_err(|error| format!("for {name}, {error}"))?);
    }

    if votes.iter().all(|votes| *votes == 0) {
        return Err("expected at least one vote, as in `2 1 1`".to_owned());
    }
    Ok(votes)
}

/// The setting `reads` (0) or `writes` (1).
pub struct SetsSetting(pub usize);

impl SettingValue<QuorumConfig> for SetsSetting {
    fn read(&self, config: &mut QuorumConfig, text: &str) -> Result<(), String> {
        let mut sides = match &config.counting {
            Counting::Replicas => [None, None],
            Counting::Votes(_) => return Err("sets cannot be combined with `votes`".to_owned()),
            Counting::Sets(sides) => sides.clone(),
        };
        sides[self.0] = if text.trim().is_empty() { None } else { Some(Sets::parse(text)?) };
        if sides == [None, None] {
            return Err("expected sets for reads or for writes, such as `A > B | C`".to_owned());
        }
        config.set_counting(Counting::Sets(sides));
        Ok(())
    }

    fn write(&self, config: &QuorumConfig) -> String {
        let Counting::Sets(sides) = &config.counting else { return String::new() };
        sides[self.0].as_ref().map(|sets| sets.text.clone()).unwrap_or_default()
    }

    fn control(&self, _: &QuorumConfig) -> Control {
        // Longer than the limit, so that pasted text is rejected rather than cut short.
        Control::Text { chars_max: 2 * NOTATION_CHARS_MAX as u32 }
    }
}

/// A slider whose value votes or sets may fix.
pub struct SizeSetting {
    pub slider: SliderSetting<QuorumConfig>,
    /// Returns why the value cannot be chosen, if so.
    pub conflict: fn(&QuorumConfig) -> Option<&'static str>,
}

impl SettingValue<QuorumConfig> for SizeSetting {
    fn read(&self, config: &mut QuorumConfig, text: &str) -> Result<(), String> {
        match (self.conflict)(config) {
            Some(_) if text == self.write(config) => Ok(()),
            Some(conflict) => Err(conflict.to_owned()),
            None => self.slider.read(config, text),
        }
    }

    fn write(&self, config: &QuorumConfig) -> String {
        // R and W have no value with sets.
        if (self.slider.max)(config) == 0 { String::new() } else { self.slider.write(config) }
    }

    fn control(&self, config: &QuorumConfig) -> Control {
        if (self.conflict)(config).is_some() { Control::Hidden } else { self.slider.control(config) }
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;

    #[test]
    fn retyping_the_votes_keeps_the_chosen_sizes() {
        for (before, expected) in
            [("votes=2 2 1&r=2&w=4", (2, 4)), ("votes=1 1 1&r=1", (1, 3)), ("votes=3 3&r=1&w=6", (1, 3))]
        {
            let mut config: QuorumConfig = scene::parse(before);
            assert_eq!(VotesSetting.read(&mut config, "A=2, b=1, 1"), Ok(()));
            assert_eq!((config.r, config.w), expected, "{before}");
        }
    }
}
