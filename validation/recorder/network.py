"""A TCP proxy on 127.0.0.1 that can partition the links between servers.

etcd and Sentinel advertise one address to all their peers, so a port for each link would not work. Instead, each server
has one proxy port, and the proxy looks up the calling process in /proc. A partition holds bytes back, as TCP does. A
crash discards them.
"""

import contextlib
import itertools
import os
import random
import socket
import threading
import time
from collections.abc import Callable
from pathlib import Path

HOST = "127.0.0.1"
# Below the range that Linux uses for outgoing connections.
_PORTS = itertools.cycle(random.sample(range(20_000, 30_000), 10_000))


def free_port() -> int:
    while True:
        port = next(_PORTS)
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind((HOST, port))
            return port


class Network:
    def __init__(self, running: Callable[[], dict[str, list[int]]]) -> None:
        """`running` returns the process ids of each running server."""
        # The port on which a server listens, and the port through which its peers reach it.
        self.port: dict[str, int] = {}
        self.proxy_port: dict[str, int] = {}
        self._running = running
        self._cut: set[tuple[str, str]] = set()
        self._listeners: list[socket.socket] = []
        self._connections: list[tuple[set[str], list[socket.socket]]] = []

    def add(self, *servers: str) -> None:
        for server in servers:
            self.port[server], self.proxy_port[server] = free_port(), free_port()
            listener = socket.create_server((HOST, self.proxy_port[server]))
            self._listeners.append(listener)
            threading.Thread(target=self._accept, args=(listener, server), daemon=True).start()

    def partition(self, left: list[str], right: list[str]) -> None:
        self._cut |= {link for a in left for b in right for link in ((a, b), (b, a))}

    def heal(self) -> None:
        self._cut.clear()

    def disconnect(self, server: str) -> None:
        """Closes a crashed server's connections, so that healing cannot deliver what it had sent."""
        for servers, ends in self._connections:
            for end in ends if server in servers else []:
                _shut_down(end)

    def close(self) -> None:
        for listener in self._listeners:
            _shut_down(listener)
            listener.close()
        self.heal()

    def _accept(self, listener: socket.socket, callee: str) -> None:
        with contextlib.suppress(OSError):
            while True:
                near, (_, port) = listener.accept()
                threading.Thread(target=self._connect, args=(near, port, callee), daemon=True).start()

    def _caller(self, port: int, callee: str) -> str | None:
        ends = [f"0100007F:{port:04X}", f"0100007F:{self.proxy_port[callee]:04X}"]
        rows = map(str.split, Path("/proc/net/tcp").read_text().splitlines())
        sockets = {f"socket:[{row[9]}]" for row in rows if row[1:3] == ends}
        owners = (server for server, pids in self._running().items() for pid in pids if sockets & _open_files(pid))
        return next(owners, None)

    def _connect(self, near: socket.socket, port: int, callee: str) -> None:
        caller = self._caller(port, callee)
        with near, socket.socket() as far, contextlib.suppress(OSError):
            # An unknown caller could otherwise cross a partition.
            if caller is None or callee not in self._running():
                return
            far.connect((HOST, self.port[callee]))
            self._connections.append(({caller, callee}, [near, far]))
            for end in near, far:
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            back = threading.Thread(target=self._forward, args=(far, near, (callee, caller)), daemon=True)
            back.start()
            self._forward(near, far, (caller, callee))
            back.join()

    def _forward(self, source: socket.socket, sink: socket.socket, link: tuple[str, str]) -> None:
        with contextlib.suppress(OSError):
            while True:
                data = source.recv(65_536)
                while link in self._cut:
                    time.sleep(0.01)
                if not data:
                    break
                sink.sendall(data)
        _shut_down(sink)


def _open_files(pid: int) -> set[str]:
    files = set()
    with contextlib.suppress(OSError):
        for descriptor in Path(f"/proc/{pid}/fd").iterdir():
            with contextlib.suppress(OSError):
                files.add(os.readlink(descriptor))
    return files


def _shut_down(end: socket.socket) -> None:
    with contextlib.suppress(OSError):
        end.shutdown(socket.SHUT_RDWR)
