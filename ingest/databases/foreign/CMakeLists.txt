if(TUSK_HAS_DATABASES)
  # The SQL worker looks for it beside itself.
  tusk_binary(tusk_sqlforeign SOURCES conditions.cc login.cc main.cc reading.cc writing.cc
    DEPS tusk::common_config tusk::ingest_databases_drivers tusk::ingest_databases_writing tusk::sqlgateway_foreign_requests)
  add_dependencies(sql_programs tusk_sqlforeign)
endif()
