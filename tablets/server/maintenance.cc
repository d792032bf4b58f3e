#include "tablets/server/maintenance.h"

#include <glog/logging.h>
#include <malloc.h>

#include <algorithm>

#include "common/base/try.h"
#include "tablets/catalog/placement.h"
#include "tablets/model/limits.h"

namespace tusk::tablets {
namespace {

constexpr std::chrono::seconds kLoadPeriod{5};
// Splitting by load ends when a table has this many tablets for each server.
constexpr size_t kLoadSplitsPerServer = 4;

}  // namespace

Status Maintenance::Run() {
  Status first_error = ResumeLog();
  const std::shared_ptr<const CatalogView> view = context_.follower.view();
  const bool has_load = context_.Now() - load_since_ >= kLoadPeriod;
  const Duration load_period = has_load ? context_.Now() - std::exchange(load_since_, context_.Now()) : Duration(0);
  const std::optional<TabletMove> move = NextMove(*view, context_.id());
  for (const OpenTablet& open : open_.All()) {
    Status done;
    // A tablet can be opened before this view has its table, so only a current view proves that the table is gone.
    if (view->TableById(open.table) == nullptr) {
      TUSK_ASSIGN(const auto current, context_.follower.Refresh());
      if (current->TableById(open.table) == nullptr) open_.Remove(open.id);
    } else if (context_.Now() >= open.serves_from) {
      done = move && move->tablet == open.id ? Move(open, move->to) : Maintain(open, *view, load_period);
    }
    if (first_error.ok()) first_error = done.WithContext("tablet " + open.id);
  }
  if (has_load) EndLoadPeriod();
  TUSK_TRY(TruncateLog());
  return first_error;
}

void Maintenance::EndLoadPeriod() {
  std::unique_lock lock(loads_mutex_);
  std::erase_if(loads_, [&](const auto& load) { return !open_.Has(load.first); });
  const bool is_idle = std::ranges::all_of(loads_, [](const auto& load) { return load.second.requests_per_second == 0; });
  lock.unlock();
  // The C library keeps what flushes and replays have freed. Returning it blocks allocations, so a busy server leaves it.
  if (is_idle) ::malloc_trim(0);
}

Status Maintenance::Maintain(const OpenTablet& open, const CatalogView& view, Duration load_period) {
  open.tablet->DropExpiredPausedRows();
  if (load_period > Duration(0)) TUSK_TRY(open.tablet->DropExpiredChanges());
  if (const std::optional<std::string> row = ChooseSplit(open, view, load_period)) return Split(open, *row);
  const auto commit = [&](const wire::Checkpoint& checkpoint) { return context_.catalog.Commit(open.id, nullptr, checkpoint); };
  if (open.tablet->first_unflushed().value_or(UINT64_MAX) < context_.log.flush_horizon()) return open.tablet->Checkpoint(commit);
  return open.tablet->has_uncommitted_files() ? open.tablet->CommitFiles(commit) : OkStatus();
}

std::optional<std::string> Maintenance::ChooseSplit(const OpenTablet& open, const CatalogView& view, Duration load_period) {
  const std::optional<KeyRange> range = open.tablet->range();
  if (!range) return std::nullopt;
  std::optional<std::string> row;
  if (load_period > Duration(0)) {
    const LoadSample load = open.tablet->TakeLoad();
    const double rate = static_cast<double>(load.requests()) / std::chrono::duration<double>(load_period).count();
    const size_t servers = view.servers().size();
    const bool can_spread = servers > 1 && view.TabletsOf(open.table).size() < kLoadSplitsPerServer * servers;
    const bool is_busy = rate > static_cast<double>(limits_.requests_per_second);
    if (can_spread && is_busy) row = load.MiddleRow();
    const std::lock_guard lock(loads_mutex_);
    loads_[open.id] = {rate, is_busy && !row, is_busy ? load.HotRow() : std::nullopt};
  }
  const uint64_t own_limit = view.TableById(open.table)->record().tuning().split_bytes();
  if (!row && open.tablet->store().Bytes(*range) > (own_limit > 0 ? own_limit : limits_.bytes))
    row = open.tablet->store().MiddleRow(*range);
  return row && *row > range->start && range->Contains(*row) && row->size() <= kMaxRowKeyBytes ? row : std::nullopt;
}

TabletLoad Maintenance::LoadOf(const std::string& tablet) const {
  const std::lock_guard lock(loads_mutex_);
  const auto load = loads_.find(tablet);
  return load == loads_.end() ? TabletLoad() : load->second;
}

wire::TabletRecord Maintenance::RecordOf(const OpenTablet& open) const {
  wire::TabletRecord record;
  record.set_table(open.table);
  open.tablet->range().value_or(KeyRange{}).CopyTo(record.mutable_range());
  record.set_owner(context_.id());
  record.set_log_server(context_.id());
  return record;
}

Status Maintenance::Split(const OpenTablet& open, const std::string& row) {
  TUSK_ASSIGN(const bool is_backed_up, context_.catalog.IsBeingBackedUp());
  if (is_backed_up) return OkStatus();
  const wire::TabletRecord record = RecordOf(open);
  TUSK_TRY(GiveUpFrom(
      open, row, [&](const wire::Checkpoint& checkpoint) { return context_.catalog.Split(open.id, record, row, checkpoint); }));
  context_.metrics.splits.Increment();
  LOG(INFO) << "split tablet " << open.id << " at row " << QuoteKey(row);
  return OkStatus();
}

Status Maintenance::Move(const OpenTablet& open, const std::string& to) {
  wire::TabletRecord record = RecordOf(open);
  record.set_owner(to);
  record.clear_log_server();
  TUSK_TRY(GiveUpFrom(open, record.range().start(),
                      [&](const wire::Checkpoint& checkpoint) { return context_.catalog.Commit(open.id, &record, checkpoint); }));
  open_.Remove(open.id);
  context_.metrics.moves.Increment();
  LOG(INFO) << "gave tablet " << open.id << " to " << (to.empty() ? "any other server" : "server " + to);
  // The next decision must know of this one.
  return context_.follower.Refresh().status();
}

Status Maintenance::GiveUpFrom(const OpenTablet& open, const std::string& row, const Tablet::Commit& commit) {
  const std::optional<KeyRange> before = open.tablet->range();
  const Status given_up = open.tablet->GiveUpFrom(row, commit);
  if (given_up.ok() || open.tablet->range() == before) return given_up;
  // The rows are no longer served here, and the catalog may or may not say so.
  const auto view = context_.follower.Refresh();
  if (!view.ok() || (*view)->TableById(open.table) != nullptr) {
    context_.restart(given_up.WithContext("cannot record the split or move of tablet " + open.id));
  }
  return given_up;
}

Status Maintenance::ResumeLog() {
  constexpr std::chrono::milliseconds kPause{500};
  if (context_.Now() >= next_resume_) {
    context_.log.Resume();
    next_resume_ = context_.Now() + kPause;
  }
  return context_.log.problem();
}

Status Maintenance::TruncateLog() {
  // This is read first, so that an entry of a tablet that looks flushed below can only come later.
  uint64_t needed = context_.log.next_sequence();
  for (const OpenTablet& open : open_.All()) needed = std::min(needed, open.tablet->first_unflushed().value_or(needed));
  const std::optional<uint64_t> point = context_.log.TruncationPoint(needed);
  if (!point) return OkStatus();
  TUSK_TRY(context_.catalog.SetFirstSequence(*point));
  TUSK_ASSIGN(const bool may_delete, context_.revision().Record());
  if (!may_delete) return OkStatus();
  return context_.log.Truncate(*point);
}

Status Maintenance::ReleaseAll() {
  const std::shared_ptr<const CatalogView> view = context_.follower.view();
  for (const OpenTablet& open : open_.All()) {
    // One that still waits for an earlier lease is left to a takeover, which waits too.
    if (view->TableById(open.table) != nullptr && context_.Now() >= open.serves_from) TUSK_TRY(Move(open, ""));
  }
  return OkStatus();
}

}  // namespace tusk::tablets
