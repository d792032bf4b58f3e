// What a reducer reads of the map output: its partition or, where that is much larger than the others, some of its keys.
//
// A map names the partitions that are large in its output, with keys that divide them evenly. When all maps are done the
// JobTracker cuts partitions at such keys, and further reducers take the parts (mapreduce/jobtracker/state/hot_partitions.h).
// Keys are encoded (mapreduce/records/codec.h) and may be cut short. Thread: values; pure functions.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <capnp/blob.h>

namespace tusk::mr {

inline constexpr uint32_t kNoPartition = 0xffffffff;  // in replies: none is told

struct KeyRange {
  uint32_t partition = 0;
  uint32_t part = 0;              // of cuts.size() + 1
  std::vector<std::string> cuts;  // in order: part i has the keys from cuts[i - 1] on, up to but not with cuts[i]
  bool operator==(const KeyRange&) const = default;
};

// A partition with so many bytes is worth dividing, when `mean` is what each has on average.
constexpr uint64_t HotAbove(uint64_t mean) { return mean / 2 * 3; }

struct HotPartition {
  uint32_t partition = 0;
  // In order: as many bytes lie between two of them as before the first and behind the last. One with many records repeats.
  std::vector<std::string> keys;
  bool operator==(const HotPartition&) const = default;
};

template <class Builder>
void KeysToWire(const std::vector<std::string>& from, Builder to) {
  for (unsigned i = 0; i < from.size(); ++i) {
    to.set(i, capnp::Data::Reader(reinterpret_cast<const capnp::byte*>(from[i].data()), from[i].size()));
  }
}
template <class Reader>
std::vector<std::string> KeysFromWire(Reader from) {
  std::vector<std::string> keys;
  keys.reserve(from.size());
  for (const capnp::Data::Reader key : from) keys.emplace_back(reinterpret_cast<const char*>(key.begin()), key.size());
  return keys;
}

// Fields partition, part and cuts of a message.
template <class Builder>
void ToWire(const KeyRange& from, Builder to) {
  to.setPartition(from.partition);
  to.setPart(from.part);
  KeysToWire(from.cuts, to.initCuts(static_cast<unsigned>(from.cuts.size())));
}
template <class Reader>
KeyRange KeyRangeFromWire(Reader from) {
  KeyRange range{from.getPartition(), from.getPart(), KeysFromWire(from.getCuts())};
  range.part = std::min(range.part, static_cast<uint32_t>(range.cuts.size()));
  return range;
}

// Field hot of a task's output, on the wire and in the journal.
template <class Output>
void HotToWire(const std::vector<HotPartition>& from, Output to) {
  auto hot = to.initHot(static_cast<unsigned>(from.size()));
  for (unsigned i = 0; i < from.size(); ++i) {
    hot[i].setPartition(from[i].partition);
    KeysToWire(from[i].keys, hot[i].initKeys(static_cast<unsigned>(from[i].keys.size())));
  }
}
template <class Output>
std::vector<HotPartition> HotFromWire(Output from) {
  std::vector<HotPartition> hot;
  for (const auto partition : from.getHot()) hot.push_back({partition.getPartition(), KeysFromWire(partition.getKeys())});
  return hot;
}

}  // namespace tusk::mr
