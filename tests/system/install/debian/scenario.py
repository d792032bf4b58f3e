#!/usr/bin/env python3
"""What people do with the packages, in a bare Debian 12: install, run a job, upgrade, remove, purge.

usage: scenario.py ROOT VERSION NEXT_VERSION     in a network and a process namespace of its own (tests/system/install/debian/run)
"""

import json
import re
import subprocess
import sys
import time
import urllib.request
from pathlib import Path

from service import Service
from shells import completed
from waiting import wait_until

DAEMONS = ("namenode", "datanode", "jobtracker", "tasktracker", "coordinator", "sqlgateway", "ingest", "tabletserver", "scheduler",
           "console", "s3gateway")
APPEND_ROWS = Path(__file__).resolve().parents[3] / "harness/append_rows.py"
# What dpkg, apt and the system's users leave in any case.
OF_THE_SYSTEM = ("var/lib/dpkg", "var/lib/apt", "var/cache", "var/log/dpkg.log", "var/log/apt", "var/log/alternatives.log", "etc/ld.so.cache", "run", "proc",
                 "packages", "tmp", "etc/passwd", "etc/group", "etc/shadow", "etc/gshadow", "etc/subuid", "etc/subgid", "var/lib/systemd", "dev")


class Debian:
    """The system below `root`."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.begin = time.monotonic()

    def run(self, command: str, user: str = "root") -> str:
        """What a shell there prints."""
        done = subprocess.run(
            ["chroot", f"--userspec={user}", str(self.root), "/bin/sh", "-c", command],
            env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "DEBIAN_FRONTEND": "noninteractive", "HOME": "/root"},
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode == 0, f"{command}: code {done.returncode}\n{done.stdout[-2000:]}{done.stderr[-2000:]}"
        return done.stdout

    def files(self) -> set[str]:
        """All of them but the system's own notes."""
        found = self.run("find / -xdev -mindepth 1").splitlines()
        return {path for path in found if not path.lstrip("/").startswith(OF_THE_SYSTEM)}

    def say(self, what: str) -> None:
        """Progress."""
        print(f"packages: {what} (at {time.monotonic() - self.begin:.1f} s)", flush=True)


def install(debian: Debian, version: str, *more: str) -> None:
    """There is no network: what is missing is missing in Depends."""
    names = " ".join(f"/packages/{name}_{version}_*.deb" for name in ("tusk", "tusk-hadoop", *more))
    debian.run(f"apt-get install -qy --no-install-recommends {names}")
    assert debian.run("tusk version") != "", "it has no version"


def run_cluster(debian: Debian) -> list[Service]:
    """All daemons of a machine."""
    services = [Service(debian.root, name) for name in DAEMONS]
    for service in services:
        service.start()
    return services


def stop_cluster(services: list[Service]) -> None:
    """In the opposite order."""
    for service in reversed(services):
        service.stop()


def admit(debian: Debian) -> None:
    """Only the group tusk is served, and the refusal says so."""
    refusal = debian.run("! tusk dfs -ls / 2>&1", user="ann")
    assert "the local account ann" in refusal and "the group tusk" in refusal, refusal
    debian.run("adduser ann tusk")
    wait_until(lambda: debian.run("tusk dfs -test -d / && echo served || true", user="ann"), "the new member is served")
    assert "open to the local accounts @tusk" in debian.run("tusk doctor --patience 30000 || true", user="ann")


