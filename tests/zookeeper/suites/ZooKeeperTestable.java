package org.apache.zookeeper;

import java.io.IOException;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;

/**
 * Stands before the class of this name in ZooKeeper's client, by which tests pretend that their session has expired. That one tells the watchers while the
 * connection still works, and whichever server is there, one test in a hundred then hangs: a watch that is set a moment later stays with the dead handle, or
 * Curator notes the end of the old connection after the start of the new one. Here the connection ends first, as it does when a session really expires.
 */
class ZooKeeperTestable implements Testable {
    private static final long END_NS = 60_000_000_000L, WATCHERS_MS = 2_000;
    private final ClientCnxn connection;

    ZooKeeperTestable(ClientCnxn connection) {
        this.connection = connection;
    }

    @Override
    public void injectSessionExpiration() {
        // The thread that ends tells the watchers "closed". One that is connecting takes the state back.
        for (long end = System.nanoTime() + END_NS; connection.sendThread.isAlive(); Thread.yield()) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("the client's connection has not ended within a minute");
            }
            connection.state = ZooKeeper.States.CLOSED;
            connection.sendThread.getClientCnxnSocket().onClosing();
        }
        queueEvent(new WatchedEvent(EventType.None, KeeperState.Expired, null));
        connection.eventThread.queueEventOfDeath();
        // Tests go on at once, some with a single retry, so Curator must have made its new handle. A watcher may wait for the caller, though.
        try {
            connection.eventThread.join(Thread.currentThread() == connection.eventThread ? 1 : WATCHERS_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void queueEvent(WatchedEvent event) {
        connection.eventThread.queueEvent(event);
    }

    @Override
    public void closeSocket() throws IOException {
        connection.sendThread.testableCloseSocket();
    }
}
