find_library(TUSK_RE2 re2 REQUIRED)

# The front end, which does no I/O.
tusk_library(workflow_oozie_files
  SOURCES actions.cc application.cc basic_functions.cc bundle.cc command_line.cc coordinator.cc counters.cc dataset.cc expression.cc
    fs_operation.cc graph.cc input_logic.cc job_id.cc oozie_flow.cc properties.cc repeated_hour.cc schema.cc sla.cc times.cc
    value.cc workflow_functions.cc xml.cc
  DEPS tusk::common_base tusk::common_java tusk::common_process tusk::common_text tusk::dfs_protocol tusk::sqlgateway_hive tusk::workflow_model tusk::workflow_schedule
    EXPAT::EXPAT ${TUSK_RE2})

tusk_library(workflow_oozie
  SOURCES fs_runner.cc job_report.cc load.cc oozie.cc
  DEPS tusk::common_cli tusk::common_storage tusk::dfs_client tusk::dfs_shell tusk::ingest_sqoop_check
    tusk::workflow_client tusk::workflow_oozie_files tusk::workflow_plan)
