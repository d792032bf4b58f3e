if(TUSK_HAS_DATABASES)
  tusk_library(ingest_databases_profile SOURCES profile.cc profile_tool.cc report.cc DEPS tusk::ingest_databases_export_text tusk::ingest_databases_tool)
endif()
