#include "common/java/regex.h"

#include <algorithm>
#include <map>

#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/java/regex_characters.h"

namespace tusk::java {
namespace {

constexpr size_t kMaxRegexBytes = 256 << 10;
constexpr int kMaxGroupDepth = 200;
constexpr char kLineTerminators[] = R"(\n\r\x{85}\x{2028}\x{2029})";

Status MissingInRe2(const std::string& what) {
  return Status(Code::kUnimplemented, "RE2 cannot match " + what + " as Java does");
}

// Replaces the characters between \Q and \E by escapes.
std::string WithoutQuotations(std::string_view pattern) {
  std::string plain;
  bool is_quoted = false;
  for (text::Scanner scanner(pattern); !scanner.AtEnd();) {
    if (scanner.Take(is_quoted ? "\\E" : "\\Q")) {
      is_quoted = !is_quoted;
      continue;
    }
    const auto byte = static_cast<unsigned char>(scanner.rest().front());
    const std::string_view token = scanner.rest().substr(0, byte == '\\' && !is_quoted ? 2 : 1);
    plain += is_quoted && byte < 0x80 ? RegexEscape(byte) : std::string(token);
    scanner.Take(token);
  }
  return plain;
}

// Letters and digits of all scripts make words, with the accents that follow them.
std::string WordBoundary(bool is_wanted) {
  const std::string word = R"([\p{L}\p{Nd}_])";
  const std::string base = R"([\p{L}\p{Nd}])";
  const std::string behind = word + "|" + base + "\\p{Mn}|" + base + "\\p{Mn}{2}|" + base + "\\p{Mn}{3}";
  const std::string continued = word + "|(?<!_)\\p{Mn}";
  return "(?(?<=" + behind + (is_wanted ? ")(?!" : ")(?=") + continued + (is_wanted ? ")|(?=" : ")|(?!") + word + "))";
}

// Says which of RE2's own assertions agree with Java's in a text.
struct ExactAssertions {
  bool word_boundaries = false;
  bool text_end = false;
  bool line_ends = false;
};

ExactAssertions ExactAssertionsIn(std::string_view subject) {
  constexpr std::string_view kOtherTerminators[] = {"\r", "\xC2\x85", "\u2028", "\u2029"};
  ExactAssertions exact;
  exact.word_boundaries = std::ranges::all_of(subject, [](unsigned char c) { return c < 0x80; });
  exact.text_end =
      !subject.ends_with('\n') && std::ranges::none_of(kOtherTerminators, [&](auto end) { return subject.ends_with(end); });
  exact.line_ends = exact.text_end && !subject.empty() &&
                    std::ranges::all_of(kOtherTerminators, [&](auto end) { return subject.find(end) == subject.npos; });
  return exact;
}

struct RegexFragment {
  std::string text{};
  bool may_be_empty = true;
  // It has RE2's substitute for $, which is right only at the end of the pattern.
  bool must_be_last = false;
};

class RegexTranslator {
 public:
  RegexTranslator(std::string_view pattern, const RegexOptions& options)
      : scanner_(pattern),
        options_(options),
        is_re2_(options.engine == RegexEngine::kRe2),
        flags_{.dot_matches_all = options.dot_matches_all} {
    if (options.only_text) exact_ = ExactAssertionsIn(*options.only_text);
  }

  Result<std::string> Translate() {
    TUSK_ASSIGN(const RegexFragment all, TakeAlternatives(0));
    if (!scanner_.AtEnd()) return InvalidArgument("unmatched closing parenthesis");
    return options_.use == RegexUse::kWholeText ? "\\A(?:" + all.text + ")\\z" : all.text;
  }

 private:
  bool AtOneOf(std::string_view characters) {
    SkipRegexComments(flags_, &scanner_);
    return !scanner_.AtEnd() && characters.find(scanner_.rest().front()) != characters.npos;
  }

  Result<RegexFragment> TakeAlternatives(int depth) {
    if (depth > kMaxGroupDepth) return InvalidArgument("parentheses are too deeply nested");
    TUSK_ASSIGN(RegexFragment all, TakeSequence(depth));
    while (scanner_.Take('|')) {
      TUSK_ASSIGN(const RegexFragment next, TakeSequence(depth));
      all.text += "|" + next.text;
      all.may_be_empty |= next.may_be_empty;
      all.must_be_last |= next.must_be_last;
    }
    return all;
  }

