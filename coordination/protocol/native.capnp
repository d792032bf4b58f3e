@0xa95ff64906220025;
# The coordination service's own API, at coordination.address of any member. Numbers of the methods: native_methods.h. What is Data
# here has the forms of docs/developing/formats/coordination.md.
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("tusk::coordination::wire");

struct OpenRequest {           # Repeatable: another session comes, the first one expires. failedPrecondition: the session has ended.
  timeoutMs @0 :UInt32;
  session @1 :Int64;           # 0: a new one; else that one goes on at this member, and no longer where it was
  password @2 :Data;
  auth @3 :List(Text);         # "user:password", for ACLs
}
struct OpenReply {
  session @0 :Int64;
  password @1 :Data;
  timeoutMs @2 :UInt32;        # a session that nothing is heard of for so long ends
  maxChangeBytes @3 :UInt32;   # a larger change is refused, and everything that is sent with it
}

struct ChangeRequest {         # Repeatable: each change has a number, and is made once. aborted: open the session again, and go on
                               # with the first change that has no answer. failedPrecondition: the session has ended.
  session @0 :Int64;
  first @1 :UInt64;            # number of the first of these changes, counted from 1 since the session began
  acknowledged @2 :UInt64;     # the answers up to this one have arrived
  changes @3 :List(Data);      # each a number of operations, which happen together or not at all; none: a sign of life, answered
                               # while this member hears the one that leads
  close @4 :Bool;              # the session ends; no changes then
  password @5 :Data;           # the session's, whose id is no secret; permissionDenied: another one
}
struct ChangeReply {
  outcomes @0 :List(Data);
}

struct Query {
  enum Kind {
    data @0;                   # answers the stat, then at most 1 MiB of the data; it is the same value while the stat's mzxid is
    children @1;               # answers names, the oldest first
    why @2;                    # answers who holds it, and how it was lost
  }
  kind @0 :Kind;
  path @1 :Text;
  # Of children: go on behind this one, which was created by that entry.
  after @2 :Text;
  afterZxid @3 :Int64;
  limit @4 :UInt32;            # 0: as many as the member likes
  offset @5 :UInt64;           # of data: so many bytes are known
}
struct QueryRequest {          # Repeatable. Linearizable: shows everything that was acknowledged before it was sent.
  session @0 :Int64;           # for its rights; 0: none. Errors as of changes
  local @1 :Bool;              # the state of this member will do: older, but without asking the others
  queries @2 :List(Query);
  password @3 :Data;
}
struct QueryReply {
  struct Answer {
    error @0 :Int32;           # as ZooKeeper's
    data @1 :Data;
    more @2 :Bool;             # there are more children, or bytes
  }
  zxid @0 :Int64;              # all of it is the state as of this entry
  answers @1 :List(Answer);
  answered @2 :UInt32;         # so many of them; ask for the rest again
}

struct FollowRequest {         # Repeatable: what changed since an entry, without a gap. failedPrecondition: so far back nothing is
                               # known here any more; ask another member, or read everything again.
  session @0 :Int64;
  since @1 :Int64;             # the last entry whose changes have been seen; -1: from now on
  waitMs @2 :UInt32;           # how long to wait for the first change
  struct Place {
    path @0 :Text;
    below @1 :Bool;            # and all nodes below it
  }
  places @3 :List(Place);
  password @4 :Data;
}
struct FollowReply {
  struct Change {
    zxid @0 :Int64;
    kind @1 :UInt8;            # ChangeKind
    path @2 :Text;
  }
  changes @0 :List(Change);
  upTo @1 :Int64;              # go on from here
}
