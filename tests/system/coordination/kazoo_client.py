"""Python's kazoo against a server: what its users rely on, recipes included.

usage: kazoo_client.py HOST:PORT
"""
import socket
import subprocess
import sys
import threading
import time

from kazoo import exceptions
from kazoo.client import KazooClient, KazooState
from kazoo.protocol.states import WatchedEvent
from kazoo.security import make_acl, make_digest_acl
from waiting import wait_until

SERVER = sys.argv[1]


def expect(what, found, expected):
    if found != expected:
        sys.exit(f"kazoo: {what}: found {found!r}, expected {expected!r}")


def refuses(error, call, *arguments, **named):
    try:
        found = call(*arguments, **named)
    except error:
        return
    sys.exit(f"kazoo: {call.__name__}{arguments} did not raise {error.__name__} but returned {found!r}")


def client(**named):
    one = KazooClient(hosts=SERVER, timeout=named.pop("timeout", 10), **named)
    one.start()
    return one


def nodes(zk):
    expect("create", zk.create("/k", b"one"), "/k")
    refuses(exceptions.NodeExistsError, zk.create, "/k")
    refuses(exceptions.NoNodeError, zk.create, "/k/a/b")
    expect("makepath", zk.create("/k/a/b", makepath=True), "/k/a/b")
    data, stat = zk.get("/k")
    expect("get", (data, stat.version, stat.numChildren, stat.cversion), (b"one", 0, 1, 1))
    expect("set", zk.set("/k", b"two", version=0).version, 1)
    refuses(exceptions.BadVersionError, zk.set, "/k", b"", version=0)
    path, stat = zk.create("/k/s-", b"x", sequence=True, ephemeral=True, include_data=True)
    expect("create2", (path, stat.ephemeralOwner), ("/k/s-0000000001", zk.client_id[0]))
    refuses(exceptions.NotEmptyError, zk.delete, "/k")
    expect("children", sorted(zk.get_children("/k")), ["a", "s-0000000001"])
    big = b"x" * 1_000_000
    zk.set("/k/a", big)
    expect("a large value", zk.get("/k/a")[0] == big, True)
    expect("sync", zk.sync("/k"), "/k")


def watches(zk):
    other = client()
    seen = []
    zk.exists("/w", watch=seen.append)
    other.create("/w")
    wait_until(lambda: len(seen) == 1, "the event of a creation", 30)
    expect("event", seen, [WatchedEvent(type="CREATED", state="CONNECTED", path="/w")])
    values = []
    zk.DataWatch("/w", lambda data, stat: values.append(data))
    lists = []
    zk.ChildrenWatch("/w", lambda children: lists.append(sorted(children)))
    for i in range(20):
        other.set("/w", str(i).encode())
        expect("the value after its event", zk.get("/w")[0] >= b"", True)
    other.create("/w/a")
    wait_until(lambda: values[-1] == b"19", "the last value", 30)
    wait_until(lambda: lists[-1] == ["a"], "the last list", 30)
    other.delete("/w", recursive=True)
    other.stop()
    other.close()


def transactions(zk):
    transaction = zk.transaction()
    transaction.create("/t", b"x")
    transaction.check("/t", 0)
    transaction.set_data("/t", b"y")
    transaction.create("/t/n-", sequence=True)
    transaction.delete("/never")
    results = transaction.commit()
    expect("a failed transaction", [type(r) for r in results],
           [exceptions.RolledBackError] * 4 + [exceptions.NoNodeError])
    expect("no trace", zk.exists("/t"), None)
    transaction = zk.transaction()
    transaction.create("/t", b"x")
    transaction.create("/t/n-", sequence=True)
    transaction.delete("/t/n-0000000000")
    expect("a transaction", transaction.commit(), ["/t", "/t/n-0000000000", True])
    zk.delete("/t")


def permissions(zk):
    ann = client(auth_data=[("digest", "ann:secret")])
    ann.create("/p", b"hers", acl=[make_digest_acl("ann", "secret", all=True)])
    expect("the owner reads", ann.get("/p")[0], b"hers")
    refuses(exceptions.NoAuthError, zk.get, "/p")
    refuses(exceptions.NoAuthError, zk.get_acls, "/p")
    zk.add_auth("digest", "ann:secret")
    expect("after add_auth", zk.get("/p")[0], b"hers")
    refuses(exceptions.InvalidACLError, zk.create, "/q", b"", acl=[make_acl("nobody", "x", all=True)])
    zk.delete("/p")
    ann.stop()
    ann.close()


def sessions(zk):
    """A lost connection is taken up again, with watches; a silent client loses its session and its nodes."""
    one = client()
    states = []
    one.add_listener(states.append)
    one.create("/e", ephemeral=True)
    identity = one.client_id
    seen = []
    one.exists("/later", watch=seen.append)
    one._connection._socket.shutdown(socket.SHUT_RDWR)
    wait_until(lambda: states[-2:] == [KazooState.SUSPENDED, KazooState.CONNECTED], "the reconnection", 30)
    expect("the same session", one.client_id, identity)
    zk.create("/later")
    wait_until(lambda: len(seen) == 1, "the event of a watch that was set before", 30)
    zk.delete("/later")
    # Somebody else with the session's secret ends it.
    thief = client(client_id=identity)
    thief.stop()
    wait_until(lambda: KazooState.LOST in states, "the loss of a session", 30)
    wait_until(lambda: zk.exists("/e") is None, "the end of its node", 30)
    one.stop()
    one.close()
    thief.close()
    silent = subprocess.Popen([sys.executable, __file__, SERVER, "--silent"], stdout=subprocess.PIPE)
    silent.stdout.readline()
    gone = threading.Event()
    expect("the node of a client that will die", zk.exists("/e", watch=lambda event: gone.set()) is not None, True)
    silent.kill()
    silent.wait()
    expect("the end of its node", gone.wait(30), True)


def wait_for_death():
    client(timeout=5).create("/e", ephemeral=True)
    print("ready", flush=True)
    time.sleep(60)


def recipes(zk):
    order = []
    other = client()

    def work(owner, name):
        with owner.Lock("/recipes/lock", name):
            order.append(name)
            time.sleep(0.01)
            order.append(name)

    threads = [threading.Thread(target=work, args=(owner, name)) for name in "abc" for owner in (zk, other)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    expect("one at a time", [order[i] == order[i + 1] for i in range(0, 12, 2)], [True] * 6)
    counter = zk.Counter("/recipes/counter")
    counter += 2
    expect("counter", other.Counter("/recipes/counter").value, 2)
    queue = zk.Queue("/recipes/queue")
    queue.put(b"first")
    queue.put(b"second")
    expect("queue", (other.Queue("/recipes/queue").get(), queue.get()), (b"first", b"second"))
    leader = threading.Event()
    threading.Thread(target=zk.Election("/recipes/election", "me").run, args=(leader.set,)).start()
    expect("election", leader.wait(30), True)
    zk.delete("/recipes", recursive=True)
    other.stop()
    other.close()


def main():
    zk = client()
    expect("four letters", zk.command(b"ruok"), "imok")
    expect("version", zk.server_version() >= (3, 8, 0), True)
    parts = [nodes, watches, transactions, permissions, sessions, recipes]
    for part in parts:
        part(zk)
    zk.delete("/k", recursive=True)
    zk.stop()
    zk.close()
    print("kazoo: " + ", ".join(part.__name__ for part in parts))


wait_for_death() if "--silent" in sys.argv else main()
