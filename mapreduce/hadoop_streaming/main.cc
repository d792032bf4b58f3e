// The job binary of `tusk job streaming`: client, task host and task, as every job binary.
#include <cstdio>
#include <cstdlib>

#include "common/base/try.h"
#include "common/cli/exit_code.h"
#include "common/config/usual_file.h"
#include "common/observe/settings.h"
#include "common/security/use_security.h"
#include "dfs/protocol/nameservice.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/hadoop_streaming/send_files.h"
#include "mapreduce/hadoop_streaming/streaming_command.h"
#include "mapreduce/hadoop_streaming/streaming_program.h"
#include "mapreduce/host/task_host.h"
#include "mapreduce/protocol/settings.h"
#include "mapreduce/submit/client_role.h"
#include "mapreduce/submit/replay.h"

namespace tusk::mr {
namespace {

constexpr char kStreamingName[] = "tusk job streaming";

Result<std::shared_ptr<dfs::FileSystem>> Connect(const StreamingCommand& command, std::string* staging) {
  config::Config::Sources sources;
  sources.file = config::UsualFile();
  for (size_t i = 0; i + 1 < command.client.size(); ++i) {
    const std::string& value = command.client[i + 1];
    if (command.client[i] == "--conf") sources.file = value;
    if (command.client[i] != "--set") continue;
    const size_t equals = value.find('=');
    if (equals == std::string::npos) return InvalidArgument("--set wants section.key=value, not " + value);
    sources.flags.emplace_back(value.substr(0, equals), value.substr(equals + 1));
  }
  sources.allow_unknown_sections = true;
  TUSK_TRY(dfs::ResolveOwnName(&sources));
  TUSK_ASSIGN(const auto config, security::LoadAndUse({dfs::kDfsSettings, kMapReduceSettings, observe::kLogSettings}, sources));
  TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(config));
  *staging = config.Get(kStagingDir);
  return dfs::FileSystem::Connect(options);
}

Status Send(StreamingCommand* command) {
  std::string staging;
  TUSK_ASSIGN(const auto fs, Connect(*command, &staging));
  return SendFiles(*fs, staging, command);
}

int RunStreaming(const std::vector<std::string>& arguments) {
  auto command = ParseStreamingCommand(arguments);
  if (!command.ok()) {
    cli::Fail(kStreamingName, command.status());
    return cli::kExitUsage;
  }
  if (command->help) {
    std::printf("%s", kStreamingHelp);
    return cli::kExitOk;
  }
  for (const std::string& name : command->ignored_properties) {
    std::fprintf(stderr, "%s: warning: the property %s has no effect in Tusk\n", kStreamingName, name.c_str());
  }
  if (!command->files.empty()) {
    if (const Status sent = Send(&*command); !sent.ok()) return cli::Fail(kStreamingName, sent);
  }
  const StreamingProgram program(command->traits);
  MainParts parts;
  parts.stages = {&program};
  if (command->inputs.size() > 1) parts.usage.NameInputs(command->inputs.size());
  // What Hadoop's flags say reaches the tasks as the job's own options.
  for (const auto& [name, value] : command->options)
    parts.usage.options.push_back({.name = name, .help = "", .otherwise = value});
  std::vector<std::string> words = command->client;
  words.insert(words.end(), command->inputs.begin(), command->inputs.end());
  words.push_back(command->output);
  return RunClient(parts, kStreamingName, std::move(words));
}

}  // namespace
}  // namespace tusk::mr

int main(int argc, char** argv) {
  using namespace tusk::mr;  // NOLINT(google-build-using-namespace)
  std::vector<std::string> arguments(argv + (argc > 0 ? 1 : 0), argv + argc);
  const StreamingProgram program;
  MainParts parts;
  parts.stages = {&program};
  if (!arguments.empty() && arguments.front() == kTaskHostFlag) return RunTaskHost(parts, std::move(arguments));
  if (IsReplay(arguments)) return RunReplay(parts, kStreamingName, std::move(arguments));
  return RunStreaming(arguments);
}
