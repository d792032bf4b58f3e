@0x8a621c7beffb1da3;
# What DataNodes tell the NameNode, and the commands that come back. All may be repeated.
# Fencing: each reply carries the NameNode's epoch. A DataNode persists the highest it has seen before it obeys a command, and refuses lower ones.
# A DataNode talks to every NameNode of a group. A standby answers with epoch 0, and its only commands ask for reports or hand out keys.
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("tusk::dfs::wire");
using Types = import "types.capnp";

struct RegisterRequest {  # errors: failedPrecondition (a directory of another cluster, a clone of a live node's, or an empty one in a known node's place)
  node @0 :Types.DataNode;
  clusterId @1 :UInt64;     # 0: a new folder; the reply tells
  version @2 :Text;
  instance @3 :UInt64;      # random at each start of the process
  digest @4 :List(UInt64);  # of its finalized replicas, by bucket (dfs/protocol/inventory_digest.h); empty: unknown, a full report will come
  message @5 :UInt64;       # numbers what this process says of its replicas (registrations, report pages, events), from 1; a lower one than seen was overtaken
  startedMs @6 :Int64;      # wall clock at which the process began
  epoch @7 :UInt64;         # the highest that the node has obeyed
  highest @8 :Types.Block;  # the highest block id that it has held, and the highest generation that it has held or heard of
  directory @9 :Text;       # absolute path of its first data directory
  declaredNew @10 :Bool;    # an operator has said that its empty directory is a new disk
  reportsToAll @11 :Bool;   # the node talks to all NameNodes of a group, and sets HeartbeatRequest.settledEpoch
  decodes @12 :Bool;        # its program knows erasure coding
}
struct RegisterReply {
  clusterId @0 :UInt64;
  epoch @1 :UInt64;
  heartbeatMs @2 :UInt32;
  keys @3 :List(BlockKey);
  reportBuckets @4 :List(UInt16);  # buckets whose digest differs from what the NameNode holds: report these
  reportAll @5 :Bool;              # report everything (no digest was sent, or the NameNode knows nothing of this node)
  address @6 :Text;                # the NameNode's own, as its group knows it: two names of one NameNode must not get two conversations
}

struct BlockKey {           # signs block tokens (dfs/protocol/block_token.h)
  id @0 :UInt32;
  secret @1 :Data;          # 32 bytes
  expiresMs @2 :Int64;      # wall clock; a token signed with it is refused afterwards
}

struct Folder {             # one data folder of a node
  path @0 :Text;
  capacity @1 :UInt64;
  used @2 :UInt64;
  remaining @3 :UInt64;
  failed @4 :Text;          # why it was taken out; empty: in use
  slow @5 :Bool;
  storage @6 :UInt8;        # what it lies on, as in Types.DataNode
}

struct PeerView {           # how a node sees another one below it in pipelines
  node @0 :UInt64;
  packets @1 :UInt32;       # since the last heartbeat
  medianMicros @2 :UInt32;  # from a packet sent to its ack
}

struct StripeLayout {       # what a DataNode needs to read a stripe, or to write its parity (stripe_layout.h)
  struct Member {
    block @0 :Types.Block;
    crc32c @1 :UInt32;      # of the whole block; this and the next are 0 until the stripe is committed
    chunkBytes @2 :UInt32;
    nodes @3 :List(Types.DataNode);  # to read it from, the best first; of parity that is yet to be written, its target
    token @4 :Data;
    lastResort @5 :Bool;    # its nodes are silent or slow, or their replicas are damaged
  }
  code @0 :Types.ErasureCode;
  members @1 :List(Member); # the parity blocks last
}

