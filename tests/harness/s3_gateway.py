"""Clients of a local cluster's S3 gateway, and further gateways. Every client has a loopback endpoint and asks no metadata server."""
from __future__ import annotations

import configparser
import getpass
import os
import subprocess
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Self

import boto3
import botocore.config
import botocore.exceptions
import pytest
from local_cluster import LocalCluster
from waiting import wait_until

PORT, PAGES_PORT, LAUNCHED_HOST = 9878, 9879, 254
OFFLINE = {"AWS_EC2_METADATA_DISABLED": "true", "AWS_CONFIG_FILE": os.devnull, "AWS_SHARED_CREDENTIALS_FILE": os.devnull, "AWS_REGION": "us-east-1",
           "AWS_DEFAULT_REGION": "us-east-1"}
os.environ |= OFFLINE


def is_secured(cluster: LocalCluster) -> bool:
    return "--secure" in cluster.flags


def endpoint_of(cluster: LocalCluster, host: int = LAUNCHED_HOST) -> str:
    return f"{'https' if is_secured(cluster) else 'http'}://{cluster.subnet}.{host}:{PORT}"


def authority_of(cluster: LocalCluster) -> str:
    return str(cluster.directory / "security/authority.pem")


def keys_of(cluster: LocalCluster, user: str = getpass.getuser()) -> tuple[str, str]:
    if not is_secured(cluster):
        return user, "made-up"
    profiles = configparser.ConfigParser()
    profiles.read_string(cluster.tusk("security", "token", user, "--s3", user=user))
    return profiles["default"]["aws_access_key_id"], profiles["default"]["aws_secret_access_key"]


def variables_of(cluster: LocalCluster, user: str = getpass.getuser()) -> dict[str, str]:
    """What AWS's SDKs read from the environment."""
    access_key, secret_key = keys_of(cluster, user)
    trust = dict.fromkeys(("AWS_CA_BUNDLE", "SSL_CERT_FILE", "NODE_EXTRA_CA_CERTS"), authority_of(cluster)) if is_secured(cluster) else {}
    return OFFLINE | trust | {"AWS_ENDPOINT_URL": endpoint_of(cluster), "AWS_ACCESS_KEY_ID": access_key, "AWS_SECRET_ACCESS_KEY": secret_key}


def s3_client(cluster: LocalCluster, user: str = getpass.getuser(), host: int = LAUNCHED_HOST, keys: tuple[str, str] | None = None, **config: Any) -> Any:
    """boto3 with its defaults, except that it repeats no request."""
    access_key, secret_key = keys or keys_of(cluster, user)
    return boto3.client("s3", endpoint_url=endpoint_of(cluster, host), aws_access_key_id=access_key, aws_secret_access_key=secret_key,
                        verify=authority_of(cluster) if is_secured(cluster) else None,
                        config=botocore.config.Config(**{"retries": {"total_max_attempts": 1}, "max_pool_connections": 64, "proxies": {}} | config))


def read_object(s3: Any, bucket: str, key: str, **options: Any) -> bytes:
    return bytes(s3.get_object(Bucket=bucket, Key=key, **options)["Body"].read())


def list_keys(s3: Any, bucket: str, **options: Any) -> list[str]:
    """The keys and common prefixes of all pages. Within a page, the keys come first."""
    pages = s3.get_paginator("list_objects_v2").paginate(Bucket=bucket, **options)
    return [entry.get("Key") or entry["Prefix"] for page in pages for entry in page.get("Contents", []) + page.get("CommonPrefixes", [])]


@contextmanager
def refused(code: str) -> Iterator[None]:
    """A reply to HEAD has no body, so its code is the status."""
    with pytest.raises(botocore.exceptions.ClientError) as raised:
        yield
    assert raised.value.response["Error"]["Code"] == code, raised.value


class FurtherGateway:
    """A gateway at another host of the cluster's subnet. A secured cluster's certificate names the nodes' hosts."""

    def __init__(self, cluster: LocalCluster, host: int = 1) -> None:
        self.cluster, self.host = cluster, host
        self.process: subprocess.Popen[bytes]

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()

    def start(self) -> None:
        address = f"{self.cluster.subnet}.{self.host}"
        self.process = self.cluster.spawn("tusk", "s3gateway", "--set", f"s3gateway.address={address}:{PORT}", "--set", f"s3gateway.http_address={address}:{PAGES_PORT}",
                                          log=self.cluster.directory / f"logs/s3gateway{self.host}.log")
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        wait_until(lambda: opener.open(f"http://{address}:{PAGES_PORT}/readyz", timeout=10).read(), "a further S3 gateway", interval=0.01, retry_on=(OSError,))

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()
