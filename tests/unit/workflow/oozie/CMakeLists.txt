tusk_test(workflow_oozie_test
  SOURCES bundle_test.cc coordinator_test.cc counters_test.cc input_logic_test.cc language_test.cc sla_test.cc workflow_test.cc
  DEPS tusk::workflow_core tusk::workflow_oozie_files)
