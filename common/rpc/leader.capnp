@0xc81d4e7fa2b35906;
# What a client asks any master in order to find the leader. The method is in leader_method.h.
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("tusk::rpc::wire");

struct FindLeaderRequest {}
struct FindLeaderReply {
  leads @0 :Bool;    # the master that answers is the leader
  leader @1 :Text;   # "host:port", or empty if it knows of no leader
  members @2 :List(Text);   # all masters of its group; empty if it is the only one
}
