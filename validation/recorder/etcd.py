"""Scenarios on three etcd members with the default timers, reached through the JSON gateway."""

import base64
import contextlib
import http.client
import json
import re
import time
from functools import partial
from typing import Any

from cluster import Cluster, IndeterminateError, RefusedError, Scenario, attempt, wait_for
from network import HOST, free_port
from recording import Reply, Request, Role

MEMBERS = ["r0", "r1", "r2"]
# The gateway takes keys and values in Base64. This is `x`.
KEY = "eA=="


class Etcd:
    def __init__(self, cluster: Cluster, pre_vote: bool = False) -> None:
        self.cluster = cluster
        self.client_port = {member: free_port() for member in MEMBERS}
        network, url = cluster.network, f"http://{HOST}:{{}}".format
        network.add(*MEMBERS)
        settings = ["--heartbeat-interval=100", "--election-timeout=1000", f"--pre-vote={str(pre_vote).lower()}"]
        peers = ",".join(f"{member}={url(network.proxy_port[member])}" for member in MEMBERS)
        for member in MEMBERS:
            addresses = [
                f"--listen-peer-urls={url(network.port[member])}",
                f"--initial-advertise-peer-urls={url(network.proxy_port[member])}",
                f"--listen-client-urls={url(self.client_port[member])}",
                f"--advertise-client-urls={url(self.client_port[member])}",
                f"--initial-cluster={peers}",
            ]
            cluster.start(member, ["etcd", f"--name={member}", f"--data-dir={member}", *settings, *addresses])
        self.ids = {it: wait_for(partial(self.status, it), "etcd to start")["header"]["member_id"] for it in MEMBERS}
        wait_for(self._move_leadership_to_r0, "r0 to lead")
        cluster.begin("etcd", "etcd", " ".join(settings), lambda member: self.get(member, True, 1).value)

    def call(
        self, member: str, path: str, body: dict[str, Any], timeout: float = 1, require_leader: bool = False
    ) -> dict[str, Any]:
        headers = {"Grpc-Metadata-Hasleader": "true"} if require_leader else {}
        connection = http.client.HTTPConnection(HOST, self.client_port[member], timeout=timeout)
        with contextlib.closing(connection):
            connection.request("POST", f"/v3/{path}", json.dumps(body), headers)
            response: dict[str, Any] = json.load(connection.getresponse())
        if message := response.get("message"):
            raise RefusedError(message) if message == "etcdserver: no leader" else IndeterminateError(message)
        return response

    def status(self, member: str) -> dict[str, Any]:
        return self.call(member, "maintenance/status", {})

    def term(self, member: str) -> int:
        """Reads the term from the log, because the status lags behind an election."""
        return int(re.findall(r"became \w+ at term (\d+)", self.cluster.log(member))[-1])

    def leader(self, *among: str) -> str | None:
        return next((member for member in among if self.status(member).get("leader") == self.ids[member]), None)

    def agreed_leader(self) -> str | None:
        views = {(status.get("leader"), status["raftIndex"]) for status in map(self.status, MEMBERS)}
        return self.leader(*MEMBERS) if len(views) == 1 else None

    def _move_leadership_to_r0(self) -> bool:
        leader = self.agreed_leader()
        if leader is not None and leader != "r0":
            self.call(leader, "maintenance/transfer-leadership", {"targetID": self.ids["r0"]}, 5)
        return leader == "r0"

    def wait_for_election(self, *among: str) -> str:
        leader = wait_for(lambda: self.leader(*among), "an election", 0.01)
        self.cluster.recording.add("leader", leader, f"{leader} is elected leader")
        # etcd drops a request that arrives just after an election.
        wait_for(lambda: all(self.status(it).get("leader") and self.get(it, False, 1) for it in among), "a read")
        return leader

    def wait_for_step_down(self, member: str) -> None:
        wait_for(lambda: not self.leader(member), "the leader to step down")
        self.cluster.recording.add("follower", member, f"{member} cannot reach a majority, so it steps down")

    def put(self, member: str, value: int, timeout: float, require_leader: bool = False) -> Reply:
        body = {"key": KEY, "value": base64.b64encode(str(value).encode()).decode()}
        self.call(member, "kv/put", body, timeout, require_leader)
        return Reply()

    def get(self, member: str, serializable: bool, timeout: float) -> Reply:
        pairs = self.call(member, "kv/range", {"key": KEY, "serializable": serializable}, timeout).get("kvs", [])
        return Reply(value=next((int(base64.b64decode(pair["value"])) for pair in pairs), None))

    def write(self, client: str, member: str, value: int, timeout: float = 5) -> Reply:
        return self.cluster.perform(Request(client, member, "write", value), lambda: self.put(member, value, timeout))

    def read(
        self, client: str, member: str, serializable: bool = False, timeout: float = 5, role: Role = "compared"
    ) -> Reply:
        request = Request(client, member, "read", None, role, "serializable" if serializable else "linearizable")
        return self.cluster.perform(request, lambda: self.get(member, serializable, timeout))


