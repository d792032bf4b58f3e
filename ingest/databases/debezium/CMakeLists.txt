tusk_library(ingest_databases_debezium_events SOURCES event.cc event_stream.cc field_text.cc field_type.cc
  DEPS tusk::common_json tusk::common_text tusk::ingest_databases_address tusk::ingest_databases_change_source OpenSSL::Crypto)
if(TUSK_HAS_DATABASES)
  tusk_library(ingest_databases_debezium SOURCES debezium_source.cc
    DEPS tusk::ingest_databases_debezium_events tusk::ingest_databases_flags tusk::mapreduce_datastream_kafka)
endif()
