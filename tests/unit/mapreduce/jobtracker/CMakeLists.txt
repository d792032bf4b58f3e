tusk_test(mapreduce_jobtracker_test
  SOURCES changed_output_test.cc check_output_test.cc engine_slots_test.cc engine_stages_test.cc engine_test.cc failover_test.cc fair_share_test.cc hot_partitions_test.cc job_page_test.cc job_record_test.cc laggard_test.cc large_jobs_test.cc named_files_test.cc preemption_test.cc progress_simulation_test.cc random_events_test.cc
          scheduler_test.cc sharing_test.cc speculation_test.cc staging_test.cc stream_section_test.cc
  DEPS tusk::mapreduce_jobtracker tusk::tests_fake_file_system)
