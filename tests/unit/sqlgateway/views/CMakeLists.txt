if(TUSK_HAS_SQL)
  tusk_test(sqlgateway_views_test SOURCES maintainer_test.cc
    DEPS tusk::sqlgateway_views tusk::sqlgateway_worker tusk::tests_fake_file_system)
endif()
