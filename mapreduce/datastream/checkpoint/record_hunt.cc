#include "mapreduce/datastream/checkpoint/record_hunt.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace tusk::stream {
namespace {

using Phase = Hunt::Phase;

// As many as a usual batch has under load.
constexpr uint64_t kFirstPart = 1 << 16;
// A failure costs a start of all tasks, a batch that passes some milliseconds: so parts become smaller in few steps.
constexpr uint64_t kSmaller = 16;

auto OrderOf(const SplitReport& split) { return std::tie(split.source, split.name); }

// The splits have an order, so that each has its turn, whatever happens between two of them.
Hunt NextSplit(const Hunt& hunt, std::vector<SplitReport> splits) {
  std::erase_if(splits, [&](const SplitReport& split) {
    const bool had_its_turn = hunt.phase == Phase::kSplit && OrderOf(split) <= std::tie(hunt.source, hunt.split);
    return split.name.empty() || split.state == Split::State::kEnded || had_its_turn;
  });
  const auto next = std::min_element(splits.begin(), splits.end(),
                                     [](const SplitReport& a, const SplitReport& b) { return OrderOf(a) < OrderOf(b); });
  if (next == splits.end()) return {};
  return {Phase::kSplit, 0, hunt.reason, next->source, next->name, kFirstPart, kFirstPart};
}

}  // namespace

Hunt AfterFailure(Hunt hunt, uint64_t attempts, std::string reason) {
  hunt.reason = std::move(reason);
  ++hunt.failures;
  if (hunt.phase == Phase::kSplit && hunt.records > 1) {
    hunt.failures = 0;
    hunt.ahead = hunt.records;
    hunt.records = std::max<uint64_t>(1, hunt.records / kSmaller);
    return hunt;
  }
  if (hunt.failures < attempts) return hunt;
  hunt.failures = 0;
  switch (hunt.phase) {
    case Phase::kWhole: hunt.phase = Phase::kNothing; return hunt;
    case Phase::kSplit: hunt.phase = Phase::kLeaveOut; return hunt;
    case Phase::kNothing:
    case Phase::kLeaveOut:
    case Phase::kHopeless: break;
  }
  hunt.phase = Phase::kHopeless;
  return hunt;
}

Hunt AfterBatch(Hunt hunt, uint64_t read, std::vector<SplitReport> splits) {
  switch (hunt.phase) {
    case Phase::kWhole:
    case Phase::kLeaveOut:
    case Phase::kHopeless: return {};
    case Phase::kNothing: return NextSplit(hunt, std::move(splits));
    case Phase::kSplit: break;
  }
  hunt.failures = 0;
  hunt.ahead -= std::min(hunt.ahead, read);
  return read == 0 || hunt.ahead == 0 ? NextSplit(hunt, std::move(splits)) : hunt;
}

ReadLimits LimitsOf(const Hunt& hunt, ReadLimits usual) {
  if (hunt.phase == Phase::kWhole) return usual;
  usual.report = true;
  usual.records = hunt.phase == Phase::kNothing ? 0 : hunt.phase == Phase::kLeaveOut ? 1 : std::min(hunt.records, usual.records);
  if (hunt.phase != Phase::kNothing) usual.only = {hunt.source, hunt.split, hunt.phase == Phase::kLeaveOut};
  return usual;
}

}  // namespace tusk::stream
