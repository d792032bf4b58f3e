if(TARGET tusk_ingest_databases_changes)
  tusk_test(ingest_capture_test SOURCES batch_test.cc change_files_test.cc enum_types_test.cc net_changes_test.cc subscription_state_test.cc
    DEPS tusk::ingest_databases_changes tusk::ingest_databases_follower tusk::tests_fake_file_system)
endif()
