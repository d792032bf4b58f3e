tusk_binary(unruly_job SOURCES unruly_job.cc DEPS tusk::mapreduce)
tusk_binary(wait_job SOURCES wait_job.cc DEPS tusk::mapreduce)
tusk_test(mapreduce_sandbox_test SOURCES sandbox_test.cc DEPS tusk::mapreduce_tasktracker LABELS integration)
tusk_test(mapreduce_integration_test
  SOURCES examples_test.cc failover_test.cc history_test.cc hot_partition_test.cc jobs_test.cc outputs_test.cc same_bytes_test.cc stages_test.cc streaming_job_test.cc unruly_jobs_test.cc
          watch_test.cc
  DEPS tusk::mapreduce_commands tusk::mapreduce_jobtracker tusk::mapreduce_task tusk::mapreduce_tasktracker tusk::tests_mini_cluster
  LABELS integration TIMEOUT 600)
target_compile_definitions(mapreduce_integration_test PRIVATE TUSK_BIN="$<TARGET_FILE_DIR:wordcount>"
  TUSK_WORDCOUNT="$<TARGET_FILE:wordcount>" TUSK_UNRULY_JOB="$<TARGET_FILE:unruly_job>"
  TUSK_TERASORT="$<TARGET_FILE:terasort>" TUSK_SECONDARY_SORT="$<TARGET_FILE:secondary_sort>"
  TUSK_JOIN="$<TARGET_FILE:join>" TUSK_STREAMING="$<TARGET_FILE:tusk_streaming>" TUSK_WAIT_JOB="$<TARGET_FILE:wait_job>")
add_dependencies(mapreduce_integration_test grep wordcount unruly_job terasort secondary_sort join tusk_streaming
  kmeans pagerank pi wait_job)
