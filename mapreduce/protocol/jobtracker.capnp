@0xa98cadcfcdc4ef02;
# The JobTracker's methods: for clients, and for TaskTrackers. Numbers: methods.h.
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("tusk::mr::wire");
using Job = import "job.capnp";

# Clients ------------------------------------------------------------------------------------------------------------------------

struct SubmitRequest {  # Durable: the job is in the journal when the reply comes. Repeatable: the same token gives the same job.
  token @0 :Text;       # random, chosen by the client
  spec @1 :Job.JobSpec;
}
struct SubmitReply { id @0 :Text; }  # errors: alreadyExists (output), invalidArgument

struct JobStatusRequest {
  id @0 :Text;
  waitMs @1 :UInt32;      # hold the reply until something changed since that version, or this long
  version @2 :UInt64;
  slowest @3 :Bool;       # also look for an attempt that lags: not for every request, it costs a look at every task
}
struct JobStatusReply {
  struct Laggard {
    id @0 :Text;          # of the attempt; empty: none lags
    tracker @1 :Text;
    runningMs @2 :Int64;
    usualMs @3 :Int64;    # of the others of its kind
  }
  status @0 :Job.JobStatus;
  version @1 :UInt64;
  counters @2 :List(Job.Counter);
  slowest @3 :Laggard;
}

struct ListJobsRequest { all @0 :Bool; }   # false: only unfinished ones
struct ListJobsReply { jobs @0 :List(Job.JobStatus); }

struct KillJobRequest { id @0 :Text; }     # of a job; or of one running attempt, whose task then runs again
struct KillJobReply {}

struct SetPriorityRequest { id @0 :Text; priority @1 :Text; }   # as in JobSpec
struct SetPriorityReply {}

struct JobRecordRequest { id @0 :Text; }
struct JobRecordReply { record @0 :Data; } # as its history will be, of a job that runs too: docs/developing/formats/job-history.md

struct AttemptsRequest { id @0 :Text; }
struct AttemptsReply {
  struct Attempt {
    id @0 :Text;            # "attempt_1764000000_0001_m_000000_0"
    state @1 :Job.AttemptState;
    tracker @2 :Text;       # "node3"
    logUrl @3 :Text;        # of its standard error and output, at the TaskTracker
    progress @4 :Float32;
    startedMs @5 :Int64;
    finishedMs @6 :Int64;
    message @7 :Text;       # why it failed
  }
  attempts @0 :List(Attempt);
}

struct ClusterStatusRequest {}
struct ClusterStatusReply {
  struct Tracker {
    name @0 :Text;
    host @1 :Text;
    rpcPort @2 :UInt16;
    httpPort @3 :UInt16;
    alive @4 :Bool;
    mapSlots @5 :UInt32;
    reduceSlots @6 :UInt32;
    running @7 :UInt32;
    failures @8 :UInt32;
    setAside @9 :Bool;    # gets no tasks: too many of several jobs failed there, it is draining, or it has no usable disk
    drain @10 :Drain;     # absent: it is in service
    diskProblem @11 :Text;
    hasNoDisk @12 :Bool;
  }
  struct Drain {
    isDrained @0 :Bool;
    deadlineMs @1 :Int64;
    streams @2 :List(Text);  # that have a task there
    jobs @3 :List(Text);     # that need map output which is there
  }
  trackers @0 :List(Tracker);
  runningJobs @1 :UInt32;
}

struct QueuesRequest {  # Durable. Only administrators may change the queues.
  enum Action { show @0; define @1; reset @2; }
  action @0 :Action;
  text @1 :Text;          # as in mapreduce.queues
}
struct QueuesReply {
  struct Use {
    name @0 :Text;
    jobs @1 :UInt32;
    mapSlots @2 :Float64;
    reduceSlots @3 :Float64;
    memory @4 :UInt64;
    waitingSlots @5 :Float64;
  }
  struct Queue {
    use @0 :Use;
    weight @1 :Float64;
    minSlots @2 :UInt32;
    maxSlots @3 :UInt32;  # 0: no maximum
    users @4 :List(Use);
  }
  queues @0 :List(Queue);
  isDefined @1 :Bool;     # false: they are those of mapreduce.queues
}

struct DrainRequest {  # Durable. For administrators.
  tracker @0 :Text;
  end @1 :Bool;           # puts it back into service
  timeoutMs @2 :Int64 = -1;  # this default: a drain keeps its deadline, and a new one gets jobtracker.drain_timeout
}
struct DrainReply {}

