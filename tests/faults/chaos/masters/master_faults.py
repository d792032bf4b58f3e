"""The faults. Each method plants one, waits until the cluster serves in spite of it where it can, and repairs it."""
from __future__ import annotations

import math
import random
import signal
import time
from collections.abc import Callable

from hosts import Host
from terms import Terms
from testbed import MASTER_ROLES, WORKER_HOSTS, Testbed

Links = list[tuple[Host, Host]]


class Faults:
    def __init__(self, testbed: Testbed, terms: Terms, await_progress: Callable[[], None], seed: int) -> None:
        self.testbed, self.terms, self.await_progress = testbed, terms, await_progress
        self.random = random.Random(f"{seed} faults")
        self.journal = (testbed.work / "faults.log").open("w")
        self.kills: dict[Callable[[str], None], int] = {
            self.kill_leader: 36, self.pause_leader: 14, self.pause_leader_briefly: 6, self.kill_standby: 8, self.kill_leader_machine: 10,
            self.kill_successor_too: 8, self.kill_all: 3, self.stop_leader: 6, self.kill_during_handover: 5, self.kill_worker_behind_paused_leader: 4}
        self.partitions: dict[Callable[[str], None], int] = {
            self.cut_leader_from_masters: 4, self.cut_leader_from_all: 2, self.drop_from_leader: 2, self.drop_to_leader: 2, self.cut_one_link: 2,
            self.cut_standby: 1}

    def strike(self, partition: bool) -> str:
        """Returns the name of the fault."""
        choices = self.partitions if partition else self.kills
        fault, role = self.random.choices(list(choices), list(choices.values()))[0], self.random.choice(MASTER_ROLES)
        print(f"{time.strftime('%H:%M:%S')} {fault.__name__} ({role})", file=self.journal, flush=True)
        fault(role)
        self.testbed.await_ready(*(name for each in MASTER_ROLES for name in self.testbed.masters(each)))
        self.await_progress()
        self.terms.observe(role)
        return fault.__name__

    def standby(self, role: str, leader: str) -> str:
        return self.random.choice([name for name in self.testbed.masters(role) if name != leader])

    def await_successor(self, role: str, old: str) -> None:
        self.testbed.leader(role, without=old)
        self.await_progress()

    def kill(self, *names: str) -> None:
        for name in names:
            self.testbed.check_alive(name)
            self.testbed.daemons[name].end()

    def start(self, *names: str) -> None:
        for name in names:
            self.testbed.daemons[name].start()

    def kill_leader(self, role: str) -> None:
        """The old leader comes back either during the election or after it."""
        leader = self.testbed.leader(role)
        self.kill(leader)
        if self.random.random() < 0.7:
            self.await_successor(role, leader)
        self.start(leader)

    def kill_standby(self, role: str) -> None:
        standby = self.standby(role, self.testbed.leader(role))
        self.kill(standby)
        self.await_progress()
        self.start(standby)

    def kill_leader_machine(self, role: str) -> None:
        leader = self.testbed.leader(role)
        both = [f"{leader.split('/')[0]}/{each}" for each in MASTER_ROLES]
        self.kill(*both)
        self.await_successor(role, leader)
        self.start(*both)

    def kill_successor_too(self, role: str) -> None:
        leader = self.testbed.leader(role)
        self.kill(leader)
        successor = self.testbed.leader(role, without=leader)
        self.kill(successor)
        self.start(leader, successor)

    def kill_all(self, role: str) -> None:
        self.testbed.all_down_until = math.inf
        try:
            self.kill(*self.testbed.masters(role))
            self.start(*self.testbed.masters(role))
            self.testbed.leader(role)
        finally:
            self.testbed.all_down_until = time.monotonic()

    def stop_leader(self, role: str) -> None:
        leader = self.testbed.leader(role)
        self.testbed.daemons[leader].end(signal.SIGTERM)
        self.await_successor(role, leader)
        self.start(leader)

    def kill_during_handover(self, role: str) -> None:
        leader = self.testbed.leader(role)
        victims = [leader, *([self.standby(role, leader)] if self.random.random() < 0.5 else [])]
        self.testbed.send_signal(leader, signal.SIGTERM)
        time.sleep(self.random.random() * 0.02)
        for name in reversed(victims):
            self.testbed.daemons[name].end()
        self.start(*victims)

    def pause_leader(self, role: str) -> None:
        """The old leader wakes up with requests and heartbeats in its sockets, and believes at first that it still leads."""
        leader = self.testbed.leader(role)
        self.testbed.send_signal(leader, signal.SIGSTOP)
        self.await_successor(role, leader)
        self.testbed.send_signal(leader, signal.SIGCONT)

    def pause_leader_briefly(self, role: str) -> None:
        """The pause ends at about the time of the election."""
        leader = self.testbed.leader(role)
        self.testbed.send_signal(leader, signal.SIGSTOP)
        time.sleep(self.random.uniform(0.3, 0.9))
        self.testbed.send_signal(leader, signal.SIGCONT)

    def kill_worker_behind_paused_leader(self, role: str) -> None:
        """A worker that has obeyed the successor must still refuse the old term after its restart."""
        leader, worker = self.testbed.leader(role), f"{self.random.choice(WORKER_HOSTS)}/{Terms.WORKER_ROLES[role]}"
        self.testbed.send_signal(leader, signal.SIGSTOP)
        self.await_successor(role, leader)
        self.terms.await_fenced(worker, self.testbed.leader(role, without=leader))
        self.kill(worker)
        self.start(worker)
        self.testbed.send_signal(leader, signal.SIGCONT)
        self.testbed.await_ready(worker)

    def host_of(self, name: str) -> Host:
        return self.testbed.hosts[name.split("/")[0]]

    def links_from(self, name: str, role: str) -> Links:
        return [(self.host_of(name), self.host_of(other)) for other in self.testbed.masters(role) if other != name]

    def partition(self, links: Links, role: str, deposed: str = "") -> None:
        """Drops the packets of these links. Clients reach all masters meanwhile, so a deposed leader is asked for reads."""
        for source, target in links:
            source.cut(target)
        if deposed:
            self.await_successor(role, deposed)
        time.sleep(self.random.uniform(0.2, 1.5))
        self.await_progress()
        for source, target in links:
            source.heal(target)

    def cut_leader_from_masters(self, role: str) -> None:
        """The workers still hear the old leader."""
        leader = self.testbed.leader(role)
        self.partition(both_ways(self.links_from(leader, role)), role, leader)

    def cut_leader_from_all(self, role: str) -> None:
        leader = self.testbed.leader(role)
        workers = [(self.host_of(leader), self.testbed.hosts[name]) for name in WORKER_HOSTS]
        self.partition(both_ways(self.links_from(leader, role) + workers), role, leader)

    def drop_from_leader(self, role: str) -> None:
        leader = self.testbed.leader(role)
        self.partition(self.links_from(leader, role), role, leader)

    def drop_to_leader(self, role: str) -> None:
        leader = self.testbed.leader(role)
        self.partition([(target, source) for source, target in self.links_from(leader, role)], role, leader)

    def cut_one_link(self, role: str) -> None:
        """The third master reaches both of the others."""
        links = [self.random.choice(self.links_from(self.testbed.leader(role), role))]
        self.partition(both_ways(links) if self.random.random() < 0.5 else links, role)

    def cut_standby(self, role: str) -> None:
        self.partition(both_ways(self.links_from(self.standby(role, self.testbed.leader(role)), role)), role)


def both_ways(links: Links) -> Links:
    return links + [(target, source) for source, target in links]
