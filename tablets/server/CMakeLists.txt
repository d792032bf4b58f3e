tusk_library(tablets_server
  SOURCES call_metrics.cc catalog_revision.cc change_reader.cc collector.cc loop_router.cc maintenance.cc open_tablets.cc opener.cc owner_quotas.cc peers.cc private_storage.cc router.cc router_load.cc server_status.cc
    snapshot_leases.cc snapshot_participant.cc snapshot_reader.cc snapshot_taker.cc table_admin.cc tablet_server.cc
  DEPS tusk::common_config tusk::common_net tusk::common_observe tusk::common_rpc tusk::common_serve tusk::tablets_catalog tusk::tablets_channel tusk::tablets_store)