def with_first_write(cluster: Cluster) -> Etcd:
    etcd = Etcd(cluster)
    etcd.write("c0", "r0", 1)
    cluster.wait_for_value(1)
    return etcd


def leader_partitioned(cluster: Cluster) -> None:
    """The leader is partitioned from the others. Its clients wait for as long as etcd lets them."""
    etcd = with_first_write(cluster)
    cluster.fault("partition r0 | r1 r2")
    write = cluster.in_background(lambda: etcd.write("c0", "r0", 2, timeout=20))
    read = cluster.in_background(lambda: etcd.read("c2", "r0", timeout=20))
    step_down = cluster.in_background(lambda: etcd.wait_for_step_down("r0"))
    etcd.wait_for_election("r1", "r2")
    step_down.result()
    etcd.write("c1", "r1", 3)
    cluster.wait_for_value(3, "r1", "r2")
    write.result()
    read.result()
    request = Request("c0", "r0", "write", 4, "probe", "leader required")
    cluster.perform(request, lambda: etcd.put("r0", 4, 5, require_leader=True))
    cluster.fault("heal")
    wait_for(etcd.agreed_leader, "all members to agree")
    cluster.wait_for_value(3)
    etcd.read("c0", "r0")


def serializable_read(cluster: Cluster) -> None:
    """The partitioned leader answers a serializable read on its own."""
    etcd = with_first_write(cluster)
    cluster.fault("partition r0 | r1 r2")
    etcd.write("c0", "r0", 2, timeout=0.5)
    step_down = cluster.in_background(lambda: etcd.wait_for_step_down("r0"))
    etcd.wait_for_election("r1", "r2")
    step_down.result()
    etcd.write("c1", "r1", 3)
    cluster.wait_for_value(3, "r1", "r2")
    etcd.read("c2", "r0", serializable=True)


def majority_down(cluster: Cluster) -> None:
    """Two members crash. A write times out, and takes effect when one of them is back."""
    etcd = with_first_write(cluster)
    cluster.fault("crash r1")
    cluster.fault("crash r2")
    etcd.write("c0", "r0", 2, timeout=0.5)
    etcd.read("c1", "r0", timeout=0.5)
    etcd.read("c2", "r0", serializable=True, role="probe")
    etcd.wait_for_step_down("r0")
    cluster.fault("restart r1")
    etcd.wait_for_election("r0", "r1")
    etcd.read("c1", "r0")


def newest_log_wins(cluster: Cluster) -> None:
    """r2 misses a write, and the leader crashes. r1 forwards the next write to the crashed leader."""
    etcd = with_first_write(cluster)
    cluster.fault("partition r0 | r2")
    etcd.write("c0", "r0", 3)
    cluster.fault("crash r0")
    etcd.write("c1", "r1", 4, timeout=0.5)
    cluster.recording.add("fact", "r1 is elected", etcd.wait_for_election("r1", "r2") == "r1")
    etcd.read("c2", "r2")


def leader_paused(cluster: Cluster) -> None:
    """A paused leader wakes up to a waiting read. The read may fail, but must not return the old value."""
    etcd = with_first_write(cluster)
    cluster.fault("pause r0")
    etcd.wait_for_election("r1", "r2")
    etcd.write("c1", "r1", 3)
    read = cluster.in_background(lambda: attempt(lambda: etcd.get("r0", False, 10)))
    cluster.fault("resume r0")
    cluster.recording.add("fact", "the last read is stale", read.result().value == 1)


def partial_partition(cluster: Cluster, pre_vote: bool) -> None:
    """Only the link between the leader and one follower is cut, for six seconds."""
    etcd = Etcd(cluster, pre_vote)
    first_term = etcd.term("r0")
    cluster.fault("partition r0 | r2")
    replies = []
    for value in range(1, 25):
        replies.append(attempt(partial(etcd.put, "r1", value, 5)))
        time.sleep(0.25)
    cluster.recording.add("fact", "every write is acknowledged", all(it.outcome == "ok" for it in replies))
    cluster.recording.add("fact", "r0 is deposed during the partition", etcd.term("r0") > first_term)
    cluster.fault("heal")
    time.sleep(1)
    wait_for(etcd.agreed_leader, "all members to agree")
    cluster.recording.add("fact", "r0 is deposed by the end", etcd.term("r0") > first_term)


SCENARIOS: dict[str, Scenario] = {
    "etcd-leader-partitioned": leader_partitioned,
    "etcd-serializable-read": serializable_read,
    "etcd-majority-down": majority_down,
    "etcd-newest-log-wins": newest_log_wins,
    "etcd-leader-paused": leader_paused,
    "etcd-partial-partition": partial(partial_partition, pre_vote=False),
    "etcd-partial-partition-pre-vote": partial(partial_partition, pre_vote=True),
}
