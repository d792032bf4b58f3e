if(TARGET tusk_ingest_databases_changes)
  tusk_test(ingest_capture_test SOURCES change_files_test.cc net_changes_test.cc subscription_state_test.cc
    DEPS tusk::ingest_databases_changes tusk::tests_fake_file_system)
endif()
