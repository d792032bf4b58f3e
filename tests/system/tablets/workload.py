"""Clients that append to some rows, write, delete and scan others through all servers, and record what they see."""
import itertools
import random
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import grpc
from bigtable import Server, Table, number, put
from google.api_core import exceptions
from google.cloud import bigtable_v2
from row_histories import TOKEN_BYTES, Operation, RowHistory, scan_violations
from waiting import wait_until

# After these errors it is unknown whether a write happened. No other error may occur.
UNKNOWN = (exceptions.ServiceUnavailable, exceptions.DeadlineExceeded, exceptions.Cancelled)
LIST_ROWS = [b"%02x/list" % n for n in range(0, 256, 32)]
MAX_ROWS = 2000


def retry(call):
    wait_until(lambda: call() or True, "a request that succeeds", retry_on=UNKNOWN)


def checked_list(cells):
    """Each append also increments a counter in the same row. `cells` is the list followed by the counter."""
    tokens = cells[:-8]
    assert not cells or number(cells[-8:]) * TOKEN_BYTES == len(tokens), "the list and the counter of a row disagree"
    return tokens


class Workload:
    def __init__(self, cluster, splits):
        servers = {node: Server(cluster, node) for node in range(1, cluster.nodes + 1)}
        servers[1].create("t", {"f": {"gc_rule": {"max_num_versions": 1}}}, splits)
        self.tables = {node: Table(server, "t", timeout=10) for node, server in servers.items()}
        self.histories, self.tokens = {key: RowHistory() for key in LIST_ROWS}, itertools.count()
        self.present, self.deleted, self.delete_attempts = {}, set(), set()
        self.steps, self.scans, self.burst_end = 0, 0, 0
        self.stop, self.wake = threading.Event(), threading.Condition()
        self.pool, self.futures = ThreadPoolExecutor(8), []

    def start(self, seeds):
        steps = [(self.read_or_append, 0.1)] * 4 + [(self.write, 0.1), (self.scan, 2)]
        self.futures = [self.pool.submit(self.repeat, step, pause, random.Random(seeds.random())) for step, pause in steps]

    def burst(self):
        """The clients pause most of the time to save processor time. This makes sure that a fault meets requests under way."""
        self.burst_end = time.monotonic() + 0.1
        with self.wake:
            self.wake.notify_all()

    def repeat(self, step, pause, rng):
        while not self.stop.is_set():
            try:
                step(self.tables[rng.choice(list(self.tables))], rng)
                self.steps += 1
            except UNKNOWN:
                pass
            if time.monotonic() > self.burst_end:
                with self.wake:
                    self.wake.wait(pause)

    def read_or_append(self, table, rng):
        if rng.random() < 0.5:
            self.append(table, rng.choice(LIST_ROWS))
        else:
            self.begin_read(table, rng.choice(LIST_ROWS))()

    def append(self, table, key):
        token, start = next(self.tokens).to_bytes(TOKEN_BYTES, "big"), time.monotonic()
        self.histories[key].attempts[token] = start
        rules = [{"family_name": "f", "column_qualifier": b"list", "append_value": token},
                 {"family_name": "f", "column_qualifier": b"n", "increment_amount": 1}]
        reply = table.data.read_modify_write_row({"table_name": table.name, "row_key": key, "rules": rules}, **table.options)
        cells = b"".join(column.cells[0].value for column in type(reply).pb(reply).row.families[0].columns)
        self.histories[key].operations.append(Operation(start, time.monotonic(), checked_list(cells), token))

    def begin_read(self, table, key):
        """Sends the request, and returns a function that waits for the answer."""
        start = time.monotonic()
        request = bigtable_v2.ReadRowsRequest(table_name=table.name, rows={"row_keys": [key]})
        replies = table.data.transport.read_rows(request, timeout=table.options["timeout"])

        def finish():
            try:
                cells = b"".join(chunk.value for reply in replies for chunk in type(reply).pb(reply).chunks)
            except grpc.RpcError as error:
                raise exceptions.from_grpc_error(error) from None
            self.histories[key].operations.append(Operation(start, time.monotonic(), checked_list(cells)))

        return finish

    def write(self, table, rng):
        if len(self.present) > MAX_ROWS or (self.present and rng.random() < 0.1):
            keys = rng.sample(list(self.present), min(5, len(self.present)))
            self.delete_attempts.update(keys)
            codes = table.mutate_rows([(key, [{"delete_from_row": {}}]) for key in keys])
            for key in (key for key, code in zip(keys, codes, strict=True) if code == 0):
                self.deleted.add(key)
                del self.present[key]
        else:
            rows = {rng.randbytes(8).hex().encode(): rng.randbytes(300) for _ in range(8)}
            codes = table.mutate_rows([(key, [put("f:a", value), put("f:b", value)]) for key, value in rows.items()])
            self.present.update({key: value for (key, value), code in zip(rows.items(), codes, strict=True) if code == 0})
        assert set(codes) <= {0, grpc.StatusCode.UNAVAILABLE.value[0]}, codes

    def scan(self, table, rng):
        present, deleted, backward = dict(self.present), set(self.deleted), rng.random() < 0.3
        cells = [cell for cell in table.cells(reversed=backward) if cell[0] not in LIST_ROWS]
        rows = [(key, [cell[4] for cell in group]) for key, group in itertools.groupby(cells, lambda cell: cell[0])]
        kept = {key: value for key, value in present.items() if key not in self.delete_attempts}
        violations = list(scan_violations(rows[::-1] if backward else rows, kept, deleted))
        assert not violations, violations
        self.scans += 1

    def await_progress(self):
        before = self.steps
        wait_until(lambda: any(future.done() for future in self.futures) or self.steps > before + 15, "requests that succeed")
        for future in self.futures:
            if future.done():
                future.result()

    def end(self):
        self.stop.set()
        self.burst()
        self.pool.shutdown()
        for future in self.futures:
            future.result()

    def violations(self):
        return [f"row {key}: {text}" for key, history in self.histories.items() for text in history.violations()][:5]
