tusk_library(cluster_backup_manifest SOURCES manifest.cc DEPS tusk::common_base tusk::common_storage)
tusk_library(cluster_backup
  SOURCES backup_command.cc backups_flags.cc parts.cc restore_command.cc restore_target.cc
  DEPS tusk::cluster_backup_manifest tusk::common_cli tusk::common_metadata tusk::coordination_command tusk::dfs_command
       tusk::mapreduce_command)
add_subdirectory(full)
