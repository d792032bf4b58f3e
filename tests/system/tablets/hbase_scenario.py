"""Calls of happybase whose results must be the same in Tusk and in HBase.

hbase_results.txt is the output of `hbase_scenario.py HOST` with the Thrift server of HBase 2.4.17. A second argument is the number of random filters.
"""
from __future__ import annotations

import random
import re
import sys
from collections.abc import Callable, Iterator
from typing import Any

import happybase
from Hbase_thrift import Mutation, TAppend, TIncrement
from thriftpy2.thrift import TException

# Timestamps from this one on are the server's time.
NOW = 10**12
ROWS = {"a": "f:x@3=3 f:x@2=2 f:x@1=1 f:y@1=Oslo g:z@1=4", "ab": "f:@2=e f:xa@1=5 f:xb@2=it's g:x@2=2", "b": "f:x@1=2 f:y@2= g:y@1=lima g:z@3=6",
        "ba": "g:z@3=7 g:z@1=2", "c": "f:x@2=20 f:y@2=São f:z@1=2 g:x@1=1 g:z@2=x\n", "d": "f:w@1=\x00 f:x@4=1"}
SIMPLE_FILTERS = [
    "KeyOnlyFilter()", "KeyOnlyFilter(true)", "FirstKeyOnlyFilter()", "PrefixFilter('a')", "PrefixFilter('b')", "PrefixFilter('')", "PageFilter(2)",
    "ColumnPrefixFilter('x')", "ColumnPrefixFilter('z')", "MultipleColumnPrefixFilter('w', 'y')", "ColumnPaginationFilter(2, 1)", "InclusiveStopFilter('b')",
    "TimestampsFilter(1, 3)", "TimestampsFilter(2)", "RowFilter(>, 'binary:ab')", "RowFilter(!=, 'binaryprefix:b')", "RowFilter(=, 'regexstring:a$')",
    "FamilyFilter(=, 'binary:g')", "FamilyFilter(<, 'binary:g')", "QualifierFilter(>=, 'binary:y')", "QualifierFilter(<=, 'binaryprefix:x')",
    "ValueFilter(=, 'binary:2')", "ValueFilter(!=, 'binary:2')", "ValueFilter(=, 'substring:L')", "ColumnRangeFilter('x', false, 'y', true)",
    "ColumnRangeFilter('', true, 'y', false)", "ColumnRangeFilter('xb', TRUE, '', false)", "ColumnValueFilter('f', 'x', <, 'binary:3')",
    "SingleColumnValueFilter('f', 'x', =, 'binary:2')", "SingleColumnValueFilter('f', 'x', >, 'binary:1', true, true)",
    "SingleColumnValueFilter('f', 'x', =, 'binary:2', true, false)", "SingleColumnValueFilter('g', 'z', >=, 'binary:6', false, true)",
    "SingleColumnValueExcludeFilter('f', 'x', =, 'binaryprefix:2')", "DependentColumnFilter('f', 'y')", "DependentColumnFilter('f', 'x', true, =, 'binary:2')"]
