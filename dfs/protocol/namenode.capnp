@0xde595924429a68b4;
# What clients ask the NameNode: one schema for one service. Long because it has so many requests. Method numbers and whether a method may be repeated: methods.h.
# Durability: each mutation is durable in the NameNode's log when its reply is sent.
# Errors of all: invalidArgument (path without a leading slash, more than 40 symlinks on its way, a name over 255 bytes or with NUL ...), unavailable, safeMode (mutations only),
# quotaExceeded (what grows), permissionDenied (dfs.permissions: the caller may not pass a directory of the path, or lacks the right that the operation needs).
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("tusk::dfs::wire");
using Atomic = import "atomic_change.capnp";
using Types = import "types.capnp";

struct MkdirsRequest {  # errors: alreadyExists (a file is there; or, without parents, anything), notFound (parent, without parents), notADirectory
  caller @0 :Types.CallerId;
  path @1 :Text;
  parents @2 :Bool;     # make missing parents; an existing directory is then success
  mode @3 :UInt16 = 493;  # 0755
  unmasked @4 :UInt16;    # as in CreateRequest
}
struct MkdirsReply {}

struct CreateRequest {  # errors: alreadyExists, isADirectory, notADirectory, leaseConflict (somebody is writing it), notFound (parent, without createParents)
  caller @0 :Types.CallerId;
  path @1 :Text;
  overwrite @2 :Bool;
  createParents @3 :Bool = true;
  replication @4 :UInt16;   # 1 ... 512; 0: the cluster's default
  blockSize @5 :UInt64;     # 0: the cluster's default; a multiple of 512, at least 1 KiB
  mode @6 :UInt16 = 420;  # 0644
  firstBlock @7 :Bool;      # bytes follow at once: give the first block too, as addBlock would
  unmasked @8 :UInt16;      # the mode before the client's umask: a directory's default ACL takes the umask's place; 0: as mode
  becomes @9 :Text;         # another path in the same directory, which complete gives the file, instead of a file that is there if `overwrite`. Until then the
                            # file is its writer's alone: when that one is silent for good it is deleted, and not closed. Empty: it keeps its path
}
struct CreateReply {
  status @0 :Types.FileStatus;  # its inode is the handle of the writer
  first @1 :Types.LocatedBlock; # id 0: not asked for, or no DataNodes for it now; then addBlock gives it, or says why not
}

struct AddBlockRequest {  # errors: notFound, leaseConflict (not this client's file), noSpace (no DataNode can take it), failedPrecondition (previous incomplete)
  caller @0 :Types.CallerId;
  inode @1 :UInt64;
  previous @2 :Types.Block;       # the block just finished, with its length; id 0 for the first
  exclude @3 :List(UInt64);       # DataNode ids the client could not reach
}
struct AddBlockReply {  # located.token: the right to write
  located @0 :Types.LocatedBlock; # the pipeline, in order
}

struct AbandonBlockRequest {  # gives back a block that could not be written
  caller @0 :Types.CallerId;
  inode @1 :UInt64;
  block @2 :Types.Block;
}
struct AbandonBlockReply {}

struct BumpGenerationRequest {  # begins a pipeline recovery: a new generation stamp for a block being written
  caller @0 :Types.CallerId;
  inode @1 :UInt64;
  block @2 :Types.Block;
}
struct BumpGenerationReply {
  generation @0 :UInt64;
  token @1 :Data;             # to write with
}

struct UpdatePipelineRequest {  # ends it: from now on only replicas with the new generation on these nodes count
  caller @0 :Types.CallerId;
  inode @1 :UInt64;
  block @2 :Types.Block;          # with the new generation
  nodes @3 :List(UInt64);         # DataNode ids
}
struct UpdatePipelineReply {}

struct AdditionalNodeRequest {
  # During a pipeline recovery: another DataNode to take the place of one that failed. The client (or a survivor) copies what is acknowledged to
  # it, and then sets up the pipeline with it. errors: as addBlock; noSpace when no further node can take the block.
  caller @0 :Types.CallerId;
  inode @1 :UInt64;
  block @2 :Types.Block;
  existing @3 :List(UInt64);  # DataNode ids still in the pipeline
  exclude @4 :List(UInt64);
}
struct AdditionalNodeReply {
  node @0 :Types.DataNode;
  token @1 :Data;
}

