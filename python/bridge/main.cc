// tusk_python: the stream program that runs the graph of a Python program. The Python package starts it.
#include <string>
#include <string_view>
#include <utility>

#include "python/bridge/in_memory.h"
#include "python/bridge/plan.h"
#include "sqlgateway/api/table_stream.h"

int main(int argc, char** argv) {
  if (argc > 1 && std::string_view(argv[1]) == "--in-memory") return tusk::python::RunInMemory({argv + 2, argv + argc});
  auto usage =
      tusk::stream::StreamUsage("Runs a stream that is written in Python. Start it with: python -m tusk.run [FLAG...] SCRIPT.py");
  usage.options = {{tusk::python::kProgramArgument, "the directory in which the Python package has packed the program"}};
  return tusk::sql::Main(argc, argv, tusk::python::DefineFromPlan, std::move(usage));
}
