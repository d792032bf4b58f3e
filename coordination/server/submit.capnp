@0xb1f0c7a9d2e64835;
# From the servers of a coordination group to the one that leads it. Number of the method: leader_forwarder.h.
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("tusk::coordination::wire");

struct SubmitRequest {     # Not repeatable: what has been taken may be committed. invalidArgument: another cluster's.
                           # notLeader: nothing of it was taken.
  cluster @0 :UInt64;
  commands @1 :List(Data); # coordination/tree/command.h, in the order of each client's requests; the leader sets the time
  heard @2 :List(Int64);   # sessions whose clients have said something since the last call
}
struct SubmitReply {}      # Taken, not committed: what becomes of each, the log tells.
