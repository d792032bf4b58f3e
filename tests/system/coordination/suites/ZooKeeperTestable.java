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
    private static final long PATIENCE_MS = 5_000;  // a watcher may wait for the caller
    private final ClientCnxn connection;

    ZooKeeperTestable(ClientCnxn connection) {
        this.connection = connection;
    }

    @Override
    public void injectSessionExpiration() {
        // Curator itself calls this when it has long been without a connection. Nothing races then, and it must not be held up.
        boolean connected = connection.state.isConnected();
        try {
            if (connected) {
                close();
                connection.sendThread.join(PATIENCE_MS);  // which tells the watchers "closed"
            }
            queueEvent(new WatchedEvent(EventType.None, KeeperState.Expired, null));
            connection.eventThread.queueEventOfDeath();
            close();
            // Tests go on at once, some with a single retry, so Curator must have made its new handle.
            if (connected && Thread.currentThread() != connection.eventThread) {
                connection.eventThread.join(PATIENCE_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void close() {
        connection.state = ZooKeeper.States.CLOSED;
        connection.sendThread.getClientCnxnSocket().onClosing();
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
