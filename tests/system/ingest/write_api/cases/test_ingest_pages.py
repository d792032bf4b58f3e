"""What the server shows over HTTP."""
import json
import re

from answers import accepted, bad_rows
from place import BAD, Site, rows


def total(metrics: str, word: str) -> float:
    """Of the server's own series whose names have the word."""
    values = re.findall(rf"^tusk_ingest_\w*{word}\w*(?:{{.*}})? (\S+)$", metrics, re.MULTILINE)
    assert values, f"no metric tusk_ingest_*{word}*"
    return sum(map(float, values))


def test_metrics_count_what_came_and_the_pages_name_the_table(site: Site) -> None:
    server = site.own_server()
    table, lenient = site.table(), site.table(more="WITH (dead_letters = true)")
    connection = table.connect()
    accepted(connection.append(rows(0, 7)))
    bad_rows(connection.append([BAD]), [0])
    accepted(lenient.connect().append([BAD]))
    metrics = server.page("/metrics")
    for word, least in {"connections": 2, "rows": 7, "bytes": 7, "refused": 1, "dead_letters": 1}.items():
        assert total(metrics, word) >= least, f"{word}: {total(metrics, word)}"
    assert table.name in json.dumps(json.loads(server.page("/status.json")))
    assert table.name in server.page("/")
