"""Hadoop's clients against a group of three NameNodes, and against a secured cluster."""
import subprocess

import maven
import pytest
from apache_hadoop import client_libraries, server_libraries
from hadoop_target import JAVA, JavaShell, content, expect
from hdfs_native import Client


def use_name_service(target):
    addresses = {f"nn{number}": address for number, address in enumerate(target.cluster.setting("dfs.namenode_address").split(","), 1)}
    target.url = "hdfs://prod"
    target.settings = {"dfs.nameservices": "prod", "dfs.ha.namenodes.prod": ",".join(addresses),
                       "dfs.client.failover.proxy.provider.prod": "org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider",
                       **{f"dfs.namenode.rpc-address.prod.{name}": address for name, address in addresses.items()}}


@pytest.mark.cluster("--masters", "3")
def test_java_hdfs_native_and_hdfs_cli_follow_failovers(target):
    cluster = target.cluster
    use_name_service(target)
    piece = content(100_000)
    (target.scratch / "piece").write_bytes(piece)
    native = Client(target.url, target.settings)
    with JavaShell(target) as shell:
        shell.output("-put piece /log")
        for failover in range(3):
            killed = cluster.leader("namenode")
            cluster.kill(killed)
            # Java's client starts before the election has ended, and its connection still leads to the old leader.
            shell.output("-appendToFile piece /log")
            shell.output(f"-cp /log /java{failover}")
            native.rename(f"/java{failover}", f"/native{failover}")
            cluster.restart(killed)
            target.run("/usr/bin/hdfs", "mv", f"/native{failover}", f"/go{failover}")
            assert shell.output(f"-cat /go{failover}") == piece * (failover + 2), f"the content after failover {failover + 1}"
        expect("the files", shell.output("-ls -C /go* /log").split(), [b"/go0", b"/go1", b"/go2", b"/log"])


@pytest.mark.cluster("--masters", "3")
def test_calls_run_exactly_once_across_failovers(target):
    cluster = target.cluster
    use_name_service(target)
    target.settings |= {"dfs.client.failover.sleep.max.millis": 500, "dfs.client.failover.max.attempts": 100}
    states = target.run(*target.java(server_libraries(), "org.apache.hadoop.hdfs.tools.DFSHAAdmin", "-getAllServiceState")).stdout.split()[1::2]
    expect("the states that hdfs haadmin shows", sorted(states), ["active", "standby", "standby"])
    command = target.java(maven.compiled(client_libraries(), JAVA / "ExactlyOnce.java"), "ExactlyOnce", log_level="ERROR")
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as client:
        def await_progress():
            client.stdin.write(b"\n")
            assert client.stdout.readline().strip().isdigit(), "a call was lost or executed twice"

        await_progress()
        for _ in range(20):
            leader = cluster.leader("namenode")
            cluster.kill(leader)
            await_progress()
            cluster.restart(leader)
    assert client.returncode == 0, "files are left over, or a call failed"


@pytest.mark.cluster
def test_saving_before_shutdown_skips_only_a_recent_image(target):
    def saves(*words):
        return "successful" in target.run(*target.java(server_libraries(), "org.apache.hadoop.hdfs.tools.DFSAdmin", *words)).stdout

    expect("whether -saveNamespace saves", saves("-saveNamespace"), True)
    expect("whether it saves after a recent image", saves("-saveNamespace", "-beforeShutdown"), False)
    expect("whether it saves after an old one", saves("-Ddfs.namenode.checkpoint.period=0", "-saveNamespace", "-beforeShutdown"), True)


@pytest.mark.cluster("--secure")
def test_a_secured_cluster_refuses_the_superusers_name_alone(target):
    with JavaShell(target) as shell:
        java = shell.run("-mkdir /intruder")
    expect("the exit code of hadoop fs", java.code, 1)
    go = target.run("/usr/bin/hdfs", "mkdir", "/intruder", code=1, timeout=120)
    try:
        native = str(Client(target.url).mkdirs("/intruder"))
    except (RuntimeError, OSError) as error:
        native = str(error)
    for message in (java.error.decode(), native):
        assert "secured" in message, message
    assert "AccessControlException" in go.stderr or "permission denied" in go.stderr, go.stderr
    target.cluster.refused("dfs", "-test", "-e", "/intruder")
