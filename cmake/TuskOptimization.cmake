# Code that runs once for a command or a statement, or waits for people, disks and peers, is compiled at -O1, which takes about two thirds
# of the time of -O2. Whatever touches each record, row or block keeps -O2. The expressions match the names of batches (TuskBatches).
set(tusk_cold_batches
  "^tusk_bundle_(commands|trackers)_"
  "^tusk_common_(cli|http|process)_"
  "^tusk_(cluster|console|workflow|tests)_"
  "_(command|flags|options|plan|shell|shell_text)_batch_"
  "_batch_sqlgateway_(language_(analyzer|dialect|functions)|execution_models|storage_catalog|views)_"
  "_batch_sqlgateway_server_worker_(hive|operations|system)_"
  "^tusk_sqlgateway_(hive|mahout|pig_(compiler|parser)|remote)_"
  "^tusk_ingest_databases_(profile|tool)_"
  "^tusk_tablets_catalog_"
  "(_fuzz|chaos|_differential|_crash_matrix)_batch_")

function(tusk_optimize_cold_batches_less target)
  foreach(source ${ARGN})
    cmake_path(GET source FILENAME name)
    foreach(expression ${tusk_cold_batches})
      if(name MATCHES "${expression}")
        set_source_files_properties(${source} TARGET_DIRECTORY ${target} PROPERTIES COMPILE_OPTIONS $<$<CONFIG:Release>:-O1>)
      endif()
    endforeach()
  endforeach()
endfunction()