struct AppendRequest {
  # Opens a closed file to write at its end: under construction again, with a lease. A last block that is not full becomes open again under a new
  # generation; its DataNodes go on with it (data_transfer.capnp, stage recover, resumeAt = its length, oldGeneration = located.block.generation).
  # errors: notFound, isADirectory, leaseConflict (names the holder; one silent beyond the soft limit is recovered first: unavailable, repeat),
  # unavailable (the last block has no live replica now).
  caller @0 :Types.CallerId;
  path @1 :Text;
  alignedOnly @2 :Bool;  # the last block goes on only if it begins at a multiple of the block size
}
struct AppendReply {
  status @0 :Types.FileStatus;
  last @1 :Types.LocatedBlock;   # the last block when it is not full, as it was (old generation); id 0: write a new one
  generation @2 :UInt64;         # the new generation of `last`
  token @3 :Data;                # to write `last` with
}

struct TruncateRequest {
  # Cuts a closed file. At a block boundary this is done when the reply comes; otherwise the last kept block is recovered to its new length by
  # DataNodes, and until then the file is under construction. errors: as append; invalidArgument (longer than the file).
  caller @0 :Types.CallerId;
  path @1 :Text;
  length @2 :UInt64;
}
struct TruncateReply { done @0 :Bool; }

struct ConcatRequest {
  # Moves the blocks of the sources, in order, to the end of the target and removes the sources: one log entry, no byte is copied.
  # errors: notFound, isADirectory, invalidArgument (no sources, target among them, a source twice), failedPrecondition (a file is under construction or the replications differ).
  caller @0 :Types.CallerId;
  target @1 :Text;
  sources @2 :List(Text);
}
struct ConcatReply {}

struct RecoverLeaseRequest {
  # Takes the file from its writer, whoever it is, and closes it at the bytes that its replicas agree on. closed=false: recovery is under way, ask again.
  # errors: notFound, isADirectory.
  caller @0 :Types.CallerId;
  path @1 :Text;
  inode @2 :UInt64;  # not 0: this file, if the caller is its writer; the path does not count. closed=true also when it is not, any more
  force @3 :Bool;    # of a file that is in recovery already: keep what the nodes that answer have intact, even if more was synced
}
struct RecoverLeaseReply { closed @0 :Bool; }

struct CompleteRequest {  # closes the file; waits until each block has min_replication reported replicas, else unavailable (repeat it)
  caller @0 :Types.CallerId;
  inode @1 :UInt64;
  last @2 :Types.Block;     # with its length; id 0: the file is empty
  # These are sent with the method atomic_complete, which an earlier NameNode refuses. errors: as for AtomicChangeRequest
  conditions @3 :List(Atomic.PathCondition);    # if one does not hold, the file stays open
  attributes @4 :List(Atomic.AttributeChange);  # changed when the file is closed, and before it takes the path that it becomes
}
struct CompleteReply { status @0 :Types.FileStatus; }

struct RenameRequest {
  # POSIX-like; into an existing directory keeps the name, unless exact. errors: notFound, alreadyExists, invalidArgument (below itself); exact and overwrite:
  # notADirectory, isADirectory, notEmpty; failedPrecondition (too large a tree to come from under one quota to another).
  caller @0 :Types.CallerId;
  from @1 :Text;
  to @2 :Text;
  overwrite @3 :Bool;       # replaces an existing file; exact: also an empty directory by a directory
  exact @4 :Bool;           # `to` is the new path itself: never into a directory
  toTrash @5 :Bool;         # needs the right to delete the whole tree, as every rename into /user/NAME/.Trash does
}
struct RenameReply {}

struct RenameAllRequest {
  # All take their new names, one after the other, or none does; one log entry. Each needs what a rename needs. errors: alreadyExists (a new name is taken
  # when its turn comes), notFound (a source, or the directory of a new name), failedPrecondition (a file is being written), invalidArgument (over 1000).
  struct Step {
    from @0 :Text;
    to @1 :Text;            # the new path itself: never into a directory
    inherits @2 :Bool;      # it and all below it get the group, ACL and mode of something created at `to`
    umask @3 :UInt16;       # for what inherits
  }
  caller @0 :Types.CallerId;
  steps @1 :List(Step);
}
struct RenameAllReply {}

