tusk_test(cluster_backup_test SOURCES repository_test.cc DEPS tusk::cluster_backup_repository)
