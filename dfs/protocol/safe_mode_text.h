// Tells the safe mode of a NameNode that waits for its first block reports from one that only an operator can end.
//
// Thread: pure function.
#pragma once

#include <string_view>

#include "common/base/status.h"

namespace tusk::dfs {

inline constexpr std::string_view kSafeModeOfStartText = "it leaves safe mode by itself";

inline bool IsSafeModeOfStart(const Status& refusal) {
  return refusal.code() == Code::kSafeMode && refusal.message().find(kSafeModeOfStartText) != std::string_view::npos;
}

}  // namespace tusk::dfs
