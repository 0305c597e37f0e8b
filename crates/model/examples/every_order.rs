//! Model-checks every message ordering to find which quorum sizes can miss an acknowledged write.
//!
//! `cargo run --example every_order`

use faultline_model::explore::find;
use faultline_model::prelude::*;

fn main() -> Result<(), SetupError> {
    for (r, w) in [(1, 1), (1, 2), (2, 1), (2, 2), (3, 1), (1, 3)] {
        let cluster = Leaderless::new(3, r, w);
        let scope = Scope::from_requests(&cluster, "write c0 r0 x=1; read c1 r1 x")?;
        print!("A read waits for {r} of 3 copies, a write for {w}: ");
        match find(&cluster, &scope, |state| state.check().iter().any(Verdict::is_violated)) {
            None => println!("every read sees the write, in all orders."),
            Some(state) => println!("a read can miss it.\n  {}", state.path().join("\n  ")),
        }
    }
    Ok(())
}
