@0xa47d0be2913fc586;
# A running group's state, for `tusk coord backup`. Number of the method: backup.h.
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("tusk::coordination::wire");

struct BackupRequest {   # Repeatable. aborted: that snapshot has made room for a newer one, or one is being written; begin again.
  index @0 :UInt64;      # 0: a snapshot of all that is acknowledged now; else go on with this one
  offset @1 :UInt64;
  secret @2 :Text;       # coordination.secret
}
struct BackupReply {
  index @0 :UInt64;      # last entry in the snapshot
  bytes @1 :UInt64;      # of the whole file: docs/developing/formats/coordination.md
  data @2 :Data;         # from the offset on
}
