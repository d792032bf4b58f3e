tusk_test(cluster_haadmin_test SOURCES group_report_test.cc DEPS tusk::cluster_haadmin)
