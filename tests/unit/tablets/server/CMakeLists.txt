if(TUSK_HAS_TABLETS)
  tusk_test(tablets_server_test SOURCES catalog_revision_test.cc server_status_test.cc DEPS tusk::tablets_server tusk::tests_fake_file_system)
endif()
