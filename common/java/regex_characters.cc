#include "common/java/regex_characters.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "common/base/json_text.h"
#include "common/base/try.h"

namespace tusk::java {
namespace {

using namespace std::string_view_literals;

constexpr char32_t kLastCodePoint = 0x10FFFF;

struct NamedRanges {
  std::string_view name;
  // These are the first and the last character of each range, in ascending order.
  std::u32string_view bounds;
};

constexpr NamedRanges kEscapedClasses[] = {
    {"d", U"09"},
    {"s", U"\t\r  "},
    {"w", U"09AZ__az"},
    {"v", U"\n\r\x85\x85\x2028\x2029"},
    {"h", U"\t\t  \xA0\xA0\x1680\x1680\x180E\x180E\x2000\x200A\x202F\x202F\x205F\x205F\x3000\x3000"}};

constexpr NamedRanges kPosixClasses[] = {
    {"Alnum", U"09AZaz"}, {"Alpha", U"AZaz"}, {"ASCII", U"\0\x7F"sv}, {"Blank", U"\t\t  "}, {"Cntrl", U"\0\x1F\x7F\x7F"sv},
    {"Digit", U"09"},     {"Graph", U"!~"},   {"Lower", U"az"},       {"Print", U" ~"},     {"Punct", U"!/:@[`{~"},
    {"Space", U"\t\r  "}, {"Upper", U"AZ"},   {"XDigit", U"09AFaf"}};

std::string RegexRange(char32_t first, char32_t last) {
  return first == last ? RegexEscape(first) : RegexEscape(first) + "-" + RegexEscape(last);
}

class CharacterSetReader {
 public:
  CharacterSetReader(RegexEngine engine, const RegexFlags& flags, text::Scanner* scanner)
      : engine_(engine), flags_(flags), scanner_(*scanner) {}

  Result<std::string> Read() {
    // PCRE2 stores a class in 33 bytes, which would limit a list of words to 2,000 letters. Only K and S have cases beyond ASCII.
    const char letter = text::ToLower(scanner_.rest().front());
    if (engine_ == RegexEngine::kPcre2 && flags_.ignores_case && letter >= 'a' && letter <= 'z' && letter != 'k' &&
        letter != 's') {
      scanner_.Take(scanner_.rest().front());
      return std::string("(?i:") + letter + ")";
    }
    const bool is_class = scanner_.Take('[');
    const bool is_negated = is_class && scanner_.Take('^');
    TUSK_TRY(is_class ? TakeClassMembers() : TakeMember(/*in_class=*/false));
    if (folded_members_.empty()) return Bracketed(members_, is_negated, is_class || flags_.ignores_case);
    const std::string folded = "(?i:" + Bracketed(folded_members_, is_negated, true) + ")";
    if (members_.empty()) return folded;
    const std::string exact = Bracketed(members_, is_negated, true);
    if (engine_ == RegexEngine::kPcre2)
      return is_negated ? "(?:(?=" + folded + ")" + exact + ")" : "(?>" + folded + "|" + exact + ")";
    if (is_negated) return Status(Code::kUnimplemented, "under (?iu), RE2 cannot negate characters together with a named class");
    return "(?:" + folded + "|" + exact + ")";
  }

 private:
  // RE2 turns [aA] into a literal that ignores case, and then loses the A of a|[aA]. A member that no text has prevents that.
  std::string Bracketed(const std::string& members, bool is_negated, bool may_have_both_cases) const {
    const bool needs_filler = engine_ == RegexEngine::kRe2 && may_have_both_cases;
    return (is_negated ? "[^" : "[") + members + (needs_filler ? RegexEscape(0xD800) : "") + "]";
  }

  // A class inside a class adds its members. A closing bracket is a member if it comes first.
  Status TakeClassMembers() {
    bool is_first = true;
    for (size_t depth = 1; depth > 0;) {
      SkipRegexComments(flags_, &scanner_);
      if (scanner_.AtEnd()) return InvalidArgument("missing terminating ] for character class");
      if (scanner_.Take("&&") || scanner_.Take("[^"))
        return Status(Code::kUnimplemented, "nested character classes with && or [^ are not supported");
      const bool opens = scanner_.Take('[');
      if (opens) {
        ++depth;
      } else if (!is_first && scanner_.Take(']')) {
        --depth;
      } else {
        TUSK_TRY(TakeMember(/*in_class=*/true));
      }
      is_first = opens;
    }
    return OkStatus();
  }

