# tusk_python runs the graph of a Python program. It has the table connectors, and so needs the SQL engine.
tusk_library(python_message SOURCES message.cc DEPS tusk::common_base)
if(TUSK_HAS_SQL)
  tusk_binary(tusk_python SHARED
    SOURCES connectors.cc in_memory.cc main.cc plan.cc stage_node.cc stage_state.cc worker_process.cc
    DEPS tusk::python_message tusk::common_json tusk::common_process tusk::mapreduce_datastream tusk::sqlgateway_api)
  set_target_properties(tusk_python PROPERTIES INSTALL_RPATH "$ORIGIN/../lib/tusk")
endif()