# TaskTrackers -------------------------------------------------------------------------------------------------------------------

struct TrackerRegisterRequest {
  # The reply's epoch fences later commands. Attempts and finished maps that the tracker still has are listed, so that a restarted JobTracker goes on with them.
  name @0 :Text;
  host @1 :Text;
  rack @2 :Text;
  rpcPort @3 :UInt16;
  httpPort @4 :UInt16;
  shufflePort @5 :UInt16;
  mapSlots @6 :UInt32;
  reduceSlots @7 :UInt32;
  instance @8 :UInt64;              # random at each start of the process
  running @9 :List(Job.AttemptId);
  finishedMaps @10 :List(Job.AttemptId);
  memory @11 :UInt64;               # bytes for all tasks together; 0: not known, no limit
  runningMs @12 :List(UInt64);      # for how long each attempt of `running` has been there
  jobs @13 :List(Text);             # all jobs of which the tracker has something
  epoch @14 :UInt64;                # the highest that the tracker had seen when it made these lists
  knowsStandbys @15 :Bool;          # false: a tracker of an earlier release, which a standby refuses with notLeader
}
struct TrackerRegisterReply {
  epoch @0 :UInt64;
  heartbeatMs @1 :UInt32;
  forgetJobs @2 :List(Text);        # jobs whose local files may go
  standby @3 :Bool;                 # this master does not lead: it has noted the tracker, and ignored the lists
}

struct TrackerHeartbeatRequest {
  struct Update {
    attempt @0 :Job.AttemptId;
    state @1 :Job.AttemptState;
    progress @2 :Float32;
    message @3 :Text;
    output @4 :Job.TaskOutput;
    counters @5 :List(Job.Counter);
  }
  name @0 :Text;
  instance @1 :UInt64;
  sequence @2 :UInt64;              # of this report; the tracker repeats it until answered
  updates @3 :List(Update);         # sent at once when an attempt ends, else with the next heartbeat
  epoch @4 :UInt64;                 # the highest that the tracker has seen
  knowsStandbys @5 :Bool;
  diskProblem @6 :Text;             # the disks that have failed or are full
  hasNoDisk @7 :Bool;               # it can take no task
  lostMaps @8 :List(Job.AttemptId); # whose output was on a failed disk; repeated until answered
}
struct TrackerHeartbeatReply {
  epoch @0 :UInt64;
  register @1 :Bool;                # the JobTracker does not know this tracker: register again
  standby @2 :Bool;                 # this master does not lead, and has ignored the updates
  masters @3 :List(Text);           # from the leader of a group that has more than one member: the addresses of all
}

struct CanCommitRequest { attempt @0 :Job.AttemptId; }
struct CanCommitReply {
  granted @0 :Bool;                 # the first attempt of a task to ask wins; false: stop, another attempt has it
  epoch @1 :UInt64;                 # a TaskTracker that has seen a higher one asks again; 0: from an earlier release
}

struct MapEventsRequest {
  job @0 :Text;
  from @1 :UInt32;                  # index of the first event wanted
  waitMs @2 :UInt32;                # hold the reply until there is one
  reducer @3 :UInt32 = 0xffffffff;  # who asks, to be told what it reads; a map of a later stage knows
}
struct MapEventsReply {
  struct Event {
    map @0 :UInt32;
    attempt @1 :UInt32;
    host @2 :Text;
    shufflePort @3 :UInt16;
    lost @4 :Bool;                  # an earlier event for this map no longer holds
  }
  events @0 :List(Event);
  # What the reducer reads: holds for all events so far. When the last map is done its partition may have been cut (key_range.h).
  partition @1 :UInt32 = 0xffffffff;  # this: no such reducer, or none asked
  part @2 :UInt32;
  cuts @3 :List(Data);
  epoch @4 :UInt64;                   # a TaskTracker that has seen a higher one ignores the reply; 0: from an earlier release
}

struct FetchFailedRequest {
  reducer @0 :Job.AttemptId;
  map @1 :Job.AttemptId;
  message @2 :Text;
}
struct FetchFailedReply {}

struct GetJobRequest { id @0 :Text; }
struct GetJobReply { spec @0 :Job.JobSpec; submittedMs @1 :Int64; }