struct AtomicChangeRequest {
  # A RenameAllRequest with conditions and changes of attributes (atomic_change.h). It is a method of its own, because an earlier
  # NameNode would skip the new fields. errors: those of the parts; aborted (a condition does not hold; the subject is its path),
  # resourceExhausted (too many attributes), unimplemented (a member of the group has an earlier release).
  caller @0 :Types.CallerId;
  conditions @1 :List(Atomic.PathCondition);
  attributes @2 :List(Atomic.AttributeChange);
  steps @3 :List(RenameAllRequest.Step);
  touchedSteps @4 :UInt32;
  joined @5 :List(Text);
  removals @6 :List(Text);
  directories @7 :List(Text);
  umask @8 :UInt16;         # for the directories
}
struct AtomicChangeReply {}

struct DeleteRequest {  # errors: notEmpty (not recursive), failedPrecondition (cannot go to the trash). deleted=false: there was nothing
  caller @0 :Types.CallerId;
  path @1 :Text;
  recursive @2 :Bool;
  skipTrash @3 :Bool;  # delete it for good, also where deleted files go to the trash (dfs.trash_interval)
  # These are sent with the method conditional_delete, which an earlier NameNode refuses. errors: as for AtomicChangeRequest
  conditions @4 :List(Atomic.PathCondition);
}
struct DeleteReply {
  deleted @0 :Bool;
  trash @1 :Text;      # where it lies now; empty: nowhere
}

struct SetReplicationRequest {  # errors: notFound, isADirectory, invalidArgument (0 or over 512)
  caller @0 :Types.CallerId;
  path @1 :Text;
  replication @2 :UInt16;
}
struct SetReplicationReply {}

struct SetTimesRequest {  # -1 leaves a time as it is
  caller @0 :Types.CallerId;
  path @1 :Text;
  modifiedMs @2 :Int64 = -1;
  accessedMs @3 :Int64 = -1;
}
struct SetTimesReply {}

struct SetPermissionRequest {  # errors: notFound, permissionDenied (not the owner)
  caller @0 :Types.CallerId;
  path @1 :Text;
  mode @2 :UInt16;          # bits of 07777
}
struct SetPermissionReply {}

struct SetOwnerRequest {  # errors: notFound, permissionDenied (the owner: superuser only; the group: the owner, to one of their groups)
  caller @0 :Types.CallerId;
  path @1 :Text;
  owner @2 :Text;           # empty: unchanged
  group @3 :Text;           # empty: unchanged
}
struct SetOwnerReply {}

struct AclEntry {
  scope @0 :UInt8;          # 0 access, 1 default
  type @1 :UInt8;           # 0 user, 1 group, 2 mask, 3 other
  name @2 :Text;
  permission @3 :UInt8;     # sum of 4 read, 2 write, 1 execute
}
struct SetAclRequest {  # errors: notFound, permissionDenied (not the owner), invalidArgument (the list would break a rule of ACLs)
  enum Change { modify @0; removeEntries @1; removeDefault @2; removeAll @3; replace @4; }
  caller @0 :Types.CallerId;
  path @1 :Text;
  change @2 :Change;
  entries @3 :List(AclEntry);
}
struct SetAclReply {}
struct GetAclRequest {  # errors: notFound
  path @0 :Text;
  caller @1 :Types.CallerId;  # user only
}
struct GetAclReply {
  owner @0 :Text;
  group @1 :Text;
  mode @2 :UInt16;
  entries @3 :List(AclEntry); # those that the mode does not show
}

struct SetXattrRequest {
  # errors: notFound, permissionDenied (no right to write; a name that is not for users), invalidArgument (name, size), failedPrecondition (it exists, it does not, too many)
  enum How { set @0; create @1; replace @2; remove @3; }
  caller @0 :Types.CallerId;
  path @1 :Text;
  name @2 :Text;
  value @3 :Data;
  how @4 :How;
}
struct SetXattrReply {}
struct GetXattrsRequest {  # errors: notFound, permissionDenied, failedPrecondition (one that is named is not there)
  path @0 :Text;
  caller @1 :Types.CallerId;  # user only
  names @2 :List(Text);     # empty: all that the caller may know of
  namesOnly @3 :Bool;       # needs no right to read the file
}
struct GetXattrsReply {
  struct Xattr { name @0 :Text; value @1 :Data; }
  xattrs @0 :List(Xattr);   # by name
}

