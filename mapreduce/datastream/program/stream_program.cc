#include "mapreduce/datastream/program/stream_program.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/net/socket.h"
#include "mapreduce/datastream/checkpoint/dfs_stream_files.h"
#include "mapreduce/datastream/connectors/sinks.h"
#include "mapreduce/datastream/distributed/worker.h"
#include "mapreduce/datastream/program/serve.h"
#include "mapreduce/datastream/status/stop_signal.h"
#include "mapreduce/datastream/status/stream_folder.h"
#include "mapreduce/hadoop_streaming/task_setup.h"
#include "mapreduce/protocol/ids.h"

namespace tusk::stream {
namespace {

constexpr std::chrono::seconds kNameNodePatience{10};

// The address by which other machines of the cluster reach this one: that of its way to a NameNode.
Result<std::string> OwnHost(const dfs::FileSystem& files) {
  const std::vector<net::Endpoint> namenodes = files.NameNodes();
  Status failure = Unavailable("the address of the NameNode of " + files.Uri() + " is not known");
  // A machine that is down must not delay a start while another NameNode answers, so each gets a short try first.
  for (const std::chrono::seconds patience : {std::chrono::seconds(1), kNameNodePatience}) {
    for (const net::Endpoint& namenode : namenodes) {
      const auto socket = net::Socket::Connect(namenode, patience, {.foreign = true});
      if (socket.ok()) return socket->LocalAddress();
      failure = socket.status();
    }
  }
  return failure;
}

}  // namespace

Status TakeStateOptions(const mr::Context& arguments, ServeOptions* options) {
  TUSK_ASSIGN(const int64_t attempts, arguments.GetInteger(kAttemptsArgument, static_cast<int64_t>(options->attempts)));
  TUSK_ASSIGN(const int64_t skip, arguments.GetInteger(kSkipArgument, 0));
  options->attempts = static_cast<uint64_t>(std::max<int64_t>(1, attempts));
  options->skip_bad_records = static_cast<uint64_t>(std::max<int64_t>(0, skip));
  if (!arguments.Get(kDropArgument).empty()) options->lost_state = LostState::kDropped;
  return OkStatus();
}

mr::ProgramTraits StreamProgram::traits() const {
  mr::ProgramTraits traits;
  traits.inputs.front().rows = true;
  traits.map_only = true;
  traits.lazy_output = true;
  traits.fresh_process = true;
  return traits;
}

Status StreamProgram::RunMap(mr::MapRun& run) const {
  // The run outlives all that is made here.
  const std::shared_ptr<dfs::FileSystem> file_system(std::shared_ptr<void>(), &run.fs);
  DfsStreamFiles files(file_system);
  ServeOptions options;
  TUSK_ASSIGN(const int64_t tasks, run.context.GetInteger(kTasksArgument, 1));
  TUSK_ASSIGN(const int64_t interval, run.context.GetInteger(kIntervalArgument, options.longest_batch.count()));
  TUSK_ASSIGN(const std::string host, OwnHost(run.fs));
  TUSK_TRY(mr::BringFiles(run.fs, run.context));
  const Place place{run.context.task().index, static_cast<uint32_t>(tasks)};
  options.member = {define_, place, &run.context, file_system, &files, host};
  options.name = run.context.Get(kNameArgument);
  options.folder = run.context.Get(kFolderArgument);
  options.longest_batch = std::chrono::milliseconds(interval);
  TUSK_TRY(TakeStateOptions(run.context, &options));
  options.make_receiver = MakeSinkFactory(options.name);
  const auto killed = [&run] {
    run.progress.Beat();
    return run.progress.killed();
  };
  if (place.task == 0) {
    const Status served = Serve(std::move(options), killed);
    return served.code() == Code::kInvalidArgument ? Status(served.code(), std::string(mr::kCannotGoOn) + served.message())
                                                   : served;
  }
  StopSignal stop_signal(&run.fs, {EndMark(options.folder)}, killed);
  const auto find_driver = [&, folder = options.folder]() -> Result<net::Endpoint> {
    TUSK_ASSIGN(const DriverAddress driver, ReadDriverAddress(run.fs, folder));
    return driver.tasks;
  };
  return RunWorker(std::move(options.member), find_driver, [&stop_signal] { return stop_signal.Stop(); });
}

}  // namespace tusk::stream
