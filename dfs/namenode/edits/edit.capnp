@0xfe6c1ed41b41570c;
# One entry of the NameNode's log: a mutation with everything that is not decided by the state stamped in (time, chosen nodes, observed
# replicas), so that applying the log again gives the same state. On disk: fields are only ever added, and their meaning never changes.
#
# Stamped in are: time, caller and groups; defaults, filled in; the DataNodes that were chosen, or had reported the last block;
# names made of the time; the trash's path; how far a step went that the clock paces. Inode ids, block ids and generation stamps
# come from counters of the state. Errors are decided when an entry is applied; such an entry changes nothing but the kept answer.
using Atomic = import "/dfs/protocol/atomic_change.capnp";
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("tusk::dfs::edit");

struct Edit {
  version @0 :UInt16;        # 2
  timeMs @1 :Int64;          # wall clock of the NameNode that proposed it, since 1970 UTC
  caller @2 :Caller;
  union {
    noop @3 :Void;
    mkdirs @4 :Mkdirs;
    create @5 :Create;
    addBlock @6 :AddBlock;
    abandonBlock @7 :BlockOfFile;
    bumpGeneration @8 :BlockOfFile;
    updatePipeline @9 :BlockOfFile;
    complete @10 :BlockOfFile;
    rename @11 :Rename;
    delete @12 :Delete;
    setReplication @13 :SetReplication;
    setTimes @14 :SetTimes;
    publish @15 :Publish;
    unused16 @16 :Void;
    append @17 :Append;
    truncate @18 :Truncate;
    concat @19 :Concat;
    beginRecovery @20 :BeginRecovery;
    commitRecovery @21 :CommitRecovery;
    nodeAdmin @22 :NodeAdmin;
    reclaim @23 :Reclaim;
    setPermission @24 :SetPermission;
    setOwner @25 :SetOwner;
    setAcl @26 :SetAcl;
    setXattr @27 :SetXattr;
    setQuota @28 :SetQuota;
    snapshot @29 :Snapshot;
    dissolve @30 :Dissolve;
    setUserQuota @31 :SetUserQuota;
    countOwners @32 :CountOwners;
    setStoragePolicy @33 :SetStoragePolicy;
    satisfyPolicy @34 :SatisfyPolicy;
    createSymlink @35 :CreateSymlink;
    setAccessed @36 :SetAccessed;
    renameAll @37 :RenameAll;
    skipStamps @38 :SkipStamps;
    setOperatorState @39 :SetOperatorState;
    raiseFence @40 :RaiseFence;
    noteSynced @41 :List(BlockOfFile);  # open blocks with the lengths that their DataNodes have on disk
    restoreInodes @42 :RestoreInodes;
    setErasurePolicy @43 :SetErasurePolicy;
    beginStripe @44 :BeginStripe;
    commitStripe @45 :CommitStripe;
    dissolveStripes @46 :List(UInt64);  # those of them that are active
    dropStripes @47 :DropStripes;
  }
  const kinds :UInt16 = 45;  # members of the union
}

struct Caller {
  clientHigh @0 :UInt64;
  clientLow @1 :UInt64;
  sequence @2 :UInt64;       # 0: no identity, no answer is kept
  ackedUpTo @3 :UInt64;
  user @4 :Text;
  host @5 :Text;             # where the client runs: kept with the lease of a file, for those who are refused
  checked @6 :Bool;          # permissions are checked; false: of the superuser, or of a NameNode that did not check any
  groups @7 :List(Text);     # of the user when the entry was proposed, if checked
  anchor @8 :Anchor;         # if it is set, the entry fails unless the path leads to the inode
  struct Anchor {
    path @0 :Data;
    inode @1 :UInt64;
  }
}

struct Block {
  id @0 :UInt64;             # 0: none
  generation @1 :UInt64;
  length @2 :UInt64;
}

# Paths are bytes in normal form (dfs/protocol/path.h).

struct Mkdirs {
  path @0 :Data;
  parents @1 :Bool;
  mode @2 :UInt16;
  unmasked @3 :UInt16;       # as in Create
}

struct Create {
  path @0 :Data;
  overwrite @1 :Bool;
  createParents @2 :Bool;
  replication @3 :UInt16;
  blockSize @4 :UInt64;
  mode @5 :UInt16;
  targets @6 :List(UInt64);  # of its first block: DataNode ids, in pipeline order; none: it gets no block yet
  unmasked @7 :UInt16;       # the mode before the maker's umask, for directories with default ACLs; 0: as mode
  becomes @8 :Data;          # the path that `complete` gives it, in the same directory; empty: it keeps its own
}

