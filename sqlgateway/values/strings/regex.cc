#include "sqlgateway/values/strings/regex.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {
namespace {

constexpr size_t kMaxRegexStates = 400000;
// Each group and each back reference can cost a level of recursion and an automaton for the rest of the pattern.
constexpr size_t kMaxRegexParts = 500;
constexpr int64_t kMaxBackReferenceSteps = 500'000'000;

bool HasGroupsOrReferences(const RegexNode& node) { return node.has_capture || node.has_back_reference; }

size_t CountRegexParts(const RegexNode& node) {
  size_t count = node.kind == RegexNode::Kind::kCapture || node.kind == RegexNode::Kind::kBackReference ||
                 (node.kind == RegexNode::Kind::kRepeat && node.preference == RegexNode::Preference::kShortest);
  for (const RegexNode& child : node.children) count += CountRegexParts(child);
  return count;
}

// Returns how many nodes at the start take their share of a match together. These are the nodes without groups that agree in their
// preference, or else just the first.
size_t CountLeadingPlainNodes(std::span<const RegexNode> nodes) {
  bool has_longest = false, has_shortest = false;
  for (size_t count = 0; count < nodes.size(); ++count) {
    has_longest |= nodes[count].has_longest;
    has_shortest |= nodes[count].has_shortest;
    if (HasGroupsOrReferences(nodes[count]) || (has_longest && has_shortest)) return count;
  }
  return nodes.size();
}

bool PrefersShortestMatch(std::span<const RegexNode> nodes) {
  const auto first =
      std::ranges::find_if(nodes, [](const RegexNode& node) { return node.preference != RegexNode::Preference::kNone; });
  return first != nodes.end() && first->preference == RegexNode::Preference::kShortest;
}

// Returns the offsets that are in both ascending lists, the preferred one first.
std::vector<size_t> CommonOffsets(const std::vector<size_t>& ends, const std::vector<size_t>& begins, bool prefers_shortest) {
  std::vector<size_t> common;
  std::ranges::copy_if(ends, std::back_inserter(common), [&](size_t end) { return std::ranges::binary_search(begins, end); });
  if (!prefers_shortest) std::ranges::reverse(common);
  return common;
}

}  // namespace

Result<std::unique_ptr<Regex>> Regex::Compile(std::string_view pattern, RegexFlags flags) {
  TUSK_ASSIGN(RegexTree tree, ParseRegex(pattern, flags));
  const size_t states = RegexAutomaton::CountStates(tree.root, kMaxRegexStates), parts = CountRegexParts(tree.root);
  if (states > kMaxRegexStates || parts > kMaxRegexParts || states * parts > 10 * kMaxRegexStates)
    return InvalidRegex("regular expression is too complex");
  return std::unique_ptr<Regex>(new Regex(std::move(tree)));
}

Result<bool> Regex::Find(std::string_view text, size_t from, bool needs_groups) {
  const RegexNode& root = tree_.root;
  const bool prefers_shortest = root.preference == RegexNode::Preference::kShortest;
  text_ = text;
  groups_.assign(tree_.group_count + 1, std::nullopt);
  steps_left_ = root.has_back_reference ? kMaxBackReferenceSteps : INT64_MAX;
  while (from <= text.size()) {
    groups_[0] = AutomatonFor({&root, 1}, Direction::kForward).Search(text, from, prefers_shortest);
    if (!groups_[0]) return false;
    if (!root.has_back_reference) return !needs_groups || Assign(root, *groups_[0]);

    from = groups_[0]->begin;
    std::vector<size_t> ends = Ends({&root, 1}, {from, text.size()});
    if (!prefers_shortest) std::ranges::reverse(ends);
    for (const size_t end : ends) {
      const bool is_match = Assign(root, {from, end});
      if (steps_left_ < 0) return InvalidRegex("the back references are too expensive to match in a text of this length");
      groups_[0] = Span{from, end};
      if (is_match) return true;
    }
    if (from == text.size()) break;
    ReadCharacter(text, &from);
  }
  return false;
}

RegexAutomaton& Regex::AutomatonFor(Nodes nodes, Direction direction, uint32_t min, uint32_t max) {
  auto& automaton = automata_[{nodes.data(), nodes.size(), direction, min, max}];
  if (automaton == nullptr) automaton = std::make_unique<RegexAutomaton>(tree_, nodes, direction, min, max);
  return *automaton;
}

std::vector<size_t> Regex::Ends(Nodes nodes, Span span, uint32_t min, uint32_t max) {
  std::vector<size_t> ends = AutomatonFor(nodes, Direction::kForward, min, max).Ends(text_, span.begin, span.end);
  steps_left_ -= 10 + static_cast<int64_t>(ends.empty() ? 0 : ends.back() - span.begin);
  return ends;
}

std::vector<size_t> Regex::Begins(Nodes nodes, Span span, uint32_t min, uint32_t max) {
  std::vector<size_t> begins = AutomatonFor(nodes, Direction::kBackward, min, max).Ends(text_, span.end, span.begin);
  steps_left_ -= 10 + static_cast<int64_t>(begins.empty() ? 0 : span.end - begins.back());
  std::ranges::reverse(begins);
  return begins;
}

bool Regex::Matches(Nodes nodes, Span span) {
  const std::vector<size_t> ends = Ends(nodes, span);
  return !ends.empty() && ends.back() == span.end;
}

void Regex::ClearGroups(Nodes nodes) {
  for (const RegexNode& node : nodes) {
    if (node.kind == RegexNode::Kind::kCapture) groups_[node.number].reset();
    if (node.has_capture) ClearGroups(node.children);
  }
}

