# tests/system/coordination/differential runs it beside Debian's ZooKeeper.
tusk_binary(zookeeper_differential SOURCES zookeeper_differential.cc DEPS tusk::common_cli tusk::coordination_client)
