#include "sqlgateway/values/strings/regex_parser.h"

#include <algorithm>
#include <array>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {
namespace {

constexpr int kMaxRegexDepth = 200;
constexpr size_t kMaxRegexBytes = 100000;
constexpr uint32_t kMaxRegexBound = 255;

// These are in the order of CharacterClass.
constexpr auto kRegexClassNames =
    std::to_array<std::string_view>({"alnum", "alpha", "ascii", "blank", "cntrl", "digit", "graph", "lower", "print", "punct",
                                     "space", "upper", "word", "xdigit"});

const CodePointRanges& RangesOfClass(CharacterClass character_class) {
  static std::array<std::once_flag, kRegexClassNames.size()> computed;
  static std::array<CodePointRanges, kRegexClassNames.size()> classes;
  CodePointRanges& ranges = classes[static_cast<size_t>(character_class)];
  std::call_once(computed[static_cast<size_t>(character_class)], [&] {
    const bool is_ascii = character_class == CharacterClass::kDigit || character_class == CharacterClass::kXdigit;
    for (char32_t c = 0; c <= (is_ascii ? 0x7F : kMaxCodePoint); ++c) {
      if (!IsInClass(c, character_class)) continue;
      if (ranges.empty() || ranges.back().second + 1 != c) ranges.emplace_back(c, c);
      ranges.back().second = c;
    }
  });
  return ranges;
}

CodePointRanges MergeRanges(CodePointRanges ranges) {
  std::sort(ranges.begin(), ranges.end());
  CodePointRanges merged;
  for (const auto& range : ranges) {
    if (merged.empty() || range.first > merged.back().second + 1) merged.push_back(range);
    merged.back().second = std::max(merged.back().second, range.second);
  }
  return merged;
}

CodePointRanges ComplementRanges(const CodePointRanges& ranges) {
  CodePointRanges complement;
  char32_t next = 0;
  for (const auto& [first, last] : MergeRanges(ranges)) {
    if (first > next) complement.emplace_back(next, first - 1);
    next = last + 1;
  }
  if (next <= kMaxCodePoint) complement.emplace_back(next, kMaxCodePoint);
  return complement;
}

// Returns false if the letter is not a flag.
Result<bool> ApplyRegexFlag(char letter, RegexFlags* flags) {
  switch (letter) {
    case 'b':
    case 'e':
      return Refuse(sqlstate::kNotSupported, "the regular expression option \"" + std::string(1, letter) + "\" is not supported",
                    "Write the pattern in the default syntax.");
    case 'c':
    case 'i': flags->ignores_case = letter == 'i'; return true;
    case 'm':
    case 'n':
    case 'p':
    case 's':
    case 'w':
      flags->stops_at_newline = letter != 's' && letter != 'w';
      flags->anchors_at_newline = letter != 's' && letter != 'p';
      return true;
    case 'q': flags->is_literal = true; return true;
    case 't':
    case 'x': flags->is_expanded = letter == 'x'; return true;
    default: return false;
  }
}

class RegexParser {
 public:
  RegexParser(std::string_view pattern, RegexFlags flags) : rest_(pattern), flags_(flags) {}

  Result<RegexTree> Parse() {
    if (rest_.size() > kMaxRegexBytes) return InvalidRegex("regular expression is too complex");
    if (!flags_.is_literal) TUSK_TRY(ReadPrefixes());
    tree_.ignores_case = flags_.ignores_case;
    if (flags_.is_literal) {
      while (!rest_.empty()) tree_.root.children.push_back(Literal(TakeCharacter()));
    } else {
      TUSK_ASSIGN(tree_.root, Alternatives(0));
      if (!rest_.empty()) return InvalidRegex("parentheses () not balanced");
    }
    return std::move(tree_);
  }

 private:
  using Kind = RegexNode::Kind;
  using Constraint = RegexNode::Constraint;
  using Preference = RegexNode::Preference;

  static Status BadEscape() { return InvalidRegex("invalid escape \\ sequence"); }
  static bool IsLetter(char c) { return text::ToLower(c) >= 'a' && text::ToLower(c) <= 'z'; }