struct AddBlock {
  inode @0 :UInt64;
  previous @1 :Block;
  targets @2 :List(UInt64);  # DataNode ids, in pipeline order
}

struct BlockOfFile {
  inode @0 :UInt64;
  block @1 :Block;
  nodes @2 :List(UInt64);    # updatePipeline
  conditions @3 :List(Atomic.PathCondition);    # complete: checked first
  attributes @4 :List(Atomic.AttributeChange);  # complete: changed before the file takes its final path
  keepsRecord @5 :Bool;      # updatePipeline: the record of an S3 object follows the new generation
}

struct Rename {
  from @0 :Data;
  to @1 :Data;
  overwrite @2 :Bool;
  exact @3 :Bool;
  inode @4 :UInt64;          # what `from` must name, with no symlink on the way; 0: whatever it names
}

struct RenameAll {           # closed files and folders, in this order, to names that are free by then; all or nothing
  struct Step {
    from @0 :Data;
    to @1 :Data;
    inherits @2 :Bool;       # it and all below it get the attributes of something created at `to` (ops/inherit.h)
    umask @3 :UInt16;        # for what inherits
  }
  steps @0 :List(Step);
  conditions @1 :List(Atomic.PathCondition);    # checked first
  attributes @2 :List(Atomic.AttributeChange);  # changed before the renames
  touchedSteps @3 :UInt32;   # the sources of so many first steps get the entry's time as their time of modification
  joined @4 :List(Data);     # before the attributes, the blocks of the others are appended to the first
  removals @5 :List(Data);   # files and empty directories, deleted for good just before the renames
  directories @6 :List(Data);  # made just after the conditions are checked
  umask @7 :UInt16;          # for them
}

struct Delete {
  path @0 :Data;
  recursive @1 :Bool;
  trash @2 :Data;            # "/user/ann/.Trash": it moves there; empty: it is deleted for good
  inode @3 :UInt64;          # what the path must name, with no symlink on the way; 0: whatever it names
  conditions @4 :List(Atomic.PathCondition);  # checked first
}

struct SetReplication {
  path @0 :Data;
  replication @1 :UInt16;
}

struct SetTimes {
  path @0 :Data;
  modifiedMs @1 :Int64;      # -1: unchanged
  accessedMs @2 :Int64;
}

struct SetAccessed {         # files that were read at about the entry's time
  inodes @0 :List(UInt64);
}

struct SetPermission {
  path @0 :Data;
  mode @1 :UInt16;           # bits of 07777
}

struct SetOwner {
  path @0 :Data;
  owner @1 :Data;            # empty: unchanged
  group @2 :Data;            # empty: unchanged
}

struct SetAcl {
  struct Entry {
    scope @0 :UInt8;         # 0 access, 1 default
    type @1 :UInt8;          # 0 user, 1 group, 2 mask, 3 other
    name @2 :Data;
    permission @3 :UInt8;
  }
  path @0 :Data;
  change @1 :UInt8;          # 0 modify, 1 remove entries, 2 remove the default entries, 3 remove all, 4 replace
  entries @2 :List(Entry);
}

struct SetXattr {
  path @0 :Data;
  name @1 :Data;
  value @2 :Data;
  how @3 :UInt8;             # 0 set, 1 set a new one, 2 set one that exists, 3 remove
}

struct SetQuota {
  path @0 :Data;
  names @1 :Int64;           # limit; -1: none; 2^63 - 1: unchanged
  space @2 :Int64;           # bytes times replicas; as well
}

struct Snapshot {
  path @0 :Data;             # of the directory
  action @1 :UInt8;          # 0 allow, 1 disallow, 2 create, 3 rename, 4 delete
  name @2 :Data;
  newName @3 :Data;          # rename
}

struct Dissolve {
  # Removes some of what only a deleted snapshot had, or hands it to an older one: as much as one entry may, the rest stays for the next.
  snapshot @0 :UInt64;
  next @1 :List(UInt64);     # deleted ones as well, while the entry has room
}

struct SetUserQuota {
  user @0 :Data;
  names @1 :Int64;           # as in SetQuota
  space @2 :Int64;
}

struct CountOwners {
  # Charges some more inodes to the quotas of their owners, after the first of these quotas.
  upTo @0 :UInt64;           # those below this one are counted then
}

struct SetStoragePolicy {
  path @0 :Data;
  policy @1 :UInt8;          # HDFS's id, 1 to 15; 0: none of its own
}