OTHER_FILTERS = [
    "ValueFilter(=, 'binary:it''s')", "ValueFilter (=,'binary:')", "ValueFilter(=, 'substring:SÃ')", "ValueFilter(=, 'regexstring:^S.o$')",
    "ValueFilter(=, 'regexstring:^x$')", "ValueFilter(=, 'regexstring:^x.')", "ValueFilter(!=, 'regexstring:[0-9$]')", "ValueFilter(=, 'regexstring:(?i)OSLO')",
    "ValueFilter(=, 'regexstring:^x\\s')", "PageFilter(0)", "TimestampsFilter()", "MultipleColumnPrefixFilter()", "DependentColumnFilter('f', 'y', true)",
    "PrefixFilter('a') OR PrefixFilter('b') AND FamilyFilter(=, 'binary:g')", "(PrefixFilter('a') OR PrefixFilter('b')) AND FamilyFilter(=, 'binary:g')",
    "SKIP ValueFilter(!=, 'binary:2') AND KeyOnlyFilter()", "WHILE RowFilter(!=, 'binary:ab') AND PrefixFilter('b')", "((KeyOnlyFilter()))",
    "SingleColumnValueExcludeFilter('f', 'x', =, 'binaryprefix:2', true, true)", "SingleColumnValueFilter('f', 'x', =, 'binary:1', true, false)",
    "(WHILE ColumnPrefixFilter('x') AND RowFilter(>, 'binary:ab'))",
    "PrefixFilter('a') AND PrefixFilter('b')", "", "Nothing()", "PrefixFilter(a)", "PrefixFilter('a'", "PrefixFilter('a', 'b')", "PrefixFilter('a') AND",
    "PrefixFilter('a') and KeyOnlyFilter()", "PageFilter(-1)", "PageFilter('1')", "ValueFilter(==, 'binary:2')", "ValueFilter(=, '2')",
    "ValueFilter(=, 'long:2')", "ValueFilter(<, 'substring:2')", "ValueFilter(=, 'regexstring:(')", "KeyOnlyFilter(yes)", "TimestampsFilter(-1)"]
# Within parentheses, HBase's parser loses an operator that is followed by one that binds more tightly, and then rejects the filter.
MISPARSED_BY_HBASE = re.compile("(AND|OR) (SKIP|WHILE)")
# Each is evaluated with the table `t`, which has ROWS, its name `n`, and the Thrift client `c`.
READS = [
    *(f"t.row('a', {columns}, {timestamp}, True)" for columns in (None, [], ["f"], ["f:x", "g:z", "f:x"], ["f", "f:y"], ["f:y", "f"], ["h"], ["h:x"])
      for timestamp in (None, 3)),
    *(f"t.row('a', timestamp={timestamp})" for timestamp in (-1, 0, 1, 2, 2**62, 2**63 - 1)), "t.row('ab', ['f:'])", "t.row('q')", "t.row('')",
    "t.row('a', ['f:q%d' % i for i in range(3000)] + ['f:y'])", "t.rows(['c', 'q', 'a', 'c'], ['f:x'])", "t.rows(['b', 'a'], timestamp=2)",
    *(f"t.cells('a', {arguments}, include_timestamp=True)" for arguments in ("'f:x'", "'f:x', 2", "'f:x', 1, 3", "'f', 2", "'f:q'", "'h:x'")),
    "c.get(n, 'a', 'f', {})", "c.getRow(n, 'b', {})", "c.getRowTs(n, 'b', 2, {})", "c.getRows(n, ['d', 'ba'], {})", "c.getRowsTs(n, ['d', 'ba'], 2, {})",
    *(f"t.scan({start!r}, {stop!r}, columns=['f:x', 'g:z'], reverse={reverse})" for reverse in (False, True)
      for start, stop in ((None, None), ("ab", "c"), ("c", "ab"), ("b", "b"), ("b", None), (None, "b"), ("aa", "bb"), ("", ""))),
    "t.scan(row_prefix=b'b')", "t.scan(row_prefix=b'a', reverse=True)", "t.scan(timestamp=2, include_timestamp=True)", "t.scan(timestamp=0)",
    "t.scan(limit=3, batch_size=2)", "t.scan(scan_batching=2, batch_size=1)", "t.scan(scan_batching=3, sorted_columns=True)", "t.scan(columns=['h'])",
    "t.scan(filter=\"SingleColumnValueFilter('f', 'x', =, 'binary:2', true, true)\", columns=['g'])", "t.scan(filter=\"ValueFilter(=, 'binary:1')\", timestamp=2)",
    *(f"t.scan(filter={text!r}, reverse=True, batch_size=1)" for text in ("PrefixFilter('b')", "InclusiveStopFilter('b')", "PageFilter(2)")),
    "c.scannerGet(c.scannerOpen(n, 'b', ['g'], {}))", "c.scannerGetList(c.scannerOpenWithStop(n, 'ab', 'ba', [], {}), 9)",
    "c.scannerGetList(c.scannerOpenWithPrefix(n, 'b', ['g'], {}), 9)", "c.scannerGetList(c.scannerOpenTs(n, 'c', None, 2, {}), 9)",
    "c.scannerGetList(c.scannerOpenWithStopTs(n, 'b', 'c', None, 2, {}), 9)", "c.scannerGetList(c.scannerOpen(n, '', None, {}), 0)",
    "c.scannerGet(-5)", "c.scannerClose(-5)", "[(r['start_key'], r['end_key']) for r in t.regions()]",
    "[(f['name'], f['max_versions'], f['time_to_live']) for f in t.families().values()]"]
