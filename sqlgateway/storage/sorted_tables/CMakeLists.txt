if(TUSK_HAS_SQL AND TUSK_HAS_TABLETS)
  tusk_library(sqlgateway_row_text SOURCES row_text.cc DEPS tusk::sqlgateway_sorted_table tusk::tablets_client)
  # The SQL worker looks for it beside itself.
  tusk_binary(tusk_sqltablets SHARED SOURCES main.cc DEPS tusk::sqlgateway_row_text)
  target_link_options(tusk_sqltablets PRIVATE -Wl,--as-needed)
  add_dependencies(sql_programs tusk_sqltablets)
endif()
