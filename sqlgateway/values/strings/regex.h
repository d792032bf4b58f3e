// Matches regular expressions by PostgreSQL's rules (its manual, section 9.7.3.5).
//
// The whole expression takes the leftmost match, and of those the longest or, if it is non-greedy, the shortest. Then each part takes as
// much or as little of that match as it can, from left to right. Libraries that follow Perl find other matches and other groups, and
// those that follow POSIX lack non-greedy quantifiers, which is why Tusk has a matcher of its own.
//
// Errors: SQLSTATE 2201B if the pattern is invalid, or if back references make a search too expensive.
// Thread: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <tuple>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/values/strings/regex_automaton.h"
#include "sqlgateway/values/strings/regex_parser.h"

namespace tusk::sql::strings {

class Regex {
 public:
  static Result<std::unique_ptr<Regex>> Compile(std::string_view pattern, RegexFlags flags);

  // Searches from the byte offset `from`. Constraints still see the text before it. Groups are set only if `needs_groups` is true.
  Result<bool> Find(std::string_view text, size_t from, bool needs_groups);

  const RegexTree& tree() const { return tree_; }
  size_t group_count() const { return tree_.group_count; }
  // Returns a group of the last match, or nothing if the group took no part in it. Group 0 is the whole match.
  std::optional<Span> group(size_t number) const { return number < groups_.size() ? groups_[number] : std::nullopt; }

 private:
  using Nodes = std::span<const RegexNode>;
  using Direction = RegexAutomaton::Direction;

  explicit Regex(RegexTree tree) : tree_(std::move(tree)) {}

  RegexAutomaton& AutomatonFor(Nodes nodes, Direction direction, uint32_t min = 1, uint32_t max = 1);
  std::vector<size_t> Ends(Nodes nodes, Span span, uint32_t min = 1, uint32_t max = 1);
  std::vector<size_t> Begins(Nodes nodes, Span span, uint32_t min = 1, uint32_t max = 1);
  bool Matches(Nodes nodes, Span span);
  void ClearGroups(Nodes nodes);

  // Each of these is given a span that the automaton of its nodes matches, and divides the span among the groups inside.
  // It returns false if no division satisfies the back references.
  bool Assign(const RegexNode& node, Span span);
  bool AssignSequence(Nodes nodes, Span span);
  bool AssignLastIteration(const RegexNode& repeat, Span span);
  bool AssignIterations(const RegexNode& repeat, Span span);
  bool RepeatsGroup(uint32_t number, Span span, uint32_t min, uint32_t max) const;

  const RegexTree tree_;
  std::map<std::tuple<const RegexNode*, size_t, Direction, uint32_t, uint32_t>, std::unique_ptr<RegexAutomaton>> automata_;
  std::string_view text_;
  std::vector<std::optional<Span>> groups_;
  // This counts down during a search with back references, whose time could otherwise grow exponentially.
  int64_t steps_left_ = 0;
};

}  // namespace tusk::sql::strings
