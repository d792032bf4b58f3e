#include <string_view>

#include "cluster/cli/hadoop_commands.h"
#include "cluster/cli/hadoop_program.h"
#include "cluster/cli/tusk.h"

int main(int argc, char** argv) {
  using namespace tusk::cluster;  // NOLINT(google-build-using-namespace)
  std::string_view program = argc > 0 ? argv[0] : "tusk";
  program.remove_prefix(program.rfind('/') + 1);
  const std::vector<std::string> arguments(argv + (argc > 0 ? 1 : 0), argv + argc);
  return IsHadoopName(program) ? RunHadoop(program, arguments) : RunTusk(arguments);
}