  Status TakeMember(bool in_class) {
    if (scanner_.Take("\\p")) return TakeProperty(/*is_negated=*/false);
    if (scanner_.Take("\\P")) return TakeProperty(/*is_negated=*/true);
    // At either end of a range, \v is the vertical tab.
    if (!(in_class && scanner_.rest().starts_with("\\v-")) && TakeEscapedClass()) return OkStatus();
    TUSK_ASSIGN(const char32_t first, TakeCharacter());
    char32_t last = first;
    SkipRegexComments(flags_, &scanner_);
    if (in_class && !scanner_.rest().starts_with("-]") && !scanner_.rest().starts_with("-[") && scanner_.Take('-')) {
      SkipRegexComments(flags_, &scanner_);
      TUSK_ASSIGN(last, TakeCharacter());
    }
    if (last < first) return InvalidArgument("range out of order in character class");
    const auto is_surrogate = [](char32_t c) { return c >= 0xD800 && c <= 0xDFFF; };
    if (is_surrogate(first) || is_surrogate(last))
      return Status(Code::kUnimplemented, "half of a surrogate pair is not supported");
    AddRange(first, last);
    return OkStatus();
  }

  void AddRange(char32_t first, char32_t last) {
    (flags_.ignores_case && flags_.folds_unicode ? folded_members_ : members_) += RegexRange(first, last);
    if (!flags_.ignores_case || flags_.folds_unicode) return;
    constexpr char32_t kCaseBit = 'a' ^ 'A';
    for (const auto& [a, z] : {std::pair(U'a', U'z'), std::pair(U'A', U'Z')}) {
      if (first <= z && last >= a) members_ += RegexRange(std::max(first, a) ^ kCaseBit, std::min(last, z) ^ kCaseBit);
    }
  }

  void AddNamedRanges(std::u32string_view bounds, bool is_negated) {
    char32_t gap = 0;
    for (; !bounds.empty(); bounds.remove_prefix(2)) {
      if (!is_negated) members_ += RegexRange(bounds[0], bounds[1]);
      if (is_negated && gap < bounds[0]) members_ += RegexRange(gap, bounds[0] - 1);
      gap = bounds[1] + 1;
    }
    if (is_negated) members_ += RegexRange(gap, kLastCodePoint);
  }

  bool TakeEscapedClass() {
    const std::string_view escape = scanner_.rest().substr(0, 2);
    if (!escape.starts_with('\\')) return false;
    for (const auto& [name, bounds] : kEscapedClasses) {
      if (!text::EqualsIgnoreCase(escape.substr(1), name)) continue;
      scanner_.Take(escape);
      AddNamedRanges(bounds, /*is_negated=*/escape.substr(1) != name);
      return true;
    }
    return false;
  }

  Status TakeProperty(bool is_negated) {
    const bool has_braces = scanner_.Take('{');
    std::string_view name = scanner_.rest().substr(0, has_braces ? scanner_.rest().find('}') : 1);
    scanner_.Take(name);
    const auto is_in_name = [](char c) {
      return text::ToLower(c) != text::ToUpper(c) || text::IsDigit(c) || c == '_' || c == '=';
    };
    if (name.empty() || (has_braces && !scanner_.Take('}')) || !std::ranges::all_of(name, is_in_name))
      return InvalidArgument("malformed \\P or \\p sequence");
    if (flags_.ignores_case && (name == "Lower" || name == "Upper")) name = "Alpha";
    const auto* const posix = std::ranges::find(kPosixClasses, name, &NamedRanges::name);
    if (posix == std::end(kPosixClasses)) return AddUnicodeProperty(name, is_negated);
    AddNamedRanges(posix->bounds, is_negated);
    return OkStatus();
  }

  Status AddUnicodeProperty(std::string_view written, bool is_negated) {
    const Status refusal(Code::kUnimplemented, "the property " + std::string(written) + " is not supported here");
    text::Scanner prefix(written);
    const bool may_be_script = prefix.Take("Is") || prefix.Take("sc=") || prefix.Take("script=");
    const std::string name(prefix.rest());
    const std::string escape = is_negated ? "\\P{" : "\\p{";
    const bool is_category = !name.empty() && name.size() <= 2 && "CLMNPSZ"sv.find(name[0]) != std::string_view::npos;
    if (flags_.ignores_case && (name == "Lu" || name == "Ll" || name == "Lt")) {
      if (is_negated) return refusal;
      members_ += R"(\p{Lu}\p{Ll}\p{Lt})";
    } else if (is_category) {
      // RE2's category C lacks the characters that are not assigned.
      if (engine_ == RegexEngine::kRe2 && name == "C") return refusal;
      members_ += escape + name + "}";
    } else if (may_be_script) {
      // Without sc:, PCRE2 would add the characters that several scripts share.
      members_ += escape + (engine_ == RegexEngine::kPcre2 ? "sc:" : "") + name + "}";
    } else {
      return refusal;
    }
    return OkStatus();
  }

