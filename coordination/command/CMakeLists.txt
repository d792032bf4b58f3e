tusk_library(coordination_command
  SOURCES backup_command.cc coord_command.cc coordinator_command.cc guarded_command.cc lock_command.cc log_command.cc member_command.cc
  DEPS tusk::coordination_client tusk::coordination_server tusk::common_cli tusk::common_observe tusk::common_process)
