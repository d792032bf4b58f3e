tusk_library(sqlgateway_rowlog
  SOURCES dead_letters.cc record.cc segment.cc visible_rows.cc
  DEPS tusk::common_base tusk::dfs_client tusk::sqlgateway_tables)