struct SetQuotaRequest {  # superuser only. errors: notFound, notADirectory, invalidArgument (0, or below -1)
  caller @0 :Types.CallerId;
  path @1 :Text;
  names @2 :Int64 = 0x7fffffffffffffff;  # most directories and files of its tree, itself included; -1: no limit; 2^63 - 1: unchanged
  space @3 :Int64 = 0x7fffffffffffffff;  # most bytes times replicas; as well
}
struct SetQuotaReply {}

struct SnapshotRequest {
  # Changes what snapshots a directory has. Whether it may have any is for the superuser to say, the rest for its owner. errors: notFound, notADirectory,
  # failedPrecondition (not snapshottable; it has snapshots and cannot be disallowed), alreadyExists (the name)
  enum Action { allow @0; disallow @1; create @2; rename @3; delete @4; }
  caller @0 :Types.CallerId;
  path @1 :Text;            # of the directory
  action @2 :Action;
  name @3 :Text;            # create: empty for one made of the time, s20260131-235959.123
  newName @4 :Text;         # rename
}
struct SnapshotReply { path @0 :Text; }   # create: of the snapshot

struct ListSnapshotsRequest {
  # Of one directory its snapshots; with an empty path, the snapshottable directories: all of them for the superuser, for others their own.
  # errors: notFound, failedPrecondition (not snapshottable)
  path @0 :Text;
  caller @1 :Types.CallerId;  # user only
}
struct ListSnapshotsReply {
  struct Entry {
    status @0 :Types.FileStatus; # of the snapshot's root, or of the directory; with its whole path
    snapshots @1 :UInt32;     # of the directory: how many it has
    number @2 :UInt64;        # of the snapshot; later ones have higher numbers
    createdMs @3 :Int64;      # of the snapshot
  }
  entries @0 :List(Entry);    # by path
}

struct SnapshotDiffRequest {  # errors: notFound, failedPrecondition (not snapshottable), aborted (a snapshot went meanwhile), deadlineExceeded
  path @0 :Text;            # of the directory
  from @1 :Text;            # name of a snapshot; empty: as it is now
  to @2 :Text;              # as well
  caller @3 :Types.CallerId;  # user only
}
struct SnapshotDiffReply {
  struct Entry {
    enum Kind { modified @0; created @1; deleted @2; renamed @3; }
    kind @0 :Kind;
    path @1 :Text;          # below the directory; empty: itself
    target @2 :Text;        # renamed: where to
  }
  entries @0 :List(Entry);
}

struct SetStoragePolicyRequest {  # errors: notFound, permissionDenied, invalidArgument (no such policy; one that a file cannot get)
  caller @0 :Types.CallerId;
  path @1 :Text;
  policy @2 :UInt8;         # HDFS's id; 0: none of its own any more
}
struct SetStoragePolicyReply {}

struct SatisfyStoragePolicyRequest {
  # Replicas of the file, or of all files below the directory, that lie where their policy does not want them move, in the background. errors: notFound, permissionDenied.
  caller @0 :Types.CallerId;
  path @1 :Text;
}
struct SatisfyStoragePolicyReply {}

struct SetErasurePolicyRequest {
  # Sets or removes a directory's own policy. Blocks are encoded, or get their replicas back, in the background.
  # errors: notFound, notADirectory, permissionDenied, invalidArgument (no such policy), failedPrecondition (there is none to remove; a NameNode runs an earlier release)
  caller @0 :Types.CallerId;
  path @1 :Text;
  policy @2 :Text;          # its name; empty: remove it
}
struct SetErasurePolicyReply {}

struct GetErasurePolicyRequest {  # errors: notFound, permissionDenied
  caller @0 :Types.CallerId;  # user only
  path @1 :Text;
}
struct GetErasurePolicyReply {
  code @0 :Types.ErasureCode;
  directory @1 :Text;       # that it comes from; empty: there is no policy
}

struct CheckAccessRequest {  # errors: notFound, permissionDenied
  caller @0 :Types.CallerId;
  path @1 :Text;
  access @2 :UInt8;         # 4 read, 2 write, 1 execute, and their sums
}
struct CheckAccessReply {}

