tusk_library(sqlgateway_files
  SOURCES record_text.cc text_source.cc view.cc
  DEPS tusk::common_base tusk::common_seqfile tusk::common_text tusk::dfs_client)
