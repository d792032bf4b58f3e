#include "mapreduce/datastream/runtime/snapshot_names.h"

#include <charconv>
#include <set>
#include <string_view>

namespace tusk::stream {
namespace {

constexpr std::string_view kHeld = "held-";
constexpr Time kLongestHold = 24 * 3'600'000;  // ms

struct SnapshotName {
  bool is_hold = false;
  uint64_t batch = 0;
  Time clock = 0;
};

SnapshotName ParseSnapshotName(std::string_view text) {
  SnapshotName name{.is_hold = text.starts_with(kHeld)};
  if (name.is_hold) text.remove_prefix(kHeld.size());
  const char* const end = text.data() + text.size();
  const char* const dot = std::from_chars(text.data(), end, name.batch).ptr;
  if (dot != end) std::from_chars(dot + 1, end, name.clock);
  return name;
}

}  // namespace

std::string HoldName(uint64_t batch, Time clock, uint64_t number) {
  return std::string(kHeld) + std::to_string(batch) + "." + std::to_string(clock) + "-" + std::to_string(number);
}

std::vector<std::string> NeedlessSnapshots(const std::vector<std::string>& names, uint64_t batch, Time clock) {
  const auto holds = [clock](const SnapshotName& name) { return name.is_hold && name.clock > clock - kLongestHold; };
  std::set<uint64_t> held;
  for (const std::string& text : names) {
    if (const SnapshotName name = ParseSnapshotName(text); holds(name)) held.insert(name.batch);
  }
  std::vector<std::string> needless;
  for (const std::string& text : names) {
    const SnapshotName name = ParseSnapshotName(text);
    if (name.batch < batch && !(name.is_hold ? holds(name) : held.contains(name.batch))) needless.push_back(text);
  }
  return needless;
}

}  // namespace tusk::stream
