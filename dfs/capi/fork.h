// Lets a program go on with its handles in a forked child. The child has none of the parent's other threads, and a copy of each of
// its sockets.
//
// Invariant: the child never uses or destroys what talks to the cluster for the parent, because even a destructor can send bytes
//            or wait for a thread. It leaks these objects, and constructs new ones in their place.
// Thread:    any. The handlers of pthread_atfork are registered when the library is loaded.
#pragma once

namespace tusk::dfs::capi {

// A fork waits for the calls that are running, and holds back new ones, so that the child inherits no lock of this library or of
// OpenSSL in the locked state. It waits for a second at most: a call that takes longer waits for the network, without such a lock.
class RunningCall {
 public:
  RunningCall();
  ~RunningCall();
  RunningCall(const RunningCall&) = delete;
  RunningCall& operator=(const RunningCall&) = delete;
};

// Fails the futures whose threads have stayed in the parent. This is defined beside the futures.
void EndFuturesAfterFork();

}  // namespace tusk::dfs::capi