struct PublishRequest {
  # Makes a job's whole output visible in one step: creates the directory (which must not exist), moves each file into it, creates the empty
  # marker files, deletes the staging tree. All or nothing; one log entry. errors: alreadyExists (directory), notFound (a source; nothing
  # changed), staleEpoch (a higher epoch has published or fenced this job), failedPrecondition (a source is under construction).
  struct Move {
    from @0 :Text;
    name @1 :Text;    # a relative path in the directory; missing directories are created
  }
  caller @0 :Types.CallerId;
  job @1 :Text;
  epoch @2 :UInt64;
  directory @3 :Text;
  moves @4 :List(Move);
  markers @5 :List(Text);   # names, e.g. "_SUCCESS"
  deleteTree @6 :Text;      # may be empty
  inherits @7 :Bool;        # the moved files get the group, ACL and mode of files created in the directory
  umask @8 :UInt16 = 022;  # for the new directories, the markers, and files that inherit
}
struct PublishReply {}

struct CreateSymlinkRequest {
  # A name that leads to another path, which need not exist. A path that goes through it, or ends at it, is followed by the NameNode; rename, delete
  # and setTimes mean the link itself. errors: alreadyExists, notFound (parent, without createParents), notADirectory
  caller @0 :Types.CallerId;
  path @1 :Text;            # of the link
  target @2 :Text;          # absolute, or from the link's directory; kept as it is
  createParents @3 :Bool;
}
struct CreateSymlinkReply {}

struct StatRequest {
  path @0 :Text;
  caller @1 :Types.CallerId;  # user only
  link @2 :Bool;              # of a symlink: itself, not what it leads to
}
struct StatReply {            # errors: notFound, notADirectory (a component is a file)
  status @0 :Types.FileStatus;
  location @1 :Text;          # of a path that names an inode (inode_path.h): the path that it has now
}

struct ListRequest {  # a file lists itself. errors: notFound
  path @0 :Text;
  startAfter @1 :Text;      # a name; empty: from the first
  limit @2 :UInt32;         # 0: the server's page (dfs.list_limit), also the most
  withLocations @3 :Bool;   # fill blocks of files (fsck, splits)
  caller @4 :Types.CallerId; # user and host only
  withOpenBlocks @5 :Bool;  # withLocations: also the blocks that are being written
}
struct ListReply {
  struct Entry {
    status @0 :Types.FileStatus;
    blocks @1 :List(Types.LocatedBlock);
  }
  entries @0 :List(Entry);  # ordered by name (bytes)
  more @1 :Bool;
}

struct ListVersionsRequest {
  # Follows a path as far as it exists, but through no symlink, and returns what it has reached (dfs/client/versioned_listing.h).
  caller @0 :Types.CallerId;
  path @1 :Text;
  xattr @2 :Text;           # the name of the attribute to return
  limit @3 :UInt32;         # of children, and at most dfs.list_limit; 0: none
  prefix @4 :Data;          # of their names
  first @5 :Data;           # the smallest name to return
  readOffset @6 :UInt64;    # if the path is a file, locate its blocks in this range
  readLength @7 :UInt64;
}
struct ListVersionsReply {
  struct Entry {
    status @0 :Types.FileStatus;
    version @1 :Text;
    xattr @2 :Data;         # empty: it is not set, or the caller may not read it
    readable @3 :Bool;
  }
  reached @0 :Entry;
  children @1 :List(Entry); # ordered by name (bytes)
  more @2 :Bool;
  locations @3 :LocationsReply;
}

struct LocationsRequest {  # blocks that intersect [offset, offset + length)
  path @0 :Text;              # may be empty when there are others
  offset @1 :UInt64;
  length @2 :UInt64;
  caller @3 :Types.CallerId;  # user and host only
  more @4 :List(Text);        # further files, all their blocks: for who reads many small ones. At most 1000
}
struct LocationsReply {
  status @0 :Types.FileStatus;
  blocks @1 :List(Types.LocatedBlock);
  more @2 :List(LocationsReply);  # one for each of `more`; inode 0: it cannot be read, and only a request for it says why
}

struct ContentSummaryRequest {
  path @0 :Text;
  caller @1 :Types.CallerId;  # user only
}
struct ContentSummaryReply {
  length @0 :UInt64;        # bytes of the files below
  files @1 :UInt64;
  directories @2 :UInt64;   # including the path itself
  spaceConsumed @3 :UInt64; # length times replication
  quota @4 :Int64 = -1;     # limits of the directory itself; -1: none
  spaceQuota @5 :Int64 = -1;
  quotaUsed @6 :Int64;      # what counts against them, if there are any
  spaceQuotaUsed @7 :Int64;
}

