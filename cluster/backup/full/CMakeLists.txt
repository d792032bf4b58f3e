tusk_library(cluster_backup_repository
  SOURCES expiry.cc index.cc lines.cc listing.cc names.cc origin.cc plan.cc repository.cc reuse.cc seal.cc stored_extents.cc
  DEPS tusk::cluster_backup_manifest tusk::dfs_protocol OpenSSL::Crypto PkgConfig::zstd)
tusk_library(cluster_full_backup
  SOURCES command.cc create.cc cut.cc objects.cc restore.cc restore_files.cc restore_part.cc root_marks.cc side_folders.cc
          staged_tree.cc surroundings.cc survey.cc transfer.cc transfer_job.cc verify.cc
  DEPS tusk::cluster_backup tusk::cluster_backup_repository tusk::common_text tusk::coordination_client tusk::mapreduce_distcp
       tusk::mapreduce_distcp_job tusk::sqlgateway_file_names tusk::workflow_restore)
