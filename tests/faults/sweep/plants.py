"""Swallowed errors that `sweep --plants` must find.

They are planted where a call returns to the program, not in its source. If a call whose signature matches the pattern fails, the program goes on
with what careless code would make of the error: a listing is empty, a file is missing or at its end, and a change has succeeded.
"""
from typing import NamedTuple


class Plant(NamedTuple):
    scenario: str
    pattern: str
    description: str


PLANTS = (
    Plant("backup/take", r"disk_write .*manifest", "a failed write of the manifest is ignored"),
    Plant("shell/read", r" list .*/tree$", "a pattern ends at a page that cannot be listed"),
    Plant("shell/merge", r"disk_close", "an error of close is ignored"),
    Plant("shell/move-from-local", r"disk_read", "a failed local read is the end of the file"),
    Plant("distcp/update", r" list .*/from/tree/sub", "a source directory that cannot be listed is empty"),
    Plant("jobs/word-count", r"jobtracker publish", "a failure to publish the output is ignored"),
    Plant("streams/bounded", r" list .*/in/sub", "an input directory that cannot be listed is empty"),
    Plant("sql-reads/table", r" list .*_delta_log", "a table's log ends at a page that cannot be listed"),
    Plant("sql-writes/merge", r" atomic_change", "a failed commit is ignored"),
    Plant("vacuum/table", r" delete .*parquet", "a failed deletion is ignored"),
    Plant("views/files", r" list .*/in$", "an input directory that cannot be listed is empty"),
    Plant("ingest/load", r"disk_read .*jsonl", "a failed read of the input is its end"),
    Plant("subscriptions/postgres", r" atomic_change", "a failed commit is ignored"),
    Plant("sorted-tables/takeover", r" list .*/logs/", "a dead server's log that cannot be listed is empty"),
    Plant("flows/run", r" delete .*/out$", "a failure to remove a step's old output is ignored"),
)
