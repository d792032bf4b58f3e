tusk_schema(master_schema master.capnp)
tusk_library(coordination_master
  SOURCES diagnosis.cc discovery.cc founding.cc handover.cc master_admin.cc master_group.cc master_machine.cc master_monitor.cc
          master_start.cc master_status.cc member_record.cc payload_pool.cc status_wire.cc
  DEPS tusk::common_base tusk::common_net tusk::common_observe tusk::common_rpc tusk::common_runtime tusk::common_storage
       tusk::coordination_group tusk::coordination_log tusk::coordination_raft tusk::master_schema)
