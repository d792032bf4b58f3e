"""The ten commands of docs/install.md, as they stand there, on three Debian systems with systemd and ssh; then life with that cluster.

usage: machines.py WORK VERSION NEXT_VERSION     in namespaces of its own (tests/system/install/debian/run --three-machines)
"""

import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path

from waiting import wait_until

HERE = Path(__file__).resolve().parent
ADDRESSES = ("10.0.0.1", "10.0.0.2", "10.0.0.3")
FIRST, SECOND, THIRD = ADDRESSES
AS_ANN = "runuser -u ann -- env TUSK_SECURITY_TOKEN_FILE=/home/ann/ann.token"


def here(command: str) -> None:
    """Outside of the machines."""
    subprocess.run(["sh", "-ec", command], check=True)


class Site:
    """The machines on one bridge, and a desk from which root reaches them."""

    def __init__(self, work: Path) -> None:
        self.work, self.base = work, work / "debian"
        self.groups = work / "cgroup" / work.name
        self.machines: list[subprocess.Popen[bytes]] = []
        self.begin = time.monotonic()
        here(f"mkdir {work}/cgroup; mount -t cgroup2 cgroup2 {work}/cgroup; mount --bind /dev {self.base}/dev")
        here("ip link add site type bridge; ip address add 10.0.0.254/24 dev site; ip link set site up")
        self.desk(
            "ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519; cp /root/.ssh/id_ed25519.pub /root/.ssh/authorized_keys\n"
            'echo "10.0.0.* $(cat /etc/ssh/ssh_host_ed25519_key.pub)" >/root/.ssh/known_hosts\n'
            "echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/test; useradd -m ann; systemctl mask console-getty getty-static"
        )

    def boot(self, address: str) -> None:
        """One more machine."""
        name = "machine" + address.rpartition(".")[2]
        (self.groups / name).mkdir(parents=True)
        script = (
            f"echo $$ >{self.groups / name}/cgroup.procs; exec unshare --mount --net --pid --uts --ipc --cgroup --fork --kill-child "
            f"sh -c 'echo there; exec {HERE}/boot {self.base} {self.work / name} /lib/systemd/systemd >/dev/null'"
        )
        machine = subprocess.Popen(["sh", "-ec", script], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE)
        self.machines.append(machine)
        assert machine.stdout is not None and machine.stdout.readline() == b"there\n"
        here(f"ip link add {name} type veth peer name eth0 netns {machine.pid}; ip link set {name} master site up")
        here(f"nsenter --net=/proc/{machine.pid}/ns/net sh -ec 'ip address add {address}/24 dev eth0; ip link set eth0 up'")

    def desk(self, script: str) -> str:
        """What a shell at the desk prints; it ends at the first error."""
        environment = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "HOME": "/root"}
        words = ["chroot", str(self.base), "bash", "-eo", "pipefail", "-c", f"cd /packages\n{script}"]
        done = subprocess.run(words, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        assert done.returncode == 0, f"{script}: code {done.returncode}\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
        return done.stdout

    def on(self, address: str, script: str) -> str:
        """The same on a machine."""
        return self.desk(f"ssh {address} bash -e <<'END'\n{script}\nEND")

    def say(self, what: str) -> None:
        """Progress."""
        print(f"machines: {what} (at {time.monotonic() - self.begin:.1f} s)", flush=True)

    def end(self) -> None:
        """Control groups outlive their processes, so they are removed."""
        for machine in self.machines:
            machine.kill()
            machine.wait()
        wait_until(lambda: "populated 0" in (self.groups / "cgroup.events").read_text(), "all processes have ended")
        for folder, _, _ in os.walk(self.groups, topdown=False):
            os.rmdir(folder)


def documented(heading: str) -> list[str]:
    """The commands below a heading of docs/install.md."""
    found = re.search(rf"## {heading}\n.*?```\w*\n(.*?)```", (HERE.parents[3] / "docs/install.md").read_text(), re.DOTALL)
    assert found, heading
    return [line.removeprefix("$ ") for line in found[1].splitlines()]


def is_well(site: Site) -> bool:
    """The daemons of all machines and the first one's SQL gateway answer, and nothing is wrong but, perhaps, the room on the disk of the machine that runs this."""
    doctor = json.loads(site.on(FIRST, "tusk doctor --json || true"))
    wrong = [finding for finding in doctor["findings"] if finding["weight"] != "advice" and finding["kind"] not in ("space", "node-full")]
    assert doctor["answering"] == 16 and not wrong, doctor
    return True


def process_of(site: Site, address: str, daemon: str) -> int:
    """0: it does not run."""
    return int(site.on(address, f"systemctl show -P MainPID tusk-{daemon}"))


def use(site: Site) -> None:
    """As a user with a token, and as one without."""
    site.desk(f"scp ann.token {THIRD}:/home/ann/")
    site.on(THIRD, "chown ann /home/ann/ann.token; printf 'a b\\nb c\\nc\\n' >/tmp/words")
    site.on(THIRD, f"{AS_ANN} tusk dfs -put /tmp/words words")
    site.on(THIRD, f"{AS_ANN} tusk job streaming -input words -output counts -mapper \"tr ' ' '\\n'\" -reducer 'uniq -c'")
    assert site.on(THIRD, f"{AS_ANN} tusk dfs -cat 'counts/part-*'").split() == ["1", "a", "2", "b", "2", "c"]
    assert site.on(THIRD, f"{AS_ANN} tusk sql -Atc 'SELECT 6 * 7'").strip() == "42"
    assert "not yours to read" in site.on(THIRD, "runuser -u ann -- tusk dfs -ls / 2>&1 || true")
    assert "secured peers alone" in site.on(THIRD, f"touch /tmp/plain; tusk --conf /tmp/plain --set dfs.namenode_address={FIRST}:8020 dfs -ls / 2>&1 || true")
    assert site.on(SECOND, "ls /etc/tusk/security").split() == ["authority.pem", "daemon.pem", "daemon_key.pem", "secret"]
    site.on(SECOND, "tusk health --patience 30000; tusk logs --summary")


def main() -> None:
    """From bare systems to bare systems."""
    site, version, following = Site(Path(sys.argv[1])), sys.argv[2], sys.argv[3]
    try:
        for address in ADDRESSES:
            site.boot(address)
        wait_until(lambda: all(site.on(address, "echo up") for address in ADDRESSES), "the machines are up", 90, interval=0.5, retry_on=(AssertionError,))
        site.say("three machines are up")
        commands = documented("Three machines")
        assert len(commands) <= 10, f"{len(commands)} commands"
        # The doctor also warns of a nearly full disk on the machine that runs this test, so `is_well` judges its findings.
        assert commands[-1].endswith("tusk doctor")
        site.desk(re.sub(r"tusk_[0-9.]+_", f"tusk_{version}_", "\n".join(commands)) + " || [ $? -eq 4 ]")
        wait_until(lambda: is_well(site), "the cluster is well", 90, interval=0.5, retry_on=(AssertionError,))
        site.say(f"{len(commands)} commands have made a cluster")
        use(site)
        site.say("files, a job and SQL with a token, nothing without")

        killed = process_of(site, SECOND, "datanode")
        site.on(SECOND, f"kill -9 {killed}")
        wait_until(lambda: process_of(site, SECOND, "datanode") not in (0, killed) and is_well(site), "systemd has started it again", 90, interval=0.5, retry_on=(AssertionError,))
        site.say("a killed DataNode is back by itself")

        site.on(FIRST, "tusk haadmin -transitionToActive namenode1; tusk haadmin -transitionToActive jobtracker1")
        here("ip link set machine1 down")
        site.on(THIRD, f"{AS_ANN} tusk job streaming -input words -output copied -mapper cat")
        assert site.on(THIRD, f"{AS_ANN} tusk sql -Atqc 'CREATE TABLE t AS SELECT 42 AS n' -c 'SELECT n FROM t'").strip() == "42"
        site.on(THIRD, "tusk coord create /without_the_first")
        here("ip link set machine1 up")
        wait_until(lambda: is_well(site), "the cluster is well", 90, interval=0.5, retry_on=(AssertionError,))
        site.say("files, jobs, SQL and coordination work without the machine of the active masters")

        for address in ADDRESSES:
            old = process_of(site, address, "datanode")
            site.on(address, f"apt-get install -qy /packages/tusk_{following}_amd64.deb </dev/null")
            assert process_of(site, address, "datanode") not in (0, old)
            wait_until(lambda: is_well(site), "the cluster is well", 90, interval=0.5, retry_on=(AssertionError,))
        assert "daemon.drain_time" in site.on(FIRST, "tusk logs namenode")
        assert site.on(THIRD, f"{AS_ANN} tusk dfs -cat words").startswith("a b")
        site.say("upgraded machine by machine, data and settings are there")

        site.on(THIRD, "apt-get purge -qy tusk </dev/null")
        left = site.on(THIRD, "systemctl list-units --state=active --plain --no-legend 'tusk*'; find /etc /var/lib /var/log -xdev -name '*tusk*'")
        assert not left, f"purge leaves {left}"
        site.say("purged, nothing is left")
    finally:
        site.end()


if __name__ == "__main__":
    main()
