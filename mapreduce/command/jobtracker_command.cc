#include <signal.h>

#include <algorithm>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/cli/daemon.h"
#include "common/metadata/marker.h"
#include "common/observe/daemon_settings.h"
#include "common/observe/logging.h"
#include "common/observe/settings.h"
#include "common/storage/private_files.h"
#include "mapreduce/command/commands.h"
#include "mapreduce/jobtracker/job_tracker.h"
#include "mapreduce/protocol/jobtracker_settings.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::mr {
namespace {

// Returns the id in the journal's directory, or nothing if the directory is new. The directories of earlier versions and restored
// ones have no id yet.
Result<std::optional<uint64_t>> InspectJournalDirectory(storage::Disk& disk, const std::string& directory) {
  TUSK_TRY(metadata::CheckDirectory(disk, metadata::kJobTrackerRole, directory));
  TUSK_ASSIGN(const auto id, metadata::ReadClusterFile(disk, storage::JoinPath(directory, "identity")));
  TUSK_ASSIGN(const bool has_journal, metadata::Contains(disk, directory, "meta"));
  if (has_journal) return std::optional(id.value_or(metadata::kUnknownCluster));
  const auto files = disk.List(directory);
  if (files.status().code() != Code::kNotFound) TUSK_TRY(files.status());
  const auto is_remnant = [](const storage::FileInfo& file) {
    return file.name == "identity" || file.name.ends_with(".seg") || file.name.ends_with(".spare") ||
           file.name.ends_with(".snapshot");
  };
  if (!files.ok() || std::ranges::none_of(*files, is_remnant)) return std::optional<uint64_t>();
  return FailedPrecondition(directory + " has lost the file meta of its journal, so it is not a new directory; put the file " +
                            "back, or move the directory aside and run `tusk restore BACKUP jobtracker`");
}

// A daemon blocks these signals until it has started.
bool IsStopSignalPending() {
  sigset_t pending;
  return ::sigpending(&pending) == 0 && (::sigismember(&pending, SIGTERM) == 1 || ::sigismember(&pending, SIGINT) == 1);
}

Result<std::unique_ptr<JobTracker>> StartOnKnownDirectory(const config::Config& config) {
  const std::string directory = config.Get(kJobTrackerDir);
  if (directory.empty()) return JobTracker::Start(config);  // It names the missing setting.
  storage::Disk& disk = storage::Disk::Posix();
  TUSK_ASSIGN(const auto found, InspectJournalDirectory(disk, directory));
  TUSK_ASSIGN(auto marker, metadata::DirectoryMarker::Open(disk, metadata::kJobTrackerRole, directory));
  JobTracker::Surroundings surroundings;
  // An emptied directory can be filled again from the other JobTrackers.
  surroundings.may_found = marker.Check(found);
  const bool has_peers =
      config.Get(kJobTrackerAddress).find(',') != std::string::npos || !config.Get(kJobTrackerOwnAddress).empty();
  if (found || !has_peers) TUSK_TRY(surroundings.may_found);
  TUSK_TRY(storage::MakePrivateDirectory(
      directory, {.closed = {"*.seg", "*.spare", "group", "identity", "jobs-*.snapshot", "jobs.snapshot", "lock", "meta"}}));
  surroundings.cancelled = IsStopSignalPending;
  surroundings.reserve_bytes = config.Get(observe::kMetadataReserve);
  TUSK_ASSIGN(auto jobtracker, JobTracker::Start(config, std::move(surroundings)));
  uint64_t id = found.value_or(metadata::kUnknownCluster);
  const std::string path = storage::JoinPath(directory, "identity");
  // Earlier versions could share a directory with another daemon, whose identity file must not be replaced.
  if (disk.Stat(path).status().code() == Code::kNotFound) {
    id = marker.recorded().value_or(metadata::kUnknownCluster);
    if (id == metadata::kUnknownCluster) id = SecureRandom64() | 1;
    // On a full disk the id is written at a later start.
    if (!metadata::WriteClusterFile(disk, path, id).ok()) id = metadata::kUnknownCluster;
  }
  marker.Record(id);
  return jobtracker;
}

}  // namespace

int RunJobTracker(const config::Config& config) {
  observe::InitLogging({.component = "jobtracker",
                        .node = "jobtracker",
                        .directory = config.Get(observe::kLogDirectory),
                        .json = config.Get(observe::kLogFormat) == "json",
                        .verbose = true});
  observe::SetLogLevel(static_cast<int>(config.Get(observe::kLogLevel)));
  storage::NarrowUmask();
  return cli::RunDaemon("tusk jobtracker", [&]() -> Result<std::function<void()>> {
    TUSK_ASSIGN(std::shared_ptr<JobTracker> jobtracker, StartOnKnownDirectory(config));
    return std::function<void()>([jobtracker] { jobtracker->Stop(); });
  });
}

}  // namespace tusk::mr
