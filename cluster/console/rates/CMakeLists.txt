tusk_library(console_rates SOURCES rate_history.cc readings.cc sampler.cc
  DEPS tusk::console_daemons tusk::common_config tusk::common_json tusk::dfs_client tusk::mapreduce_access tusk::sqlgateway_view_discovery)
