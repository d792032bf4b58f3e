#include "python/bridge/in_memory.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cinttypes>
#include <cstdio>
#include <cstdlib>
#include <optional>
#include <thread>

#include "common/base/clock.h"
#include "common/base/errno_code.h"
#include "common/base/try.h"
#include "common/cli/exit_code.h"
#include "mapreduce/datastream/checkpoint/dfs_stream_files.h"
#include "mapreduce/datastream/runtime/local_group.h"
#include "mapreduce/submit/client_config.h"
#include "python/bridge/plan.h"
#include "sqlgateway/api/table_stream.h"

namespace tusk::python {
namespace {

constexpr char kProgramName[] = "tusk_python";
constexpr std::chrono::milliseconds kLongestBatch{100}, kWaitForRecords{5};

Status WriteRecords(int descriptor, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t count = ::write(descriptor, bytes.data(), bytes.size());
    if (count < 0 && errno != EINTR) return FromErrno(errno, "cannot write the stream's records");
    if (count > 0) bytes.remove_prefix(static_cast<size_t>(count));
  }
  return OkStatus();
}

Status RunBatchesInMemory(const mr::Context& context, const std::shared_ptr<dfs::FileSystem>& file_system) {
  TUSK_ASSIGN(const int64_t tasks, context.GetInteger("parallelism", 1));
  TUSK_ASSIGN(const int64_t collect, context.GetInteger("collect-descriptor", STDOUT_FILENO));
  stream::DfsStreamFiles unused(file_system);
  const auto count = static_cast<uint32_t>(std::clamp<int64_t>(tasks, 1, stream::kKeyGroups));
  TUSK_ASSIGN(const auto group, stream::LocalGroup::Make(DefineFromPlan, count, context, &unused, file_system));
  uint64_t dropped = 0;
  bool has_ended = false;
  for (stream::Batch batch; !has_ended;) {
    ++batch.number;
    batch.clock = std::max(batch.clock, Clock::System().WallMillis());
    TUSK_ASSIGN(stream::GroupResult result, group->Run(batch, {.until = std::chrono::steady_clock::now() + kLongestBatch}));
    for (const stream::OutputPart& part : stream::JoinOutputs(&result.results)) {
      if (part.node == stream::kDroppedLateRecordsCounter) dropped += part.records;
      const auto output = std::ranges::find(group->outputs(), part.node, &stream::OutputOf::node);
      if (output == group->outputs().end()) continue;
      TUSK_TRY(WriteRecords(output->spec.kind == "collect" ? static_cast<int>(collect) : STDOUT_FILENO, part.bytes));
    }
    has_ended = result.ended;
    if (result.records == 0 && !has_ended) std::this_thread::sleep_for(kWaitForRecords);
  }
  if (dropped > 0) std::fprintf(stderr, "warning: %" PRIu64 " late records were dropped; see side_output_late_data\n", dropped);
  return OkStatus();
}

}  // namespace

int RunInMemory(const std::vector<std::string>& words) {
  std::vector<std::pair<std::string, std::string>> arguments;
  for (const std::string& word : words) {
    const size_t equals = word.find('=');
    if (!word.starts_with("--") || equals == word.npos) return cli::Fail(kProgramName, InvalidArgument("cannot read " + word));
    arguments.emplace_back(word.substr(2, equals - 2), word.substr(equals + 1));
  }
  std::optional<config::Config> config;
  const stream::MoreSettings settings = sql::StreamSettings();
  if (mr::Context({}, arguments).Find("reads-dfs")) {
    const char* const file = std::getenv("TUSK_CONF");
    config = mr::LoadClientConfig(kProgramName, file == nullptr ? "" : file, {}, settings.known);
    if (!config) return cli::kExitUsage;
    std::ranges::move(settings.arguments(*config), std::back_inserter(arguments));
  }
  const mr::Context context({}, arguments);
  const auto run = [&]() -> Status {
    if (!config) return RunBatchesInMemory(context, nullptr);
    TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(*config));
    TUSK_ASSIGN(const auto files, dfs::FileSystem::Connect(options));
    return RunBatchesInMemory(context, files);
  };
  const Status status = run();
  return status.ok() ? cli::kExitOk : cli::Fail(kProgramName, status);
}

}  // namespace tusk::python
