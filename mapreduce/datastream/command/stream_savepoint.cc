#include "mapreduce/datastream/command/stream_savepoint.h"

#include <array>
#include <chrono>
#include <ctime>
#include <thread>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "dfs/client/uri.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/datastream/checkpoint/dfs_stream_files.h"
#include "mapreduce/datastream/checkpoint/savepoint.h"
#include "mapreduce/datastream/status/stream_folder.h"

namespace tusk::mr {
namespace {

// A running stream confirms its sinks in the log about once a second. A savepoint waits 10 seconds for that.
constexpr std::chrono::milliseconds kBetweenSinkChecks{200};
constexpr int kSinkChecks = 50;

// "20261222T201500Z"
std::string MomentName() {
  const std::time_t now = Clock::System().WallMillis() / 1000;
  std::tm utc{};
  ::gmtime_r(&now, &utc);
  std::array<char, 32> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%Y%m%dT%H%M%SZ", &utc)};
}

}  // namespace

Result<SavedState> SaveState(Streams& streams, const StreamFacts& facts, const std::string& target) {
  TUSK_ASSIGN(const bool ended, streams.files().Exists(stream::EndMark(facts.folder)));
  if (!facts.runs() && !ended)
    return FailedPrecondition("the stream " + facts.name +
                              " was not stopped behind a batch, and may have output to give; submit it again, and save it then");
  stream::DfsStreamFiles files(streams.shared_files());
  if (!facts.runs()) {
    TUSK_ASSIGN(const bool all, stream::IsAllOutputDelivered(&files, facts.folder));
    if (!all)
      return FailedPrecondition("the stream " + facts.name +
                                " was stopped while one of its outputs took nothing, and has records for it; submit it again "
                                "when the receiver is back, and save it then");
  }
  TUSK_ASSIGN(const std::string folder,
              dfs::AbsolutePath(streams.files(), target.empty() ? facts.folder + "/savepoints" : target));
  SavedState saved{folder + "/savepoint-" + facts.folder.substr(facts.folder.rfind('/') + 1) + "-" + MomentName()};
  int checks_left = facts.runs() ? kSinkChecks : 0;
  const auto wait = [&checks_left] {
    if (checks_left-- <= 0) return false;
    std::this_thread::sleep_for(kBetweenSinkChecks);
    return true;
  };
  // The state is as private in a savepoint as in the stream's folder.
  TUSK_TRY(streams.files().Mkdirs(folder));
  TUSK_TRY(streams.files().Mkdirs(saved.path, true, kOwnerOnlyMode));
  const Result<uint64_t> batch = stream::WriteSavepoint(&files, facts.folder, saved.path, wait);
  if (!batch.ok()) (void)streams.files().Delete(saved.path, false, dfs::Trash::kSkip);  // This fails unless it is empty.
  TUSK_TRY(batch.status());
  saved.batch = *batch;
  // If an administrator has made the savepoint, it still belongs to the stream's owner. Other users cannot give it away.
  TUSK_ASSIGN(const dfs::FileStatus job_file, streams.files().Stat(stream::JobFile(facts.folder)));
  if (job_file.owner != UserOfFileSystem(streams.files())) {
    (void)streams.files().SetOwner(saved.path, job_file.owner, "");
    if (target.empty()) (void)streams.files().SetOwner(folder, job_file.owner, "");
  }
  return saved;
}

}  // namespace tusk::mr
