tusk_library(sqlgateway_files
  SOURCES encoding.cc record_text.cc sheet.cc sheet_row.cc sheet_values.cc text_source.cc view.cc
  DEPS tusk::common_base tusk::common_seqfile tusk::dfs_client)
