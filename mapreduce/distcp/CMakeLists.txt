
# `tusk` describes the command with this library, and hands over to tusk_distcp, which it looks for beside itself.
tusk_library(mapreduce_distcp_options SOURCES options.cc DEPS tusk::common_base tusk::common_cli)
tusk_library(mapreduce_distcp_stores
  SOURCES dfs_store.cc location.cc s3_store.cc s3_tree.cc webhdfs_client.cc webhdfs_login.cc webhdfs_replies.cc webhdfs_store.cc
  DEPS tusk::common_base tusk::common_http tusk::common_http_client tusk::common_json tusk::common_login tusk::common_rpc tusk::dfs_client tusk::dfs_protocol
       tusk::common_s3 tusk::mapreduce_client)
tusk_library(mapreduce_distcp
  SOURCES attributes.cc copy.cc deletion.cc digest.cc file_copy.cc filters.cc listing.cc plan.cc snapshot_diff.cc survey.cc
    temporary_names.cc verify.cc work.cc worker.cc
  DEPS tusk::common_base tusk::common_java_linear_regex tusk::common_storage tusk::dfs_protocol tusk::mapreduce_distcp_options tusk::mapreduce_distcp_stores)
tusk_library(mapreduce_distcp_job SOURCES key_relay.cc work_job.cc DEPS tusk::common_s3 tusk::mapreduce)
tusk_binary(tusk_distcp SOURCES job.cc main.cc DEPS tusk::mapreduce_distcp_job tusk::mapreduce_distcp)
