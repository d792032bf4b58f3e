#include "tablets/server/router.h"

#include <algorithm>
#include <atomic>
#include <numeric>
#include <thread>

#include "common/base/try.h"
#include "common/rpc/backoff.h"

namespace tusk::tablets {
namespace {

constexpr std::chrono::seconds kMaxHoldTime{30};
constexpr size_t kRangesPerPage = 1000;
// The number of tablets that one batch changes at a time.
constexpr size_t kParallelTablets = 8;

Status TableNotFound(const std::string& name) { return NotFound("table " + QuoteKey(name) + " does not exist; create it first"); }

}  // namespace

void ForEachTabletInParallel(size_t count, const std::function<void(size_t)>& write) {
  std::atomic<size_t> next = 0;
  const auto write_some = [&] {
    for (size_t i = next++; i < count; i = next++) write(i);
  };
  std::vector<std::jthread> threads;
  for (size_t i = 1; i < std::min(count, kParallelTablets); ++i) threads.emplace_back(write_some);
  write_some();
}

void Scan::Ask(const KeyRange& tablet, wire::ReadRequest* read) const {
  *read->mutable_filter() = filter;
  read->set_reversed(reversed);
  read->set_max_rows(rows_left);
  *read->mutable_columns() = columns;
  read->set_part_cells(part_cells);
  if (paused) *read->mutable_paused() = *paused;
  read->clear_ranges();
  for (const KeyRange& range : cursor.Within(tablet, kRangesPerPage)) range.CopyTo(read->add_ranges());
}

void Scan::Pass(const wire::ReadRequest& read, const wire::RowPage& page) {
  paused = page.has_paused() ? std::optional(page.paused()) : std::nullopt;
  if (paused) {
    cursor.Pass(reversed ? KeyRange{page.last_row() + '\0', ""} : KeyRange{"", page.last_row()});
  } else {
    cursor.Pass(page.last_row().empty() ? KeyRange::From(read.ranges(reversed ? 0 : read.ranges_size() - 1))
                                        : KeyRange::Row(page.last_row()));
  }
  rows_left -= page.row_count();
}

std::shared_ptr<const Table> Router::KnownTable(const std::string& name) const {
  std::shared_ptr<const Table> table = context_.follower.view()->TableByName(name);
  return open_.HasLease() ? table : nullptr;
}

Result<std::shared_ptr<const Table>> Router::FindTable(const std::string& name) {
  if (std::shared_ptr<const Table> table = KnownTable(name)) return table;
  TUSK_ASSIGN(const auto view, context_.follower.Refresh());
  if (std::shared_ptr<const Table> table = view->TableByName(name)) return table;
  return TableNotFound(name);
}

Status Router::WithTablet(const Table& table, const KeyRange& rows, bool reversed, const IsCancelled& is_cancelled,
                          const Attempt& attempt) {
  const TimePoint deadline = context_.Now() + kMaxHoldTime;
  rpc::Backoff backoff(std::chrono::milliseconds(1), std::chrono::milliseconds(20), /*seed=*/deadline.time_since_epoch().count());
  for (;;) {
    const std::shared_ptr<const CatalogView> view = context_.follower.view();
    if (view->TableById(table.id()) == nullptr) return TableNotFound(table.name());
    const std::shared_ptr<const TabletEntry> tablet = view->Locate(table.id(), rows, reversed);
    const Status done = tablet != nullptr ? attempt(*tablet) : Status(Code::kNotLeader, "the tablet is being split");
    if (done.code() != Code::kNotLeader) return done;
    if (context_.Now() >= deadline || is_cancelled()) {
      return Unavailable("no server answers for row " + QuoteKey(rows.start) + " of table " + table.name() + ": " +
                         done.message());
    }
    context_.follower.AwaitChange(view, std::chrono::ceil<std::chrono::milliseconds>(backoff.Next()));
  }
}

Status Router::Send(const TabletEntry& tablet, wire::TabletRequest* request, wire::TabletReply* reply) {
  request->set_tablet(tablet.id);
  reply->Clear();
  if (tablet.record.owner() == context_.id()) return open_.Execute(*request, reply);
  const Status done = peers_.Execute(tablet.record.owner(), *request, reply);
  const bool is_repeatable = request->has_read() || request->has_measure() || request->has_compact() ||
                             request->has_read_changes() || request->has_await_writes();
  return is_repeatable && done.code() == Code::kUnavailable ? Status(Code::kNotLeader, done.message()) : done;
}

Result<wire::RowPage> Router::ReadPage(const Table& table, Scan* scan, const IsCancelled& is_cancelled) {
  wire::TabletRequest request;
  wire::TabletReply reply;
  TUSK_TRY(WithTablet(table, scan->cursor.next(), scan->reversed, is_cancelled, [&](const TabletEntry& tablet) {
    scan->Ask(tablet.range, request.mutable_read());
    return Send(tablet, &request, &reply);
  }));
  scan->Pass(request.read(), reply.page());
  return std::move(*reply.mutable_page());
}

// `indexes` are sorted by row. A split may have put them into several tablets by now.
void Router::ChangeInOrder(const Table& table, std::span<const size_t> indexes, std::vector<wire::RowChange>& changes,
                           std::vector<wire::ChangeResult>& results, const IsCancelled& is_cancelled) {
  while (!indexes.empty()) {
    wire::TabletReply reply;
    size_t count = indexes.size();
    const Status done =
        WithTablet(table, KeyRange::Row(changes[indexes[0]].row_key()), false, is_cancelled, [&](const TabletEntry& tablet) {
          wire::TabletRequest request;
          for (count = 0; count < indexes.size() && tablet.range.Contains(changes[indexes[count]].row_key()); ++count) {
            request.mutable_change()->add_changes()->Swap(&changes[indexes[count]]);
          }
          Status sent = Send(tablet, &request, &reply);
          for (size_t i = 0; i < count; ++i)
            request.mutable_change()->mutable_changes(static_cast<int>(i))->Swap(&changes[indexes[i]]);
          if (sent.ok() && static_cast<size_t>(reply.results_size()) != count)
            return Internal("a tablet server has left out results");
          return sent;
        });
    for (size_t i = 0; i < count; ++i) {
      wire::ChangeResult& result = results[indexes[i]];
      done.ok() ? result.Swap(reply.mutable_results(static_cast<int>(i))) : SetFailure(done, result.mutable_failure());
    }
    indexes = indexes.subspan(count);
  }
}

std::vector<wire::ChangeResult> Router::Change(const Table& table, std::vector<wire::RowChange> changes,
                                               const IsCancelled& is_cancelled) {
  std::vector<size_t> order(changes.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_sort(order, {}, [&](size_t index) -> const std::string& { return changes[index].row_key(); });

  const std::shared_ptr<const CatalogView> view = context_.follower.view();
  const CatalogView::Tablets& tablets = view->TabletsOf(table.id());
  std::vector<std::span<const size_t>> groups;
  for (std::span<const size_t> rest = order; !rest.empty(); rest = rest.subspan(groups.back().size())) {
    const auto next = tablets.upper_bound(changes[rest[0]].row_key());
    const auto is_in_tablet = [&](size_t index) { return next == tablets.end() || changes[index].row_key() < next->first; };
    groups.emplace_back(rest.begin(), std::ranges::partition_point(rest, is_in_tablet));
  }

  std::vector<wire::ChangeResult> results(changes.size());
  ForEachTabletInParallel(groups.size(),
                          [&](size_t group) { ChangeInOrder(table, groups[group], changes, results, is_cancelled); });
  return results;
}

Result<wire::ChangeResult> Router::Change(const Table& table, wire::RowChange change, const IsCancelled& is_cancelled) {
  std::vector<wire::RowChange> changes;
  changes.push_back(std::move(change));
  wire::ChangeResult result = std::move(Change(table, std::move(changes), is_cancelled)[0]);
  TUSK_TRY(ToStatus(result.failure()));
  return result;
}

Status Router::ForEachTablet(const Table& table, const KeyRange& rows, const IsCancelled& is_cancelled,
                             const std::function<void(const KeyRange&, wire::TabletRequest*)>& ask,
                             const std::function<void(const KeyRange&, wire::TabletReply*)>& take) {
  KeyRange part;
  for (RangeCursor cursor({rows}, false); !cursor.done(); cursor.Pass(part)) {
    wire::TabletReply reply;
    TUSK_TRY(WithTablet(table, cursor.next(), false, is_cancelled, [&](const TabletEntry& tablet) {
      wire::TabletRequest request;
      part = cursor.next().Intersect(tablet.range);
      ask(part, &request);
      return Send(tablet, &request, &reply);
    }));
    take(part, &reply);
  }
  return OkStatus();
}

Status Router::Drop(const Table& table, const KeyRange& rows, const IsCancelled& is_cancelled) {
  const auto ask = [](const KeyRange& part, wire::TabletRequest* request) { part.CopyTo(request->mutable_drop()); };
  return ForEachTablet(table, rows, is_cancelled, ask, [](const KeyRange&, wire::TabletReply*) {});
}

Status Router::Compact(const Table& table, const KeyRange& rows, bool is_major, const IsCancelled& is_cancelled) {
  wire::TabletRequest request;
  wire::TabletReply reply;
  request.mutable_compact()->set_is_major(is_major);
  for (RangeCursor cursor({rows}, false); !cursor.done(); cursor.Pass(KeyRange::From(request.compact().rows()))) {
    if (is_cancelled()) return Cancelled("the compaction has ended early, because its client has gone or the server stops");
    TUSK_TRY(WithTablet(table, cursor.next(), false, is_cancelled, [&](const TabletEntry& tablet) {
      cursor.next().Intersect(tablet.range).CopyTo(request.mutable_compact()->mutable_rows());
      return Send(tablet, &request, &reply);
    }));
  }
  return OkStatus();
}

Result<std::vector<TabletSize>> Router::Measure(const Table& table, const IsCancelled& is_cancelled) {
  std::vector<TabletSize> sizes;
  const auto ask = [](const KeyRange& part, wire::TabletRequest* request) { part.CopyTo(request->mutable_measure()); };
  const auto take = [&](const KeyRange& part, wire::TabletReply* reply) { sizes.push_back({part, reply->bytes()}); };
  TUSK_TRY(ForEachTablet(table, {}, is_cancelled, ask, take));
  return sizes;
}

}  // namespace tusk::tablets
