if(TUSK_HAS_SQL)
  tusk_test(sqlgateway_worker_test SOURCES settings_test.cc statement_texts_test.cc DEPS tusk::sqlgateway_worker)
endif()
