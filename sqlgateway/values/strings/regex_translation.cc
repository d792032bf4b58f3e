#include "sqlgateway/values/strings/regex_translation.h"

#include <algorithm>
#include <span>
#include <vector>

#include "common/text/utf16.h"
#include "sqlgateway/values/strings/regex_automaton.h"
#include "sqlgateway/values/strings/regex_parser.h"
#include "sqlgateway/values/strings/text_functions.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {
namespace {

using NodeKind = RegexNode::Kind;

// RE2 refuses patterns whose programs are large, and nested bounds whose product exceeds 1,000.
constexpr size_t kMaxRe2States = 2000, kMaxRe2Ranges = 10000;

void AppendRe2Character(char32_t c, std::string* out) {
  if (c == ' ' || IsInClass(c, CharacterClass::kWord)) {
    text::AppendUtf8(c, out);
  } else if (c > ' ' && c < 0x7F) {
    out->append({'\\', static_cast<char>(c)});
  } else {
    out->append("\\x{").append(ToHex(c)).append("}");
  }
}

void AppendRe2Set(const CodePointRanges& ranges, std::string* out) {
  if (ranges.size() == 1 && ranges[0].first == ranges[0].second) return AppendRe2Character(ranges[0].first, out);
  if (ranges == CodePointRanges{{0, kMaxCodePoint}}) {
    out->append("(?s:.)");
    return;
  }
  out->push_back('[');
  for (const auto& [first, last] : ranges) {
    AppendRe2Character(first, out);
    if (last == first) continue;
    out->push_back('-');
    AppendRe2Character(last, out);
  }
  out->push_back(']');
}

size_t CountExpandedRanges(const RegexTree& tree, const RegexNode& node) {
  size_t count = node.kind == NodeKind::kCharacter ? tree.sets[node.number].size() : 0;
  for (const RegexNode& child : node.children) count += CountExpandedRanges(tree, child);
  return node.kind != NodeKind::kRepeat ? count : count * (node.max == RegexNode::kUnbounded ? node.min + 1 : node.max);
}

// Returns false if RE2 has nothing that means the same. All quantifiers are written as greedy ones.
bool AppendRe2Node(const RegexTree& tree, const RegexNode& node, std::string* out) {
  switch (node.kind) {
    case NodeKind::kBackReference: return false;
    case NodeKind::kCharacter: {
      const CodePointRanges& ranges = tree.sets[node.number];
      AppendRe2Set(ranges, out);
      // A set of nothing but surrogates has no encoding in UTF-8.
      return !ranges.empty() && (ranges.front().first < 0xD800 || ranges.back().second > 0xDFFF);
    }
    case NodeKind::kConstraint:
      switch (node.constraint) {
        case RegexNode::Constraint::kTextStart: out->append("^"); return true;
        case RegexNode::Constraint::kTextEnd: out->append("$"); return true;
        case RegexNode::Constraint::kLineStart: out->append("(?m:^)"); return true;
        case RegexNode::Constraint::kLineEnd: out->append("(?m:$)"); return true;
        default: return false;
      }
    default: break;
  }
  const bool is_bare =
      node.kind == NodeKind::kSequence || (node.kind == NodeKind::kRepeat && node.children[0].kind == NodeKind::kCharacter);
  if (!is_bare) out->append(node.kind == NodeKind::kCapture ? "(" : "(?:");
  for (const RegexNode& child : node.children) {
    if (node.kind == NodeKind::kAlternatives && &child != node.children.data()) out->push_back('|');
    if (!AppendRe2Node(tree, child, out)) return false;
  }
  if (!is_bare) out->push_back(')');
  if (node.kind != NodeKind::kRepeat) return true;
  const bool is_unbounded = node.max == RegexNode::kUnbounded;
  if (node.min <= 1 && is_unbounded) {
    out->push_back(node.min == 0 ? '*' : '+');
  } else if (node.min == 0 && node.max == 1) {
    out->push_back('?');
  } else {
    out->append("{" + std::to_string(node.min) + "," + (is_unbounded ? "" : std::to_string(node.max)) + "}");
  }
  return true;
}

std::optional<std::string> Re2Pattern(const RegexTree& tree) {
  if (RegexAutomaton::CountStates(tree.root, kMaxRe2States) > kMaxRe2States ||
      CountExpandedRanges(tree, tree.root) > kMaxRe2Ranges)
    return std::nullopt;
  std::string pattern;
  return AppendRe2Node(tree, tree.root, &pattern) ? std::optional(pattern) : std::nullopt;
}

// A chain is a sequence of single characters, each perhaps with a greedy quantifier, and of groups of such sequences. When two ways
// through a chain cross, they meet. So the way that Perl's rules find, which stays longest at each character, is the longest of all,
// and it is the longest for each part.
bool IsRegexChain(const RegexNode& node) {
  switch (node.kind) {
    case NodeKind::kCharacter: return true;
    case NodeKind::kConstraint:
      return node.constraint == RegexNode::Constraint::kTextStart || node.constraint == RegexNode::Constraint::kTextEnd;
    case NodeKind::kRepeat: return !node.has_shortest && node.children[0].kind == NodeKind::kCharacter;
    case NodeKind::kSequence:
    case NodeKind::kCapture: return std::ranges::all_of(node.children, IsRegexChain);
    default: return false;
  }
}

bool IsSingleCharacter(const RegexNode& node) { return node.kind == NodeKind::kCharacter; }

bool AreDisjointSets(const CodePointRanges& left, const CodePointRanges& right) {
  return std::ranges::none_of(left, [&](const auto& a) {
    return std::ranges::any_of(right, [&](const auto& b) { return a.first <= b.second && b.first <= a.second; });
  });
}

// Recognizes ^HEAD(?:WORD)?(CHAIN)CHAIN$, where HEAD can match in only one way, as in ^https?://(?:www\.)?([^/]+)/.*$. Both kinds of
// rules take the optional word whenever the rest can still match.
bool IsChainWithOptionalWord(const RegexTree& tree) {
  const std::span<const RegexNode> nodes = tree.root.children;
  const auto is_anchor = [](const RegexNode& node, RegexNode::Constraint anchor) {
    return node.kind == NodeKind::kConstraint && node.constraint == anchor;
  };
  if (tree.root.kind != NodeKind::kSequence || tree.root.has_shortest || nodes.size() < 4) return false;
  if (!is_anchor(nodes.front(), RegexNode::Constraint::kTextStart) || !is_anchor(nodes.back(), RegexNode::Constraint::kTextEnd))
    return false;
  size_t word = 1;
  for (; word + 2 < nodes.size() && IsRegexChain(nodes[word]); ++word) {
    if (IsSingleCharacter(nodes[word])) continue;
    if (nodes[word].kind != NodeKind::kRepeat || !IsSingleCharacter(nodes[word + 1]) ||
        !AreDisjointSets(tree.sets[nodes[word].children[0].number], tree.sets[nodes[word + 1].number])) {
      return false;
    }
  }
  const RegexNode& optional = nodes[word];
  return optional.kind == NodeKind::kRepeat && optional.min == 0 && optional.max == 1 &&
         optional.children[0].kind == NodeKind::kSequence &&
         std::ranges::all_of(optional.children[0].children, IsSingleCharacter) && nodes[word + 1].kind == NodeKind::kCapture &&
         std::ranges::all_of(nodes.subspan(word + 1), IsRegexChain);
}

// The node is part of a chain, or is its optional word.
bool CanMatchNothing(const RegexNode& node) {
  if (node.kind == NodeKind::kCharacter) return false;
  return (node.kind == NodeKind::kRepeat && node.min == 0) || std::ranges::all_of(node.children, CanMatchNothing);
}

size_t CountCaptureNodes(const RegexNode& node) {
  size_t count = node.kind == NodeKind::kCapture ? 1 : 0;
  for (const RegexNode& child : node.children) count += CountCaptureNodes(child);
  return count;
}

}  // namespace

