tusk_library(ingest_flags SOURCES ingest_flags.cc DEPS tusk::common_cli tusk::common_config)
if(TUSK_HAS_INGEST)
  tusk_library(ingest_command SOURCES ingest.cc ingest_load.cc
    DEPS tusk::common_cli tusk::ingest_client tusk::ingest_write_api tusk::ingest_load)
endif()
