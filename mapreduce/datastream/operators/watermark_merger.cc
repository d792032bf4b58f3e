#include "mapreduce/datastream/operators/watermark_merger.h"

#include <glog/logging.h>

#include <utility>

namespace tusk::stream {

std::optional<Mark> WatermarkMerger::Take(size_t input, Mark mark) {
  CHECK_LT(input, inputs_.size());
  Input& changed = inputs_[input];
  const Input before = changed;
  changed.mark = {std::max(before.mark.watermark, mark.watermark), mark.idle};
  const bool announces_return = before.mark.idle && changed.mark.watermark == before.mark.watermark;
  changed.counts = !mark.idle && (before.counts || announces_return || changed.mark.watermark >= merged_.watermark);
  if (changed.mark == before.mark && changed.counts == before.counts) return std::nullopt;
  changed_ = true;
  // Of many inputs most are ahead of the lowest, which alone decides.
  if (before.counts && changed.counts && before.mark.watermark > merged_.watermark) return std::nullopt;
  return Look();
}

std::optional<Mark> WatermarkMerger::Look() {
  const Mark now = Lowest();
  if (now == merged_) return std::nullopt;
  CHECK_GE(now.watermark, merged_.watermark) << "a watermark never moves backwards";
  merged_ = now;
  return merged_;
}

Mark WatermarkMerger::Lowest() const {
  Mark now{kMaxTime, true};
  Time highest = kMinTime;
  bool any = false;
  for (const Input& one : inputs_) {
    now.idle = now.idle && one.mark.idle;
    highest = std::max(highest, one.mark.watermark);
    if (!one.counts) continue;
    now.watermark = std::min(now.watermark, one.mark.watermark);
    any = true;
  }
  if (!any) now.watermark = now.idle ? highest : merged_.watermark;
  now.watermark = std::max(now.watermark, merged_.watermark);
  return now;
}

void WatermarkMerger::Settle() {
  merged_ = {};
  if (!inputs_.empty()) merged_ = Lowest();
}

size_t WatermarkMerger::Add(Mark mark) {
  inputs_.push_back(Fresh(mark));
  return inputs_.size() - 1;
}

void WatermarkMerger::Save(StateChanges* changes) {
  if (!std::exchange(changed_, false)) return;
  ByteWriter value;
  const auto put = [&value](const Input& one) {
    value.Signed(one.mark.watermark), value.Number((one.mark.idle ? 1 : 0) + (one.counts ? 2 : 0));
  };
  put({merged_, true});
  for (const Input& input : inputs_) put(input);
  changes->Put(0, kAllTasks, "", value.view());
}

bool WatermarkMerger::Load(const StateEntry& entry) {
  ByteReader value(entry.value);
  const auto get = [&value] {
    const Time watermark = value.Signed();
    const uint64_t flags = value.Number();
    return Input{{watermark, (flags & 1) != 0}, (flags & 2) != 0};
  };
  merged_ = get().mark;
  std::vector<Input> inputs;
  while (value.ok() && !value.AtEnd()) inputs.push_back(get());
  if (inputs.size() != inputs_.size()) inputs.assign(inputs_.size(), Fresh({merged_.watermark, false}));
  inputs_ = std::move(inputs);
  return value.ok();
}

}  // namespace tusk::stream
