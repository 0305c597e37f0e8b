"""Scenarios on PostgreSQL with streaming replication, reached through its wire protocol."""

import contextlib
import os
import socket
import struct
import subprocess
import time
from functools import partial

from cluster import Cluster, RefusedError, Scenario, wait_for
from network import HOST
from recording import Reply, Request, Role

# PostgreSQL refuses to run as root.
NOBODY = 65534
PROTOCOL_VERSION = 3 << 16
CANCEL_REQUEST = 80877102


class Session:
    """A connection that runs simple queries."""

    def __init__(self, port: int, timeout: float = 10) -> None:
        self.warning: str | None = None
        self._port, self._cancel_key = port, b""
        self._socket = socket.create_connection((HOST, port), timeout)
        self._file = self._socket.makefile("rb")
        self._exchange(b"", struct.pack("!I", PROTOCOL_VERSION) + b"user\0postgres\0\0")

    def query(self, sql: str) -> str | None:
        """Returns the only column of the last row."""
        return self._exchange(b"Q", sql.encode() + b"\0")

    def cancel(self) -> None:
        with socket.create_connection((HOST, self._port)) as other:
            other.sendall(struct.pack("!II", 8 + len(self._cancel_key), CANCEL_REQUEST) + self._cancel_key)

    def close(self) -> None:
        self._file.close()
        self._socket.close()

    def _exchange(self, kind: bytes, body: bytes) -> str | None:
        self._socket.sendall(kind + struct.pack("!I", len(body) + 4) + body)
        value, self.warning = None, None
        while len(head := self._file.read(5)) == 5:
            body = self._file.read(struct.unpack("!I", head[1:])[0] - 4)
            match head[:1]:
                case b"E":
                    raise RefusedError(_notice_text(body))
                case b"N":
                    self.warning = _notice_text(body)
                case b"K":
                    self._cancel_key = body
                case b"D":
                    value = body[6:].decode()
                case b"Z":
                    return value
        raise ConnectionResetError


def _notice_text(body: bytes) -> str:
    """Formats an error or warning as psql does."""
    fields = {field[:1]: field[1:].decode() for field in body.split(b"\0")}
    return f"{fields[b'S']}: {fields[b'M']}" + (f" DETAIL: {fields[b'D']}" if b"D" in fields else "")


