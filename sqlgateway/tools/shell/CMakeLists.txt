# What needs neither a server nor a terminal.
tusk_library(sqlgateway_shell_text
  SOURCES command_words.cc completion.cc display_text.cc flags.cc hive_flags.cc hive_output.cc json_format.cc line_reader.cc load_flags.cc
          row_format.cc script_scanner.cc table_format.cc
  DEPS tusk::common_base tusk::common_cli tusk::common_text)
pkg_check_modules(libpq IMPORTED_TARGET libpq)
pkg_check_modules(libedit IMPORTED_TARGET libedit)
if(NOT libpq_FOUND OR NOT libedit_FOUND)
  message(STATUS "tusk sql is not built: it needs libpq-dev and libedit-dev")
  return()
endif()
tusk_library(sqlgateway_shell
  SOURCES backslash.cc command.cc connection.cc copy_files.cc describe.cc hive_command.cc hive_files.cc hive_import.cc hive_progress.cc hive_session.cc interactive.cc interrupt.cc line_editor.cc metastore_client.cc output.cc session.cc
          load_command.cc load_headings.cc statement_help.cc statement_progress.cc statement_runner.cc
  DEPS tusk::sqlgateway_protocol tusk::sqlgateway_hive tusk::sqlgateway_shell_text tusk::common_cli tusk::common_config tusk::common_postgres tusk::common_security PkgConfig::libpq PkgConfig::libedit tusk::common_process
       tusk::common_storage tusk::dfs_client tusk::common_login tusk::sqlgateway_files tusk::sqlgateway_metastore)
tusk_binary(tusk_sql SOURCES main.cc DEPS tusk::common_cli tusk::sqlgateway_shell)
