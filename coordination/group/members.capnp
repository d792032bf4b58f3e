@0xe2c95a17f08b3d64;
# Coordinators, or masters, about who belongs to their group. Numbers of the methods: member_methods.h.
using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("tusk::coordination::wire");

struct GreetRequest {          # Repeatable. The caller says who it is; a leader takes note.
  cluster @0 :UInt64;          # 0: it belongs to no group yet
  member @1 :UInt64;           # 0: not a coordinator
  address @2 :Text;
  clientAddress @3 :Text;
  secret @4 :Text;             # coordination.secret
  logIsEmpty @5 :Bool;         # so it has never been a member
}
struct GreetReply {            # The same of who answers, and
  cluster @0 :UInt64;
  member @1 :UInt64;
  clientAddress @2 :Text;
  members @3 :Text;            # its setting coordination.members
  leads @4 :Bool;
  isMember @5 :Bool;           # the caller, as far as is known here
  acknowledged @6 :UInt64;     # leader: the caller has said that it has the log's committed entries up to here
  leader @7 :Text;             # coordination.address of who leads, as far as is known here
}

struct ChangeMembersRequest {  # Repeatable. notLeader: ask another one. Nothing in it: only tells who there is.
  cluster @0 :UInt64;          # 0: whatever group it is
  joining @1 :List(Text);      # address;;number: the address of a coordinator that runs, and the number that it shall have, if it is free
  leaving @2 :List(Text);      # address, number or id
  version @3 :Int64 = -1;      # aborted: the configuration is another one by now; -1: whatever it is
  secret @4 :Text;             # of who changes something and does not know the cluster
}
struct ChangeMembersReply {
  index @0 :UInt64;            # of the last change's entry in the log
  members @1 :List(Member);
}
struct Member {
  id @0 :UInt64;
  number @1 :UInt64;
  address @2 :Text;
  clientAddress @3 :Text;
  votes @4 :Bool;              # else it has not caught up yet
  leads @5 :Bool;
  answers @6 :Bool;
}
