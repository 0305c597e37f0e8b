"""Runs scenarios on the servers on the PATH, and writes or checks their recordings. `cargo xtask record` calls this.

The servers listen on 127.0.0.1, live in a temporary folder and are stopped at the end, even after a failure. Under
root, PostgreSQL runs as user 65534, who must be able to read its programs. xtask needs `micromamba`, `mamba` or
`conda` to fetch servers that are not installed.

To add a scenario, write a function in its system's module, record it, and give its query in
tests/native/real_systems.rs. To show it in a lab, put the query in crates/lab-kit/src/real_system/catalogue.rs instead.
"""

import argparse
import difflib
import signal
import sys
import time
from pathlib import Path

import etcd
import postgres
import valkey
from cluster import Cluster, IndeterminateError, RefusedError, Scenario
from recording import outcomes

RECORDINGS = Path(__file__).resolve().parent.parent / "recordings"
SCENARIOS = etcd.SCENARIOS | postgres.SCENARIOS | valkey.SCENARIOS
STOP_SIGNALS = [signal.SIGINT, signal.SIGTERM, signal.SIGHUP]


def stop(*_: object) -> None:
    """Exits through the `finally` blocks, which a second signal must not interrupt."""
    for number in STOP_SIGNALS:
        signal.signal(number, signal.SIG_IGN)
    sys.exit("\ninterrupted")


def record(scenario: Scenario) -> str:
    cluster = Cluster()
    try:
        scenario(cluster)
        return cluster.recording.text()
    except (OSError, RuntimeError, RefusedError, IndeterminateError) as error:
        raise RuntimeError("\n".join([str(error), *cluster.last_log_lines()])) from error
    finally:
        cluster.close()


def run(name: str, check: bool) -> list[str]:
    """Records or checks one scenario. Returns the lines that describe its failure, if any."""
    path = RECORDINGS / f"{name}.tsv"
    if check and not path.is_file():
        return [f"there is no recording; make it with `cargo xtask record {name}`"]
    try:
        text = record(SCENARIOS[name])
    except RuntimeError as error:
        return str(error).splitlines()
    if not check:
        path.write_text(text)
        return []
    return list(difflib.unified_diff(outcomes(path.read_text()), outcomes(text), "recorded", "now", lineterm=""))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--check", action="store_true", help="fail if an outcome differs from its recording")
    parser.add_argument("prefixes", nargs="*", help="run only the scenarios whose names start like this")
    options = parser.parse_args()
    for prefix in options.prefixes:
        if not any(name.startswith(prefix) for name in SCENARIOS):
            sys.exit(f"no scenario starts with `{prefix}`; choose from:\n  " + "\n  ".join(SCENARIOS))
    for number in STOP_SIGNALS:
        signal.signal(number, stop)
    names = [name for name in SCENARIOS if name.startswith(tuple(options.prefixes or [""]))]
    failed = []
    for position, name in enumerate(names, 1):
        print(f"[{position}/{len(names)}] {name} ... ", end="", flush=True)
        start = time.monotonic()
        problems = run(name, options.check)
        print(f"{'FAILED' if problems else 'ok'} ({time.monotonic() - start:.0f} s)", *problems, sep="\n    ")
        failed += [name] if problems else []
    if failed:
        sys.exit(f"{len(failed)} of {len(names)} scenarios failed: {' '.join(failed)}")
    print(f"{'Checked' if options.check else 'Recorded'} {len(names)} of {len(SCENARIOS)} scenarios")


if __name__ == "__main__":
    main()
