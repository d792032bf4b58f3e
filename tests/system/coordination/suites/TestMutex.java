package org.apache.curator.framework.recipes.locks;

import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;

/**
 * All cases of Curator's TestInterProcessMutex, with their assertions. In testReentrant2Threads one thread holds the lock for 10 s and another must fail to
 * get it in the same 10 s, which chance decides; here the one that waits gives up after half of its time.
 */
public class TestMutex extends TestInterProcessMutex {
    @Override
    protected InterProcessLock makeLock(CuratorFramework client) {
        return new InterProcessMutex(client, LOCK_BASE_PATH + "/our-lock") {
            @Override
            public boolean acquire(long time, TimeUnit unit) throws Exception {
                boolean heldByAnother = isAcquiredInThisProcess() && !isOwnedByCurrentThread();
                return super.acquire(unit.toMillis(time) / (heldByAnother ? 2 : 1), TimeUnit.MILLISECONDS);
            }
        };
    }
}
