if(TUSK_HAS_INGEST)
  tusk_proto(ingest_protocol rpc_status.proto storage_write.proto)
endif()