struct Command {
  # One order to a DataNode.
  struct Transfer {       # copy a replica to other nodes, through one pipeline
    block @0 :Types.Block;
    targets @1 :List(Types.DataNode);
    bytesPerSecond @2 :UInt64;   # 0: as fast as it goes
    token @3 :Data;
    move @4 :Bool;               # to balance: bytesPerSecond always holds; else (repair) only while clients use the node
    open @5 :Bool;               # the block is open and its pipeline has stopped: copy the replica as it is, finalized or not
  }
  struct Recover {        # be the primary of a block recovery: ask the others, agree on the length, set it, tell the NameNode (commitRecovery)
    block @0 :Types.Block;             # as the NameNode knows it
    newGeneration @1 :UInt64;          # the recovery's id: higher than any before
    nodes @2 :List(Types.DataNode);    # that may have a replica
    truncateTo @3 :UInt64;             # the length wanted, when truncate
    truncate @4 :Bool;
    token @5 :Data;
    giveUpAbsent @6 :Bool;             # it has taken long enough: a valid replica of a node that answers decides, whoever else is away
    dead @7 :List(UInt64);             # those of `nodes` that are dead: they count as away, and are not asked
    force @8 :Bool;                    # an operator accepts the loss of synced bytes
  }
  struct Relocate {       # move a replica between the node's own folders; received again is told when it lies there
    block @0 :Types.Block;
    storage @1 :UInt8;             # to a folder of this type
    bytesPerSecond @2 :UInt64;
  }
  struct Probe {          # describe the replicas of these open blocks in a heartbeat
    number @0 :UInt64;
    blocks @1 :List(UInt64);
  }
  struct Interrupt {      # end the write of this block and generation, and tell the writer which node it has to replace
    block @0 :Types.Block;
    blamed @1 :UInt64;
  }
  struct Repair {         # replace the damaged chunks of the node's own replica; received again is told when it is intact
    block @0 :Types.Block;
    peers @1 :List(Types.DataNode);  # their replicas are damaged too, perhaps elsewhere
    token @2 :Data;
  }
  struct Coding {         # a failure is told in BlockEventsRequest.failedCopies, with the block of `member`
    enum Task {
      encode @0;          # compute the parity blocks, and send each to its target
      verify @1;          # decode data blocks from the stored parity, compare them with their checksums, and call commitStripe
      rebuild @2;         # decode one member, and store it here
    }
    task @0 :Task;
    stripe @1 :StripeLayout;
    member @2 :UInt8;     # rebuild: which one; else the first parity block
    storage @3 :UInt8;    # rebuild: what it shall lie on
    bytesPerSecond @4 :UInt64;  # rebuild: only while clients use the node
  }
  union {
    transfer @0 :Transfer;
    invalidate @1 :List(Types.Block);  # delete these replicas (of this generation or older)
    reportAll @2 :Void;                # send a full block report
    register @3 :Void;                 # the NameNode does not know this node: register again
    recover @4 :Recover;
    reportBuckets @5 :List(UInt16);    # report the replicas of these digest buckets
    keys @6 :List(BlockKey);           # the keys now valid, all of them
    check @7 :List(Types.Block);       # somebody had trouble reading these replicas: verify them before any others
    shutdown @8 :Void;                 # end the process in order, as on SIGTERM
    relocate @9 :Relocate;
    probe @10 :Probe;
    interrupt @11 :Interrupt;
    repair @12 :Repair;
    coding @13 :Coding;
  }
}

struct ProbedReplica {     # answers Command.probe
  probe @0 :UInt64;
  block @1 :Types.Block;   # length: what readers may see; generation 0: the node has no usable replica
  synced @2 :UInt64;       # how many of these bytes are on disk
  hasWriter @3 :Bool;      # a pipeline is connected to the replica
  isLeftOver @4 :Bool;     # a former process wrote it, so only its files tell its length
  isDamaged @5 :Bool;      # some of its bytes do not match their checksums
  integrity @6 :UInt8;     # of one that is left over: ReplicaIntegrity (left_over_length.h)
}

