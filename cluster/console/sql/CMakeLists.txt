if(NOT TARGET tusk_sqlgateway_shell)
  tusk_library(console_sql SOURCES sql_absent.cc DEPS tusk::console_web)
  return()
endif()
tusk_library(console_sql_script SOURCES script.cc DEPS tusk::sqlgateway_hive tusk::sqlgateway_protocol tusk::sqlgateway_shell_text)
tusk_library(console_sql
  SOURCES catalog.cc connection.cc csv_spool.cc documents.cc editor_session.cc history.cc lineage.cc messages.cc script_run.cc script_runner.cc sql_routes.cc
          upload.cc user_store.cc
  DEPS tusk::common_config tusk::common_json tusk::common_postgres tusk::console_sql_script tusk::console_web tusk::dfs_client tusk::sqlgateway_files
       tusk::sqlgateway_shell tusk::sqlgateway_types)
