tusk_library(workflow_core SOURCES advance.cc explain.cc invariants.cc records.cc scheduler.cc step_rules.cc DEPS tusk::common_base tusk::workflow_model)