  // Makes a node that inherits the properties of its children, and the preference of the first child that has one.
  static RegexNode Parent(Kind kind, std::vector<RegexNode> children, Preference preference = Preference::kNone) {
    RegexNode node{.kind = kind, .preference = preference};
    node.has_longest = preference == Preference::kLongest;
    node.has_shortest = preference == Preference::kShortest;
    for (const RegexNode& child : children) {
      if (node.preference == Preference::kNone) node.preference = child.preference;
      node.has_longest |= child.has_longest;
      node.has_shortest |= child.has_shortest;
      node.has_capture |= child.has_capture;
      node.has_back_reference |= child.has_back_reference;
    }
    node.children = std::move(children);
    return node;
  }
  static std::vector<RegexNode> Only(RegexNode node) {
    std::vector<RegexNode> nodes;
    nodes.push_back(std::move(node));
    return nodes;
  }

  bool Take(std::string_view token) {
    if (!rest_.starts_with(token)) return false;
    rest_.remove_prefix(token.size());
    return true;
  }
  char32_t TakeCharacter() {
    size_t size = 0;
    const char32_t character = ReadCharacter(rest_, &size);
    rest_.remove_prefix(size);
    return std::min(character, kMaxCodePoint);
  }
  // Reads between `min` and `max` digits.
  std::optional<uint32_t> TakeDigits(int base, size_t min, size_t max) {
    uint64_t number = 0;
    size_t count = 0;
    for (; count < max && !rest_.empty(); ++count, rest_.remove_prefix(1)) {
      const int digit = text::HexDigitValue(rest_[0]);
      if (digit < 0 || digit >= base) break;
      number = std::min<uint64_t>(number * static_cast<uint64_t>(base) + static_cast<uint64_t>(digit), INT32_MAX);
    }
    return count < min ? std::nullopt : std::optional(static_cast<uint32_t>(number));
  }

  void SkipSpaceAndComments() {
    const auto skip_past = [this](char end) { rest_.remove_prefix(std::min(rest_.find(end), rest_.size() - 1) + 1); };
    while (!rest_.empty()) {
      size_t size = 0;
      if (rest_.starts_with("(?#")) {
        skip_past(')');
      } else if (flags_.is_expanded && rest_[0] == '#') {
        skip_past('\n');
      } else if (flags_.is_expanded && IsInClass(ReadCharacter(rest_, &size), CharacterClass::kSpace)) {
        rest_.remove_prefix(size);
      } else {
        return;
      }
    }
  }

  Status ReadPrefixes() {
    if (Take("***=")) {
      flags_.is_literal = true;
      return OkStatus();
    }
    Take("***:");
    if (rest_.size() < 3 || !rest_.starts_with("(?") || !IsLetter(rest_[2])) return OkStatus();
    for (rest_.remove_prefix(2); !Take(")"); rest_.remove_prefix(1)) {
      TUSK_ASSIGN(const bool is_flag, ApplyRegexFlag(rest_.empty() ? '\0' : rest_[0], &flags_));
      if (!is_flag) return InvalidRegex("invalid embedded option");
    }
    return OkStatus();
  }

  RegexNode Set(CodePointRanges ranges) {
    const auto [entry, is_new] =
        set_numbers_.try_emplace(MergeRanges(std::move(ranges)), static_cast<uint32_t>(tree_.sets.size()));
    if (is_new) tree_.sets.push_back(entry->first);
    return {.kind = Kind::kCharacter, .number = entry->second};
  }
  RegexNode NegatedSet(CodePointRanges ranges) {
    if (flags_.stops_at_newline) ranges.emplace_back('\n', '\n');
    return Set(ComplementRanges(ranges));
  }
  void AddCharacter(char32_t c, CodePointRanges* ranges) const {
    if (c > kMaxCodePoint) return;
    for (const char32_t form : {flags_.ignores_case ? LowerCase(c) : c, flags_.ignores_case ? UpperCase(c) : c})
      ranges->emplace_back(form, form);
  }
  void AddRange(char32_t first, char32_t last, CodePointRanges* ranges) const {
    constexpr char32_t kLastCased = 0x1E943;
    if (first > kMaxCodePoint) return;
    ranges->emplace_back(first, std::min(last, kMaxCodePoint));
    for (char32_t c = first; flags_.ignores_case && c <= std::min(last, kLastCased); ++c) {
      for (const char32_t form : {LowerCase(c), UpperCase(c)}) {
        if (form < first || form > last) ranges->emplace_back(form, form);
      }
    }
  }
  RegexNode Literal(char32_t character) {
    CodePointRanges ranges;
    AddCharacter(character, &ranges);
    return Set(std::move(ranges));
  }

