#include "mapreduce/jobtracker/stream_driver.h"

#include <algorithm>

#include "common/base/try.h"
#include "mapreduce/client/http_get.h"
#include "mapreduce/datastream/status/stream_arguments.h"
#include "mapreduce/datastream/status/stream_folder.h"

namespace tusk::mr::jobtracker {
namespace {

// The machine of the first task; empty: it does not run.
std::string DriverHost(const history::JobRecord& record) {
  for (const history::TaskRecord& task : record.tasks) {
    if (task.kind != TaskKind::kMap || task.index != 0) continue;
    for (const history::AttemptRecord& attempt : task.attempts) {
      if (attempt.outcome == history::Outcome::kRunning) return attempt.host;
    }
  }
  return {};
}

bool IsLoopback(const std::string& host) { return host.starts_with("127."); }

}  // namespace

const std::string* StreamFolderOf(const std::vector<std::pair<std::string, std::string>>& arguments) {
  const auto folder =
      std::find_if(arguments.begin(), arguments.end(), [](const auto& one) { return one.first == stream::kFolderArgument; });
  return folder == arguments.end() ? nullptr : &folder->second;
}

bool IsStream(const std::vector<std::pair<std::string, std::string>>& arguments) { return StreamFolderOf(arguments) != nullptr; }

Result<net::Endpoint> FindDriver(const history::JobRecord& record, dfs::FileSystem& files) {
  const std::string* const folder = StreamFolderOf(record.job.arguments);
  const std::string host = DriverHost(record);
  if (folder == nullptr || host.empty()) return NotFound("its first task does not run");
  TUSK_ASSIGN(const stream::DriverAddress address, stream::ReadDriverAddress(files, *folder));
  // All addresses of the loopback device are this machine.
  return net::Endpoint{IsLoopback(host) && IsLoopback(address.pages.host) ? address.pages.host : host, address.pages.port};
}

Result<stream::StreamStatus> AskDriver(const history::JobRecord& record, dfs::FileSystem& files,
                                       std::chrono::milliseconds patience) {
  TUSK_ASSIGN(const net::Endpoint driver, FindDriver(record, files));
  TUSK_ASSIGN(const std::string url, stream::StatusUrl(files, *StreamFolderOf(record.job.arguments), driver));
  TUSK_ASSIGN(const std::string json, HttpGetWithin(url, patience));
  return stream::ParseStreamStatus(json);
}

}  // namespace tusk::mr::jobtracker
