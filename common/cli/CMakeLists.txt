tusk_library(common_cli
  SOURCES command_line.cc command_tree.cc daemon.cc duration_flag.cc exit_code.cc finish_output.cc flags.cc help_formatter.cc interrupt.cc progress.cc service_manager.cc start_when_free.cc
    terminal_output.cc tree_json.cc
  DEPS tusk::common_base tusk::common_observe tusk::common_storage)
