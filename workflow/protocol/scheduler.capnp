@0xb1911079aea823d3;
# The scheduler's methods, whose numbers are in methods.h, and what a step's task reports. Times are in seconds since 1970.
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("tusk::flow::wire");

struct Property { name @0 :Data; value @1 :Data; }
struct Span { beginS @0 :Int64; endS @1 :Int64; }

struct AddRequest {
  user @0 :Text;
  format @1 :Text;
  main @2 :Text;
  files @3 :List(Property);
  properties @4 :List(Property);
  name @5 :Text;
  replace @6 :Bool;
  paused @7 :Bool;
  temporary @8 :Bool;
  withoutSchedule @9 :Bool;
  startsRun @10 :Bool;
  runAtS @11 :Int64;
}
struct AddReply { name @0 :Text; }

struct ChangeRequest {
  enum Kind { remove @0; pause @1; resume @2; killSchedule @3; kill @4; startRun @5; backfill @6; rerun @7; give @8; }
  flow @0 :Text;
  kind @1 :Kind;
  span @2 :Span;                  # of one run: its time is beginS
  properties @3 :List(Property);
  again @4 :Bool;                 # backfill
  failedStepsOnly @5 :Bool;       # rerun
  keep @6 :List(Text);            # rerun
  keepsInputs @7 :Bool;           # rerun
  owner @8 :Text;                 # give, which is for administrators
}
struct ChangeReply { timesS @0 :List(Int64); }

struct Summary {                  # client/client.h explains the fields
  name @0 :Text;
  owner @1 :Text;
  format @2 :Text;
  title @3 :Text;
  schedule @4 :Text;
  zone @5 :Text;
  paused @6 :Bool;
  scheduleKilled @7 :Bool;
  temporary @8 :Bool;
  readable @9 :Bool;
  addedMs @10 :Int64;
  hasNextRun @11 :Bool;
  nextRunS @12 :Int64;
  runs @13 :List(UInt64);
  lastRun @14 :LastRun;
  struct LastRun {
    timeS @0 :Int64;
    number @1 :UInt64;
    state @2 :UInt8;
    createdMs @3 :Int64;
    startedMs @4 :Int64;
    endedMs @5 :Int64;
  }
}

struct ListRequest {}
struct ListReply { flows @0 :List(Summary); }

struct StatusRequest { flow @0 :Text; span @1 :Span; withSources @2 :Bool; }
struct StatusReply {
  summary @0 :Summary;
  state @1 :Data;                 # a snapshot of a state that has only this flow: docs/developing/formats/workflows.md
  directory @2 :Text;
}

struct WhyRequest { flow @0 :Text; hasTime @1 :Bool; timeS @2 :Int64; }
struct WhyReply { text @0 :Text; }

struct ChangedInputsRequest { flow @0 :Text; timeS @1 :Int64; }
struct ChangedInputsReply {
  struct Input { name @0 :Text; isTable @1 :Bool; version @2 :Text; }
  inputs @0 :List(Input);
}

struct StepOutcome {              # the output of a step's job
  succeeded @0 :Bool;
  message @1 :Text;
  errorCode @2 :Text;
  outputs @3 :List(Property);
  mayRetry @4 :Bool;
}

struct ExportRequest { withFlows @0 :Bool; }  # administrators only
struct ExportReply {
  clusterId @0 :UInt64;
  lastId @1 :UInt64;              # it rises with each attempt of a step
  state @2 :Data;                 # a snapshot: docs/developing/formats/workflows.md
}
