if(TUSK_HAS_TABLETS)
  tusk_test(tablets_store_test
    SOURCES change_log_test.cc committer_test.cc compaction_pacer_test.cc failed_reads_test.cc log_test.cc read_plan_test.cc reclaim_test.cc server_time_test.cc tablet_test.cc tuning_test.cc
    DEPS tusk::tablets_store tusk::tests_fake_file_system)
endif()