struct RenewLeaseRequest {
  caller @0 :Types.CallerId;
  openBlocks @1 :List(UInt64);  # that the caller is writing
}
struct RenewLeaseReply {
  struct Repair {               # dfs/protocol/pipeline_repair.h
    block @0 :Types.Block;
    failed @1 :List(UInt64);
    leaving @2 :List(UInt64);
    additions @3 :UInt16;
  }
  repairs @0 :List(Repair);
}

struct ReportBadReplicaRequest {  # a reader found a replica whose bytes do not match their checksums
  block @0 :Types.Block;
  node @1 :UInt64;
  caller @2 :Types.CallerId;  # user only
}
struct ReportBadReplicaReply {}

struct ClusterReportRequest { caller @0 :Types.CallerId; }   # user only
struct ClusterReportReply {
  struct Node {
    node @0 :Types.DataNode;
    enum State { live @0; dead @1; }
    enum Admin { inService @0; decommissioning @1; decommissioned @2; enteringMaintenance @3; inMaintenance @4; }
    state @1 :State;
    capacity @2 :UInt64;      # bytes
    used @3 :UInt64;          # by block files
    remaining @4 :UInt64;
    blocks @5 :UInt64;
    lastContactMs @6 :UInt64; # ago
    transfers @7 :UInt32;     # open data connections
    admin @8 :Admin;
    adminUntilMs @9 :Int64;   # maintenance: wall clock at which it ends by itself; 0: never
    slow @10 :Bool;           # its peers see it much slower than the others
    blocking @11 :UInt64;     # blocks that still need copies elsewhere before decommission or maintenance is complete
    blockingBytes @12 :UInt64;
    estimateMs @13 :Int64;    # until then, at the present rate; -1: unknown
    blockedBy @14 :Text;      # why it does not go on; empty: it does
    folders @15 :List(Folder);
    version @16 :Text;        # of its program
    startedMs @17 :Int64;     # wall clock
  }
  struct Folder {
    path @0 :Text;
    capacity @1 :UInt64;
    used @2 :UInt64;
    remaining @3 :UInt64;
    failed @4 :Text;          # why it was taken out; empty: in use
    slow @5 :Bool;
    storage @6 :UInt8;        # what it lies on, as in Types.DataNode
  }
  nodes @0 :List(Node);
  blocks @1 :UInt64;            # in the namespace
  underReplicated @2 :UInt64;
  missing @3 :UInt64;           # no live replica
  corruptReplicas @4 :UInt64;   # known bad, not yet replaced
  pendingReplication @5 :UInt64;
  pendingDeletion @6 :UInt64;
  files @7 :UInt64;
  directories @8 :UInt64;
  safeMode @9 :Bool;
  safeModeReason @10 :Text;
  epoch @11 :UInt64;
  overReplicated @12 :UInt64;
  moving @13 :UInt64;           # blocks on their way to a less full node
  openFiles @14 :UInt64;
  erasure @15 :Erasure;
  struct Erasure {              # ErasureReport of erasure_code.h
    policies @0 :UInt64;
    stripes @1 :UInt64;
    dataBytes @2 :UInt64;
    parityBytes @3 :UInt64;
    deletedBytes @4 :UInt64;
    replicatedBytes @5 :UInt64;
    encoding @6 :UInt64;
    dissolving @7 :UInt64;
    degraded @8 :UInt64;
    lost @9 :UInt64;
    margin @10 :Int8;
    waitingBytes @11 :UInt64;
    obstacle @12 :Text;
    counting @13 :Bool;
  }
  rackDependentStripes @16 :UInt64;  # can be decoded, but not without one of the cluster's several racks
}

struct NodeAdminRequest {  # decommission, maintenance, back to service: kept in the namespace's state. errors: notFound (no such node; the message lists them)
  enum Action { decommission @0; maintenance @1; recommission @2; }
  caller @0 :Types.CallerId;
  node @1 :Text;            # name, host:port, or id
  action @2 :Action;
  untilMs @3 :Int64;        # maintenance: wall clock; 0: until told otherwise
}
struct NodeAdminReply {}