# Each has a row `r` of its own, with the cells of row a. All versions of them follow its result.
WRITES = [
    "t.put(r, {'f:x': '9', 'g:': ''})", "t.put(r, {'f:x': '9'}, timestamp=2)", "t.put(r, {'f:x': '9'}, timestamp=0)", "t.put(r, {'f:a:b': '9'}, wal=False)",
    "t.put(r, {'f:y': None})", "t.put(r, {'f:y': '9'}, timestamp=2**63 - 1)", "t.put(r, {'f:y': '9'}, timestamp=-1)", "t.put(r, {'f:y': '9', 'h:y': '9'})",
    "t.put(r, {'f': '9'})", "t.put(r, {})", "t.put('', {'f:y': '9'})", "t.put(r, {'f:y': '9'}, timestamp=1_700_000_000_000_000)",
    *(f"t.delete(r, {columns}, {timestamp})" for columns in (None, ["f"], ["f:x"], ["f:"], ["h"]) for timestamp in (None, 0, 2)),
    "c.deleteAll(n, r, 'f:x', {})", "c.deleteAllTs(n, r, 'f', 1, {})", "c.deleteAllRow(n, r, {})", "c.deleteAllRowTs(n, r, 2, {})",
    "c.mutateRow(n, r, [Mutation(True, 'f:x'), Mutation(False, 'f:w', '9')], {})", "c.mutateRowTs(n, r, [Mutation(True, 'f:x'), Mutation(False, 'f:w', '9')], 2, {})",
    "(b := t.batch(timestamp=2), b.put(r, {'f:new': '9', 'g:new': '8'}), b.delete(r, ['f']), b.send())[1:]",
    "(b := t.batch(), b.put(r, {'f:new': '9', 'f:x': '8'}), b.delete(r, ['f:x']), b.send())[1:]",
    "t.counter_inc(r, 'g:n', 5), t.counter_dec(r, 'g:n', 7), t.counter_get(r, 'g:n')", "t.counter_get(r, 'g:n')", "t.counter_inc(r, 'f:x')", "t.counter_inc(r, 'g')",
    "t.counter_set(r, 'g:n', 2**63 - 1), t.counter_inc(r, 'g:n')", "c.increment(TIncrement(n, r, 'g:n', 3))",
    "c.incrementRows([TIncrement(n, r, 'g:n', 3), TIncrement(n, r, 'g:n', 4)])", "c.append(TAppend(n, r, ['g:z', 'f:new'], ['1', '2']))",
    *(f"c.checkAndPut(n, r, {column!r}, {value!r}, Mutation(False, 'g:new', '9'), {{}})"
      for column, value in (("f:x", "3"), ("f:x", "2"), ("f:x", None), ("f:q", None), ("f:q", ""), ("f:q", "1"), ("h:q", None))),
    "t.put(r, {'g:e': ''}), c.checkAndPut(n, r, 'g:e', None, Mutation(False, 'g:new', '9'), {})"]