  Result<RegexFragment> TakeSequence(int depth) {
    RegexFragment all;
    while (!AtOneOf("|)") && !scanner_.AtEnd()) {
      if (all.must_be_last) return MissingInRe2("$ before the end of the pattern");
      TUSK_ASSIGN(RegexFragment next, TakeAtom(depth));
      if (!next.text.empty() && AtOneOf("?*+{")) TUSK_TRY(TakeQuantifier(&next));
      all.text += next.text;
      all.may_be_empty &= next.may_be_empty;
      all.must_be_last = next.must_be_last;
    }
    return all;
  }

  Status TakeQuantifier(RegexFragment* atom) {
    const char sign = scanner_.rest().front();
    scanner_.Take(sign);
    int64_t min = sign == '+' ? 1 : 0;
    int64_t max = sign == '?' ? 1 : text::Scanner::kMissing;
    if (sign == '{') {
      // RE2 would take a number of more digits for a literal text.
      min = scanner_.TakeNumber(1, 8);
      max = scanner_.Take(',') ? scanner_.TakeNumber(1, 8) : min;
      if (min < 0 || (max >= 0 && max < min) || !scanner_.Take('}'))
        return InvalidArgument("invalid repetition; write \\{ for a brace");
    }
    if (max != 1 && atom->must_be_last) return MissingInRe2("$ in a repetition");
    if (max != 1 && atom->may_be_empty && is_re2_ && options_.use == RegexUse::kFind)
      return MissingInRe2("a repeated group that can be empty");
    if (atom->may_be_empty) atom->text = "(?:" + atom->text + ")";
    atom->text += "{" + std::to_string(min) + "," + (max < 0 ? "" : std::to_string(max)) + "}";
    atom->may_be_empty |= min == 0;
    if (!AtOneOf("?+")) return OkStatus();
    const char mode = scanner_.rest().front();
    if (mode == '+' && is_re2_) return MissingInRe2("possessive quantifiers");
    scanner_.Take(mode);
    atom->text += mode;
    return OkStatus();
  }

  Result<RegexFragment> TakeAtom(int depth) {
    if (AtOneOf("?*+{")) return InvalidArgument("quantifier does not follow a repeatable item");
    if (scanner_.Take('(')) return TakeGroup(depth);
    if (scanner_.Take('.'))
      return RegexFragment{flags_.dot_matches_all ? R"(\p{Any})" : std::string("[^") + kLineTerminators + "]", false};
    if (scanner_.Take('^')) return LineBegin();
    if (scanner_.Take('$')) return LineEnd(flags_.is_multiline);
    if (scanner_.Take("\\Z")) return LineEnd(/*is_multiline=*/false);
    const std::string escape(scanner_.rest().substr(0, 2));
    if (escape == "\\k" || (escape >= "\\1" && escape <= "\\9")) return TakeBackreference();
    if (scanner_.Take("\\A") || scanner_.Take("\\z")) return RegexFragment{escape};
    if (scanner_.Take("\\b") || scanner_.Take("\\B")) {
      if (is_re2_ && !exact_.word_boundaries) return MissingInRe2(escape + " beside letters beyond ASCII");
      return RegexFragment{is_re2_ ? escape : WordBoundary(escape == "\\b")};
    }
    if (scanner_.Take("\\G") || scanner_.Take("\\X") || scanner_.Take("\\R")) {
      if (is_re2_) return MissingInRe2(escape);
      // Java gives back the LF of CR LF, unless \R has a quantifier. PCRE2 never does.
      if (escape == "\\R" && !AtOneOf("?*+{")) return RegexFragment{R"((?:\r\n|\v))", false};
      return RegexFragment{escape};
    }
    TUSK_ASSIGN(std::string set, TakeCharacterSet(options_.engine, flags_, &scanner_));
    return RegexFragment{std::move(set), false};
  }

  Result<RegexFragment> LineBegin() const {
    if (!flags_.is_multiline) return RegexFragment{"\\A"};
    if (!is_re2_) return RegexFragment{std::string("(?<![^") + kLineTerminators + R"(])(?!\z|(?<=\r)\n))"};
    if (!exact_.line_ends) return MissingInRe2("^ under (?m)");
    return RegexFragment{"(?m:^)"};
  }

  // Even without the flag m, $ also matches before a line terminator that ends the text.
  Result<RegexFragment> LineEnd(bool is_multiline) const {
    const std::string terminator = std::string("[") + kLineTerminators + "]";
    if (!is_re2_) return RegexFragment{"(?=" + terminator + (is_multiline ? "|" : R"(?\z|\r\n)") + R"(\z)(?!(?<=\r)\n))"};
    if (is_multiline && !exact_.line_ends) return MissingInRe2("$ under (?m)");
    if (is_multiline) return RegexFragment{"(?m:$)"};
    if (exact_.text_end) return RegexFragment{"\\z"};
    if (options_.use == RegexUse::kFind) return MissingInRe2("$ in a text that ends with a line terminator");
    if (options_.use == RegexUse::kWholeText) return RegexFragment{.text = "\\z", .must_be_last = true};
    return RegexFragment{.text = (options_.text_ends_with_crlf ? R"((?:\r\n))" : terminator) + "?\\z", .must_be_last = true};
  }