struct BalancerRequest {
  enum Action { status @0; start @1; pause @2; }
  action @0 :Action;
  bandwidth @1 :UInt64;     # bytes per second and node; 0: unchanged
  threshold @2 :Float64;    # percent of difference from the mean that is left alone; 0: unchanged
  caller @3 :Types.CallerId;  # user only: a change needs the superuser
}
struct BalancerReply {
  running @0 :Bool;
  bandwidth @1 :UInt64;
  threshold @2 :Float64;
  moving @3 :UInt64;        # blocks on their way
  moved @4 :UInt64;         # since the start of the NameNode
  movedBytes @5 :UInt64;
  remainingBytes @6 :UInt64; # to the threshold
  bytesPerSecond @7 :UInt64; # moved in the last minute, on average; 0: nothing yet
}

struct SettingsRequest {
  # The NameNode's settings, and changes of them while it runs. Superuser only. errors: invalidArgument (unknown, wrong type, out of range),
  # failedPrecondition (not live; a flag or the environment of the daemon stands above), notFound (no such version).
  enum Action { show @0; set @1; unset @2; rollBack @3; }
  caller @0 :Types.CallerId;  # user only
  action @1 :Action;
  name @2 :Text;
  value @3 :Text;
  version @4 :UInt64;       # rollBack; 0: as configured
}
struct SettingsReply {      # as they are after the change
  struct Setting {
    name @0 :Text;
    value @1 :Text;
    origin @2 :Text;
    help @3 :Text;
    live @4 :Bool;
  }
  struct Version {
    number @0 :UInt64;
    timeMs @1 :Int64;
    user @2 :Text;
    changes @3 :List(Text); # to the version before
  }
  settings @0 :List(Setting);
  versions @1 :List(Version);  # the newest last
}

struct SaveNamespaceRequest {  # writes a snapshot now; superuser only. errors: unavailable (one is being written)
  caller @0 :Types.CallerId;  # user only
}
struct SaveNamespaceReply { index @0 :UInt64; bytes @1 :UInt64; }

struct SafeModeRequest {
  enum Action { get @0; enter @1; leave @2; }
  action @0 :Action;
  caller @1 :Types.CallerId;  # user only: enter and leave need the superuser
  force @2 :Bool;             # leave although DataNodes know a newer state of the namespace; without it that is failedPrecondition
}
struct SafeModeReply { on @0 :Bool; reason @1 :Text; }

struct RefreshNodesRequest {  # reads the files of dfs.hosts and dfs.hosts_exclude anew; superuser only. errors: those of reading them (the lists stay as they were)
  caller @0 :Types.CallerId;  # user only
}
struct RefreshNodesReply {
  refused @0 :UInt32;       # known nodes that may not take part any more
  excluded @1 :UInt32;      # known nodes that are being emptied, or are empty
}

struct TellDataNodeRequest {  # superuser only. errors: notFound (no such node; the message lists them), failedPrecondition (it is dead)
  enum What { blockReport @0; blockEvents @1; shutdown @2; }
  caller @0 :Types.CallerId;  # user only
  node @1 :Text;            # name, host:port, or id
  what @2 :What;
}
struct TellDataNodeReply { node @0 :Types.DataNode; }

struct OpenFilesRequest {  # files that are being written; superuser only
  caller @0 :Types.CallerId;  # user only
  path @1 :Text;            # this file, or those below this directory; empty: all
  after @2 :UInt64;         # `last` of the page before; 0: from the first
}
struct OpenFilesReply {
  struct File { path @0 :Text; user @1 :Text; host @2 :Text; client @3 :Text; }
  files @0 :List(File);     # may be empty although there are more
  more @1 :Bool;
  last @2 :UInt64;
}

struct FindBlockRequest {  # the file of a block, and its replicas; superuser only. errors: notFound
  caller @0 :Types.CallerId;  # user only
  block @1 :UInt64;
}
struct FindBlockReply {
  struct Replica {
    enum State { live @0; stale @1; dead @2; corrupt @3; decommissioning @4; decommissioned @5; enteringMaintenance @6; inMaintenance @7; }
    node @0 :Types.DataNode;
    state @1 :State;
  }
  path @0 :Text;
  block @1 :Types.Block;
  replication @2 :UInt16;
  underConstruction @3 :Bool;
  replicas @4 :List(Replica);
  struct Member {
    block @0 :Types.Block;
    deleted @1 :Bool;
    holders @2 :List(Types.DataNode);  # live nodes with a good replica
  }
  stripe @5 :Types.StripeStatus;
  members @6 :List(Member);   # of that stripe, the parity blocks last. For a member of no file, `path` is that of another member
}

