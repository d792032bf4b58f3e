#include "common/cli/finish_output.h"
#include "sqlgateway/tools/shell/command.h"
#include "sqlgateway/tools/shell/hive_flags.h"
#include "sqlgateway/tools/shell/load_flags.h"

int main(int argc, char** argv) {
  namespace shell = tusk::sql::shell;
  using tusk::cli::FinishOutput;
  if (argc > 1 && argv[1] == std::string_view(shell::kHiveModeFlag))
    return FinishOutput("tusk hive", shell::RunHiveShell({argv + 2, argv + argc}));
  if (argc > 1 && argv[1] == std::string_view(shell::kLoadModeFlag)) return shell::RunLoad({argv + 2, argv + argc});
  return FinishOutput("tusk sql", shell::RunSql({argv + (argc > 0 ? 1 : 0), argv + argc}));
}
