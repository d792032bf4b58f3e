# The record of a job and what can be read from it: no clock, socket or disk.
tusk_library(mapreduce_history
  SOURCES diagnosis.cc difference.cc job_query.cc record.cc record_json.cc task_statistics.cc
  DEPS tusk::common_base tusk::common_json tusk::mapreduce_protocol)
tusk_library(mapreduce_history_files SOURCES history_files.cc DEPS tusk::dfs_client tusk::dfs_protocol tusk::mapreduce_history)