  Result<RegexNode> Alternatives(int depth) {
    if (depth > kMaxRegexDepth) return InvalidRegex("regular expression is too complex");
    std::vector<RegexNode> branches;
    do {
      std::vector<RegexNode> pieces;
      for (SkipSpaceAndComments(); !rest_.empty() && rest_[0] != '|' && rest_[0] != ')'; SkipSpaceAndComments()) {
        TUSK_ASSIGN(RegexNode piece, Atom(depth));
        if (piece.kind != Kind::kConstraint) {
          TUSK_ASSIGN(piece, Quantify(std::move(piece)));
        }
        pieces.push_back(std::move(piece));
      }
      branches.push_back(Parent(Kind::kSequence, std::move(pieces)));
    } while (Take("|"));
    if (branches.size() == 1) return std::move(branches[0]);
    return Parent(Kind::kAlternatives, std::move(branches), Preference::kLongest);
  }

  // A brace is an ordinary character unless a digit follows it.
  bool TakeBoundStart() {
    const std::string_view before = rest_;
    if (!Take("{")) return false;
    if (flags_.is_expanded) SkipSpaceAndComments();
    if (!rest_.empty() && text::IsDigit(rest_[0])) return true;
    rest_ = before;
    return false;
  }
  std::optional<uint32_t> TakeBound() {
    SkipSpaceAndComments();
    const std::optional<uint32_t> bound = TakeDigits(10, 1, SIZE_MAX);
    SkipSpaceAndComments();
    return bound;
  }

  Result<RegexNode> Quantify(RegexNode atom) {
    SkipSpaceAndComments();
    uint32_t min = 0, max = RegexNode::kUnbounded;
    bool has_preference = true;
    if (Take("+")) {
      min = 1;
    } else if (Take("?")) {
      max = 1;
    } else if (TakeBoundStart()) {
      min = TakeBound().value_or(0);
      has_preference = Take(",");
      max = has_preference ? TakeBound().value_or(RegexNode::kUnbounded) : min;
      if (rest_.empty()) return InvalidRegex("braces {} not balanced");
      if (!Take("}") || min > max || min > kMaxRegexBound || (max > kMaxRegexBound && max != RegexNode::kUnbounded))
        return InvalidRegex("invalid repetition count(s)");
    } else if (!Take("*")) {
      return atom;
    }
    const Preference preference = Take("?") ? Preference::kShortest : Preference::kLongest;
    if (max == 0) return RegexNode{};
    RegexNode repeat = Parent(Kind::kRepeat, Only(std::move(atom)), has_preference ? preference : Preference::kNone);
    repeat.min = min;
    repeat.max = max;
    return repeat;
  }

  static RegexNode MakeConstraint(Constraint constraint) { return {.kind = Kind::kConstraint, .constraint = constraint}; }

  Result<RegexNode> Atom(int depth) {
    if (Take("(")) return Group(depth);
    if (Take("[[:<:]]")) return MakeConstraint(Constraint::kWordStart);
    if (Take("[[:>:]]")) return MakeConstraint(Constraint::kWordEnd);
    if (Take("[")) return Bracket();
    if (Take("\\")) return Escape();
    if (Take("^")) return MakeConstraint(flags_.anchors_at_newline ? Constraint::kLineStart : Constraint::kTextStart);
    if (Take("$")) return MakeConstraint(flags_.anchors_at_newline ? Constraint::kLineEnd : Constraint::kTextEnd);
    if (Take(".")) return NegatedSet({});
    if (Take("*") || Take("+") || Take("?") || TakeBoundStart()) return InvalidRegex("quantifier operand invalid");
    return Literal(TakeCharacter());
  }

