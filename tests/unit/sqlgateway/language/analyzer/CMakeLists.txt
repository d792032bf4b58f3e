if(NOT TUSK_HAS_SQL)
  return()
endif()
tusk_test(sqlgateway_analyzer_test SOURCES analyzer_test.cc DEPS tusk::sqlgateway_analyzer)
