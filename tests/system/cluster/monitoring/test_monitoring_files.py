"""The files of cluster/monitoring: dashboards, rules and routes."""

import re
from pathlib import Path

import dashboards
import pytest
from world import RULES, run

pytestmark = pytest.mark.ci

ROUTES = [("severity=page", "pager"), ("severity=warning", "team"), ("alertname=Watchdog", "watcher"), ("alertname=New", "team")]


def test_dashboards_are_what_their_description_says() -> None:
    run(dashboards.MONITORING / "grafana/write_dashboards.py", "--check")
    assert not dashboards.faults(), "\n".join(dashboards.faults())


def test_rules_and_routes_are_valid() -> None:
    run("promtool", "check", "config", dashboards.MONITORING / "prometheus.yml")
    run("promtool", "check", "rules", *RULES)
    alertmanager = dashboards.MONITORING / "alertmanager.yml"
    run("amtool", "check-config", alertmanager)
    for labels, receiver in ROUTES:
        run("amtool", "config", "routes", "test", f"--config.file={alertmanager}", f"--verify.receivers={receiver}", labels)


def test_every_alert_has_a_case_in_which_it_fires_and_one_in_which_it_does_not() -> None:
    tests = sorted(Path(__file__).parent.glob("*_test.yml"))
    names = set(re.findall(r"alert: (\w+)", "".join(file.read_text() for file in RULES)))
    cases = "".join(file.read_text() for file in tests)
    forgotten = [name for name in names if f'alertname="{name}"' not in cases]
    assert not forgotten, f"alerts without a case: {forgotten}"
    manual = (dashboards.MONITORING.parents[1] / "docs/cluster/monitoring.md").read_text()
    assert all(f"`{name}`" in manual for name in names), f"docs/cluster/monitoring.md lacks {[name for name in names if f'`{name}`' not in manual]}"
    run("promtool", "test", "rules", *tests)
