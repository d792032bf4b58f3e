#include "mapreduce/datastream/checkpoint/snapshot_names.h"

#include <charconv>
#include <optional>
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

// Consumes a number and the separator after it; '\0' stands for the end of the text.
template <class Number>
bool TakeSnapshotNumber(std::string_view* text, char separator, Number* number) {
  const auto [end, error] = std::from_chars(text->data(), text->data() + text->size(), *number);
  if (error != std::errc()) return false;
  text->remove_prefix(static_cast<size_t>(end - text->data()));
  if (separator == '\0') return text->empty();
  if (!text->starts_with(separator)) return false;
  text->remove_prefix(1);
  return true;
}

// Parses [held-]BATCH.CLOCK-NUMBER. A snapshot that was copied from a savepoint has the stream's id in the place of the clock.
std::optional<SnapshotName> ParseSnapshotName(std::string_view text) {
  SnapshotName name{.is_hold = text.starts_with(kHeld)};
  if (name.is_hold) text.remove_prefix(kHeld.size());
  uint64_t clock = 0, number = 0;
  if (!TakeSnapshotNumber(&text, '.', &name.batch) || !TakeSnapshotNumber(&text, '-', &clock) ||
      !TakeSnapshotNumber(&text, '\0', &number))
    return std::nullopt;
  name.clock = static_cast<Time>(clock);
  return name;
}

}  // namespace

std::string HoldName(uint64_t batch, Time clock, uint64_t number) {
  return std::string(kHeld) + std::to_string(batch) + "." + std::to_string(clock) + "-" + std::to_string(number);
}

bool IsSnapshotName(const std::string& name) { return ParseSnapshotName(name).has_value(); }

std::vector<std::string> ObsoleteSnapshots(const std::vector<std::string>& names, uint64_t batch, Time clock) {
  const auto holds = [clock](const SnapshotName& name) { return name.is_hold && name.clock > clock - kLongestHold; };
  std::set<uint64_t> held;
  for (const std::string& text : names) {
    if (const auto name = ParseSnapshotName(text); name && holds(*name)) held.insert(name->batch);
  }
  std::vector<std::string> needless;
  for (const std::string& text : names) {
    const auto name = ParseSnapshotName(text);
    if (name && name->batch < batch && !(name->is_hold ? holds(*name) : held.contains(name->batch))) needless.push_back(text);
  }
  return needless;
}

}  // namespace tusk::stream