bool Regex::Assign(const RegexNode& node, Span span) {
  if (!HasGroupsOrReferences(node)) return true;
  if (--steps_left_ < 0) return false;
  ClearGroups({&node, 1});
  switch (node.kind) {
    case RegexNode::Kind::kCapture:
      if (!Assign(node.children[0], span)) return false;
      groups_[node.number] = span;
      return true;
    case RegexNode::Kind::kBackReference: return RepeatsGroup(node.number, span, 1, 1);
    case RegexNode::Kind::kAlternatives:
      return std::ranges::any_of(node.children, [&](const RegexNode& branch) {
        ClearGroups(node.children);
        return Matches({&branch, 1}, span) && Assign(branch, span);
      });
    case RegexNode::Kind::kRepeat:
      if (node.children[0].kind == RegexNode::Kind::kBackReference)
        return RepeatsGroup(node.children[0].number, span, node.min, node.max);
      if (node.min == 1 && node.max == 1) return Assign(node.children[0], span);
      return node.min > 0 && !node.has_back_reference ? AssignLastIteration(node, span) : AssignIterations(node, span);
    default: return AssignSequence(node.children, span);
  }
}

bool Regex::AssignSequence(Nodes nodes, Span span) {
  if (std::ranges::none_of(nodes, HasGroupsOrReferences)) return true;
  if (nodes.size() == 1) return Assign(nodes[0], span);
  const size_t plain = CountLeadingPlainNodes(nodes);
  const Nodes head = nodes.first(std::max<size_t>(plain, 1)), tail = nodes.subspan(head.size());
  for (const size_t middle : CommonOffsets(Ends(head, span), Begins(tail, span), PrefersShortestMatch(head))) {
    if (steps_left_ < 0) break;
    if (plain == 0) {
      if (Assign(head[0], {span.begin, middle}) && AssignSequence(tail, {middle, span.end})) return true;
    } else if (tail.size() == 1) {
      if (Assign(tail[0], {middle, span.end})) return true;
    } else {
      // The node that ended the plain ones takes its share alone, even if it has no group.
      const Span rest{middle, span.end};
      for (const size_t end :
           CommonOffsets(Ends(tail.first(1), rest), Begins(tail.subspan(1), rest), PrefersShortestMatch(tail.first(1)))) {
        if (steps_left_ >= 0 && Assign(tail[0], {middle, end}) && AssignSequence(tail.subspan(1), {end, span.end})) return true;
      }
    }
  }
  return false;
}

// The groups report the last iteration, which gets what the earlier ones leave.
bool Regex::AssignLastIteration(const RegexNode& repeat, Span span) {
  const uint32_t max = repeat.max == RegexNode::kUnbounded ? repeat.max : repeat.max - 1;
  const std::vector<size_t> middles = CommonOffsets(Ends(repeat.children, span, repeat.min - 1, max),
                                                    Begins(repeat.children, span), PrefersShortestMatch({&repeat, 1}));
  return !middles.empty() && Assign(repeat.children[0], {middles[0], span.end});
}

// Each iteration in turn takes as much or as little as the repeated node prefers.
bool Regex::AssignIterations(const RegexNode& repeat, Span span) {
  const RegexNode& body = repeat.children[0];
  const bool prefers_shortest = PrefersShortestMatch(repeat.children);
  if (span.begin == span.end) {
    if (repeat.min == 0 && prefers_shortest) return true;
    if (Matches(repeat.children, span) && Assign(body, span)) return true;
    ClearGroups(repeat.children);
    return repeat.min == 0;
  }
  struct Iteration {
    size_t begin = 0;
    // These are the ends that are still to be tried, the preferred one last.
    std::vector<size_t> ends{};
  };
  const std::vector<size_t> resumable = Begins(repeat.children, span, 0, RegexNode::kUnbounded);
  const auto begin_iteration = [&](size_t begin) {
    return Iteration{begin, CommonOffsets(Ends(repeat.children, {begin, span.end}), resumable, !prefers_shortest)};
  };
  // With an upper bound, a dead end can be reached in many ways. This remembers the fewest iterations with which it was one.
  std::map<size_t, size_t> dead_ends;
  std::vector<Iteration> iterations = {begin_iteration(span.begin)};
  while (!iterations.empty() && steps_left_ >= 0) {
    Iteration& current = iterations.back();
    const size_t count = iterations.size();
    if (current.ends.empty()) {
      if (count > repeat.min) dead_ends[current.begin] = count - 1;
      iterations.pop_back();
      continue;
    }
    const Span taken{current.begin, current.ends.back()};
    current.ends.pop_back();
    const bool is_last = taken.end == span.end && count >= repeat.min;
    // An iteration may be empty only to reach the lower bound.
    if (!is_last && (count == repeat.max || (taken.begin == taken.end && count >= repeat.min && taken.end != span.end))) continue;
    if (const auto dead = dead_ends.find(taken.end); !is_last && dead != dead_ends.end() && dead->second <= count) continue;
    if ((is_last || body.has_back_reference) && !Assign(body, taken)) continue;
    if (is_last) return true;
    iterations.push_back(begin_iteration(taken.end));
  }
  return false;
}

bool Regex::RepeatsGroup(uint32_t number, Span span, uint32_t min, uint32_t max) const {
  const std::optional<Span> repeated = groups_[number];
  if (!repeated) return false;
  if (repeated->begin == repeated->end) return span.begin == span.end;
  uint32_t count = 0;
  for (size_t at = span.begin; at < span.end; ++count) {
    if (count == max) return false;
    for (size_t original = repeated->begin; original < repeated->end;) {
      if (at >= span.end) return false;
      const char32_t expected = ReadCharacter(text_, &original), found = ReadCharacter(text_, &at);
      if (expected != found && !(tree_.ignores_case && LowerCase(expected) == LowerCase(found))) return false;
    }
  }
  return count >= min;
}

}  // namespace tusk::sql::strings