struct SatisfyPolicy {
  path @0 :Data;             # of the tree whose replicas are to move; empty: see `done`
  done @1 :UInt64;           # inode at which such a tree begins whose replicas lie where they should, or cannot
}

struct CreateSymlink {
  path @0 :Data;
  target @1 :Data;           # as it was asked for
  createParents @2 :Bool;
}

struct Publish {
  struct Move { from @0 :Data; name @1 :Data; }
  job @0 :Data;
  epoch @1 :UInt64;
  directory @2 :Data;
  moves @3 :List(Move);
  markers @4 :List(Data);
  deleteTree @5 :Data;       # empty: none
  fence @6 :Data;            # the name of a fence that `epoch` must not be below; empty: none
  inherits @7 :Bool;         # the moved files get the attributes of files created there (ops/inherit.h), and names may have slashes
  umask @8 :UInt16 = 022;    # for the new directories, the markers, and files that inherit
}

struct RaiseFence {
  # A JobTracker has become the leader of its group: those of earlier terms cannot publish any more.
  name @0 :Data;
  epoch @1 :UInt64;
}

struct Append {
  path @0 :Data;
  last @1 :Block;            # the last block when it is not full, as it was when its nodes were looked up: the entry fails if it has changed since
  nodes @2 :List(UInt64);    # that have a live replica of it
  alignedOnly @3 :Bool;      # as in AppendRequest
}

struct Truncate {
  path @0 :Data;
  length @1 :UInt64;
  last @2 :Block;            # the block that is cut; id 0: none, the cut falls between blocks
  nodes @3 :List(UInt64);    # that have a live replica of it
}

struct Concat {
  target @0 :Data;
  sources @1 :List(Data);
}

struct BeginRecovery {
  # A file is taken from its writer: the NameNode holds the lease until the last block is recovered. Hands out the recovery's generation; of a file
  # in recovery a new one, for another primary. Without a block under construction the file is closed at once.
  inode @0 :UInt64;
  holderHigh @1 :UInt64;     # from whom; both 0: from whoever has it
  holderLow @2 :UInt64;
  discard @3 :Bool;          # a file that was to take another path when it is closed (Create.becomes) is deleted
}

struct CommitRecovery {
  inode @0 :UInt64;
  block @1 :Block;           # new generation, agreed length; length 0: the block is dropped
  nodes @2 :List(UInt64);    # that have it now
  keepsRecord @3 :Bool;      # as in BlockOfFile
}

struct Reclaim {
  # Removes some of what deleted trees have left behind (key `G` of the state): as much as one entry may, the rest stays for the next.
  inodes @0 :List(UInt64);   # in this order; those that are gone are passed over
}

struct NodeAdmin {
  node @0 :UInt64;           # DataNode id
  state @1 :UInt8;           # 0 in service, 1 decommission, 2 maintenance
  untilMs @2 :Int64;
}

struct SetOperatorState {
  # Replaces one part of what operators have told the leader (operator_state.h).
  name @0 :Data;
  text @1 :Data;
}

struct SkipStamps {
  # Raises the counters of block ids and generation stamps to at least these values (blocks/generation_history.h).
  nextBlock @0 :UInt64;
  nextGeneration @1 :UInt64;
  confirm @2 :Bool;          # an operator gives up the replicas of all generations that were skipped so far
}

struct RestoreInodes {
  struct Entry {
    path @0 :Data;
    inode @1 :UInt64;  # 0: the next one
    record @2 :Data;   # an Inode of docs/developing/formats/namespace.md, of which only the kind and the plain attributes count
  }
  nextInode @0 :UInt64;
  entries @1 :List(Entry);
}

struct SetErasurePolicy {
  path @0 :Data;
  policy @1 :Data;           # its name; empty: the directory has none of its own any more
}

struct BlockInFile {
  inode @0 :UInt64;
  index @1 :UInt32;
}

struct BeginStripe {
  # Allocates the parity blocks of a new stripe. Its data blocks are these, as they are now.
  parity @0 :UInt8;
  blocks @1 :List(BlockInFile);
}

struct CommitStripe {
  # The parity is stored and verified. The entry fails if a data block has changed since the stripe began.
  stripe @0 :UInt64;
  blocks @1 :List(BlockInFile);
  crc32c @2 :List(UInt32);   # of each member
  chunkBytes @3 :List(UInt32);
}

struct DropStripes {
  stripes @0 :List(UInt64);  # those that are in another state are passed over
  dissolved @1 :Bool;        # they are dissolving; false: they are still being encoded
}
