"""A plugin of pytest for kazoo's own tests: their harness starts `tusk coordinator`s where it would start ZooKeepers.

Environment: TUSK, the program; TUSK_SUBNET, such as 127.2.3, for the servers' addresses.
"""
import os
import pathlib
from typing import Any

import coordinators
import OpenSSL.crypto
from kazoo.testing import common  # type: ignore[import-untyped]


class Coordinator(common.ManagedZooKeeper):  # type: ignore[misc]
    """One server of the harness's cluster; what is kept lies in `data`, which the harness empties by itself."""

    def __init__(self, path: str | None, info: common.ServerInfo, peers: tuple[common.ServerInfo, ...], **rest: Any) -> None:
        super().__init__(path, info, peers, **rest)
        self.host = self.host_of(info)

    @staticmethod
    def host_of(info: common.ServerInfo) -> str:
        return f"{os.environ['TUSK_SUBNET']}.{info.server_id}"

    def certificates(self) -> dict[str, pathlib.Path]:
        """Writes the certificates that the harness has made; the settings that name them."""
        made = self.ssl_configuration
        pem = OpenSSL.crypto.FILETYPE_PEM
        texts = {
            "tls_certificate": OpenSSL.crypto.dump_certificate(pem, made["server_cert"]),
            "tls_key": OpenSSL.crypto.dump_privatekey(pem, made["server_key"]),
            "tls_client_authorities": made["ca_cert_pem"],
        }
        files = {name: pathlib.Path(self.working_path, f"{name}.pem") for name in texts}
        for name, file in files.items():
            file.write_bytes(texts[name])
        return files

    def run(self) -> None:
        if self.running:
            return
        data = pathlib.Path(self.working_path, "data")
        data.mkdir(parents=True, exist_ok=True)
        members = (self.server_info, *self.peers) if self.peers else ()
        self.process = coordinators.start(
            data,
            client_address=self.address,
            secure_client_address=self.secure_address,
            address=f"{self.host}:{self.server_info.leader_port}",
            http_address=f"{self.host}:{self.server_info.admin_port}",
            members=",".join(f"{self.host_of(one)}:{one.leader_port}" for one in members),
            super_digest="super:D/InIHSb7yEEbrWz8b9l71RjZJU=",  # "test", as the harness has it
            **self.certificates(),
        )
        self._running = True

    def get_logs(self, num_lines: int = 100) -> list[str]:
        file = pathlib.Path(self.working_path, "data", "coordinator.log")
        return file.read_text().splitlines(keepends=True)[-num_lines:] if file.exists() else []


def start(cluster: common.ZookeeperCluster) -> None:
    """Does not wait for the servers as the harness would: its clients do."""
    for server in cluster:
        server.run()


common.ManagedZooKeeper = Coordinator
common.ZookeeperCluster.start = start
