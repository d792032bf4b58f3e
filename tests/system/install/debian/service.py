"""A daemon that is started as its unit says, where there is no systemd: user, environment, limits, command, and readiness by sd_notify."""

import configparser
import resource
import signal
import socket
import subprocess
from pathlib import Path


class Service:
    """One unit, in the Debian below `root`."""

    def __init__(self, root: Path, name: str) -> None:
        self.root = root
        self.name = name
        unit = configparser.ConfigParser(strict=False, interpolation=None)
        unit.optionxform = str  # type: ignore[assignment]
        unit.read(root / f"lib/systemd/system/tusk-{name}.service")
        self.unit = unit["Service"]
        self.process: subprocess.Popen[bytes] | None = None
        self.listener: socket.socket | None = None

    def _environment(self, notify: str) -> dict[str, str]:
        environment = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "NOTIFY_SOCKET": notify}
        file = self.root / self.unit["EnvironmentFile"].lstrip("-/")
        for line in self.unit["Environment"], *file.read_text().splitlines():
            if line and not line.startswith("#"):
                name, _, value = line.partition("=")
                environment[name] = value
        return environment

    def start(self) -> None:
        """Returns when the daemon says that it is ready."""
        assert self.unit["Type"] == "notify"
        notify = f"/run/notify-{self.name}"
        self.listener = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        path = self.root / notify.lstrip("/")
        path.unlink(missing_ok=True)
        self.listener.bind(str(path))
        path.chmod(0o666)
        self.listener.settimeout(30)
        files = min(int(self.unit["LimitNOFILE"]), resource.getrlimit(resource.RLIMIT_NOFILE)[1])  # no more than this machine allows
        with (self.root / f"run/{self.name}.out").open("wb") as out:
            user = f"--userspec={self.unit['User']}:{self.unit['Group']}"
            self.process = subprocess.Popen(
                ["prlimit", f"--nofile={files}", "chroot", user, str(self.root), *self.unit["ExecStart"].split()],
                env=self._environment(notify),
                umask=int(self.unit["UMask"], 8),
                stdin=subprocess.DEVNULL,
                stdout=out,
                stderr=out,
            )
        self.expect("READY=1")

    def expect(self, state: str) -> None:
        """The next thing that systemd would hear."""
        assert self.listener is not None
        try:
            heard = self.listener.recv(4096).decode()
        except TimeoutError:
            heard = "nothing"
        if heard != state:
            said = (self.root / f"run/{self.name}.out").read_text()
            raise AssertionError(f"systemd would hear {heard} from {self.name}, not {state}; it printed: {said}")

    def stop(self) -> None:
        """As `systemctl stop`."""
        assert self.process is not None
        self.process.send_signal(signal.SIGTERM)
        self.expect("STOPPING=1")
        code = self.process.wait(90)
        assert code == 0, f"{self.name} ended with code {code}"
