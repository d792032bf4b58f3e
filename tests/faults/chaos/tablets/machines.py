"""Three machines, each with a network namespace, a disk of its own, a NameNode, a coordinator, a DataNode and a tablet server."""
import fcntl
import os
import signal
import struct
import subprocess

import hosts
from local_cluster import BIN, set_flags

NAMES = ["n1", "n2", "n3"]
ROLES = ["coordinator", "namenode", "datanode", "tabletserver"]
# From linux/ext4.h: the file system stops at once, and writes neither its journal nor its dirty pages.
EXT4_IOC_SHUTDOWN, EXT4_GOING_FLAGS_NOLOGFLUSH = 0x8004587D, 2


class Disk:
    def __init__(self, directory):
        self.directory, self.image = directory, directory.with_suffix(".img")
        directory.mkdir()
        subprocess.run(["mkfs.ext4", "-q", "-E", "lazy_journal_init=1", self.image, "8G"], stdout=subprocess.DEVNULL, check=True)
        self.mount()

    def mount(self):
        subprocess.run(["mount", "-o", "loop,noinit_itable", self.image, self.directory], check=True)

    def cut_power(self):
        """No process may have a file open. Returns whether a write that was not synced has really been lost."""
        if not self.directory.is_mount():
            raise RuntimeError(f"{self.directory} is not the test's own file system")
        canary = self.directory / f"unsynced-{os.urandom(8).hex()}"
        canary.write_text("lost")
        descriptor = os.open(self.directory, os.O_RDONLY)
        fcntl.ioctl(descriptor, EXT4_IOC_SHUTDOWN, struct.pack("I", EXT4_GOING_FLAGS_NOLOGFLUSH))
        os.close(descriptor)
        subprocess.run(["umount", self.directory], check=True)
        self.mount()
        return not canary.exists() or canary.read_text() != "lost"


class Machines:
    nodes, subnet = len(NAMES), hosts.PREFIX[:-1]

    def __init__(self, work, settings):
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        self.work, self.settings, self.processes = work, settings, {}
        self.hosts = hosts.make(NAMES, work)
        self.disks = {name: Disk(work / name) for name in NAMES}

    def start(self, name, role):
        def on_all(port):
            return ",".join(f"{host.address}:{port}" for host in self.hosts.values())

        host, disk = self.hosts[name], self.disks[name].directory
        settings = self.settings | {
            "dfs.namenode_address": on_all(8020), "dfs.namenode_dir": disk / "namenode", "dfs.datanode_dir": disk / "datanode",
            "dfs.datanode_host": host.address, "dfs.node_name": name, "coordination.address": f"{host.address}:2888",
            "coordination.members": on_all(2888), "coordination.service": on_all(2888), "coordination.dir": disk / "coordinator",
            # Otherwise a process of another machine could hold a file of this disk open.
            "dfs.local_reads": "false", "access.trusted_networks": hosts.NETWORK,
            "tablets.address": f"{host.address}:8086", "tablets.http_address": f"{host.address}:16030"}
        # The disks are mounted in this process's namespace, so only the host's network is entered.
        command = ["nsenter", f"--net=/proc/{host.keeper.pid}/ns/net", BIN / "tusk", role, *set_flags(settings)]
        with (self.work / f"{name}-{role}.log").open("ab") as log:
            self.processes[name, role] = subprocess.Popen(command, stdout=log, stderr=log)

    def start_missing(self):
        """Starts the daemons that the test has ended. None may have ended by itself."""
        for name in NAMES:
            for role in ROLES:
                if (name, role) not in self.processes:
                    self.start(name, role)
                assert self.processes[name, role].poll() is None, f"the {role} of {name} has ended"

    def kill(self, names, roles=ROLES):
        victims = [self.processes.pop((name, role)) for name in names for role in roles]
        # None of them may react to the end of another.
        for number in signal.SIGSTOP, signal.SIGKILL:
            for process in victims:
                process.send_signal(number)
        for process in victims:
            process.wait()

    def count_logged(self, text):
        return sum(log.read_text(errors="replace").count(text) for log in self.work.glob("*-tabletserver.log"))
