tusk_library(workflow_toml
  SOURCES query_slots.cc quoting.cc read_flow.cc repeated_hour.cc shell_slots.cc template.cc toml_definition.cc toml_value.cc
  DEPS tusk::common_base tusk::common_text tusk::dfs_protocol tusk::workflow_model)
