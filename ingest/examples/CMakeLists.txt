if(TUSK_HAS_INGEST)
  tusk_binary(write_readings SHARED SOURCES write_readings.cc DEPS tusk::ingest_client)
endif()