struct HeartbeatRequest {
  node @0 :UInt64;
  capacity @1 :UInt64;     # bytes
  used @2 :UInt64;
  remaining @3 :UInt64;
  blocks @4 :UInt64;
  transfers @5 :UInt32;    # open data connections
  instance @6 :UInt64;
  folders @7 :List(Folder);
  peers @8 :List(PeerView);
  newestKey @9 :UInt32;    # id of the newest block key it holds; 0: none
  settings @10 :UInt64;    # version of the live settings that it goes by; 0: none
  settledEpoch @11 :UInt64;  # no order of a lower epoch is under way, and this NameNode has been told all that such orders changed; 0: not yet
  leaderStarted @12 :Bool;   # a leader has told the node that it has left the safe mode of its start
  probed @13 :List(ProbedReplica);
}
struct HeartbeatReply {
  struct Setting { name @0 :Text; value @1 :Text; }
  epoch @0 :UInt64;
  commands @1 :List(Command);
  settingsVersion @2 :UInt64;      # of the live settings, which come along when the node has others
  settings @3 :List(Setting);
  lastGeneration @4 :UInt64;       # the last one that the NameNode has issued, for RegisterRequest.highest; 0: not told
  namenodes @5 :List(Text);        # the addresses of all members of a group of several; a leader's list is complete
  started @6 :Bool;                # the NameNode has left the safe mode of its start
}

struct BlockReportRequest {  # every finalized replica (of some buckets), in pages; a page replaces nothing until the last one has come
  node @0 :UInt64;
  reportId @1 :UInt64;
  page @2 :UInt32;
  lastPage @3 :Bool;
  replicas @4 :List(Types.Block);
  instance @5 :UInt64;
  buckets @6 :List(UInt16);             # the buckets this report covers; empty: all
  unfinished @7 :List(Types.Block);     # replicas being written or left by a former process (full reports only): useless ones come back as invalidate
  message @8 :UInt64;                   # see RegisterRequest
  storages @9 :Data;                    # what each of `replicas` lies on, a byte for each; empty: all on disks
}
struct BlockReportReply { epoch @0 :UInt64; commands @1 :List(Command); }

struct BlockEventsRequest {  # what changed since, in order
  struct Event {
    enum Kind { received @0; deleted @1; corrupt @2; }
    kind @0 :Kind;
    block @1 :Types.Block;
    storage @2 :UInt8;
  }
  node @0 :UInt64;
  events @1 :List(Event);
  instance @2 :UInt64;
  message @3 :UInt64;      # see RegisterRequest; a batch that is sent again has another number
  failedCopies @4 :List(Types.Block);  # blocks that this node was ordered to copy (transfer) and could not
}
struct BlockEventsReply { epoch @0 :UInt64; commands @1 :List(Command); }

struct CommitRecoveryRequest {
  # The primary has set every replica it could reach to one generation and length. The NameNode finishes the block with it and, when the file was being
  # recovered, closes it. errors: aborted (another recovery has begun since, or it is over: nothing is to be done).
  node @0 :UInt64;
  instance @1 :UInt64;
  block @2 :Types.Block;          # new generation, agreed length; length 0 and no nodes: no replica has a byte, the block is dropped
  oldGeneration @3 :UInt64;
  nodes @4 :List(UInt64);         # that have it now
}
struct CommitRecoveryReply { epoch @0 :UInt64; }

struct LocateStripeRequest { block @0 :UInt64; }  # of a member; errors: notFound (it is in no stripe)
struct LocateStripeReply { stripe @0 :StripeLayout; }

struct CommitStripeRequest {
  # The stored parity has been verified. errors: aborted (the stripe was given up, or a member has changed: nothing is to be done).
  node @0 :UInt64;
  stripe @1 :UInt64;
  crc32c @2 :List(UInt32);      # of each member
  chunkBytes @3 :List(UInt32);
}
struct CommitStripeReply {}

struct AwaitOrdersRequest {
  # Held until the NameNode has given this node another order than those it knows of, or for some seconds. The orders themselves come with the next heartbeat.
  node @0 :UInt64;
  seen @1 :UInt64;         # `given` of the last reply; 0 at first
}
struct AwaitOrdersReply { given @0 :UInt64; }  # how many orders the node was given since the NameNode started
