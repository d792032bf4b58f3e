#include "mapreduce/command/backup.h"

#include "common/base/try.h"
#include "common/rpc/leader_client.h"
#include "mapreduce/jobtracker/journal_backup.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::mr {
namespace {

// The copy has only the jobs that the JobTracker held in memory, so it is read whole.
Result<std::string> ReadJournalCopy(const std::string& file) {
  TUSK_ASSIGN(const storage::FileInfo info, storage::Disk::Posix().Stat(file));
  return storage::ReadFile(storage::Disk::Posix(), file, info.size);
}

}  // namespace

Status BackUpJobTracker(const config::Config& config, const std::string& file) {
  TUSK_ASSIGN(const auto addresses, rpc::ParseAddressList(config.Get(kJobTrackerAddress)));
  return metadata::Download(addresses, jobtracker::kBackUpJournal, "", storage::Disk::Posix(), file).status();
}

Result<std::string> DescribeJobTrackerBackup(const std::string& file) {
  TUSK_ASSIGN(const std::string copy, ReadJournalCopy(file));
  TUSK_ASSIGN(const jobtracker::JournalSummary summary, jobtracker::SummarizeJournal(copy));
  std::string text = "ended jobs: " + std::to_string(summary.ended_jobs);
  if (!summary.unfinished_jobs.empty()) text += ", unfinished jobs, which a restore leaves out:";
  for (const std::string& job : summary.unfinished_jobs) text += " " + job;
  return text;
}

Status RestoreJobTracker(const std::string& file, const std::string& directory, int64_t now_ms) {
  TUSK_ASSIGN(const std::string copy, ReadJournalCopy(file));
  return jobtracker::RestoreJournal(storage::Disk::Posix(), copy, directory, now_ms);
}

}  // namespace tusk::mr