def use(debian: Debian) -> None:
    """Files, a job, SQL, and the commands of Hadoop: nobody names a configuration."""
    debian.run("tusk dfs -mkdir -p /user/ann /tmp && tusk dfs -chmod 1777 /tmp && tusk dfs -chown ann:ann /user/ann", user="tusk")
    debian.run("printf 'a b\\nb c\\nc\\n' >/tmp/words && tusk dfs -put /tmp/words words", user="ann")
    debian.run("tusk job streaming -input words -output counts -mapper \"tr ' ' '\\n'\" -reducer 'uniq -c'", user="ann")
    counts = debian.run("hdfs dfs -cat 'counts/part-*'", user="ann").split()
    assert counts == ["1", "a", "2", "b", "2", "c"], counts
    debian.run("hadoop jar hadoop-mapreduce-examples.jar wordcount words examples", user="ann")
    assert "c\t2" in debian.run("hadoop fs -cat 'examples/part-*'", user="ann")
    answer = debian.run("tusk sql --csv -c 'SELECT 6 * 7 AS answer'", user="ann")
    assert answer.split() == ["answer", "42"], answer
    for path, body in ("bucket", None), ("bucket/key", b"object"):
        urllib.request.build_opener(urllib.request.ProxyHandler({})).open(urllib.request.Request(f"http://127.0.0.1:9878/{path}", body, method="PUT")).close()
    assert debian.run("tusk dfs -cat /buckets/bucket/key", user="tusk") == "object"


def take_rows_and_logs(debian: Debian) -> None:
    """A producer from outside, and the agent with settings of its own."""
    debian.run("tusk sql -c 'CREATE TABLE visits (n bigint)'", user="tusk")
    subprocess.run([APPEND_ROWS, "127.0.0.1:9060", "visits", '{"n": 3}', '{"n": 4}'], check=True)
    assert debian.run("tusk sql -Atc 'SELECT sum(n) FROM visits'", user="tusk").strip() == "7"
    assert "ingest" in json.loads(debian.run("tusk health --json --patience 30000", user="tusk"))
    settings = debian.root / "etc/tusk/collect.toml"
    settings.write_text('spool = "/var/lib/tusk/collect"\n[flows.system]\nfiles = "/etc/debian_version"\nto = "/logs"\n')
    agent = Service(debian.root, "collect")
    agent.start()
    sent = debian.run("cat /etc/debian_version")
    wait_until(lambda: debian.run("tusk dfs -cat '/logs/*' || true", user="tusk") == sent, "the agent has sent its file", 60)
    agent.stop()
    settings.unlink()


def use_sorted_tables(debian: Debian) -> None:
    """The server needs no settings, and the commands for operators find it."""
    debian.run("tusk tablets create users profile && tusk tablets put users ann profile:city Oslo", user="tusk")
    assert "Oslo" in debian.run("tusk tablets get users ann", user="tusk")
    assert json.loads(debian.run("tusk health --json --patience 30000", user="tusk"))["tablets"]["servers"] == 1


def run_flow(debian: Debian) -> None:
    """The scheduler needs no settings."""
    debian.run("echo 'step.s.run = \"tusk dfs -ls /\"' >/tmp/flow.toml && tusk flow run /tmp/flow.toml", user="tusk")


def complete(debian: Debian) -> None:
    """The tabulator in three shells, of this machine, which ask the program there."""
    assert debian.run("tusk complete -- dfs -ls wo", user="ann").splitlines() == ["words\t"]
    jobs = set(re.findall(r"job_\w+", debian.run("tusk job list --all")))
    offered = {line.partition("\t")[0] for line in debian.run("tusk complete -- job status job_").splitlines()}
    assert len(jobs) >= 2 and offered == jobs, (offered, jobs)
    programs = debian.root / "packages/bin"
    programs.mkdir()
    (programs / "tusk").write_text(f'#!/bin/sh\nexec chroot {debian.root} tusk "$@"\n')
    (programs / "tusk").chmod(0o755)
    lines = {
        "tusk dfsa": "tusk dfsadmin",
        "tusk ingest ret": "tusk ingest retry",
        "tusk dfs -ls /us": "tusk dfs -ls /user/",
        "tusk dfs -cat /user/ann/w": "tusk dfs -cat /user/ann/words",
        "tusk fsck / -fi": "tusk fsck / --files",
        "tusk --set dfs.replication_s": "tusk --set dfs.replication_streams=",
        "tusk config set dfs.balance_b": "tusk config set dfs.balance_bandwidth",
        "tusk dfs -put /etc/hostn": "tusk dfs -put /etc/hostname",
    }
    for shell in ("bash", "zsh", "fish"):
        for typed, expected in lines.items():
            line = completed(shell, debian.root / "usr/share", f"{programs}:/usr/sbin:/usr/bin:/bin", typed)
            assert line == expected, f"{shell} makes {line!r} of {typed!r}, not {expected!r}"