  Result<std::string_view> TakeGroupName() {
    const bool is_open = scanner_.Take('<');
    const std::string_view name = scanner_.rest().substr(0, scanner_.rest().find('>'));
    scanner_.Take(name);
    const auto is_in_name = [](char c) { return text::ToLower(c) != text::ToUpper(c) || text::IsDigit(c); };
    if (!is_open || !scanner_.Take('>') || name.empty() || text::IsDigit(name[0]) || !std::ranges::all_of(name, is_in_name))
      return InvalidArgument("the name of a group is a letter and further letters or digits, between < and >");
    return name;
  }

  Result<RegexFragment> TakeBackreference() {
    if (is_re2_) return MissingInRe2("backreferences");
    scanner_.Take('\\');
    int64_t group = 0;
    if (scanner_.Take('k')) {
      TUSK_ASSIGN(const std::string_view name, TakeGroupName());
      if (!named_groups_.contains(name)) return InvalidArgument("there is no group " + std::string(name));
      group = named_groups_[name];
    } else {
      group = scanner_.TakeNumber(1, 1);
      while (scanner_.AtDigit() && group * 10 + scanner_.rest()[0] - '0' <= group_count_)
        group = group * 10 + scanner_.TakeNumber(1, 1);
    }
    return RegexFragment{(flags_.ignores_case ? "(?i:\\g{" : "(?:\\g{") + std::to_string(group) + "})"};
  }

  Status TakeFlags() {
    for (bool is_on = true; AtOneOf(is_on ? "idmsuxU-" : "idmsuxU");) {
      const char letter = scanner_.rest().front();
      scanner_.Take(letter);
      switch (letter) {
        case '-': is_on = false; break;
        case 'i': flags_.ignores_case = is_on; break;
        case 'm': flags_.is_multiline = is_on; break;
        case 's': flags_.dot_matches_all = is_on; break;
        case 'u': flags_.folds_unicode = is_on; break;
        case 'x': flags_.has_comments = is_on; break;
        default: return Status(Code::kUnimplemented, std::string("the flag ") + letter + " is not supported");
      }
    }
    return OkStatus();
  }

  // Returns an empty text after flags alone, as in (?i).
  Result<std::string> TakeGroupOpening() {
    for (const std::string kind : {"?=", "?!", "?<=", "?<!", "?>"}) {
      if (!scanner_.Take(kind)) continue;
      if (is_re2_) return MissingInRe2("lookaround and atomic groups");
      return "(" + kind;
    }
    const bool is_special = scanner_.Take('?');
    if (is_special && !AtOneOf("<")) {
      TUSK_TRY(TakeFlags());
      if (scanner_.Take(')')) return std::string();
      if (scanner_.Take(':')) return std::string("(?:");
      return InvalidArgument("unrecognized character after (?");
    }
    ++group_count_;
    if (is_special) {
      TUSK_ASSIGN(const std::string_view name, TakeGroupName());
      if (!named_groups_.emplace(name, group_count_).second) return InvalidArgument("two groups are named " + std::string(name));
    }
    return std::string("(");
  }

  Result<RegexFragment> TakeGroup(int depth) {
    const RegexFlags outer = flags_;
    TUSK_ASSIGN(const std::string opening, TakeGroupOpening());
    if (opening.empty()) return RegexFragment{};
    TUSK_ASSIGN(RegexFragment group, TakeAlternatives(depth + 1));
    if (!scanner_.Take(')')) return InvalidArgument("missing closing parenthesis");
    flags_ = outer;
    group.text = opening + group.text + ")";
    return group;
  }

  text::Scanner scanner_;
  const RegexOptions options_;
  const bool is_re2_;
  RegexFlags flags_;
  ExactAssertions exact_;
  int64_t group_count_ = 0;
  std::map<std::string_view, int64_t> named_groups_;
};

}  // namespace

Result<std::string> TranslateRegex(std::string_view pattern, const RegexOptions& options) {
  if (pattern.size() > kMaxRegexBytes) return InvalidArgument("the pattern is larger than 256 KiB");
  if (!IsUtf8(pattern)) return InvalidArgument("the pattern is not valid UTF-8");
  const std::string plain = WithoutQuotations(pattern);
  return RegexTranslator(plain, options).Translate();
}

}  // namespace tusk::java
