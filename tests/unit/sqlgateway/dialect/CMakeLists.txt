if(NOT TUSK_HAS_PG_QUERY)
  return()
endif()
tusk_test(sqlgateway_dialect_test
  SOURCES limits_test.cc parse_test.cc references_test.cc scanner_test.cc statements_test.cc unsupported_test.cc
  DEPS tusk::sqlgateway_dialect)
