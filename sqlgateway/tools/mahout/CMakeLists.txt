tusk_library(sqlgateway_mahout SOURCES flags.cc preference_text.cc recommender.cc DEPS tusk::common_base tusk::common_java_numbers tusk::common_text tusk::sqlgateway_learning)
tusk_binary(tusk_mahout SOURCES files.cc main.cc
  DEPS tusk::common_cli tusk::common_config tusk::common_security tusk::common_storage tusk::dfs_client tusk::dfs_shell tusk::sqlgateway_mahout)
