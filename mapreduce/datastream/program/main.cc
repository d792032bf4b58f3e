#include "mapreduce/datastream/main.h"

#include "mapreduce/datastream/program/stream_program.h"
#include "mapreduce/datastream/program/submit.h"
#include "mapreduce/host/task_host.h"

namespace tusk::stream {

int Main(int argc, char** argv, Define define, mr::UsageText usage, const MoreSettings& more) {
  std::vector<std::string> arguments(argv + (argc > 0 ? 1 : 0), argv + argc);
  if (!arguments.empty() && arguments.front() == mr::kTaskHostFlag) {
    const StreamProgram program(std::move(define));
    return mr::RunTaskHost({{&program}, std::move(usage)}, std::move(arguments));
  }
  const std::string path = argc > 0 ? argv[0] : "stream";
  return RunStreamClient(define, usage, more, path.substr(path.rfind('/') + 1), std::move(arguments));
}

}  // namespace tusk::stream
