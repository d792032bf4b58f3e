tusk_library(cluster_backup_repository
  SOURCES expiry.cc index.cc listing.cc plan.cc repository.cc
  DEPS tusk::cluster_backup_manifest tusk::dfs_protocol)
tusk_library(cluster_full_backup
  SOURCES command.cc create.cc cut.cc objects.cc restore.cc restore_files.cc survey.cc transfer.cc transfer_job.cc
  DEPS tusk::cluster_backup tusk::cluster_backup_repository tusk::common_text tusk::coordination_client tusk::mapreduce_distcp
       tusk::mapreduce_distcp_job tusk::sqlgateway_file_names tusk::workflow_restore)