struct MetaSaveRequest {  # superuser only
  caller @0 :Types.CallerId;  # user only
}
struct MetaSaveReply { text @0 :Text; }   # for people; a few megabytes at most

struct ServerDefaultsRequest { caller @0 :Types.CallerId; }  # user only
struct ServerDefaultsReply {
  blockSize @0 :UInt64;
  replication @1 :UInt16;
  packetBytes @2 :UInt32;
  chunkBytes @3 :UInt32;
  clusterId @4 :UInt64;
}

struct EditLevelRequest {}  # between NameNodes (dfs/namenode/edits/peer_levels.h)
struct EditLevelReply { level @0 :UInt16; }

struct ExpungeRequest {  # of the caller's trash: a checkpoint of what was deleted lately, and an end to old ones. errors: permissionDenied
  caller @0 :Types.CallerId;
  immediately @1 :Bool;  # to everything in it
}
struct ExpungeReply {
  made @0 :Text;         # the checkpoint that was made; empty: none
  deleted @1 :List(Text);
}

struct SetUserQuotaRequest {  # for all that the user owns; superuser only. errors: invalidArgument (0, or below -1; no name)
  caller @0 :Types.CallerId;
  user @1 :Text;
  names @2 :Int64;  # as in SetQuotaRequest
  space @3 :Int64;
}
struct SetUserQuotaReply {}

struct UserQuotasRequest {  # the superuser sees all users, others themselves
  caller @0 :Types.CallerId;
  startAfter @1 :Text;      # name; empty: from the first
}
struct UserQuotasReply {
  struct User {
    name @0 :Text;
    names @1 :Int64;        # used
    space @2 :Int64;
    namesQuota @3 :Int64;   # -1: none
    spaceQuota @4 :Int64;
  }
  users @0 :List(User);     # by name; none while nobody has a quota
  more @1 :Bool;
  uncounted @2 :UInt64;     # about as many names are not in the figures yet
}

struct PrepareBackupRequest { caller @0 :Types.CallerId; }  # errors: permissionDenied (not the superuser)
struct PrepareBackupReply {
  clusterId @0 :UInt64;
  nextInode @1 :UInt64;
  holdToken @2 :Data;  # for DataRequest.hold
  struct Quota { directory @0 :UInt64; names @1 :Int64; space @2 :Int64; }
  quotas @3 :List(Quota);
}

struct RestoreInodesRequest {  # errors: permissionDenied (not the superuser), notFound (a parent), failedPrecondition (a number is not free)
  struct Entry {               # a directory, a symlink or an empty file; one that exists only gets the owner, group, mode and times
    path @0 :Text;
    inode @1 :UInt64;          # 0: the next one
    isDirectory @2 :Bool;
    symlink @3 :Text;
    owner @4 :Text;
    group @5 :Text;
    mode @6 :UInt16;
    modifiedMs @7 :Int64;
    accessedMs @8 :Int64;
    replication @9 :UInt16;
    blockSize @10 :UInt64;
  }
  caller @0 :Types.CallerId;
  nextInode @1 :UInt64;        # new inodes get at least this number from now on
  entries @2 :List(Entry);     # at most 1000
}
struct RestoreInodesReply {}

# Watches tell a client that a read may now give another result. Each is reported once. They belong to a session, which only the
# leader keeps, in memory: after any error, the client takes all of them for changed and begins a new session.
struct WatchPathsRequest {  # errors: notFound (the session has ended), resourceExhausted (too many sessions)
  struct Path {
    path @0 :Text;          # it need not exist
    children @1 :Bool;      # also the status of each child
    xattrs @2 :Bool;
  }
  caller @0 :Types.CallerId;  # user only
  session @1 :UInt64;         # 0: a new one
  watch @2 :UInt64;           # chosen by the client
  paths @3 :List(Path);
}
struct WatchPathsReply {
  session @0 :UInt64;
  accepted @1 :Bool;        # false: a path is closed to the user or in a snapshot, or there are too many
}

struct AwaitChangesRequest {  # held for up to two seconds. errors: notFound (the session has ended)
  caller @0 :Types.CallerId;  # user only
  session @1 :UInt64;
  ended @2 :List(UInt64);     # watches that the client no longer needs
}
struct AwaitChangesReply { changed @0 :List(UInt64); }
