tusk_library(dfs_webhdfs
  SOURCES
    attribute_operations.cc
    data_operations.cc
    error.cc
    file_json.cc
    gateway.cc
    metadata_operations.cc
    parameters.cc
    policy_operations.cc
    shown_names.cc
    snapshot_operations.cc
    token_operations.cc
  DEPS tusk::common_base tusk::common_config tusk::common_http tusk::common_web_login tusk::dfs_client tusk::dfs_protocol)
