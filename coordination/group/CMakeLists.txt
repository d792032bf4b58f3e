tusk_schema(group_schema group.capnp members.capnp)
tusk_library(coordination_group
  SOURCES group.cc group_start.cc machine.cc member_changes.cc members.cc membership_manager.cc replica_log.cc rpc_transport.cc snapshot_receiver.cc
  DEPS tusk::common_base tusk::common_net tusk::common_rpc tusk::common_runtime tusk::common_storage tusk::coordination_log
       tusk::coordination_raft tusk::group_schema OpenSSL::Crypto)
