#include "tablets/server/opener.h"

#include <glog/logging.h>

#include "common/base/try.h"
#include "tablets/catalog/placement.h"
#include "tablets/store/replay.h"

namespace tusk::tablets {

bool Opener::OpenAll(const CatalogView& view, const std::stop_token& stop) {
  constexpr std::chrono::seconds kPauseAfterFailure{1};
  const std::map<std::string, Status> earlier = open_.problems();
  std::map<std::string, Status> problems;
  bool are_all_open = true;
  for (const std::shared_ptr<const TabletEntry>& tablet : TabletsToServe(view, context_.id())) {
    const std::string& id = tablet->id;
    if (open_.Has(id) || stop.stop_requested()) continue;
    if (tablet->record.owner() != context_.id() && !context_.catalog.Claim(*tablet).ok()) {
      are_all_open = false;
      continue;
    }
    const auto before = earlier.find(id);
    if (before != earlier.end() && context_.Now() < next_attempts_[id]) {
      problems.insert(*before);
    } else if (const Status opened = Open(id); !opened.ok()) {
      const std::string table = view.TableById(tablet->record.table())->name();
      // A missing file must not look like a missing table or family to clients.
      const Code code = opened.code() == Code::kNotFound ? Code::kCorruption : opened.code();
      problems[id] = {
          code, "cannot open the tablet of " + table + " from row " + QuoteKey(tablet->range.start) + ": " + opened.message()};
      LOG_IF(WARNING, before == earlier.end() || before->second != problems[id]) << problems[id];
      next_attempts_[id] = context_.Now() + (IsRetryable(code) ? Duration(0) : kPauseAfterFailure);
    }
  }
  std::erase_if(next_attempts_, [&](const auto& entry) { return !problems.contains(entry.first); });
  are_all_open = are_all_open && problems.empty();
  for (auto& [server, dead] : dead_) dead.log.reset();
  if (are_all_open) dead_.clear();
  open_.SetProblems(std::move(problems));
  return are_all_open;
}

// The server is known to be dead by now, so its lease ends no later than this says.
Opener::DeadServer& Opener::NoteDead(const std::string& server) {
  return dead_.try_emplace(server, DeadServer{context_.Now() + kTakeoverDelay}).first->second;
}

Status Opener::Open(const std::string& id) {
  // The view may be from before this server gave the tablet away.
  TUSK_ASSIGN(wire::TabletRecord record, context_.catalog.ReadTablet(id));
  if (record.owner() != context_.id()) return OkStatus();
  TUSK_TRY(context_.revision().CheckCurrent());
  const std::string earlier_server = record.log_server();
  // If an earlier attempt committed without learning of it, nothing was written since, but it may still have had to wait.
  const TimePoint serves_from = earlier_server.empty() ? context_.Now() : NoteDead(earlier_server).lease_end;
  const bool is_takeover = !earlier_server.empty() && earlier_server != context_.id();
  // This is what fails again and again while the DFS recovers the log, so it comes before the costly steps.
  if (is_takeover) TUSK_TRY(LoadLog(earlier_server));
  TUSK_ASSIGN(const wire::Checkpoint checkpoint, context_.catalog.ReadCheckpoint(id));
  // The schema must be at least as new as the one that the earlier owner wrote with.
  TUSK_TRY(context_.follower.Refresh());

  const KeyRange range = KeyRange::From(record.range());
  const auto table = [&follower = context_.follower, table_id = record.table()] { return follower.view()->TableById(table_id); };
  TUSK_ASSIGN(std::unique_ptr<CellStore> store,
              CellStore::Open(context_.resources, context_.directories.Table(record.table()), table, range, checkpoint));
  if (is_takeover) TUSK_TRY(Replay(id, earlier_server, checkpoint.log_sequence(), *store));

  auto tablet = std::make_shared<Tablet>(id, range, std::move(store), context_.log, context_.resources.clock);
  record.set_log_server(context_.id());
  TUSK_TRY(tablet->Checkpoint([&](const wire::Checkpoint& next) { return context_.catalog.Commit(id, &record, next); }));
  // An older catalog would look for the coming writes in another log.
  TUSK_TRY(context_.revision().Record());
  open_.Add({id, record.table(), std::move(tablet), serves_from});
  if (is_takeover) context_.metrics.takeovers.Increment();
  LOG(INFO) << "opened tablet " << id << " from row " << QuoteKey(range.start)
            << (is_takeover ? ", which the dead server " + earlier_server + " had" : "");
  return OkStatus();
}

Status Opener::LoadLog(const std::string& server) {
  std::optional<Result<RecoveredLog>>& log = NoteDead(server).log;
  if (!log) {
    TUSK_ASSIGN(const wire::LogRecord record, context_.catalog.ReadLog(server));
    log.emplace(RecoverLog(context_.dfs(), context_.directories.Log(server), record.first_sequence()));
  }
  return log->status();
}

Status Opener::Replay(const std::string& id, const std::string& server, uint64_t after_sequence, CellStore& store) {
  for (const RecoveredEntry& entry : (**NoteDead(server).log)[id]) {
    if (entry.sequence > after_sequence) TUSK_TRY(ReplayBatch(entry.batch, store));
  }
  return OkStatus();
}

}  // namespace tusk::tablets
