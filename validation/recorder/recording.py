"""The recording format: lines of tab-separated fields, with `-` for none. Times are in microseconds.

The first field says what follows:

    system            Product, version, settings. This is the first line.
    op                Start, end, `compared` or `probe`, client, server, `read` or `write`, value, client option,
                      `ok`, `fail` or `unknown`, the server's message. A read of siblings lists them in the message,
                      and has the greatest as its value.
    fault             Time, and a step in the scenario notation, or `pause` or `resume`.
    value             Time, server, the value that it shows locally. Sampled after each operation and before each fault.
    leader, follower  Time, server, a sentence.
    note              Time, a sentence.
    fact              Time, a statement about the run, `True` or `False`. Facts replace results that depend on timing.
"""

import threading
import time
from dataclasses import dataclass
from typing import Literal

Outcome = Literal["ok", "fail", "unknown"]
# `compared` operations have a counterpart in the model's run. A `probe` uses a feature that the model lacks.
Role = Literal["compared", "probe"]


@dataclass(frozen=True)
class Request:
    """A client's read or write of the key x."""

    client: str
    server: str
    kind: Literal["read", "write"]
    value: int | None = None
    role: Role = "compared"
    # An option that the client chose, such as `serializable`.
    option: str | None = None


@dataclass(frozen=True)
class Reply:
    """How a request ended. `message` is the server's own error or warning."""

    outcome: Outcome = "ok"
    value: int | None = None
    message: str | None = None


class Recording:
    """The lines of one scenario. Times are microseconds since `begin`."""

    def __init__(self) -> None:
        self._header = ""
        self._lines: list[tuple[int, str]] = []
        self._start = time.monotonic()
        self._lock = threading.Lock()

    def begin(self, system: str, version: str, settings: str) -> None:
        self._header, self._start = _join("system", system, version, settings), time.monotonic()

    def now(self) -> int:
        return round((time.monotonic() - self._start) * 1_000_000)

    def add(self, kind: str, *fields: object, at: int | None = None) -> None:
        with self._lock:
            at = self.now() if at is None else at
            self._lines.append((at, _join(kind, at, *fields)))

    def add_operation(self, request: Request, reply: Reply, invoked: int, returned: int) -> None:
        value = request.value if request.kind == "write" else reply.value
        asked = (request.role, request.client, request.server, request.kind, value, request.option)
        self.add("op", returned, *asked, reply.outcome, reply.message, at=invoked)

    def text(self) -> str:
        lines = [line for _, line in sorted(self._lines, key=lambda line: line[0])]
        return "\n".join([self._header, *lines, ""])


def outcomes(text: str) -> list[str]:
    """Returns what must be the same in every run: results and facts, without times or the servers' wording."""
    found = []
    for kind, *fields in (line.split("\t") for line in text.splitlines()):
        if kind == "op":
            client, server, operation, value, _, outcome = fields[3:9]
            found.append(f"{client} {operation} {value} at {server}: {outcome}")
        elif kind == "fact":
            found.append(": ".join(fields[1:]))
    return found


def _join(*fields: object) -> str:
    return "\t".join("-" if field is None or field == "" else " ".join(str(field).split()) for field in fields)
