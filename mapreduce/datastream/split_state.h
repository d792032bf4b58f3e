// How far a source is with a split, as its state has it.
//
// Thread: values.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "common/base/byte_codec.h"
#include "mapreduce/datastream/time.h"

namespace tusk::stream {

struct SplitState {
  uint64_t records = 0;  // that came from it
  bool ended = false, idle = false;
  Time watermark = kMinTime;
  std::string position{};
  std::string begin{};  // in the first batch that had the split: where it began, for that may be "the end" at the time
  // The split was found by the latest listing, and holds its watermark until the next one.
  bool awaits_listing = false;

  std::string Encode() const {
    ByteWriter out;
    out.Number(records), out.Number((ended ? 1 : 0) + (idle ? 2 : 0) + (awaits_listing ? 4 : 0)), out.Signed(watermark),
        out.Text(position);
    if (!begin.empty()) out.Text(begin);
    return out.Take();
  }
  bool Decode(std::string_view bytes) {
    ByteReader in(bytes);
    records = in.Number();
    const uint64_t flags = in.Number();
    ended = (flags & 1) != 0;
    idle = (flags & 2) != 0;
    awaits_listing = (flags & 4) != 0;
    watermark = in.Signed();
    position = in.Text();
    if (in.ok() && !in.AtEnd()) begin = in.Text();
    return in.AtEnd();
  }
};

// What a batch had of the splits, by source and name, so that it can be run again. Those that are not here gave nothing.
struct BatchInput {
  std::map<std::pair<uint32_t, std::string>, SplitState> behind{};  // where they are after it
  std::set<std::pair<uint32_t, std::string>> forgotten{};
};

}  // namespace tusk::stream
