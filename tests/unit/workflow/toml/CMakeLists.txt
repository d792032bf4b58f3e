tusk_test(workflow_toml_test SOURCES cron_test.cc lineage_test.cc repeated_hour_test.cc toml_flow_test.cc DEPS tusk::workflow_plan tusk::workflow_toml)
