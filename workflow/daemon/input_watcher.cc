#include "workflow/daemon/input_watcher.h"

#include <algorithm>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "sqlgateway/values/protocol/settings.h"
#include "workflow/daemon/input_versions.h"

namespace tusk::flow {
namespace {

constexpr std::chrono::milliseconds kRoundInterval{400}, kRecheckAnyway{60'000};
// These bound the checks of a round after which their runs still wait, however many runs there are.
constexpr size_t kChecksAfterChanges = 50, kChecksForTheClock = 3;

Result<InputState> InspectAwaited(dfs::FileSystem& files, const std::string& warehouse, const Input& input) {
  Result<InputState> state = InspectInput(files, warehouse, input);
  if (state.ok() || IsPassing(state.status()) || state.status().code() == Code::kInvalidArgument) return state;
  // Rights may be granted later.
  return InputState{"", "cannot look at " + input.name + ": " + state.status().message()};
}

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
  for (Moment next_round = std::chrono::steady_clock::now();;) {
    std::vector<Watch> orders;
    {
      std::unique_lock lock(mutex_);
      wakeup_.wait_until(lock, next_round, [this] { return is_stopping_ || !orders_.empty(); });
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
    if (const Moment now = std::chrono::steady_clock::now(); now >= next_round) {
      next_round = now + kRoundInterval;
      CheckDue();
    }
  }
}

void InputWatcher::CheckDue() {
  std::erase_if(watches_, [](const auto& entry) { return entry.second.is_over || entry.second.events->has_term_ended(); });
  const Moment now = std::chrono::steady_clock::now();
  std::vector<Watch*> changed, old;
  for (auto& [key, watch] : watches_) {
    if (!watch.reads->IsCurrent()) {
      changed.push_back(&watch);
    } else if (now - watch.evaluated_at >= kRecheckAnyway) {
      old.push_back(&watch);
    }
  }
  for (auto [due, budget] : {std::pair(&changed, kChecksAfterChanges), std::pair(&old, kChecksForTheClock)}) {
    std::ranges::sort(*due, {}, &Watch::checked_at);
    for (auto watch = due->begin(); watch != due->end() && budget > 0; ++watch) {
      Check(**watch);
      if (!(*watch)->is_over) --budget;
    }
  }
}

void InputWatcher::Check(Watch& watch) {
  if (watch.is_over || is_stopping_ || watch.events->has_term_ended()) return;
  watch.checked_at = std::chrono::steady_clock::now();
  if (!watch.missing_names.empty() && watch.checked_at - watch.evaluated_at < kRecheckAnyway && LacksTheSame(watch)) return;
  Evaluate(watch);
  if (watch.is_over || watch.missing_names.empty() || !LacksTheSame(watch)) watch.reads->Invalidate();
}

Result<std::vector<Input>> InputWatcher::InputsOf(const Order& order, dfs::FileSystem& files) const {
  DfsView view(files);
  return order.flow->Inputs({order.key.flow, order.owner, order.run.get(), Clock::System().WallMillis(), &view});
}

// Only these reads are watched. An input that is there may change all the time, and its version is costly.
bool InputWatcher::LacksTheSame(Watch& watch) {
  const auto files = cluster_.users.Find(watch.order.owner);
  const auto look = [&] {
    const Result<std::vector<Input>> inputs = InputsOf(watch.order, **files);
    if (!inputs.ok()) return false;
    std::vector<std::string> missing;
    for (const Input& input : *inputs) {
      if (!input.required || !watch.missing_names.contains(input.name)) continue;
      const Result<InputState> state = InspectAwaited(**files, cluster_.config.Get(sql::kWarehouse), input);
      if (!state.ok()) return false;
      if (!state->missing.empty()) missing.push_back(state->missing);
    }
    return missing == watch.reported;
  };
  if (!files.ok() || !watch.reads->Record(look)) return false;
  return !watch.reads->is_subscribed() || watch.reads->IsCurrent() || watch.reads->Record(look);
}

void InputWatcher::Evaluate(Watch& watch) {
  const Order& order = watch.order;
  watch.evaluated_at = watch.checked_at;
  watch.missing_names.clear();
  std::vector<Input> inputs;
  std::vector<std::string> missing;
  const Status checked = [&]() -> Status {
    TUSK_ASSIGN(const auto files, cluster_.users.Find(order.owner));
    TUSK_ASSIGN(inputs, InputsOf(order, *files));
    for (Input& input : inputs) {
      TUSK_ASSIGN(const InputState state, InspectAwaited(*files, cluster_.config.Get(sql::kWarehouse), input));
      input.version = state.version;
      if (!input.required || state.missing.empty()) continue;
      missing.push_back(state.missing);
      watch.missing_names.insert(input.name);
    }
    return OkStatus();
  }();
  // An outage is not reported, because a run must not time out on data that may be there.
  if (IsPassing(checked)) return watch.missing_names.clear();
  watch.is_over = !checked.ok() || missing.empty();
  if (checked.ok() && watch.reported == missing) return;
  watch.reported = missing;
  watch.events->Post([key = order.key, id = order.id, checked, inputs, missing](Scheduler& scheduler, int64_t now_ms) {
    checked.ok() ? scheduler.InputsChecked(key, id, inputs, missing) : scheduler.InputsFailed(key, id, checked, now_ms);
  });
}

}  // namespace tusk::flow