# These run in this order, with the connection `h`.
ADMINISTRATION = [
    "h.create_table('scenario', {'f': {}})", "h.create_table('a b', {'f': {}})", "h.create_table('other', {'f': {'max_versions': 0}})",
    "h.table('other').row('a')", "h.table('other').families()", "h.is_table_enabled('other')", "h.disable_table('other')", "h.delete_table('other')",
    "h.create_table('other', {'f': {'time_to_live': 3600}})", "[(f['max_versions'], f['time_to_live']) for f in h.table('other').families().values()]",
    "h.table('other').put('a', {'f:x': 'expired'}, timestamp=5), h.table('other').put('a', {'f:y': 'kept'}), h.table('other').row('a')",
    "h.compact_table('other'), h.compact_table('other', major=True)", "h.enable_table('other')", "h.delete_table('other')", "h.disable_table('other')",
    "h.is_table_enabled('other')", "h.disable_table('other')", "h.table('other').row('a')", "h.table('other').put('a', {'f:y': 'lost'})",
    "list(h.table('other').families())", "b'other' in h.tables()", "h.enable_table('other')", "h.table('other').row('a')",
    "h.delete_table('other', disable=True)", "b'other' in h.tables()"]


def show(value: Any) -> str:
    if isinstance(value, bytes):
        return repr(value)[2:-1]
    if isinstance(value, dict):
        return "{" + " ".join(f"{show(key)}={show(item)}" for key, item in value.items()) + "}"
    if isinstance(value, list | tuple | Iterator):
        return "[" + " ".join(map(show, value)) + "]"
    if hasattr(value, "timestamp"):
        return show((value.value, "now" if NOW <= value.timestamp < 10 * NOW else value.timestamp))
    return show(list(vars(value).values())) if hasattr(value, "thrift_spec") else str(value)


def random_filter(generator: random.Random, depth: int) -> str:
    if depth == 0:
        return generator.choice(["", "", "", "", "", "SKIP ", "WHILE "]) + generator.choice(SIMPLE_FILTERS)
    return "(" + generator.choice([" AND ", " OR "]).join(random_filter(generator, generator.randrange(depth)) for _ in range(2)) + ")"


def fill(table: happybase.Table, row: str, cells: str) -> None:
    for cell in cells.split(" "):
        column, version = cell.split("@")
        timestamp, value = version.split("=")
        table.put(row, {column: value}, timestamp=int(timestamp))


def run(connect: Callable[[], happybase.Connection], random_filters: int = 300) -> Iterator[str]:
    """Yields a line for each call. HBase's errors are Java's stack traces, so only the fact of an error counts."""
    def evaluate(call: str, row: str = "") -> str:
        connection = connect()
        names = {"h": connection, "c": connection.client, "t": connection.table("scenario"), "n": "scenario", "r": row, "Mutation": Mutation,
                 "TAppend": TAppend, "TIncrement": TIncrement}
        try:
            return show(eval(call, names))
        except TException:
            return "error"
        finally:
            connection.close()

    first = connect()
    first.create_table("scenario", {"f": {"max_versions": 5}, "g": {"max_versions": 2}})
    for row, cells in ROWS.items():
        fill(first.table("scenario"), row, cells)
    for call in READS:
        yield f"{call} -> {evaluate(call)}"
    generator = random.Random(1)
    combined = [random_filter(generator, 2) for _ in range(random_filters)]
    for text in SIMPLE_FILTERS + OTHER_FILTERS + [text for text in combined if not MISPARSED_BY_HBASE.search(text)]:
        yield f"{text} -> {evaluate(f't.scan(filter={text!r})')}"
    for number, call in enumerate(WRITES):
        fill(first.table("scenario"), f"w{number}", ROWS["a"])
        # How many versions two quick increments leave depends on the clock.
        state = "t.row(r), c.getVer(n, r, 'f', 9, {}), c.getVer(n, r, 'g', 1, {})"
        yield f"{call} -> {evaluate(call, f'w{number}')} then {evaluate(state, f'w{number}')}"
    for call in ADMINISTRATION:
        yield f"{call} -> {evaluate(call)}"
    first.delete_table("scenario", disable=True)
    first.close()


if __name__ == "__main__":
    for line in run(lambda: happybase.Connection(sys.argv[1]), *map(int, sys.argv[2:])):
        print(line, flush=True)
