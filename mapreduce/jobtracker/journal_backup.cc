#include "mapreduce/jobtracker/journal_backup.h"

#include <algorithm>
#include <limits>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/metadata/directory.h"
#include "mapreduce/jobtracker/state/job_table.h"

namespace tusk::mr::jobtracker {
namespace {

// Job ids contain the second of a start, or one more than the previous start's, so quick restarts run ahead of the clock.
constexpr uint64_t kJobIdLeadSeconds = 60;
constexpr uint64_t kRestoredJournalSegmentBytes = 4 << 20;

// Applies every entry of the copy to the table, and passes it to `visit`.
Status ReplayJournalCopy(std::string_view copy, JobTable& table,
                         const std::function<Status(Term, std::span<const std::byte>)>& visit) {
  ByteReader in(copy);
  Term previous = 1;
  LogIndex index = 0;
  do {
    const Term term = in.Number();
    const std::string_view text = in.Text();
    const std::string where = "entry " + std::to_string(++index) + " of the job journal's copy";
    if (!in.ok() || term < previous || term >= UINT32_MAX) return Corruption(where + " is damaged");
    previous = term;
    const auto payload = std::as_bytes(std::span(text));
    const auto entry = Decode(payload);
    if (!entry.ok()) return entry.status().WithContext(where);
    table.Apply(index, term, *entry);
    TUSK_TRY(visit(term, payload));
  } while (!in.AtEnd());
  return OkStatus();
}

std::vector<Fact> FactsAfterRestore(const JobTable& table, uint64_t now_s) {
  std::vector<Fact> facts = FactsToDropJobs(table, std::numeric_limits<Term>::max(), "the JobTracker was restored from a backup");
  facts.insert(facts.begin(),
               Started{std::max(now_s + kJobIdLeadSeconds, table.identifier() + 1), {}, table.drains(), table.queues()});
  return facts;
}

Status WriteRestoredJournal(coordination::Log& log, std::string_view copy, int64_t now_ms) {
  const auto append = [&log](Term term, std::span<const std::byte> payload) {
    return log.Append(term, coordination::EntryType::kData, payload, {}).status();
  };
  JobTable table;
  TUSK_TRY(ReplayJournalCopy(copy, table, append));
  // The epoch is counted in seconds because it must fit into 32 bits (Engine::VersionOf).
  const auto now_s = static_cast<uint64_t>(now_ms / 1000);
  const Term term = std::max(now_s, log.last_term() + 1);
  for (Fact& fact : FactsAfterRestore(table, now_s)) TUSK_TRY(append(term, Encode(Entry{now_ms, std::move(fact)})));
  TUSK_TRY(log.Flush());
  return log.SetHardState({.term = term});
}

}  // namespace

std::vector<Fact> FactsToDropJobs(const JobTable& table, Term before, const std::string& reason) {
  std::vector<Fact> facts;
  for (const auto& [index, job] : table.unfinished()) {
    if (job->submit_term >= before) continue;
    if (job->phase == JobPhase::kRunning) {
      facts.push_back(JobKilled{job->id, reason});
    } else {
      facts.push_back(JobCommitted{job->id, reason});
    }
    facts.push_back(JobForgotten{job->id});
  }
  return facts;
}

Result<std::string> CopyJournal(const SnapshotStore& snapshots, const SnapshotPlan& plan) {
  ByteWriter out;
  TUSK_TRY(snapshots.VisitNeeded(plan, [&out](LogIndex, Term term, std::span<const std::byte> payload) {
    out.Number(term);
    out.Text({reinterpret_cast<const char*>(payload.data()), payload.size()});
    return OkStatus();
  }));
  return out.Take();
}

Result<JournalSummary> SummarizeJournal(std::string_view copy) {
  JobTable table;
  TUSK_TRY(ReplayJournalCopy(copy, table, [](Term, std::span<const std::byte>) { return OkStatus(); }));
  JournalSummary summary;
  for (const auto& [index, job] : table.by_age()) {
    if (IsFinished(job->phase)) {
      ++summary.ended_jobs;
    } else {
      summary.unfinished_jobs.push_back(job->id);
    }
  }
  return summary;
}

Status RestoreJournal(storage::Disk& disk, std::string_view copy, const std::string& directory, int64_t now_ms) {
  TUSK_TRY(SummarizeJournal(copy).status());
  TUSK_TRY(metadata::BeginRestore(disk, directory));
  coordination::Log::Options options;
  options.directory = directory;
  options.group = kJournalGroup;
  options.segment_bytes = kRestoredJournalSegmentBytes;
  options.spare_segments = 0;
  TUSK_ASSIGN(auto log, coordination::Log::Open(disk, std::move(options)));
  TUSK_TRY(WriteRestoredJournal(*log, copy, now_ms));
  log.reset();
  return metadata::EndRestore(disk, directory);
}

}  // namespace tusk::mr::jobtracker
