if(TUSK_HAS_TABLETS)
  tusk_binary(mirror_table SOURCES mirror_table.cc DEPS tusk::tablets_streams)
endif()
