@0xa7e41c93d5f08b62;
# What masters, and the operator's commands, ask a master about its group. The methods are in master_methods.h.
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("tusk::coordination::wire");

struct MasterStatusRequest {}
struct MasterStatusReply {      # master_status.h explains the fields
  group @0 :Text;
  groupId @1 :UInt64;           # 0: it is still looking for its group
  formerGroupId @2 :UInt64;
  id @3 :UInt64;
  address @4 :Text;
  version @5 :Text;
  role @6 :UInt8;
  term @7 :UInt64;
  leader @8 :Text;
  lastIndex @9 :UInt64;
  lastTerm @10 :UInt64;
  commitIndex @11 :UInt64;
  appliedIndex @12 :UInt64;
  changeReason @13 :Text;
  changeTimeMs @14 :Int64;
  wallTimeMs @15 :Int64;
  problems @16 :List(Text);
  members @17 :List(MasterMemberStatus);
  # For a master that looks for its group; founding.h explains these.
  clusterId @18 :UInt64;
  addresses @19 :Text;
  hasState @20 :Bool;
  lostState @21 :Text;
  founders @22 :Data;           # docs/developing/formats/raft.md
}
struct MasterMemberStatus {
  id @0 :UInt64;
  address @1 :Text;
  httpAddress @2 :Text;
  votes @3 :Bool;
  leads @4 :Bool;
  answers @5 :Bool;
  lagEntries @6 :UInt64;
}

struct HandOverRequest {        # notLeader: ask the leader.
  to @0 :Text;                  # empty: the most current standby
}
struct HandOverReply {
  leader @0 :Text;
}

struct OfferLeadRequest {       # From the leader, before it hands over. failedPrecondition: this master is not fit to lead.
  groupId @0 :UInt64;
  term @1 :UInt64;
  reason @2 :Text;
  commitIndex @3 :UInt64;
  evenIfUnfit @4 :Bool;         # the leader is about to stop
}
struct OfferLeadReply {}

struct ForceRecoveryRequest {}
struct ForceRecoveryReply {}