  Result<RegexNode> Group(int depth) {
    const std::optional<Constraint> lookaround = Take("?=")    ? Constraint::kAhead
                                                 : Take("?!")  ? Constraint::kNotAhead
                                                 : Take("?<=") ? Constraint::kBehind
                                                 : Take("?<!") ? std::optional(Constraint::kNotBehind)
                                                               : std::nullopt;
    // Parentheses inside a lookaround constraint do not capture.
    const uint32_t group = lookaround || Take("?:") || open_lookarounds_ > 0 ? 0 : ++tree_.group_count;
    if (lookaround) ++open_lookarounds_;
    TUSK_ASSIGN(RegexNode inner, Alternatives(depth + 1));
    if (!Take(")")) return InvalidRegex("parentheses () not balanced");
    if (lookaround) {
      --open_lookarounds_;
      RegexNode constraint = MakeConstraint(*lookaround);
      constraint.children = Only(std::move(inner));
      return constraint;
    }
    if (group == 0) return inner;
    closed_groups_.resize(tree_.group_count + 1);
    closed_groups_[group] = true;
    RegexNode capture = Parent(Kind::kCapture, Only(std::move(inner)));
    capture.has_capture = true;
    capture.number = group;
    return capture;
  }

  // Reads the letter of \d, \s, \w or one of their complements.
  bool TakeClassEscape(CodePointRanges* ranges) {
    const char letter = rest_.empty() ? '\0' : text::ToLower(rest_[0]);
    if (letter != 'd' && letter != 's' && letter != 'w') return false;
    CodePointRanges members = RangesOfClass(letter == 'd'   ? CharacterClass::kDigit
                                            : letter == 's' ? CharacterClass::kSpace
                                                            : CharacterClass::kWord);
    if (rest_[0] != letter) members = ComplementRanges(members);
    ranges->insert(ranges->end(), members.begin(), members.end());
    rest_.remove_prefix(1);
    return true;
  }

  // One digit is always a back reference. Several digits are one if that many groups have begun, and are an octal escape otherwise.
  std::optional<uint32_t> TakeBackReference() {
    const std::string_view before = rest_;
    const std::optional<uint32_t> group = rest_.starts_with('0') ? std::nullopt : TakeDigits(10, 1, SIZE_MAX);
    if (group && (*group < 10 || *group <= tree_.group_count)) return group;
    rest_ = before;
    return std::nullopt;
  }

  Result<char32_t> CharacterEscape() {
    if (rest_.empty()) return BadEscape();
    if (text::IsDigit(rest_[0])) {
      const std::optional<uint32_t> code = TakeDigits(8, 1, rest_[0] <= '3' ? 3 : 2);
      return code ? Result<char32_t>(*code) : BadEscape();
    }
    if (!IsLetter(rest_[0])) return TakeCharacter();
    const auto letter = static_cast<char>(TakeCharacter());
    if (const size_t index = std::string_view("abBefnrtv").find(letter); index != rest_.npos)
      return static_cast<char32_t>("\a\b\\\x1B\f\n\r\t\v"[index]);
    if (letter == 'c' && !rest_.empty()) return static_cast<char32_t>(TakeCharacter() & 31);
    const std::optional<uint32_t> code = letter == 'u'   ? TakeDigits(16, 4, 4)
                                         : letter == 'U' ? TakeDigits(16, 8, 8)
                                         : letter == 'x' ? TakeDigits(16, 1, 255)
                                                         : std::nullopt;
    return code && *code < INT32_MAX ? Result<char32_t>(*code) : BadEscape();
  }

  Result<RegexNode> Escape() {
    constexpr std::array kEscapedConstraints = {Constraint::kTextStart, Constraint::kTextEnd,      Constraint::kWordStart,
                                                Constraint::kWordEnd,   Constraint::kWordBoundary, Constraint::kNoWordBoundary};
    for (size_t i = 0; i < kEscapedConstraints.size(); ++i) {
      if (Take(std::string_view("AZmMyY").substr(i, 1))) return MakeConstraint(kEscapedConstraints[i]);
    }
    if (CodePointRanges ranges; TakeClassEscape(&ranges)) return Set(std::move(ranges));
    if (const std::optional<uint32_t> group = TakeBackReference()) {
      if (open_lookarounds_ > 0 || *group >= closed_groups_.size() || !closed_groups_[*group])
        return InvalidRegex("invalid backreference number");
      return RegexNode{.kind = Kind::kBackReference, .has_back_reference = true, .number = *group};
    }
    TUSK_ASSIGN(const char32_t character, CharacterEscape());
    return Literal(character);
  }

