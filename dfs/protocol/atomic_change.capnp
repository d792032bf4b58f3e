@0xbb5297f3bf16eb13;
# The conditions and attribute changes of an atomic change, which atomic_change.h describes.
# The NameNode's log stores them, too. So fields are only ever added, and their meaning never changes.
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("tusk::dfs::wire");

struct PathCondition {
  path @0 :Data;
  exists @1 :Bool;
  inode @2 :UInt64;          # 0: any
  children @3 :Int64 = -1;   # -1: any number
  xattrName @4 :Data;        # empty: no condition on an attribute
  xattrValue @5 :Data;
  version @6 :Data;          # empty: any
}

struct AttributeChange {
  struct AclEntry {
    scope @0 :UInt8;         # 0 access, 1 default
    type @1 :UInt8;          # 0 user, 1 group, 2 mask, 3 other
    name @2 :Data;
    permission @3 :UInt8;
  }
  kind @0 :UInt8;            # AttributeChange::Kind
  scope @1 :UInt8;           # AttributeChange::Scope
  path @2 :Data;
  except @3 :Data;
  entries @4 :List(AclEntry);
  xattrName @5 :Data;
  xattrValue @6 :Data;
  mode @7 :UInt16;
  owner @8 :Data;
  replaces @9 :Data;         # empty: the permissions stay
}
