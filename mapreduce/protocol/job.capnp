@0x9ab5521d5184b56c;
# What a job is, and where it stands: shared by client, JobTracker, TaskTracker and job binary.
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("tusk::mr::wire");

struct KeyValue { key @0 :Text; value @1 :Text; }
struct Counter { name @0 :Text; value @1 :Int64; }  # names as Hadoop's where they exist: MAP_INPUT_RECORDS, ...

struct Split {
  # A map task's share of the input. Of a file: bytes [offset, offset + length). Generated input: path empty, rows [offset, offset + length).
  path @0 :Text;
  offset @1 :UInt64;
  length @2 :UInt64;
  hosts @3 :List(Text);     # where its bytes lie, best first
  fileLength @4 :UInt64;    # when the split was made; later bytes are not read
  packed @5 :Data;          # not empty: several whole files (mapreduce/io/file_pack.h), of `length` bytes in all; path is empty
  input @6 :UInt16;         # of a job with several mappers, each with an input: which
  stage @7 :UInt16;         # above 0: no path; the map reads partition `offset` of what the maps of the stage before emitted (stages.h)
  pin @8 :Pin;              # the identity of the file (file_pin.h)

  struct Pin { inode @0 :UInt64; block @1 :UInt64; generation @2 :UInt64; isOpen @3 :Bool; tailCrc32c @4 :UInt32; }
}

struct JobSpec {
  name @0 :Text;
  user @1 :Text;
  binary @2 :Text;            # path in the DFS
  binaryDigest @3 :Text;      # sha256 in hex: the TaskTracker's cache key
  arguments @4 :List(KeyValue); # the job's own parameters, read by its code
  splits @5 :List(Split);     # one map task each
  output @6 :Text;            # DFS directory; must not exist
  reducers @7 :UInt32;        # 0: map output is the job's output
  boundaries @8 :List(Data);  # range partitioning: reducers - 1 encoded keys in order; empty: hash
  maxAttempts @9 :UInt32 = 4;
  sortBytes @10 :UInt64;      # map-side buffer; 0: the cluster's mapreduce.sort_bytes
  outputReplication @11 :UInt16;  # 0: the cluster's
  combine @12 :Bool = true;   # false switches the combiner off
  queue @13 :Text;            # one of mapreduce.queues; empty: default
  priority @14 :Text;         # VERY_HIGH, HIGH, NORMAL, LOW, VERY_LOW; empty: NORMAL
  taskMemory @15 :UInt64;     # bytes that a task may use; 0: the cluster's mapreduce.task_memory
  taskCpus @16 :UInt16 = 1;   # slots that a task takes
  innerReducers @17 :List(UInt32);  # of each stage but the last: its partitions, which are the maps of the next
  hotPartitionBytes @18 :UInt64;    # a reducer's partition much larger than the others is cut into parts of at least so much; 0: never
  mapOutputCodec @19 :UInt8;        # of the blocks of map output (mapreduce/shuffle/block_codec.h)
}

enum TaskKind { map @0; reduce @1; }

struct AttemptId {
  job @0 :Text;       # "job_1764000000_0001"
  kind @1 :TaskKind;
  task @2 :UInt32;
  attempt @3 :UInt32;
}

enum JobState { running @0; committing @1; succeeded @2; failed @3; killed @4; }
enum AttemptState { running @0; commitPending @1; succeeded @2; failed @3; killed @4; }

struct JobStatus {
  id @0 :Text;
  name @1 :Text;
  user @2 :Text;
  state @3 :JobState;
  maps @4 :UInt32;
  mapsDone @5 :UInt32;
  reduces @6 :UInt32;
  reducesDone @7 :UInt32;
  mapProgress @8 :Float32;      # 0 ... 1
  reduceProgress @9 :Float32;
  failure @10 :Text;            # one sentence, of a failed job
  submittedMs @11 :Int64;
  finishedMs @12 :Int64;        # 0 while running
  output @13 :Text;
  failedAttempts @14 :UInt32;
  killedAttempts @15 :UInt32;
  runningAttempts @16 :UInt32;
  inputBytes @17 :UInt64;       # of all splits of files
  queue @18 :Text;
  priority @19 :Text;
  waiting @20 :Text;            # why it waits for slots; empty: it does not, or this is an entry of a list
}

struct TaskOutput {
  # What a finished attempt made. Of a map with reducers: its segments stay at the TaskTracker. Otherwise: a file in the DFS staging folder.
  file @0 :Text;                # DFS path of the part file, not yet published
  name @1 :Text;                # "part-r-00000"
  records @2 :UInt64;
  bytes @3 :UInt64;
  partitionBytes @4 :List(UInt64);    # of a map: segment bytes for each reducer
  partitionRecords @5 :List(UInt64);  # not used any more
  named @6 :List(NamedFile);          # further files of the job's output, from any task
  digest @7 :UInt64;                  # of a map with reducers: over the records of all segments, whatever their order; 0: not known
  pack @8 :UInt32;                # of a map with reducers, to the TaskTracker: its output lies in this pack of the job; 0: in a file of its own
  begin @9 :UInt64;               # and begins there
  hot @10 :List(HotPartition);    # of a map with reducers: partitions that have much more of it than the others (key_range.h)

  struct HotPartition { partition @0 :UInt32; keys @1 :List(Data); }
  struct NamedFile { file @0 :Text; name @1 :Text; }
}
