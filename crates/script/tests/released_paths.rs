//! Imports every documented path of the crate, so that removing or renaming one without an alias fails to compile.
//!
//! Entries are only ever added. Methods, fields and variants are not listed.

#![allow(deprecated, unused_imports)]

mod root {
    use faultline_script::{Fault, ScriptError, Scripted, ScriptedCluster, Writers};
}

mod challenges {
    use faultline_script::challenges::{
        CHALLENGES, Challenge, CheckError, Checkable, CheckedRun, Failure, GUARANTEES, N_CLIENTS, N_SERVERS, Scenario,
        Writers, by_name,
    };
}

mod error {
    use faultline_script::error::{ScriptError, ScriptResult, fail, nearest};
}

mod fault {
    use faultline_script::fault::{Fault, ScriptError, ScriptResult, Sound, fail, fault, nearest};
}

mod hunt {
    use faultline_script::hunt::{
        Chance, Counterexample, CounterexampleSearch, Find, How, Hunt, Hunted, RandomAction, SearchMethod,
        SearchResult, try_number, try_random_run,
    };
}

mod javascript {
    use faultline_script::javascript::{
        Engine, JsCluster, LENGTH_MAX, MEMORY_MAX, Message, POLLS_MAX, RUNTIME, Server,
    };
}

mod ladder {
    use faultline_script::ladder::{
        Broken, CHALLENGES, Challenge, CheckError, Checkable, CheckedRun, Failure, GUARANTEES, Judged, LADDER,
        N_CLIENTS, N_PEOPLE, N_SERVERS, PROMISES, Played, Scenario, Trouble, Writers, by_name, named,
    };
}

mod legacy_parse {
    use faultline_script::legacy::parse::{LENGTH_MAX, parse};
}

mod legacy_runtime {
    use faultline_script::legacy::runtime::{Cause, Message, ScriptedCluster, Server, Timer, Writers};
}

mod legacy_value {
    use faultline_script::legacy::value::{Closure, Compound, SIZE_MAX, TEXT_MAX, Value, ValueError};
}

mod parse {
    use faultline_script::parse::{LENGTH_MAX, parse};
}

mod program {
    use faultline_script::program::{Compiled, Language, Program};
}

mod rpc {
    use faultline_script::rpc::{RUNNING_PREFIX, Request, Response, ScriptService, encode_request};
}

mod runtime {
    use faultline_script::runtime::{Cause, Message, ScriptedCluster, Server, Timer, Writers};
}

mod search {
    use faultline_script::search::{
        Counterexample, CounterexampleSearch, RandomAction, SearchMethod, SearchResult, try_random_run,
    };
}

mod server {
    use faultline_script::server::{Cause, Message, Scripted, ScriptedCluster, Server, Timer, Writers};
}

mod transcript {
    use faultline_script::transcript::{ServerState, Transcript};
}

mod value {
    use faultline_script::value::{Closure, Compound, SIZE_MAX, TEXT_MAX, Value, ValueError};
}
