"""The calls of an operation, and the decision which of them fail."""
import enum
import re
import time
from collections import Counter
from dataclasses import dataclass

# A service that waits for the DFS reports no error, so a lasting fault ends this long after it began. The result must then be right.
OUTAGE_SECONDS = 2
# Polling and copying repeat a call on one path many times. Only the first so many, and the last one, are failed.
MAX_REPETITIONS = 12
READS = {"stat", "list", "locations", "content_summary", "check_access", "get_acl", "get_xattrs", "server_defaults", "cluster_report",
         "list_snapshots", "snapshot_diff", "backup", "block_read", "block_length", "block_checksum"}


class Verdict(enum.IntEnum):
    PASS = 0
    FAIL = 1
    LOSE_REPLY = 2
    SWALLOW = 3


class Mode(enum.StrEnum):
    ONCE = "once"
    # The call and its retries fail while everything else works, as with one unreadable file.
    REPEATEDLY = "repeatedly"
    # The call fails, and so do all later calls to the same store: the NameNode, the DataNodes, the resolver or the local disk.
    PERMANENTLY = "permanently"
    # A change of the DFS takes effect, but its caller gets an error.
    UNANSWERED = "unanswered"


@dataclass(frozen=True)
class Call:
    program: str
    kind: str
    subject: str

    @property
    def store(self):
        prefix = self.kind.partition("_")[0]
        return prefix if prefix in ("disk", "block", "name") else "namenode"

    @property
    def signature(self):
        """Describes the call without the numbers and random names that differ between runs."""
        text = f"{self.program} {self.kind} {self.subject}".strip()
        return re.sub(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{8,}|\d+", "#", text)

    @property
    def modes(self):
        changes_dfs = self.store in ("namenode", "block") and self.kind not in READS
        return [mode for mode in Mode if mode != Mode.UNANSWERED or changes_dfs]


@dataclass(frozen=True)
class Fault:
    """Concurrent threads change the order of calls, so a call is counted only among those with its signature."""
    signature: str
    occurrence: int
    mode: Mode

    def __str__(self):
        return f"{self.signature}, call {self.occurrence}, {self.mode}"


def faults_of(calls):
    totals, repetitions, occurrences = Counter(calls), Counter(), Counter()
    faults = []
    for call in calls:
        repetitions[call] += 1
        occurrences[call.signature] += 1
        if not call.subject or repetitions[call] <= MAX_REPETITIONS or repetitions[call] == totals[call]:
            faults += [Fault(call.signature, occurrences[call.signature], mode) for mode in call.modes]
    return faults


class Plan:
    """Records the calls of one run and fails those of `fault`. The failures of calls that match the pattern `swallowed` are hidden."""

    def __init__(self, concerns, fault=None, swallowed=None):
        self.concerns, self.fault, self.swallowed = concerns, fault, swallowed
        self.calls = []
        self.occurrences = 0
        self.first_failed = None
        self.outage_end = 0

    def decide(self, call):
        if not self.concerns(call):
            return Verdict.PASS
        self.calls.append(call)
        if not (self.continues_outage(call) if self.first_failed else self.begins_outage(call)):
            return Verdict.PASS
        if self.fault.mode == Mode.UNANSWERED:
            return Verdict.LOSE_REPLY
        return Verdict.SWALLOW if self.swallowed and re.search(self.swallowed, call.signature) else Verdict.FAIL

    def begins_outage(self, call):
        if not self.fault or call.signature != self.fault.signature:
            return False
        self.occurrences += 1
        if self.occurrences < self.fault.occurrence:
            return False
        self.first_failed = call
        self.outage_end = time.monotonic() + OUTAGE_SECONDS
        return True

    def continues_outage(self, call):
        if time.monotonic() > self.outage_end:
            return False
        if self.fault.mode == Mode.PERMANENTLY:
            return call.store == self.first_failed.store
        return self.fault.mode == Mode.REPEATEDLY and call == self.first_failed
