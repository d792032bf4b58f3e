tusk_test(cluster_doctor_test SOURCES diagnose_test.cc DEPS tusk::cluster_doctor)
