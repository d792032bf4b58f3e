// What a load must know after it was killed, as four lines of text: a mark, `identity`, `stream`, `phase`. How many rows have arrived the stream says.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql::load {

struct LoadState {
  enum class Phase { kWriting, kCommitting, kDone };
  std::string identity;  // of table, files and options
  std::string stream;
  Phase phase = Phase::kWriting;
  bool operator==(const LoadState&) const = default;
};

std::string EncodeLoadState(const LoadState& state);
Result<LoadState> DecodeLoadState(std::string_view text);  // kCorruption

}  // namespace tusk::sql::load
