#include "tablets/server/loop_router.h"

#include <map>
#include <numeric>

#include "common/base/try.h"
#include "tablets/store/cache_only.h"

namespace tusk::tablets {
namespace {

// Compiling a longer filter, or sorting more changes, would hold up the loop.
constexpr size_t kMaxFilterBytesOnLoop = 1024, kMaxChangesOnLoop = 1000;
constexpr int kMaxRangesOnLoop = 200;

struct SubmittedChange {
  LocalRequest* local;
  Admission admission;
  Committer::Outcome outcome{};
};

}  // namespace

Status LoopRouter::Read(LocalRequest& local) {
  TUSK_ASSIGN(const Admission admission, open_.Admit(local.request));
  const Status read =
      admission.open.tablet->Read(*admission.table, local.request.read(), local.reply.mutable_page(), local.visitor);
  return CacheOnly::IsActive() && !read.ok() ? read : open_.Confirm(admission, local.request, local.reply, read);
}

bool LoopRouter::TryRead(LocalRequest& local) {
  const wire::ReadRequest& read = local.request.read();
  if (read.ranges_size() + read.columns_size() > kMaxRangesOnLoop || read.filter().ByteSizeLong() > kMaxFilterBytesOnLoop)
    return false;
  const CacheOnly without_files;
  const bool is_read = Read(local).ok();
  if (!is_read) local.reply.Clear();
  return is_read;
}

Task<Status> LoopRouter::ExecuteHere(LocalRequest* local) {
  if (local->request.has_change()) {
    co_await ChangeHere(std::span(local, 1));
    co_return local->status;
  }
  if (local->request.has_read() && (local->visitor == nullptr || local->undo_visits)) {
    if (TryRead(*local)) co_return OkStatus();
    if (local->undo_visits) TUSK_CO_TRY(local->undo_visits());
  }
  const auto execute = [this, local] {
    return local->request.has_read() ? Read(*local) : open_.Execute(local->request, &local->reply);
  };
  local->status = co_await RunBlocking(local->user, execute);
  co_return local->status;
}

Task<void> LoopRouter::ChangeHere(std::span<LocalRequest> requests) {
  std::vector<SubmittedChange> changes;
  for (LocalRequest& local : requests) {
    Result<Admission> admission = open_.Admit(local.request);
    local.status = admission.status();
    if (admission.ok()) changes.push_back({&local, std::move(*admission)});
  }
  if (changes.empty()) co_return;
  std::atomic<size_t> unfinished = changes.size();
  const auto submit = [&](const std::function<void()>& resume) {
    for (SubmittedChange& change : changes) {
      const RowWrite write{change.local->request.change(), change.local->test, change.local->reply.mutable_results()};
      open_.Submit(change.admission, write, [&change, &unfinished, resume](Committer::Outcome outcome) {
        change.outcome = std::move(outcome);
        if (--unfinished == 0) resume();
      });
    }
  };
  co_await serve::AwaitCallback(submit);
  const auto finish = [&](size_t index) {
    SubmittedChange& change = changes[index];
    LocalRequest& local = *change.local;
    if (!change.outcome)
      change.outcome = change.admission.open.tablet->Execute(*change.admission.table, local.request, &local.reply, local.test);
    local.status = open_.Confirm(change.admission, local.request, local.reply, *change.outcome);
  };
  std::vector<size_t> blocking;
  for (size_t i = 0; i < changes.size(); ++i)
    changes[i].outcome.has_value() && open_.HasLease() ? finish(i) : blocking.push_back(i);
  if (blocking.empty()) co_return;
  const auto finish_rest = [&] {
    ForEachTabletInParallel(blocking.size(), [&](size_t i) { finish(blocking[i]); });
    return OkStatus();
  };
  const Status ran = co_await RunBlocking(requests.front().user, finish_rest);
  if (ran.ok()) co_return;
  for (const size_t i : blocking)
    changes[i].local->status =
        changes[i].outcome ? Unavailable("this write may or may not have taken effect: " + ran.message()) : ran;
}

Task<Result<wire::RowPage>> LoopRouter::ReadPage(std::string user, const Table* table, Scan* scan, IsCancelled is_cancelled) {
  const auto tablet = context_.follower.view()->Locate(table->id(), scan->cursor.next(), scan->reversed);
  if (tablet != nullptr && tablet->record.owner() == context_.id()) {
    LocalRequest local;
    local.request.set_tablet(tablet->id);
    scan->Ask(tablet->range, local.request.mutable_read());
    if (TryRead(local)) {
      scan->Pass(local.request.read(), local.reply.page());
      co_return std::move(*local.reply.mutable_page());
    }
  }
  wire::RowPage page;
  const auto read = [&]() -> Status {
    TUSK_ASSIGN(page, router_.ReadPage(*table, scan, is_cancelled));
    return OkStatus();
  };
  TUSK_CO_TRY(co_await RunBlocking(user, read));
  co_return std::move(page);
}

std::vector<std::vector<size_t>> LoopRouter::GroupIfAllLocal(const Table& table, std::vector<wire::RowChange>& changes,
                                                             std::vector<LocalRequest>* requests) const {
  if (changes.size() > kMaxChangesOnLoop) return {};
  const std::shared_ptr<const CatalogView> view = context_.follower.view();
  std::map<const TabletEntry*, std::vector<size_t>> by_tablet;
  for (size_t i = 0; i < changes.size(); ++i) {
    const auto tablet = view->Locate(table.id(), KeyRange::Row(changes[i].row_key()), false);
    if (tablet == nullptr || tablet->record.owner() != context_.id()) return {};
    by_tablet[tablet.get()].push_back(i);
  }
  std::vector<std::vector<size_t>> groups;
  for (auto& [tablet, indexes] : by_tablet) {
    wire::TabletRequest& request = requests->emplace_back().request;
    request.set_tablet(tablet->id);
    for (const size_t index : indexes) request.mutable_change()->add_changes()->Swap(&changes[index]);
    groups.push_back(std::move(indexes));
  }
  return groups;
}

Task<std::vector<wire::ChangeResult>> LoopRouter::Change(std::string user, const Table* table,
                                                         std::vector<wire::RowChange> changes, IsCancelled is_cancelled) {
  std::vector<wire::ChangeResult> results(changes.size());
  std::vector<LocalRequest> requests;
  const std::vector<std::vector<size_t>> groups = GroupIfAllLocal(*table, changes, &requests);
  // From here on, `changes` has those that remain to be routed, and these are their places in the results.
  if (!groups.empty()) changes.clear();
  std::vector<size_t> places(changes.size());
  std::iota(places.begin(), places.end(), 0);
  for (LocalRequest& local : requests) local.user = user;
  co_await ChangeHere(requests);
  for (size_t group = 0; group < groups.size(); ++group) {
    LocalRequest& local = requests[group];
    for (int i = 0; i < local.request.change().changes_size(); ++i) {
      const size_t place = groups[group][static_cast<size_t>(i)];
      if (local.status.code() == Code::kNotLeader) {
        places.push_back(place);
        changes.push_back(std::move(*local.request.mutable_change()->mutable_changes(i)));
      } else {
        local.status.ok() ? results[place].Swap(local.reply.mutable_results(i))
                          : SetFailure(local.status, results[place].mutable_failure());
      }
    }
  }
  if (places.empty()) co_return results;
  std::vector<wire::ChangeResult> routed;
  const auto route = [&] {
    routed = router_.Change(*table, std::move(changes), is_cancelled);
    return OkStatus();
  };
  const Status ran = co_await RunBlocking(user, route);
  for (size_t i = 0; i < places.size(); ++i)
    ran.ok() ? results[places[i]].Swap(&routed[i]) : SetFailure(ran, results[places[i]].mutable_failure());
  co_return results;
}

}  // namespace tusk::tablets
