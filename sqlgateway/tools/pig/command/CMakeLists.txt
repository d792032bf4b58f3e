if(NOT TUSK_HAS_SQL)
  return()
endif()
tusk_binary(tusk_pig SHARED
  SOURCES flags.cc local_host.cc main.cc properties.cc session.cc verbs.cc
  DEPS tusk::common_cli tusk::common_process tusk::dfs_shell tusk::mapreduce tusk::sqlgateway_pig_compiler tusk::sqlgateway_pig_parser
       tusk::sqlgateway_pig_runtime)
set_target_properties(tusk_pig PROPERTIES INSTALL_RPATH "$ORIGIN/../lib/tusk")
add_dependencies(tusk_pig tusk_pig_batch)
