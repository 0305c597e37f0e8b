"""Server processes in a temporary folder, the faults that can be injected, and the recording of what clients see."""

import contextlib
import os
import re
import shutil
import signal
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from typing import TypeVar

from network import Network
from recording import Recording, Reply, Request

T = TypeVar("T")


class RefusedError(Exception):
    """The server rejected the request, which certainly had no effect."""


class IndeterminateError(Exception):
    """The server reported an error, but the request may still take effect."""


NO_ANSWER = (OSError, RefusedError, IndeterminateError)


def wait_for(condition: Callable[[], T | None], what: str, interval: float = 0.02) -> T:
    """Polls for up to a minute, and returns the first true result. A server that does not answer counts as false."""
    deadline = time.monotonic() + 60
    while time.monotonic() < deadline:
        with contextlib.suppress(*NO_ANSWER):
            if result := condition():
                return result
        time.sleep(interval)
    raise RuntimeError(f"timed out waiting for {what}")


class Cluster:
    """The servers of one scenario. `r0`, `r1` and `r2` store data, and `r0` is the first leader."""

    def __init__(self) -> None:
        self.folder = Path(tempfile.mkdtemp(prefix="faultline-record-"))
        self.recording = Recording()
        # The user id under which servers run, if not the current one.
        self.user: int | None = None
        # Run after the servers have stopped.
        self.cleanups: list[Callable[[], None]] = []
        self._commands: dict[str, list[str]] = {}
        self._processes: dict[str, subprocess.Popen[bytes]] = {}
        self._paused: set[str] = set()
        self._values: dict[str, int | None] = {}
        self._read_locally: Callable[[str], int | None] = lambda _: None
        self._sampling = threading.Lock()
        self._pool = ThreadPoolExecutor(8)
        self.network = Network(lambda: {name: _family(it.pid) for name, it in list(self._processes.items())})

    def start(self, server: str, command: list[str]) -> None:
        self._commands[server] = command
        with (self.folder / f"{server}.log").open("ab") as log:
            self._processes[server] = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd=self.folder, user=self.user
            )

    def run(self, *command: str) -> None:
        """Runs a tool to completion."""
        done = subprocess.run(
            command, stdin=subprocess.DEVNULL, capture_output=True, text=True, cwd=self.folder, user=self.user
        )
        if done.returncode != 0:
            raise RuntimeError(f"{command[0]} failed: {done.stderr.strip()}")

    def log(self, server: str) -> str:
        return (self.folder / f"{server}.log").read_text(errors="replace")

    def last_log_lines(self) -> list[str]:
        return [f"{server}: {line}" for server in self._commands for line in self.log(server).splitlines()[-2:]]

    def close(self) -> None:
        for server in list(self._processes):
            self._kill(server)
        self.network.close()
        self._pool.shutdown()
        for cleanup in self.cleanups:
            cleanup()
        shutil.rmtree(self.folder)

    def begin(self, system: str, program: str, settings: str, read_locally: Callable[[str], int | None]) -> None:
        """Starts recording. `read_locally` returns the value of x that a server shows without asking its peers."""
        version = re.findall(r"\d+(?:\.\d+)+", subprocess.check_output([program, "--version"], text=True))[0]
        self._read_locally = read_locally
        self.recording.begin(system, version, settings)

    def fault(self, step: str) -> None:
        """Injects a fault in the simulator's notation, or `pause` or `resume` with a server."""
        self.sample()
        self.recording.add("fault", step)
        match step.split(" ", 1):
            case ["partition", sides]:
                self.network.partition(*(side.split() for side in sides.split("|")))
            case ["heal"]:
                self.network.heal()
            case ["crash", server]:
                self._kill(server)
            case ["restart", server]:
                self.start(server, self._commands[server])
            case ["pause", server]:
                self._paused.add(server)
                self._signal(server, signal.SIGSTOP)
            case ["resume", server]:
                self._signal(server, signal.SIGCONT)
                self._paused.remove(server)
            case _:
                raise ValueError(f"unknown fault `{step}`")

    def perform(self, request: Request, send: Callable[[], Reply]) -> Reply:
        """Sends a request and records how it ended."""
        invoked = self.recording.now()
        reply = attempt(send)
        returned = self.recording.now()
        self.recording.add_operation(request, reply, invoked, returned)
        self.sample(returned)
        return reply

    def in_background(self, work: Callable[[], T]) -> Future[T]:
        """Starts `work`, and gives it a moment to send its request."""
        future = self._pool.submit(work)
        time.sleep(0.1)
        return future

    def sample(self, at: int | None = None) -> None:
        """Records each server's value of x, if it has changed."""
        with self._sampling:
            at = self.recording.now() if at is None else at
            for server in self._replicas():
                with contextlib.suppress(*NO_ANSWER):
                    if (value := self._read_locally(server)) != self._values.get(server):
                        self._values[server] = value
                        self.recording.add("value", server, value, at=at)

    def wait_for_value(self, value: int, *among: str) -> None:
        """Waits until these servers, or all running ones, show `value`."""
        servers = among or self._replicas()
        wait_for(lambda: all(self._read_locally(server) == value for server in servers), f"x={value} to replicate")
        self.sample()

    def _replicas(self) -> list[str]:
        return sorted(name for name in list(self._processes) if name.startswith("r") and name not in self._paused)

    def _signal(self, server: str, number: signal.Signals) -> None:
        for pid in _family(self._processes[server].pid):
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, number)

    def _kill(self, server: str) -> None:
        # Stop all its processes first, or the survivors would notice the crash and clean up.
        self._signal(server, signal.SIGSTOP)
        self._signal(server, signal.SIGKILL)
        self._processes.pop(server).wait()
        self.network.disconnect(server)


Scenario = Callable[[Cluster], None]


def attempt(send: Callable[[], Reply]) -> Reply:
    """Sends a request without recording it, and turns an error into a reply."""
    try:
        return send()
    except RefusedError as error:
        return Reply("fail", message=str(error))
    except IndeterminateError as error:
        return Reply("unknown", message=str(error))
    except ConnectionRefusedError:
        return Reply("fail")
    except OSError:
        return Reply("unknown")


def _family(pid: int) -> list[int]:
    """Returns a process and its children. PostgreSQL's children leave its process group."""
    try:
        return [pid, *map(int, Path(f"/proc/{pid}/task/{pid}/children").read_text().split())]
    except OSError:
        return [pid]
