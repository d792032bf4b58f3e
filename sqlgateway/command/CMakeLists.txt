tusk_library(sqlgateway_ingest_flags SOURCES ingest_flags.cc DEPS tusk::common_cli tusk::common_config)
if(TUSK_HAS_INGEST)
  tusk_library(sqlgateway_ingest_command SOURCES ingest.cc ingest_load.cc
    DEPS tusk::common_cli tusk::sqlgateway_client tusk::sqlgateway_ingest tusk::sqlgateway_load)
endif()
