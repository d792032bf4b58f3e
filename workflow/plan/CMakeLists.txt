tusk_library(workflow_plan SOURCES flow_lineage.cc plan.cc planned_run.cc script_lineage.cc
  DEPS tusk::common_base tusk::common_text tusk::mapreduce_filter_process tusk::workflow_model)