class Postgres:
    def __init__(self, cluster: Cluster, n_standbys: int = 1, commit: str | None = None, apply_delay: int = 0) -> None:
        """Starts the servers and writes x=1. With `commit`, a `synchronous_commit` level, writes await all standbys."""
        self.cluster, self.port = cluster, cluster.network.port
        standbys = [f"r{number + 1}" for number in range(n_standbys)]
        cluster.network.add("r0", *standbys)
        cluster.cleanups.append(self._remove_shared_memory)
        if os.getuid() == 0:
            cluster.user = NOBODY
            os.chown(cluster.folder, NOBODY, NOBODY)
        cluster.run("initdb", "--no-sync", "--auth=trust", "--username=postgres", "--locale=C", "r0")
        self.serve("r0")
        self.query("r0", "create table kv (key text primary key, value int)")
        delay = [f"recovery_min_apply_delay={apply_delay}"] if apply_delay else []
        for standby in standbys:
            cluster.run("pg_basebackup", "-d", self.address(self.port["r0"]), "-D", standby, "-N", "-c", "fast")
            self.follow(standby, "r0", *delay)
        settings = [f"synchronous_standby_names='{n_standbys} (*)'", f"synchronous_commit={commit}"] if commit else []
        for setting in settings:
            self.query("r0", f"alter system set {setting}")
        self.query("r0", "select pg_reload_conf()")
        state = "sync" if commit else "async"
        ready = f"select count(*) from pg_stat_replication where state = 'streaming' and sync_state = '{state}'"
        wait_for(lambda: self.query("r0", ready) == str(n_standbys), "the standbys to stream")
        cluster.begin("PostgreSQL", "postgres", ", ".join([*settings, *delay]), self.value)
        self.write("c0", "r0", 1)
        cluster.wait_for_value(1)

    @staticmethod
    def address(port: int) -> str:
        return f"host={HOST} port={port} user=postgres"

    def serve(self, server: str, *more: str) -> None:
        settings = [
            f"listen_addresses={HOST}",
            f"port={self.port[server]}",
            "unix_socket_directories=",
            "shared_buffers=16MB",
            "dynamic_shared_memory_type=mmap",
            "wal_keep_size=64MB",
            "wal_retrieve_retry_interval=100",
            *more,
        ]
        self.cluster.start(server, ["postgres", "-D", server, *(f"--{setting}" for setting in settings)])
        self.wait_for_start(server)

    def follow(self, standby: str, primary: str, *more: str) -> None:
        (self.cluster.folder / standby / "standby.signal").touch()
        self.serve(standby, f"primary_conninfo={self.address(self.cluster.network.proxy_port[primary])}", *more)

    def wait_for_start(self, server: str) -> None:
        wait_for(lambda: self.query(server, "select 1"), "PostgreSQL to start", 0.05)

    def restart_primary(self, server: str) -> None:
        self.cluster.fault(f"restart {server}")
        self.wait_for_start(server)
        self.cluster.recording.add("leader", server, f"{server} runs as a primary again")

    def fail_over(self) -> None:
        """Crashes the partitioned primary and promotes its standby."""
        self.cluster.fault("crash r0")
        self.cluster.fault("heal")
        self.query("r1", "select pg_promote()")
        self.cluster.recording.add("leader", "r1", "r1 is promoted to primary with pg_promote()")

    def query(self, server: str, sql: str) -> str | None:
        with contextlib.closing(Session(self.port[server])) as session:
            return session.query(sql)

    def value(self, server: str) -> int | None:
        value = self.query(server, "select value from kv where key = 'x'")
        return None if value is None else int(value)

    def write(self, client: str, server: str, value: int, timeout: float = 10) -> Reply:
        return self.write_in(Session(self.port[server], timeout), Request(client, server, "write", value))

    def write_in(self, session: Session, request: Request) -> Reply:
        def upsert() -> Reply:
            with contextlib.closing(session):
                value = request.value
                session.query(f"insert into kv values ('x', {value}) on conflict (key) do update set value = {value}")
                return Reply(message=session.warning)

        return self.cluster.perform(request, upsert)

    def read(self, client: str, server: str, role: Role = "compared") -> Reply:
        return self.cluster.perform(Request(client, server, "read", role=role), lambda: Reply(value=self.value(server)))

    def _remove_shared_memory(self) -> None:
        """Removes the segment that each killed server leaves behind. Line 7 of its pid file has the id."""
        for file in self.cluster.folder.glob("*/postmaster.pid"):
            for line in file.read_text().splitlines()[6:7]:
                subprocess.run(["ipcrm", "-m", *line.split()[1:]], capture_output=True)


def own_write_missing(cluster: Cluster) -> None:
    """Asynchronous replication: a client does not find its own write on the standby."""
    postgres = Postgres(cluster)
    cluster.fault("partition r0 | r1")
    postgres.write("c0", "r0", 2)
    postgres.read("c0", "r1")
    cluster.fault("heal")
    cluster.wait_for_value(2)
    postgres.read("c0", "r1")


def lose_write(cluster: Cluster) -> Postgres:
    postgres = Postgres(cluster)
    cluster.fault("partition r0 | r1")
    postgres.write("c0", "r0", 2)
    postgres.fail_over()
    postgres.read("c1", "r1")
    return postgres


