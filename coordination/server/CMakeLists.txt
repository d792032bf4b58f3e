tusk_schema(coordination_submit_schema backup.capnp submit.capnp)
# What answers one client, apart from sockets and the log.
tusk_library(coordination_protocol
  SOURCES client_pipeline.cc four_letter_words.cc reads.cc replies.cc requests.cc session_tracker.cc
  DEPS tusk::common_base tusk::coordination_tree OpenSSL::Crypto)
tusk_library(coordination_server
  SOURCES backup.cc change_feed.cc client_service.cc connection.cc coordinator.cc leader_forwarder.cc membership.cc native_queries.cc native_service.cc pages.cc reconfig.cc repair.cc server_stats.cc
          snapshot_file.cc digest_check.cc tree_machine.cc
  DEPS tusk::common_config tusk::common_http tusk::common_metadata tusk::common_net tusk::common_observe tusk::common_rpc tusk::common_runtime tusk::common_storage
       tusk::coordination_group tusk::coordination_native_schema tusk::coordination_protocol tusk::coordination_submit_schema tusk::coordination_tree)
