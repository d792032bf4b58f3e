@0xb3f0c7a41d5e6f01;
# The body of a reply that carries an error. On the wire for every service.
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("tusk::rpc::wire");

struct Error {
  code @0 :UInt16;          # tusk::Code
  message @1 :Text;         # one sentence
  retryAfterMs @2 :UInt32;  # 0: no hint
  leaderHint @3 :Text;      # "host:port" with Code kNotLeader, else empty
  statesReason @4 :Bool;    # false from releases up to e6dcc41b (common/base/released_wording.h)
  reason @5 :UInt8;         # tusk::Reason
  subject @6 :Data;
}

struct Empty {}
# A request or reply without content.