  // Reads the name in [:name:], [.name.] or [=name=], after its opening delimiter.
  Result<std::string_view> TakeBracketName(std::string_view end) {
    const std::string_view name = rest_.substr(0, rest_.find(end));
    rest_.remove_prefix(name.size());
    if (!Take(end)) return InvalidRegex("brackets [] not balanced");
    return name;
  }
  Result<char32_t> CollatingElement(std::string_view end) {
    TUSK_ASSIGN(const std::string_view name, TakeBracketName(end));
    if (name.empty()) return InvalidRegex("invalid collating element");
    size_t size = 0;
    const char32_t character = ReadCharacter(name, &size);
    if (size == name.size()) return character;
    return Refuse(sqlstate::kNotSupported, "named collating elements in regular expressions are not supported",
                  "Write the character itself.");
  }

  // Reads a member of a bracket expression. Returns its character, or nothing if it was a class, which is added to the ranges.
  Result<std::optional<char32_t>> BracketMember(CodePointRanges* ranges) {
    if (rest_.empty()) return InvalidRegex("brackets [] not balanced");
    if (Take("[:")) {
      TUSK_ASSIGN(std::string_view name, TakeBracketName(":]"));
      if (flags_.ignores_case && (name == "lower" || name == "upper")) name = "alpha";
      const auto found = std::ranges::find(kRegexClassNames, name);
      if (found == kRegexClassNames.end()) return InvalidRegex("invalid character class");
      const CodePointRanges& members = RangesOfClass(static_cast<CharacterClass>(found - kRegexClassNames.begin()));
      ranges->insert(ranges->end(), members.begin(), members.end());
      return std::optional<char32_t>();
    }
    if (Take("[=")) {
      TUSK_ASSIGN(const char32_t character, CollatingElement("=]"));
      AddCharacter(character, ranges);
      return std::optional<char32_t>();
    }
    const bool is_escape = Take("\\");
    if (is_escape && TakeClassEscape(ranges)) return std::optional<char32_t>();
    if (is_escape && TakeBackReference()) return BadEscape();
    TUSK_ASSIGN(const char32_t character, is_escape    ? CharacterEscape()
                                          : Take("[.") ? CollatingElement(".]")
                                                       : Result<char32_t>(TakeCharacter()));
    return std::optional(character);
  }

  Result<RegexNode> Bracket() {
    const bool is_negated = Take("^");
    const auto is_at_range_sign = [this] { return rest_.starts_with('-') && !rest_.starts_with("-]"); };
    CodePointRanges ranges;
    for (bool is_first = true; is_first || !Take("]"); is_first = false) {
      if (!is_first && is_at_range_sign()) return InvalidRegex("invalid character range");
      TUSK_ASSIGN(const std::optional<char32_t> first, BracketMember(&ranges));
      if (first && is_at_range_sign()) {
        Take("-");
        TUSK_ASSIGN(const std::optional<char32_t> last, BracketMember(&ranges));
        if (!last || *last < *first) return InvalidRegex("invalid character range");
        AddRange(*first, *last, &ranges);
      } else if (first) {
        AddCharacter(*first, &ranges);
      }
      if (ranges.size() > 4096) ranges = MergeRanges(std::move(ranges));
    }
    return is_negated ? NegatedSet(std::move(ranges)) : Set(std::move(ranges));
  }

  std::string_view rest_;
  RegexFlags flags_;
  RegexTree tree_;
  std::map<CodePointRanges, uint32_t> set_numbers_;
  std::vector<bool> closed_groups_;
  int open_lookarounds_ = 0;
};

}  // namespace

Status InvalidRegex(std::string_view reason) { return Refuse("2201B", "invalid regular expression: " + std::string(reason)); }

Result<RegexFlags> ParseRegexFlags(std::string_view letters) {
  RegexFlags flags;
  for (; !letters.empty(); letters.remove_prefix(1)) {
    flags.is_global |= letters[0] == 'g';
    TUSK_ASSIGN(const bool is_flag, ApplyRegexFlag(letters[0], &flags));
    if (!is_flag && letters[0] != 'g')
      return Refuse(sqlstate::kInvalidParameter,
                    "invalid regular expression option: " + QuoteForMessage(letters.substr(0, PrefixBytes(letters, 1))));
  }
  return flags;
}

Result<RegexTree> ParseRegex(std::string_view pattern, RegexFlags flags) { return RegexParser(pattern, flags).Parse(); }

}  // namespace tusk::sql::strings
