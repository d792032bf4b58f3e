tusk_library(tablets_bigtable
  SOURCES admin_service.cc call_gate.cc calls.cc change_feed.cc change_messages.cc chunk_writer.cc data_service.cc
    peer_service.cc snapshot_service.cc table_streams_service.cc
  DEPS tusk::common_grpc tusk::tablets_server)
