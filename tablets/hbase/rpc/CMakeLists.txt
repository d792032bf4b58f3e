tusk_proto(tablets_hbase_protocol hbase.proto)
# What needs no socket and no tablet.
tusk_library(tablets_hbase_rpc_model
  SOURCES cell_block.cc comparators.cc exceptions.cc filters.cc login.cc meta_table.cc mutations.cc query.cc refusal.cc regions.cc scan_reply.cc schema_attributes.cc schemas.cc session.cc
    waiting_scanners.cc
  DEPS tusk::common_login tusk::common_serve tusk::tablets_catalog tusk::tablets_hbase_model tusk::tablets_hbase_protocol)
tusk_library(tablets_hbase_rpc
  SOURCES cluster_calls.cc namespace_calls.cc port.cc row_calls.cc scan_calls.cc services.cc table_calls.cc znodes.cc
  DEPS tusk::common_grpc tusk::tablets_hbase_rpc_model tusk::tablets_server)