  Result<char32_t> TakeCodePoint() {
    if (scanner_.AtEnd()) return InvalidArgument("the pattern ends too early");
    const std::string_view bytes = scanner_.rest().substr(0, std::max<size_t>(Utf8SequenceLength(scanner_.rest()), 1));
    scanner_.Take(bytes);
    char32_t code_point = static_cast<unsigned char>(bytes[0]) & (0xFFu >> bytes.size());
    for (const char c : bytes.substr(1)) code_point = code_point << 6 | (static_cast<unsigned char>(c) & 0x3Fu);
    return code_point;
  }

  Result<char32_t> TakeCode(int base, size_t min_digits, size_t max_digits) {
    const std::string_view digits = scanner_.rest().substr(0, max_digits);
    uint32_t code = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), code, base);
    const std::string_view taken(digits.data(), end);
    if (error != std::errc() || taken.size() < min_digits || code > kLastCodePoint)
      return InvalidArgument("an escape has an invalid character code");
    scanner_.Take(taken);
    return static_cast<char32_t>(code);
  }

  Result<char32_t> TakeUtf16Escape() {
    TUSK_ASSIGN(const char32_t high, TakeCode(16, 4, 4));
    if (high < 0xD800 || high > 0xDBFF || !scanner_.Take("\\u")) return high;
    TUSK_ASSIGN(const char32_t low, TakeCode(16, 4, 4));
    if (low < 0xDC00 || low > 0xDFFF) return high;
    return static_cast<char32_t>(0x10000 + ((high - 0xD800) << 10) + (low - 0xDC00));
  }

  Result<char32_t> TakeCharacter() {
    if (!scanner_.Take('\\') || scanner_.AtEnd()) return TakeCodePoint();
    if (scanner_.Take('u')) return TakeUtf16Escape();
    if (scanner_.Take('0')) return TakeCode(8, 1, scanner_.rest() < "4" ? 3 : 2);
    if (scanner_.Take("x{")) {
      TUSK_ASSIGN(const char32_t code, TakeCode(16, 1, 16));
      if (!scanner_.Take('}')) return InvalidArgument("missing } after \\x{");
      return code;
    }
    if (scanner_.Take('x')) return TakeCode(16, 2, 2);
    if (scanner_.Take('c')) {
      SkipRegexComments(flags_, &scanner_);
      TUSK_ASSIGN(const char32_t letter, TakeCodePoint());
      return static_cast<char32_t>(letter ^ 64);
    }
    const char c = scanner_.rest().front();
    if (text::ToLower(c) == text::ToUpper(c) && !text::IsDigit(c)) return TakeCodePoint();
    const size_t control = "aefnrtv"sv.find(c);
    if (control == std::string_view::npos) return InvalidArgument(std::string("the escape \\") + c + " is not allowed here");
    scanner_.Take(c);
    return U"\a\x1B\f\n\r\t\v"[control];
  }

  const RegexEngine engine_;
  const RegexFlags flags_;
  text::Scanner& scanner_;
  std::string members_;
  // The engine ignores the case of these. It must not do so for named classes: \W has the Kelvin sign, and would match k.
  std::string folded_members_;
};

}  // namespace

std::string RegexEscape(char32_t character) {
  char digits[8];
  return "\\x{" + std::string(digits, std::to_chars(digits, digits + sizeof digits, uint32_t{character}, 16).ptr) + "}";
}

void SkipRegexComments(const RegexFlags& flags, text::Scanner* scanner) {
  while (flags.has_comments && !scanner->AtEnd()) {
    const std::string_view rest = scanner->rest();
    const size_t length = rest[0] == '#' ? rest.find_first_of("\r\n") : rest.find_first_not_of(text::kWhitespace);
    if (length == 0) return;
    scanner->Take(rest.substr(0, length));
  }
}

Result<std::string> TakeCharacterSet(RegexEngine engine, const RegexFlags& flags, text::Scanner* scanner) {
  return CharacterSetReader(engine, flags, scanner).Read();
}

}  // namespace tusk::java
