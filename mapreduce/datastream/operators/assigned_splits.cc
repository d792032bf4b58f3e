#include "mapreduce/datastream/operators/assigned_splits.h"

#include <algorithm>
#include <set>
#include <string_view>

#include "common/base/try.h"

namespace tusk::stream {
namespace {

constexpr Time kLookForSplitsEvery = 100;  // ms

std::string PositionOf(const AssignedSplit& split) { return split.reader ? split.reader->position() : split.position; }

}  // namespace

AssignedSplits::AssignedSplits(Graph* graph, const Node* node, SplitList* source, Time idle_after,
                               std::function<void(Mark)> advance)
    : graph_(*graph),
      node_(*node),
      source_(*source),
      bit_(uint64_t{1} << graph->sources++ % 64),
      idle_after_(idle_after),
      advance_(std::move(advance)),
      merger_(0) {}

size_t AssignedSplits::unended() const {
  return static_cast<size_t>(std::count_if(mine_.begin(), mine_.end(), [](const auto& one) { return !one.second.ended; }));
}

Status AssignedSplits::Find() {
  if (found_ && (source_.bounded() || graph_.batch.clock - looked_ < kLookForSplitsEvery)) return OkStatus();
  TUSK_ASSIGN(const auto all, source_.Splits());
  begins_ = !found_ && !graph_.restored.contains(node_.number());
  found_ = true;
  looked_ = graph_.batch.clock;
  for (auto& [name, split] : mine_) {
    if (!std::exchange(split.awaits_listing, false)) continue;
    split.changed = true;
    listed_again_.push_back(split.number);
  }
  const SplitState fresh{.awaits_listing = source_.discovers_files() && !source_.bounded() && graph_.place().tasks > 1};
  std::set<std::string_view> listed;
  for (const SplitName& one : all) {
    if (!graph_.groups().Has(one.group)) continue;
    listed.insert(one.name);
    if (!mine_.contains(one.name)) Add(one, fresh, true);
  }
  // Files that were read to their end and are gone, so that a stream does not remember all that there ever were.
  if (!source_.bounded())
    ForgetIf([&](const std::string& name, const AssignedSplit& split) {
      const bool was_restored_at_end =
          source_.follows_files() && !split.reader && graph_.splits[split.number].state == Split::State::kIdle;
      return (split.ended || was_restored_at_end) && !listed.contains(name) && !source_.Exists(name);
    });
  // A task without splits holds nobody up.
  if (mine_.empty() && !told_idle_) advance_({kMinTime, true});
  told_idle_ = mine_.empty();
  return OkStatus();
}

Status AssignedSplits::FindAgain(const BatchInput& input) {
  TUSK_ASSIGN(const auto all, source_.Splits());
  for (auto& [name, split] : mine_) {
    const auto then = input.behind.find({node_.number(), name});
    const bool was_listed =
        then == input.behind.end() ? input.forgotten.contains({node_.number(), name}) : !then->second.awaits_listing;
    if (was_listed && std::exchange(split.awaits_listing, false)) listed_again_.push_back(split.number);
  }
  for (const SplitName& one : all) {
    const auto then = input.behind.find({node_.number(), one.name});
    if (graph_.groups().Has(one.group) && !mine_.contains(one.name) && then != input.behind.end())
      Add(one, {.awaits_listing = then->second.awaits_listing}, true);
  }
  // As in Find: the other tasks would wait for one without splits.
  if (mine_.empty()) advance_({kMinTime, true});
  return OkStatus();
}

void AssignedSplits::ReleaseListedSplits() {
  for (const uint32_t number : std::exchange(listed_again_, {})) {
    graph_.splits[number].holds_watermark = source_.reads_in_groups();
    Tell(number);
  }
}

void AssignedSplits::EndGroup(const AssignedSplit& split) {
  if (!source_.reads_in_groups()) return;
  for (const bool holds : {false, true}) {
    graph_.splits[split.number].holds_watermark = holds;
    Tell(split.number);
  }
}

void AssignedSplits::ForgetIf(const std::function<bool(const std::string& name, const AssignedSplit& split)>& gone) {
  for (auto split = mine_.begin(); split != mine_.end();) {
    if (gone(split->first, split->second)) {
      forgotten_.emplace_back(split->first, graph_.splits[split->second.number].group);
      split = mine_.erase(split);
    } else {
      ++split;
    }
  }
}

void AssignedSplits::Add(const SplitName& name, const SplitState& from, bool is_new) {
  const auto number = static_cast<uint32_t>(graph_.splits.size());
  const bool rests = from.idle || (from.ended && !source_.bounded());
  const auto state = rests ? Split::State::kIdle : from.ended ? Split::State::kEnded : Split::State::kActive;
  graph_.splits.push_back({name.name, name.group, bit_, state, from.awaits_listing || source_.reads_in_groups()});
  AssignedSplit& split = mine_[name.name];
  split.number = number;
  split.input = merger_.Add({from.watermark, rests});
  split.position = from.position;
  split.records = from.records;
  split.ended = from.ended;
  split.awaits_listing = from.awaits_listing;
  split.begins = is_new && begins_;
  split.changed = is_new;  // where it begins is known behind the first look, also without a record
  Tell(number);
}

void AssignedSplits::Advance(const AssignedSplit& split, Mark mark) {
  if (const auto merged = merger_.Take(split.input, mark)) advance_(*merged);
}

void AssignedSplits::UpdateSplitState(AssignedSplit* split, ReadEnd end, uint64_t read) {
  split->has_started = split->has_started || read > 0 || (end != ReadEnd::kComing && end != ReadEnd::kMore);
  split->is_starting = !split->has_started && end == ReadEnd::kComing;
  split->changed = split->changed || read > 0 || end == ReadEnd::kEnded;
  if (end == ReadEnd::kEnded) {
    split->ended = true;
    split->position = split->reader->position();
    split->reader.reset();
  }
  if (end == ReadEnd::kEnded && source_.bounded()) {
    Turn(split, Split::State::kEnded);
    return Advance(*split, {kMaxTime, false});
  }
  if (read > 0) {
    split->empty_since = kMaxTime;
    Turn(split, Split::State::kActive);
  } else if (end == ReadEnd::kWaiting) {
    // The clock of idleness begins with a look that found nothing: who is slow is not idle.
    split->empty_since = std::min(split->empty_since, graph_.batch.clock);
  } else if (end == ReadEnd::kComing) {
    split->empty_since = kMaxTime;
  }
  const bool idle = end == ReadEnd::kEnded || end == ReadEnd::kResting ||
                    (end == ReadEnd::kWaiting && read == 0 && graph_.batch.clock - split->empty_since >= idle_after_);
  if (idle) Rest(split);
}

void AssignedSplits::Rest(AssignedSplit* split) {
  Turn(split, Split::State::kIdle);
  Advance(*split, {merger_.input(split->input).watermark, true});
}

void AssignedSplits::Turn(AssignedSplit* split, Split::State state) {
  if (std::exchange(graph_.splits[split->number].state, state) == state) return;
  split->changed = true;
  Tell(split->number);
}

void AssignedSplits::Tell(uint32_t number) {
  for (const auto& node : graph_.nodes()) node->TurnSplit(number);
}

void AssignedSplits::SaveChanges(StateChanges* changes) {
  for (const auto& [name, group] : forgotten_) changes->Remove(0, group, name);
  forgotten_.clear();
  for (auto& [name, split] : mine_) {
    if (!std::exchange(split.changed, false)) continue;
    const SplitState state{split.records,
                           split.ended,
                           graph_.splits[split.number].state == Split::State::kIdle,
                           merger_.input(split.input).watermark,
                           PositionOf(split),
                           std::exchange(split.begin, {}),
                           split.awaits_listing};
    changes->Put(0, graph_.splits[split.number].group, name, state.Encode());
  }
}

void AssignedSplits::ChangeAll() {
  for (auto& [name, split] : mine_) split.changed = true;
}

bool AssignedSplits::Load(const StateEntry& entry) {
  SplitState state;
  if (!state.Decode(entry.value)) return false;
  Add({std::string(entry.key), entry.group}, state, false);
  return true;
}

void AssignedSplits::Report(TaskReport* report) const {
  for (const auto& [name, split] : mine_) {
    report->splits[split.number] = {node_.number(),
                                    name,
                                    source_.PlaceOf(name),
                                    PositionOf(split),
                                    split.records,
                                    merger_.input(split.input).watermark,
                                    graph_.splits[split.number].state,
                                    source_.Outage(),
                                    source_.bounded(),
                                    split.is_starting};
  }
}

}  // namespace tusk::stream
