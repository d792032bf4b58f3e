tusk_test(cluster_backup_test SOURCES lines_test.cc repository_test.cc seal_test.cc DEPS tusk::cluster_backup_repository)