def lost_write(cluster: Cluster) -> None:
    """A failover loses an acknowledged write. The old primary rejoins through pg_rewind, which discards it."""
    postgres = lose_write(cluster)
    postgres.query("r1", "checkpoint")
    # pg_rewind would run this crash recovery itself, but without keeping the log that it needs.
    cluster.run("postgres", "--single", "-D", "r0", "--wal_keep_size=64MB", "template1")
    cluster.run("pg_rewind", "-N", "-D", "r0", f"--source-server={postgres.address(postgres.port['r1'])}")
    postgres.follow("r0", "r1")
    at = cluster.recording.now()
    cluster.recording.add("fault", "restart r0", at=at)
    cluster.recording.add(
        "follower", "r0", "r0 restarts as a standby, after pg_rewind has undone its extra write", at=at
    )
    cluster.sample(at)
    postgres.read("c0", "r0")


def two_primaries(cluster: Cluster) -> None:
    """After the same failover, the old primary is simply restarted."""
    postgres = lose_write(cluster)
    postgres.restart_primary("r0")
    postgres.read("c0", "r0")
    postgres.write("c0", "r0", 3)
    postgres.write("c1", "r1", 4)
    postgres.read("c0", "r0")
    postgres.read("c1", "r1")


def blocked_commit(cluster: Cluster, commit: str) -> None:
    """The synchronous standby is down, and the writer hangs up. Another client reads from the primary."""
    postgres = Postgres(cluster, commit=commit)
    cluster.fault("crash r1")
    postgres.write("c0", "r0", 2, timeout=1)
    postgres.read("c1", "r0")
    cluster.fault("restart r1")
    cluster.wait_for_value(2)
    postgres.read("c1", "r0")


def cancelled_commit(cluster: Cluster, commit: str) -> None:
    """The synchronous standby is partitioned, and the writer cancels its statement. Then the primary crashes."""
    postgres = Postgres(cluster, commit=commit)
    cluster.fault("partition r0 | r1")
    session = Session(postgres.port["r0"])
    write = cluster.in_background(lambda: postgres.write_in(session, Request("c0", "r0", "write", 2)))
    time.sleep(1)
    postgres.read("c1", "r0", role="probe")
    cluster.recording.add("note", "c0 stops waiting, and cancels the statement")
    session.cancel()
    write.result()
    postgres.read("c1", "r0")
    postgres.fail_over()
    postgres.read("c1", "r1")


def restart_during_commit(cluster: Cluster) -> None:
    """The synchronous standby is down. Restarting the primary reveals the write that no standby has."""
    postgres = Postgres(cluster, commit="on")
    cluster.fault("crash r1")
    postgres.write("c0", "r0", 2, timeout=1)
    cluster.fault("crash r0")
    postgres.restart_primary("r0")
    postgres.read("c1", "r0")


def standby_ahead(cluster: Cluster) -> None:
    """One of two synchronous standbys is down. The other shows a write that the primary still hides."""
    postgres = Postgres(cluster, n_standbys=2, commit="on")
    cluster.fault("crash r2")
    postgres.write("c0", "r0", 2, timeout=1)
    postgres.read("c1", "r1")
    postgres.read("c1", "r0")


def apply_delay(cluster: Cluster, commit: str) -> None:
    """The synchronous standby applies each write a second after receiving it."""
    postgres = Postgres(cluster, commit=commit, apply_delay=1000)
    postgres.write("c0", "r0", 2)
    postgres.read("c1", "r1")


SCENARIOS: dict[str, Scenario] = {
    "postgres-own-write-missing": own_write_missing,
    "postgres-lost-write": lost_write,
    "postgres-two-primaries": two_primaries,
    "postgres-blocked-commit": partial(blocked_commit, commit="on"),
    "postgres-blocked-commit-remote-apply": partial(blocked_commit, commit="remote_apply"),
    "postgres-cancelled-commit": partial(cancelled_commit, commit="on"),
    "postgres-cancelled-commit-remote-apply": partial(cancelled_commit, commit="remote_apply"),
    "postgres-restart-during-commit": restart_during_commit,
    "postgres-standby-ahead": standby_ahead,
    "postgres-apply-delay": partial(apply_delay, commit="on"),
    "postgres-apply-delay-remote-apply": partial(apply_delay, commit="remote_apply"),
}
