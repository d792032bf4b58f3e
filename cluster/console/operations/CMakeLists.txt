if(TUSK_HAS_TABLETS)
  set(row_sources row_browser.cc row_routes.cc)
  set(row_libraries tusk::tablets_client)
else()
  set(row_sources rows_absent.cc)
endif()
tusk_library(console_operations
  SOURCES action_routes.cc json_route.cc stream_lineage.cc user_channel.cc znode_browser.cc znode_routes.cc ${row_sources}
  DEPS tusk::common_config tusk::common_rpc tusk::common_runtime tusk::common_json tusk::console_daemons tusk::dfs_client tusk::coordination_client tusk::mapreduce_protocol
       tusk::workflow_protocol ${row_libraries})
