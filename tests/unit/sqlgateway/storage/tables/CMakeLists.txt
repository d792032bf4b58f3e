tusk_test(sqlgateway_tables_test
  SOURCES
    action_test.cc
    checks_test.cc
    commit_test.cc
    compact_test.cc
    conflict_test.cc
    deletion_vector_test.cc
    file_stats_test.cc
    partition_text_test.cc
    protocol_rules_test.cc
    read_plan_test.cc
    table_log_test.cc
    vacuum_test.cc
    writers_test.cc
  DEPS tusk::sqlgateway_tables tusk::tests_fake_file_system)
tusk_binary(table_exchange SOURCES table_exchange.cc DEPS tusk::sqlgateway_tables tusk::tests_fake_file_system)
