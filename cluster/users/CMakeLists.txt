tusk_library(cluster_users SOURCES owned_command.cc possessions.cc
  DEPS tusk::common_cli tusk::common_process tusk::common_security tusk::common_text tusk::mapreduce_client tusk::sqlgateway_remote tusk::workflow_client)
