// The numbers of a sequence, and where it stands: the pure half of worker/sequences.h.
//
// A sequence is a small file, WAREHOUSE/SCHEMA/NAME, and a folder with one empty folder in it, whose name is the position. Who takes numbers renames that:
// of two that do so at a time one finds nothing to rename, and looks again. So no number is given twice, whatever gateways there are.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::catalog {

struct SequenceRules {
  std::string type = "bigint";  // smallint, integer or bigint
  int64_t start = 1, increment = 1, lowest = 1, highest = INT64_MAX;
  bool cycles = false;
  bool operator==(const SequenceRules&) const = default;
};
using SequenceOptions = std::vector<std::pair<std::string, std::string>>;
// What CREATE SEQUENCE, or ALTER SEQUENCE on top of `before`, says. kInvalidArgument: the rules contradict each other.
Result<SequenceRules> RulesOf(const SequenceOptions& options, const SequenceRules* before = nullptr);
SequenceOptions ToOptions(const SequenceRules& rules);

struct SequencePosition {
  int64_t value = 1;
  bool given = false;  // else it is the next to be given
  bool operator==(const SequencePosition&) const = default;
};
std::string NameOf(const SequencePosition& position);
std::optional<SequencePosition> ParsePosition(std::string_view name);

struct SequenceNumbers {
  int64_t first = 0;
  uint64_t count = 0;  // each `increment` behind the one before
};
// The next numbers, at most `most`, and at least one; nothing: the sequence has come to its end.
std::optional<SequenceNumbers> NextNumbers(const SequenceRules& rules, const SequencePosition& position, uint64_t most);

}  // namespace tusk::sql::catalog
