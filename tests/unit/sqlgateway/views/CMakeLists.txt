if(TUSK_HAS_SQL)
  tusk_test(sqlgateway_views_test SOURCES kafka_values_test.cc key_search_test.cc maintainer_test.cc view_leases_test.cc
    DEPS tusk::sqlgateway_views tusk::sqlgateway_worker tusk::tests_fake_file_system)
endif()
