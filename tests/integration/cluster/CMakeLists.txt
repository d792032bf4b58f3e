tusk_test(cluster_integration_test
  SOURCES bad_input_test.cc both_bodies_test.cc broken_off_test.cc doctor_test.cc flush_test.cc idle_client_test.cc launcher_test.cc read_hedging_test.cc secured_cluster_test.cc wordcount_truth_test.cc
          write_hang_test.cc
  DEPS tusk::cluster_net tusk::tests_process_cluster LABELS integration TIMEOUT 600)
add_dependencies(cluster_integration_test tusk log_alerts log_events wordcount grep teragen terasort teravalidate)
