# What job binaries link, and what is installed.
tusk_library(mapreduce_client
  SOURCES hadoop_report.cc http_get.cc job_client.cc job_report.cc known_digest.cc sent_libraries.cc staging_layout.cc upload.cc
  DEPS tusk::common_cli tusk::common_config tusk::common_net tusk::common_rpc tusk::common_runtime tusk::common_storage tusk::common_trace tusk::dfs_client
       tusk::mapreduce_protocol tusk::common_http_client)
# What daemons ask before they show or change a job.
tusk_library(mapreduce_access SOURCES job_access.cc DEPS tusk::common_base tusk::common_config tusk::dfs_client)
# What starts a job binary.
tusk_library(mapreduce_setting_flags SOURCES setting_flags.cc DEPS tusk::common_config tusk::common_rpc tusk::common_runtime tusk::dfs_protocol)
# `tusk job`.
tusk_library(mapreduce_commands
  SOURCES commands.cc history_text.cc job_text.cc logs.cc mapred_words.cc past_jobs.cc run_binary.cc scheduler_commands.cc
  DEPS tusk::common_cli tusk::common_json tusk::common_net tusk::mapreduce_client tusk::mapreduce_history_files tusk::mapreduce_setting_flags
       tusk::common_process)
