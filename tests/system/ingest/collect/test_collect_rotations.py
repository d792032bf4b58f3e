"""The real logrotate turns logs in each of its ways, several times, while the collector is stopped."""
import subprocess

import pytest
from collector import Collector, lines_in
from local_cluster import LocalCluster

pytestmark = pytest.mark.ci

XZ = "compress\ncompresscmd /usr/bin/xz\ncompressext .xz\ncompressoptions -0"
RULES = {
    "below": "olddir old\ncreateolddir",
    "beside": "olddir ../archive\ncreateolddir\ncompress\ndelaycompress",
    "copied": f"olddir old\ncreateolddir\ncopytruncate\n{XZ}",
    "extension": "extension .log\ncompress",
    "dated": "extension .log\ndateext\ndateformat -%Y%m%d-{turn}",
    "added": "addextension .old",
    "xz": XZ,
    "linked": "olddir old\ncreateolddir\ncompress",
}


def test_lines_rotated_during_a_stop_arrive_once(cluster: LocalCluster) -> None:
    collector = Collector(cluster, "rotated", 'files = ["*/logs/app.log", "containers/*.log"]')
    logs = {name: collector.folder / name / ("pod" if name == "linked" else "logs") / "app.log" for name in RULES}
    for log in logs.values():
        log.parent.mkdir(parents=True)
    (collector.folder / "containers").mkdir()
    (collector.folder / "containers/web.log").symlink_to(logs["linked"])
    written: list[str] = []

    def write() -> None:
        for name, log in logs.items():
            written.append(f"{name} {len(written):03}")
            with log.open("a") as file:
                file.write(written[-1] + "\n")

    def rotate() -> None:
        rules = collector.folder / "rules"
        rules.write_text("".join(f"{logs[name]} {{\nrotate 9\ncreate\n{rule.format(turn=len(written) + 100)}\n}}\n" for name, rule in RULES.items()))
        rules.chmod(0o644)
        subprocess.run(["/usr/sbin/logrotate", "--force", "--state", collector.folder / "turned", rules], check=True)

    write()
    # The second stop begins with empty logs, which have no content to be found by.
    for turns in (0, 3, 2):
        for _ in range(turns):
            write()
            rotate()
        assert "missing" not in collector.once().stderr
    write()
    collector.once()
    arrived = lines_in(cluster, collector.target)
    assert sorted(arrived, key=lambda line: line.split()[0]) == sorted(written), arrived
