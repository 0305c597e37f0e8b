"""Scenarios on Valkey: a primary, two replicas and three Sentinels, which prefer r1 as the next primary."""

import socket
import time
from functools import partial
from io import BufferedReader

from cluster import Cluster, IndeterminateError, RefusedError, Scenario, wait_for
from network import HOST
from recording import Reply, Request

SENTINELS = ["s0", "s1", "s2"]
ISOLATE_PRIMARY = "partition r0 | r1 r2 s0 s1 s2"


def read_response(file: BufferedReader) -> str | None:
    """Reads one RESP value. Of an array, it returns the first element."""
    line = file.readline().decode().rstrip()
    match line[:1], line[1:]:
        case "", _:
            raise ConnectionResetError
        case "-", message:
            raise RefusedError(message)
        case "*", length:
            elements = [read_response(file) for _ in range(int(length))]
            return elements[0] if elements else None
        case "$", length:
            return None if length == "-1" else file.read(int(length) + 2)[:-2].decode()
    return line[1:]


class Valkey:
    def __init__(self, cluster: Cluster, *settings: str) -> None:
        """Starts the servers and writes x=1."""
        self.cluster = cluster
        cluster.network.add("r0", "r1", "r2", *SENTINELS)
        proxy_port = cluster.network.proxy_port
        for server, priority in ("r0", 100), ("r1", 1), ("r2", 100):
            storage = ['save ""', f"dbfilename {server}.rdb", "repl-diskless-sync-delay 0"]
            replication = [f"replica-priority {priority}", f"replica-announce-port {proxy_port[server]}"]
            primary = [f"replicaof {HOST} {proxy_port['r0']}"] if server != "r0" else []
            self.serve(server, [*storage, *replication, *primary, *settings])
        wait_for(lambda: self.command("r0", "set ready 1", "wait 2 100") == "2", "the replicas to connect")
        timers = ["sentinel down-after-milliseconds main 1000", "sentinel failover-timeout main 5000"]
        for sentinel in SENTINELS:
            monitor = f"sentinel monitor main {HOST} {proxy_port['r0']} 2"
            self.serve(sentinel, [monitor, *timers, f"sentinel announce-port {proxy_port[sentinel]}"], "--sentinel")
        wait_for(lambda: all(map(self.knows_everyone, SENTINELS)), "the Sentinels to find each other", 0.1)
        cluster.begin("Valkey", "valkey-server", ", ".join([*settings, *timers]), self.value)
        self.write("c0", "r0", 1)
        cluster.wait_for_value(1)

    def serve(self, server: str, settings: list[str], *flags: str) -> None:
        lines = [f"bind {HOST}", f"port {self.cluster.network.port[server]}", *settings, ""]
        (self.cluster.folder / f"{server}.conf").write_text("\n".join(lines))
        self.cluster.start(server, ["valkey-server", f"{server}.conf", *flags])

    def command(self, server: str, *commands: str) -> str | None:
        """Runs commands on one connection, and returns the last response."""
        response = None
        with socket.create_connection((HOST, self.cluster.network.port[server]), 5) as connection:
            file = connection.makefile("rb")
            for command in commands:
                connection.sendall(command.encode() + b"\r\n")
                response = read_response(file)
        return response

    def knows_everyone(self, sentinel: str) -> bool:
        return "slaves=2,sentinels=3" in (self.command(sentinel, "info sentinel") or "")

    def is_primary(self, server: str) -> bool:
        return self.command(server, "role") == "master"

    def wait_for_failover(self) -> None:
        wait_for(lambda: self.is_primary("r1"), "a failover")
        self.cluster.recording.add("leader", "r1", "The Sentinels promote r1 to primary")
        # With min-replicas-to-write, the new primary first needs a replica.
        wait_for(lambda: self.command("r1", "set ready 2"), "the new primary to accept writes")

    def heal(self) -> None:
        self.cluster.fault("heal")
        wait_for(lambda: not self.is_primary("r0"), "the old primary to be demoted", 0.05)
        self.cluster.recording.add("follower", "r0", "The Sentinels turn r0 into a replica of r1")
        wait_for(lambda: self.command("r0", "get ready") == "2", "the old primary to resynchronise", 0.05)
        self.cluster.sample()

    def value(self, server: str) -> int | None:
        value = self.command(server, "get x")
        return None if value is None else int(value)

    def write(self, client: str, server: str, value: int, wait: int = 0) -> Reply:
        def store() -> Reply:
            response = self.command(server, f"set x {value}", *([f"wait {wait} 500"] if wait else []))
            if wait and int(response or 0) < wait:
                raise IndeterminateError(f"(integer) {response}")
            return Reply()

        request = Request(client, server, "write", value, option=f"WAIT {wait}" if wait else None)
        return self.cluster.perform(request, store)

    def read(self, client: str, server: str) -> Reply:
        return self.cluster.perform(Request(client, server, "read"), lambda: Reply(value=self.value(server)))


def split_brain(cluster: Cluster, settings: list[str]) -> None:
    """The partitioned primary keeps acknowledging writes, while the Sentinels promote a replica."""
    valkey = Valkey(cluster, *settings)
    cluster.fault(ISOLATE_PRIMARY)
    valkey.write("c0", "r0", 2)
    # By then, min-replicas-to-write has noticed that the replicas are gone.
    deadline = time.monotonic() + 4
    valkey.wait_for_failover()
    time.sleep(max(0, deadline - time.monotonic()))
    valkey.write("c1", "r1", 3)
    valkey.write("c0", "r0", 4)
    valkey.read("c0", "r0")
    valkey.heal()
    valkey.read("c0", "r0")


def wait_times_out(cluster: Cluster) -> None:
    """WAIT fails on a partitioned primary, yet other clients can read the write there."""
    valkey = Valkey(cluster)
    cluster.fault(ISOLATE_PRIMARY)
    valkey.write("c0", "r0", 2, wait=1)
    valkey.read("c2", "r0")
    valkey.wait_for_failover()
    valkey.read("c1", "r1")


def wait_loses_write(cluster: Cluster) -> None:
    """WAIT succeeds on two of the three servers. The Sentinels can reach only the third, and promote it."""
    valkey = Valkey(cluster)
    cluster.fault("partition r0 r2 | r1 s0 s1 s2")
    valkey.write("c0", "r0", 2, wait=1)
    valkey.wait_for_failover()
    valkey.heal()
    valkey.read("c1", "r1")
    valkey.read("c0", "r0")


SCENARIOS: dict[str, Scenario] = {
    "valkey-split-brain": partial(split_brain, settings=[]),
    "valkey-min-replicas": partial(split_brain, settings=["min-replicas-to-write 1", "min-replicas-max-lag 1"]),
    "valkey-wait-times-out": wait_times_out,
    "valkey-wait-loses-write": wait_loses_write,
}
