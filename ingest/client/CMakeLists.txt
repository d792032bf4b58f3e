# What needs no gRPC, and so is in `tusk`, too.
tusk_library(ingest_client_core
  SOURCES backoff.cc ingest_client.cc ingest_options.cc outbox.cc stream_writer.cc
  DEPS tusk::common_base tusk::common_config tusk::common_net tusk::common_rpc tusk::common_security tusk::common_text)
if(TUSK_HAS_INGEST)
  tusk_library(ingest_client
    SOURCES grpc_messages.cc grpc_service.cc
    DEPS tusk::common_storage tusk::ingest_client_core tusk::ingest_protocol)
endif()
