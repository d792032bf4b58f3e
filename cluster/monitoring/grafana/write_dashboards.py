#!/usr/bin/env python3
"""Writes dashboards/*.json, which Grafana imports as they are, from dashboards.toml. usage: write_dashboards.py [--check]"""

import json
import re
import sys
import tomllib
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
SOURCE = {"type": "prometheus", "uid": "${datasource}"}
OTHER_DASHBOARDS = {
    "type": "dashboards", "title": "Tusk", "tags": ["tusk"], "icon": "dashboard", "tooltip": "", "asDropdown": True, "keepTime": True,
    "includeVars": False, "targetBlank": False,
}  # fmt: skip
COLUMNS, PANEL_WIDTH, PANEL_HEIGHT = 24, 8, 7
METRIC = re.compile(r"(?P<function>\b(?:rate|increase)\()?(?P<name>\b(?:job:)?(?:tusk|process)_\w+(?::\w+)?|\bup\b)(?:\{(?P<labels>[^}]*)\})?(?P<range>\[\w+\])?")
# Standbys export the same gauges as the active master, so a plain sum would count everything several times.
MASTER_GAUGE = re.compile(r"sum\((tusk_(?:namenode|jobtracker)_\w+)\)")


def query(text: str, one_node: bool) -> str:
    """The query with the filters of its page, and the interval of its rates."""

    def complete(match: re.Match[str]) -> str:
        name = match["name"]
        labels = [match["labels"]] if match["labels"] else []
        labels.append('job=~"$job"')
        if ":" not in name:  # recorded over all instances
            labels.append('instance=~"$instance"')
        if one_node:
            labels.append('node="$node"')
        interval = match["range"] or ("[$__rate_interval]" if match["function"] else "")
        return f"{match['function'] or ''}{name}{{{','.join(labels)}}}{interval}"

    return METRIC.sub(complete, MASTER_GAUGE.sub(r"sum(\1 unless on (instance) tusk_master_active == 0)", text))


def panel(number: int, title: str, what: dict[str, Any], one_node: bool) -> dict[str, Any]:
    per_row = COLUMNS // PANEL_WIDTH
    return {
        "id": number + 1,
        "type": "timeseries",
        "title": title,
        "description": what["help"],
        "datasource": SOURCE,
        "gridPos": {"x": number % per_row * PANEL_WIDTH, "y": number // per_row * PANEL_HEIGHT, "w": PANEL_WIDTH, "h": PANEL_HEIGHT},
        "fieldConfig": {"defaults": {"unit": what["unit"], "min": 0, "custom": {"fillOpacity": 8, "showPoints": "never"}}, "overrides": []},
        "options": {"legend": {"showLegend": True, "calcs": [], "displayMode": "list", "placement": "bottom"}, "tooltip": {"mode": "multi", "sort": "desc"}},
        "targets": [
            {"refId": chr(ord("A") + at), "datasource": SOURCE, "expr": query(text, one_node), "legendFormat": legend}
            for at, (legend, text) in enumerate(what["lines"].items())
        ],
    }


def variable(name: str, values: str, *, one: bool = False) -> dict[str, Any]:
    all_values = {} if one else {"allValue": ".*", "current": {"text": "All", "value": "$__all"}}
    choice = {"includeAll": not one, "multi": not one, "refresh": 2, "sort": 1}  # 2: when the time range changes
    return {"name": name, "type": "query", "datasource": SOURCE, "query": {"query": values, "refId": name}, **choice, **all_values}


def dashboard(key: str, page: dict[str, Any]) -> dict[str, Any]:
    one_node = page.get("node", False)
    variables = [{"name": "datasource", "type": "datasource", "query": "prometheus", "label": "Prometheus"}]
    if one_node:
        variables.append(variable("node", 'label_values(up{job="datanode"}, node)', one=True))
    within = '{node="$node"}' if one_node else ""
    variables.append(variable("job", f"label_values(up{within}, job)"))
    variables.append(variable("instance", 'label_values(up{job=~"$job"' + (',node="$node"' if one_node else "") + "}, instance)"))
    return {
        "id": None,
        "uid": f"tusk-{key}",
        "title": page["title"],
        "tags": ["tusk"],
        "schemaVersion": 38,
        "editable": False,
        "refresh": "10s",
        "time": {"from": "now-1h", "to": "now"},
        "templating": {"list": variables},
        "links": [OTHER_DASHBOARDS],
        "panels": [panel(at, title, what, one_node) for at, (title, what) in enumerate(page["panels"].items())],
    }


def main() -> int:
    described = tomllib.loads((HERE / "dashboards.toml").read_text())
    texts = {f"{key}.json": json.dumps(dashboard(key, page), indent=1, ensure_ascii=False) + "\n" for key, page in described.items()}
    folder = HERE / "dashboards"
    if "--check" not in sys.argv[1:]:
        for name, text in texts.items():
            (folder / name).write_text(text)
        return 0
    there = {file.name: file.read_text() for file in folder.glob("*.json")}
    if there == texts:
        return 0
    print(f"{folder} is not what dashboards.toml says; run {Path(__file__).name}", file=sys.stderr)
    return 1


if __name__ == "__main__":
    sys.exit(main())