std::optional<std::string> TranslateRegexTest(std::string_view pattern, std::string_view flags) {
  const Result<RegexFlags> parsed_flags = ParseRegexFlags(flags);
  if (!parsed_flags.ok() || parsed_flags->is_global) return std::nullopt;
  const Result<RegexTree> tree = ParseRegex(pattern, *parsed_flags);
  return tree.ok() ? Re2Pattern(*tree) : std::nullopt;
}

std::optional<Re2Replacement> TranslateRegexReplacement(std::string_view pattern, std::string_view replacement,
                                                        std::string_view flags) {
  const Result<RegexFlags> parsed_flags = ParseRegexFlags(flags);
  if (!parsed_flags.ok()) return std::nullopt;
  const Result<RegexTree> tree = ParseRegex(pattern, *parsed_flags);
  if (!tree.ok() || !(IsRegexChain(tree->root) || IsChainWithOptionalWord(*tree))) return std::nullopt;
  // RE2 skips an empty match that follows another match. A group with the bound {0} is not in the tree, but has a number.
  if ((parsed_flags->is_global && CanMatchNothing(tree->root)) || CountCaptureNodes(tree->root) != tree->group_count)
    return std::nullopt;
  const std::optional<std::string> translated = Re2Pattern(*tree);
  if (!translated) return std::nullopt;

  Re2Replacement result{*translated, "", parsed_flags->is_global};
  for (size_t i = 0; i < replacement.size(); ++i) {
    result.replacement.push_back(replacement[i]);
    if (replacement[i] != '\\') continue;
    const char escaped = ++i < replacement.size() ? replacement[i] : '\0';
    const bool is_group = escaped >= '1' && escaped <= '9' && static_cast<uint32_t>(escaped - '0') <= tree->group_count;
    if (!is_group && escaped != '&' && escaped != '\\') return std::nullopt;
    result.replacement.push_back(escaped == '&' ? '0' : escaped);
  }
  return result;
}

}  // namespace tusk::sql::strings
