tusk_test(job_simulation_test LABELS simulation
  SOURCES job_simulation_test.cc simulated_job.cc
  DEPS tusk::mapreduce_jobtracker tusk::mapreduce_task tusk::tests_fake_file_system)
# A library is optimized, and a test program is not.
tusk_library(tests_scheduler_scenarios SOURCES scheduler_scenarios.cc simulated_cluster.cc DEPS tusk::mapreduce_jobtracker_engine)
tusk_test(scheduler_simulation_test LABELS simulation SOURCES scheduler_simulation_test.cc DEPS tusk::tests_scheduler_scenarios)