def main() -> None:
    """The whole life."""
    debian, version, following = Debian(Path(sys.argv[1])), sys.argv[2], sys.argv[3]
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    subprocess.run(["mount", "-t", "proc", "proc", str(debian.root / "proc")], check=True)
    subprocess.run(["mount", "--rbind", "/dev", str(debian.root / "dev")], check=True)
    debian.run("useradd ann; echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/test")
    before = debian.files()

    install(debian, version, "tusk-dev")
    debian.say("installed")
    units = [f"/lib/systemd/system/tusk-{name}.service" for name in (*DAEMONS, "collect", "backup")] + ["/lib/systemd/system/tusk-backup.timer"]
    verified = subprocess.run(["systemd-analyze", "verify", "--man=no", f"--root={debian.root}", *units], capture_output=True, text=True, check=False)
    assert verified.returncode == 0 and "tusk" not in verified.stderr, verified.stderr
    for name in (*DAEMONS, "collect"):
        unit = (debian.root / f"lib/systemd/system/tusk-{name}.service").read_text()
        assert f"\nRequiresMountsFor=/var/lib/tusk/{name} /var/log/tusk\n" in unit.partition("[Service]")[0], unit
    for profile in ("development", "staging", "production"):
        origin = debian.run(f"sed 's/development/{profile}/' /etc/tusk/tusk.toml >/tmp/{profile}.toml; tusk --conf /tmp/{profile}.toml config sql.workers")
        assert f"/usr/share/tusk/profiles/{profile}.toml:" in origin, origin

    services = run_cluster(debian)
    debian.say("all daemons run as their units say")
    origin = debian.run("tusk config show --origin dfs.webhdfs_requests", user="tusk")
    assert "/usr/share/tusk/profiles/development.toml:" in origin, origin
    admit(debian)
    use(debian)
    take_rows_and_logs(debian)
    use_sorted_tables(debian)
    run_flow(debian)
    if not following:  # A short run has no next version to upgrade to.
        stop_cluster(services)
        debian.say("files, a job, SQL, commands of Hadoop, rows, logs")
        return
    complete(debian)
    debian.say("files, a job, SQL, commands of Hadoop, rows, logs, completion")

    # Somebody's own settings stay with an upgrade, and what was stored is there.
    debian.run("sed -i 's/^map_slots = 2/map_slots = 3/' /etc/tusk/tusk.toml")
    stop_cluster(services)
    debian.run("apt-get purge -qy tusk-dev")  # there is no next version of it here
    install(debian, following)
    assert debian.run("dpkg-query -W -f='${Version}' tusk") == following
    assert " 3 " in debian.run("tusk config mapreduce.map_slots")
    services = run_cluster(debian)
    assert debian.run("tusk dfs -cat words", user="ann").startswith("a b")
    assert "HEALTHY" in debian.run("tusk fsck /", user="tusk")
    stop_cluster(services)
    debian.say("upgraded, data and settings are there")

    debian.run("apt-get remove -qy tusk")
    assert not (debian.root / "usr/bin/tusk").exists()
    left = debian.files() - before
    assert "/etc/tusk/tusk.toml" in left and "/var/lib/tusk/namenode" in left, left
    install(debian, following)
    services = run_cluster(debian)
    assert debian.run("tusk dfs -cat words", user="ann").startswith("a b")
    stop_cluster(services)
    debian.say("removed and installed again, data are there")

    debian.run("apt-get purge -qy tusk tusk-hadoop && apt-get autoremove -qy --purge")
    left = debian.files() - before
    assert not left, f"purge leaves {sorted(left)}"
    debian.say("purged, nothing is left")


if __name__ == "__main__":
    main()
