#include "tablets/bigtable/change_feed.h"

#include <algorithm>
#include <thread>

#include "common/base/try.h"
#include "common/runtime/fair_share.h"
#include "tablets/bigtable/change_messages.h"
#include "tablets/model/change_stream.h"
#include "tablets/server/change_reader.h"

namespace tusk::tablets {
namespace {

// Each feed keeps a thread, and some must remain for other calls.
constexpr size_t kMaxChangeFeeds = 1000;
constexpr std::chrono::microseconds kShortestFeedPause{5000}, kLongestFeedPause{100'000};

Status SendChanges(wire::ChangePage* page, const ChangeFeedCall& call) {
  for (wire::ChangeRecord& record : *page->mutable_records()) {
    for (const auto& reply : DataChangeReplies(page->next().stream(), std::move(record))) TUSK_TRY(call.send(reply));
  }
  return OkStatus();
}

Status FollowPartition(Router& router, const ChangeStreamPlan& plan, const ChangeFeedCall& call) {
  using std::chrono::microseconds;
  PartitionPosition reached = plan.starts[0];
  wire::ChangePageRequest request;
  reached.rows.CopyTo(request.mutable_rows());
  if (plan.end) *request.mutable_until() = *plan.end;
  TimePoint last_heartbeat = Clock::System().Now();
  for (microseconds pause = kShortestFeedPause; !call.is_cancelled();) {
    const TimePoint now = Clock::System().Now();
    const bool is_heartbeat_due = std::chrono::duration_cast<microseconds>(now - last_heartbeat) >= plan.heartbeat;
    *request.mutable_from() = reached.position;
    request.set_close_through_us(is_heartbeat_due ? reached.position.time_us() : request.until().time_us());
    TUSK_ASSIGN(const auto table, call.find_table());
    TUSK_ASSIGN(ChangesOfRows changes, ReadChangesOfRows(router, *table, request, call.is_cancelled));
    if (changes.parts.size() > 1) {
      std::vector<PartitionPosition> successors;
      for (KeyRange& part : changes.parts) successors.push_back({std::move(part), reached.position});
      return call.send(CloseStreamReply(successors));
    }
    TUSK_TRY(SendChanges(&changes.page, call));
    const bool has_advanced = IsBefore(reached.position, changes.page.next());
    reached.position = changes.page.next();
    if (plan.end && !IsBefore(reached.position, *plan.end)) return call.send(CloseStreamReply({}));
    if (is_heartbeat_due) {
      TUSK_TRY(call.send(HeartbeatReply(reached)));
      last_heartbeat = now;
    }
    pause = changes.page.records().empty() ? std::min({2 * pause, kLongestFeedPause, plan.heartbeat}) : kShortestFeedPause;
    if (!has_advanced || changes.page.newest_us() < reached.position.time_us()) std::this_thread::sleep_for(pause);
  }
  return Unavailable("the call was cancelled, or the tablet server stops; go on from the last token");
}

}  // namespace

Status RunChangeFeed(Router& router, const bt::ReadChangeStreamRequest& request, const ChangeFeedCall& call) {
  TUSK_ASSIGN(const auto table, call.find_table());
  TUSK_ASSIGN(const ChangeStreamPlan plan, PlanChangeStream(request, table->record(), WallMicros(Clock::System())));
  // Tablets are never merged, so the partitions of several tokens are read apart.
  if (plan.starts.size() > 1) return call.send(CloseStreamReply(plan.starts));
  static SharedPlaces feeds(kMaxChangeFeeds);
  const std::optional<SharedPlaces::Place> place = feeds.TryTake(call.user);
  if (!place) return ResourceExhausted("this tablet server has 1000 readers of change streams; use another server");
  return FollowPartition(router, plan, call);
}

}  // namespace tusk::tablets
