"""Kills one process at a time under Writers.java, which checks that no acknowledged byte is lost. The head of `run` has the usage."""
import argparse
import select
import subprocess
import time
from collections import Counter
from pathlib import Path

import maven
from apache_hadoop import client_libraries, write_configuration
from local_cluster import LocalCluster, seeded_random

NODES = 5
PATIENCE_SECONDS = 180


def client_settings(cluster):
    """A name service, also for one NameNode, because only then does Java's client repeat a call whose connection broke."""
    addresses = cluster.setting("dfs.namenode_address").split(",")
    names = {f"nn{number}": address for number, address in enumerate(addresses if len(addresses) > 1 else addresses * 2)}
    return {
        "fs.defaultFS": "hdfs://tusk", "dfs.nameservices": "tusk", "dfs.ha.namenodes.tusk": ",".join(names),
        "dfs.client.failover.proxy.provider.tusk": "org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider",
        **{f"dfs.namenode.rpc-address.tusk.{name}": address for name, address in names.items()},
        "dfs.client.failover.sleep.base.millis": 50, "dfs.client.failover.sleep.max.millis": 300, "dfs.client.failover.max.attempts": 200,
        "dfs.client.retry.max.attempts": 200, "dfs.client.retry.window.base": 100,
        # A stream never returns to a DataNode that has failed it, so in a small cluster it runs out of replacements.
        "dfs.client.block.write.replace-datanode-on-failure.best-effort": "true",
        "dfs.client.write.exclude.nodes.cache.expiry.interval.millis": 2000,
    }


def await_progress(writers):
    assert writers.poll() is None, "the writers have found a fault"
    writers.stdin.write("\n")
    writers.stdin.flush()
    assert select.select([writers.stdout], [], [], PATIENCE_SECONDS)[0], "a writer makes no progress"
    counts = writers.stdout.readline().strip()
    assert counts, "the writers have found a fault"
    return counts


def kill_in_turn(cluster, writers, kills, random):
    datanodes = sorted(name for name, process in cluster.processes().items() if process["role"] == "datanode")
    killed = Counter()
    await_progress(writers)
    for number in range(1, kills + 1):
        role = "NameNodes" if random.random() < 0.3 else "DataNodes"
        victim = cluster.leader("namenode") if role == "NameNodes" else random.choice(datanodes)
        time.sleep(random.random() * 0.2)
        cluster.kill(victim)
        time.sleep(random.random() * 0.4)
        cluster.restart(victim)
        killed[role] += 1
        counts = await_progress(writers)
        if number % 10 == 0:
            print(f"{number} kills: {counts}", flush=True)
    return killed


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--kills", type=int, default=200)
    parser.add_argument("--masters", type=int, default=1)
    options = parser.parse_args()
    random = seeded_random("hadoop_writers")
    class_path = maven.compiled(client_libraries(), Path(__file__).with_name("Writers.java"))
    with LocalCluster(nodes=NODES, masters=options.masters) as cluster:
        configuration = write_configuration(cluster.scratch / "conf", client_settings(cluster))
        log = cluster.scratch / "writers.log"
        command = maven.java(f"{configuration}:{class_path}", "Writers", str(random.randrange(2**32)))
        with log.open("w") as errors, subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, text=True) as writers:
            try:
                killed = kill_in_turn(cluster, writers, options.kills, random)
                summary = writers.communicate(timeout=PATIENCE_SECONDS)[0].strip()
                assert writers.returncode == 0, "the writers have found a fault"
                cluster.tusk("fsck", "/")
                summary += f", {log.read_text().count('Error Recovery for')} pipeline recoveries"
            except BaseException:
                cluster.keep = True
                raise
            finally:
                writers.kill()
                print(*(line[:400] for line in log.read_text().splitlines() if line.startswith(("the ", "java.lang.AssertionError"))), sep="\n")
    print(f"ok: {killed['DataNodes']} kills of DataNodes and {killed['NameNodes']} of NameNodes; {summary}")


if __name__ == "__main__":
    main()
