if(TUSK_HAS_SQL)
  tusk_test(sqlgateway_worker_test SOURCES copy_text_test.cc settings_test.cc DEPS tusk::sqlgateway_worker)
endif()
