//! For each safety rule, a short run that goes wrong without it.

use faultline_lab_kit::page_state::scene;

use crate::settings::RaftConfig;

/// Returns the run that needs the rule with this key, with the rule switched off and the playhead at the start.
pub fn run_without(rule: &str) -> RaftConfig {
    scene::parse(&format!("{rule}=off&{}&at=0ms", scenario(rule)))
}

fn scenario(rule: &str) -> &'static str {
    match rule {
        "majority" => {
            "lat=2ms&do=0 write c0 r0 x=1;15 partition r0 | r1 r2;20 write c0 r0 x=2;25 stand r1;35 write c1 r1 x=3;\
             50 heal"
        }
        "newest" => {
            "lat=2ms&do=0 write c0 r0 x=1;15 partition r0 | r2;20 write c0 r0 x=2;35 crash r0;40 stand r2;\
             55 write c1 r2 x=3"
        }
        // Figure 8 of the Raft paper.
        "own" => {
            "lat=2ms&do=0 partition r0 | r1 r2;2 write c0 r0 x=1;5 crash r0;8 heal;10 stand r1;18 partition r1 | r2;\
             20 write c1 r1 x=2;25 crash r1;30 restart r0;31 stand r0;32 stand r0;50 crash r0;55 heal;55 restart r1;\
             56 stand r1;57 stand r1"
        }
        "first" => {
            "lat=2ms&do=0 write c0 r0 x=1;15 partition r0 | r1 r2;20 write c0 r0 x=2;25 crash r0;30 stand r1;\
             45 write c1 r1 x=3"
        }
        "match" => {
            "lat=2ms&do=0 partition r0 | r1 r2;2 write c0 r0 x=1;5 stand r1;15 write c1 r1 y=2;25 crash r1;26 heal;\
             28 stand r2;40 write c1 r2 z=3;55 stand r0;70 read c1 r0 y"
        }
        "log" => {
            "lat=2ms&do=0 write c0 r0 x=1;20 crash r0;20 crash r1;20 crash r2;25 restart r1;25 restart r2;30 stand r1;\
             45 write c1 r1 x=2"
        }
        _ => {
            "lat=2ms&do=0 write c0 r0 x=1;15 partition r1 | r2;15 hold r2 > r0;17 stand r1;17 stand r2;30 crash r0;\
             32 restart r0;34 release;50 write c0 r1 x=3;65 write c1 r2 x=4;80 crash r2"
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::why::Explained;
    use faultline_model::protocols::raft::SafetyRules;

    use super::*;
    use crate::settings::RULES;

    #[test]
    fn each_run_goes_wrong_only_without_its_rule() {
        let has_anomaly = |config: &RaftConfig| config.facts()[0].anomalies().iter().any(|it| !it.kind.is_failure());
        let outcomes = RULES.iter().map(|rule| {
            let broken = run_without(rule);
            let mended = RaftConfig { rules: SafetyRules::ALL, ..broken.clone() };
            (*rule, has_anomaly(&broken), has_anomaly(&mended))
        });
        let expected = RULES.iter().map(|rule| (*rule, true, false));
        assert_eq!(outcomes.collect::<Vec<_>>(), expected.collect::<Vec<_>>());
    }
}
