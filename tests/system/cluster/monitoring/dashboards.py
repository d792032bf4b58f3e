"""What Grafana and its readers expect of the dashboards, as far as the files alone tell."""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

MONITORING = Path(__file__).resolve().parents[4] / "cluster/monitoring"
COUNTER = re.compile(r"\b(?:tusk|process)_\w+_(?:total|bucket|count|sum)\b")
METRIC = re.compile(r"(?<![:\w])(?:tusk|process)_\w+|\bup\b")


def dashboards() -> dict[str, dict[str, Any]]:
    """Each by the name of its file."""
    return {file.stem: json.loads(file.read_text()) for file in sorted((MONITORING / "grafana/dashboards").glob("*.json"))}


def queries() -> Iterator[tuple[str, str]]:
    """Page and panel, and one of its queries."""
    for page, dashboard in dashboards().items():
        for panel in dashboard["panels"]:
            for target in panel["targets"]:
                yield f"{page}: {panel['title']}", target["expr"]


def faults() -> list[str]:
    """What is wrong with them."""
    found = []
    uids = [dashboard["uid"] for dashboard in dashboards().values()]
    if len(set(uids)) != len(uids):
        found.append(f"two dashboards have one uid: {uids}")
    for page, dashboard in dashboards().items():
        variables = {variable["name"] for variable in dashboard["templating"]["list"]}
        if dashboard["id"] is not None or dashboard["editable"] or not {"datasource", "job", "instance"} <= variables:
            found.append(f"{page}: id, editable or variables")
        ids = [panel["id"] for panel in dashboard["panels"]]
        if len(set(ids)) != len(ids):
            found.append(f"{page}: two panels have one id")
        for panel in dashboard["panels"]:
            where = f"{page}: {panel['title']}"
            told = (panel["title"], panel["description"], panel["fieldConfig"]["defaults"]["unit"], panel["datasource"]["uid"], panel["targets"])
            if panel["type"] != "timeseries" or not all(told):
                found.append(f"{where}: type, title, description, unit, data source or queries are missing")
    for where, query in queries():
        found += [f"{where}: {metric} is not filtered by job and instance" for metric in METRIC.findall(query) if not re.search(rf'{metric}{{[^}}]*job=~"\$job",instance=~"\$instance"', query)]
        found += [f"{where}: {counter} only grows; show its rate" for counter in COUNTER.findall(query) if not re.search(rf"(rate|increase)\({counter}{{[^}}]*}}\[", query)]
        if re.search(r"rate\(", query) and not re.search(r"\b(sum|max|topk)\b", query):
            found.append(f"{where}: a line for each instance and label")
    return found
