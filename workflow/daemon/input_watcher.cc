#include "workflow/daemon/input_watcher.h"

#include <algorithm>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "coordination/master/master_admin.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/values/protocol/settings.h"
#include "workflow/daemon/input_versions.h"

namespace tusk::flow {
namespace {

constexpr std::chrono::milliseconds kPollInterval{400};
// These bound the work of a round, however many runs wait.
constexpr size_t kStatsPerRound = 50, kChecksPerRound = 3;
// The inputs of a run are evaluated again after the first time if the namespace has changed, and otherwise after the second.
constexpr std::chrono::milliseconds kRecheckAfterChange{300}, kRecheckAnyway{60'000};

// The batched request does not find directories. These names are those of flags and of a table's commits.
bool MayBeDirectory(const std::string& path) { return !path.ends_with("/_SUCCESS") && !path.ends_with(".json"); }

}  // namespace

InputWatcher::InputWatcher(const ClusterAccess& cluster) : cluster_(cluster), thread_([this] { Run(); }) {}

InputWatcher::~InputWatcher() {
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
  }
  wakeup_.notify_one();
  thread_.join();
}

void InputWatcher::Obey(Order order, std::shared_ptr<RunEvents> events) {
  {
    const std::lock_guard lock(mutex_);
    orders_.push_back({std::move(order), std::move(events)});
  }
  wakeup_.notify_one();
}

void InputWatcher::Run() {
  for (Moment next_poll = std::chrono::steady_clock::now();;) {
    std::vector<Watch> orders;
    {
      std::unique_lock lock(mutex_);
      wakeup_.wait_until(lock, next_poll, [this] { return is_stopping_ || !orders_.empty(); });
      if (is_stopping_) return;
      orders.swap(orders_);
    }
    for (Watch& given : orders) {
      const RunKey key = given.order.key;
      if (given.order.kind == Order::Kind::kWatch) {
        Check(watches_[key] = std::move(given));
      } else if (const auto found = watches_.find(key); found != watches_.end() && found->second.order.id == given.order.id) {
        watches_.erase(found);
      }
    }
    if (const Moment now = std::chrono::steady_clock::now(); now >= next_poll) {
      next_poll = now + kPollInterval;
      Poll();
    }
  }
}

// A standby's log may lag, so only the active NameNode's answer counts. Without one, anything may have changed.
bool InputWatcher::HasNamespaceChanged() {
  const auto files = cluster_.users.Find("");
  const std::vector<net::Endpoint> namenodes = files.ok() ? (*files)->NameNodes() : std::vector<net::Endpoint>();
  if (namenodes.empty()) return true;
  const auto status =
      coordination::FetchMasterStatus(cluster_.client, namenodes[active_namenode_ % namenodes.size()], kPollInterval);
  if (!status.ok() || status->role != coordination::MasterRole::kActive) {
    ++active_namenode_;
    log_position_ = {};
    return true;
  }
  const std::pair position(status->term, status->applied_index);
  return std::exchange(log_position_, position) != position;
}

void InputWatcher::Poll() {
  std::erase_if(watches_, [](const auto& entry) { return entry.second.is_over || entry.second.events->has_term_ended(); });
  if (watches_.empty()) return;
  ++round_;
  if (HasNamespaceChanged()) {
    changed_round_ = round_;
    LookForFiles();
  }
  LookForDirectories();
  CheckOldest();
}

void InputWatcher::LookForFiles() {
  std::map<std::string_view, std::vector<Watch*>> by_owner;
  for (auto& [key, watch] : watches_) {
    if (!watch.probe.empty()) by_owner[watch.order.owner].push_back(&watch);
  }
  for (const auto& [owner, watches] : by_owner) {
    std::vector<std::string> paths;
    paths.reserve(watches.size());
    for (const Watch* watch : watches) paths.push_back(watch->probe);
    const auto files = cluster_.users.Find(std::string(owner));
    const auto found = files.ok() ? (*files)->LocateAll(paths) : files.status();
    if (!found.ok()) {
      // The next round then looks again.
      log_position_ = {};
      return;
    }
    for (size_t i = 0; i < watches.size(); ++i) {
      if (!(*found)[i].status.path.empty() && !(*found)[i].status.under_construction) Check(*watches[i]);
    }
  }
}

void InputWatcher::LookForDirectories() {
  std::vector<Watch*> due;
  for (auto& [key, watch] : watches_) {
    if (watch.probed_round < changed_round_ && !watch.probe.empty() && MayBeDirectory(watch.probe)) due.push_back(&watch);
  }
  const auto end = due.begin() + static_cast<ptrdiff_t>(std::min(due.size(), kStatsPerRound));
  std::partial_sort(due.begin(), end, due.end(),
                    [](const Watch* a, const Watch* b) { return a->probed_round < b->probed_round; });
  for (auto watch = due.begin(); watch != end; ++watch) {
    const auto files = cluster_.users.Find((*watch)->order.owner);
    const auto status = files.ok() ? (*files)->Stat((*watch)->probe) : files.status();
    if (IsPassing(status.status())) return;
    (*watch)->probed_round = round_;
    if (status.ok() && !status->under_construction) Check(**watch);
  }
}

void InputWatcher::CheckOldest() {
  const Moment now = std::chrono::steady_clock::now();
  std::vector<Watch*> due;
  for (auto& [key, watch] : watches_) {
    const bool may_differ = watch.checked_round < changed_round_ || watch.probe.empty();
    if (now - watch.checked_at >= (may_differ ? kRecheckAfterChange : kRecheckAnyway)) due.push_back(&watch);
  }
  const auto end = due.begin() + static_cast<ptrdiff_t>(std::min(due.size(), kChecksPerRound));
  std::partial_sort(due.begin(), end, due.end(), [](const Watch* a, const Watch* b) { return a->checked_at < b->checked_at; });
  for (auto watch = due.begin(); watch != end; ++watch) Check(**watch);
}

void InputWatcher::Check(Watch& watch) {
  if (watch.is_over || is_stopping_ || watch.events->has_term_ended()) return;
  const Order& order = watch.order;
  watch.checked_round = watch.probed_round = round_;
  watch.checked_at = std::chrono::steady_clock::now();
  std::vector<Input> inputs;
  std::vector<std::string> missing;
  std::string probe;
  const Status checked = [&]() -> Status {
    TUSK_ASSIGN(const auto files, cluster_.users.Find(order.owner));
    DfsView view(*files);
    TUSK_ASSIGN(inputs, order.flow->Inputs({order.key.flow, order.owner, order.run.get(), Clock::System().WallMillis(), &view}));
    for (Input& input : inputs) {
      auto state = InspectInput(*files, cluster_.config.Get(sql::kWarehouse), input);
      if (IsPassing(state.status()) || state.status().code() == Code::kInvalidArgument) return state.status();
      // Rights may be granted later.
      if (!state.ok()) state = InputState{"", "cannot look at " + input.name + ": " + state.status().message()};
      input.version = state->version;
      if (!input.required || state->missing.empty()) continue;
      missing.push_back(state->missing);
      if (probe.empty()) probe = state->probe;
    }
    return OkStatus();
  }();
  // An outage is not reported, because a run must not time out on data that may be there.
  if (IsPassing(checked)) return watch.probe.clear();
  watch.probe = std::move(probe);
  watch.is_over = !checked.ok() || missing.empty();
  if (checked.ok() && watch.reported == missing) return;
  watch.reported = missing;
  watch.events->Post([key = order.key, id = order.id, checked, inputs, missing](Scheduler& scheduler, int64_t now_ms) {
    checked.ok() ? scheduler.InputsChecked(key, id, inputs, missing) : scheduler.InputsFailed(key, id, checked, now_ms);
  });
}

}  // namespace tusk::flow
