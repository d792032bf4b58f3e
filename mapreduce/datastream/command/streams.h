// The streams of a user as commands see them: what their folders, the JobTracker and their drivers know.
//
// Errors: kNotFound: there is no such stream. Thread: one; calls block.
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/config/config.h"
#include "dfs/client/file_system.h"
#include "mapreduce/client/job_client.h"
#include "mapreduce/datastream/status/stream_status.h"
#include "mapreduce/datastream/status/why_stuck.h"

namespace tusk::mr {

struct StreamFacts {
  std::string name{}, folder{}, job{};
  std::string state = "STOPPED";
  std::string failure{};      // of a job that ended so
  std::string status_json{};  // of the driver; empty: it does not answer
  std::optional<stream::StreamStatus> status{};
  // Why the JobTracker did not tell the state, which is then UNKNOWN.
  Status unknown{};
  // Of a stream that has ended: how many records are missing from its results. It is empty if none are.
  std::string warning{};
  // Why it waits for slots. It is empty if it has them.
  std::string waiting{};
  bool runs() const { return state == "RUNNING" || state == "COMMITTING"; }
  bool has_failed() const { return state == "FAILED"; }
};

class Streams {
 public:
  // `patience`: with a driver that says nothing.
  static Result<Streams> Connect(const config::Config& config,
                                 std::chrono::milliseconds patience = std::chrono::milliseconds(20'000));
  JobClient& jobs() { return *jobs_; }
  dfs::FileSystem& files() { return *files_; }
  const std::shared_ptr<dfs::FileSystem>& shared_files() const { return files_; }

  Result<std::vector<std::string>> Names();
  // `name`: of a stream below the home, or a folder.
  std::string FolderOf(const std::string& name) const;
  Result<StreamFacts> Look(const std::string& name);
  // As Look, but a JobTracker that does not answer is no error: the state is UNKNOWN, and the driver is still asked.
  Result<StreamFacts> Describe(const std::string& name);
  // Returns when the job has ended.
  Status Await(const std::string& job);
  // Ends the stream behind a batch, all output complete.
  Status Stop(const StreamFacts& facts);
  // What ended the last attempt that failed; empty: none has.
  std::string LastFailure(const std::string& job);
  // What holds it up, from its driver or, where that does not answer, from the ends of its attempts.
  stream::StallCause WhyStuck(const StreamFacts& facts);

 private:
  Streams(std::shared_ptr<dfs::FileSystem> files, std::unique_ptr<JobClient> jobs, std::chrono::milliseconds patience)
      : files_(std::move(files)), jobs_(std::move(jobs)), patience_(patience) {}
  std::shared_ptr<dfs::FileSystem> files_;
  std::unique_ptr<JobClient> jobs_;
  std::chrono::milliseconds patience_;
};

}  // namespace tusk::mr
