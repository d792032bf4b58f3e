// Parses PostgreSQL's regular expressions (its manual, section 9.7.3) into a tree.
//
// The advanced syntax and literal patterns are supported. The basic and the extended syntax (flags b and e) are refused by name.
// Errors: SQLSTATE 2201B for an invalid or too complex pattern, and 22023 for an unknown flag.
// Thread: pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::strings {

struct RegexFlags {
  bool ignores_case = false;
  // The dot and negated bracket expressions do not match a newline.
  bool stops_at_newline = false;
  // The anchors ^ and $ also match at a newline.
  bool anchors_at_newline = false;
  bool is_expanded = false;
  bool is_literal = false;
  // The flag g, which concerns the function and not the pattern.
  bool is_global = false;

  bool operator==(const RegexFlags&) const = default;
};

Result<RegexFlags> ParseRegexFlags(std::string_view letters);

// Sorted, disjoint ranges of code points, each with its first and its last member.
using CodePointRanges = std::vector<std::pair<char32_t, char32_t>>;

struct RegexNode {
  enum class Kind : uint8_t { kCharacter, kSequence, kAlternatives, kRepeat, kCapture, kBackReference, kConstraint };
  enum class Constraint : uint8_t {
    kTextStart,
    kTextEnd,
    kLineStart,
    kLineEnd,
    kWordStart,
    kWordEnd,
    kWordBoundary,
    kNoWordBoundary,
    kAhead,
    kNotAhead,
    kBehind,
    kNotBehind
  };
  // The manual calls a node that prefers the longest match greedy, and one that prefers the shortest non-greedy.
  enum class Preference : uint8_t { kNone, kLongest, kShortest };
  static constexpr uint32_t kUnbounded = UINT32_MAX;

  Kind kind = Kind::kSequence;
  Constraint constraint = Constraint::kTextStart;
  Preference preference = Preference::kNone;
  // These say what the node or any node inside it has.
  bool has_longest = false, has_shortest = false, has_capture = false, has_back_reference = false;
  // For kCharacter, this is an index into RegexTree::sets. For kCapture and kBackReference, it is the number of the group.
  uint32_t number = 0;
  // These are the bounds of kRepeat.
  uint32_t min = 0, max = 0;
  std::vector<RegexNode> children{};
};

struct RegexTree {
  RegexNode root{};
  std::vector<CodePointRanges> sets{};
  uint32_t group_count = 0;
  bool ignores_case = false;
};

Result<RegexTree> ParseRegex(std::string_view pattern, RegexFlags flags);

// Returns the error for an invalid pattern.
Status InvalidRegex(std::string_view reason);

}  // namespace tusk::sql::strings
