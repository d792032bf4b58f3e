#include "sqlgateway/language/hive/regex.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>

#include <algorithm>
#include <map>
#include <utility>

#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::hive {
namespace {

constexpr std::string_view kInvalidJavaRegex = "2201B";
constexpr size_t kMaxKeptPatterns = 64;
constexpr uint32_t kMaxBacktrackingKibibytes = 64 << 10;

Status PcreFailure(const std::string& context, int code) {
  PCRE2_UCHAR message[200] = {};
  pcre2_get_error_message(code, message, sizeof message);
  return Refuse(kInvalidJavaRegex, context + ": " + reinterpret_cast<const char*>(message));
}

// Appends the escape at the beginning of `rest` in PCRE2's syntax, and returns its length.
size_t TranslateJavaEscape(std::string_view rest, bool in_class, std::string* out) {
  constexpr std::string_view kClasses[] = {"Alpha", "Alnum", "ASCII", "Blank", "Cntrl", "Digit", "Graph",
                                           "Lower", "Print", "Punct", "Space", "Upper", "XDigit"};
  if (rest.starts_with("\\u") && rest.size() >= 6) return out->append("\\x{").append(rest.substr(2, 4)).append("}"), 6;
  if (rest.starts_with("\\p{") || rest.starts_with("\\P{")) {
    const std::string_view name = rest.substr(3, rest.find('}') - 3);
    if (std::ranges::count(kClasses, name) > 0) {
      const std::string named = (rest[1] == 'P' ? "[:^" : "[:") + text::ToLower(name) + ":]";
      return out->append(in_class ? named : "[" + named + "]"), name.size() + 4;
    }
  }
  const size_t length = rest.starts_with("\\Q") ? std::min(rest.find("\\E"), rest.size()) : 2;
  return out->append(rest.substr(0, length)), length;
}

// In Java a class inside a class adds its characters, where PCRE2 would take the bracket literally.
Result<std::string> TranslateJavaPattern(std::string_view pattern) {
  std::string translated;
  int depth = 0;
  for (size_t at = 0; at < pattern.size();) {
    const std::string_view rest = pattern.substr(at);
    if (depth > 0 && (rest.starts_with("&&") || rest.starts_with("[^"))) {
      return Refuse(sqlstate::kNotSupported,
                    "&& and [^ inside a character class are not supported: " + strings::QuoteForMessage(pattern));
    }
    if (rest[0] == '\\') {
      at += TranslateJavaEscape(rest, depth > 0, &translated);
    } else if (rest[0] == '[') {
      const size_t length = rest.starts_with("[^") ? 2 : 1;
      if (depth++ == 0) translated += rest.substr(0, length);
      at += length;
      // Here a bracket does not end the class, and a colon does not begin a POSIX name.
      if (at < pattern.size() && std::string_view("]:.=").find(pattern[at]) != std::string_view::npos)
        translated += {'\\', pattern[at++]};
    } else {
      if (rest[0] != ']' || depth == 0 || --depth == 0) translated += rest[0];
      ++at;
    }
  }
  return translated;
}

}  // namespace

struct Regex::Compiled {
  std::unique_ptr<pcre2_code, void (*)(pcre2_code*)> code{nullptr, pcre2_code_free};
  std::unique_ptr<pcre2_match_data, void (*)(pcre2_match_data*)> match{nullptr, pcre2_match_data_free};
  std::unique_ptr<pcre2_match_context, void (*)(pcre2_match_context*)> limits{pcre2_match_context_create(nullptr),
                                                                              pcre2_match_context_free};
  int64_t group_count() const { return pcre2_get_ovector_count(match.get()) - 1; }
};

Regex::Regex(std::unique_ptr<Compiled> compiled) : compiled_(std::move(compiled)) {}
Regex::~Regex() = default;

int64_t Regex::group_count() const { return compiled_->group_count(); }

Result<std::shared_ptr<Regex>> Regex::Of(std::string_view pattern) {
  thread_local std::map<std::string, std::shared_ptr<Regex>, std::less<>> kept;
  if (const auto found = kept.find(pattern); found != kept.end()) return found->second;
  TUSK_ASSIGN(std::string translated, TranslateJavaPattern(pattern));
  translated.insert(0, "(*ANYCRLF)");
  auto compiled = std::make_unique<Compiled>();
  int error = 0;
  size_t offset = 0;
  compiled->code.reset(pcre2_compile(reinterpret_cast<PCRE2_SPTR>(translated.data()), translated.size(),
                                     PCRE2_UTF | PCRE2_NEVER_BACKSLASH_C, &error, &offset, nullptr));
  if (!compiled->code) return PcreFailure("invalid regular expression " + strings::QuoteForMessage(pattern), error);
  // If this fails, the pattern is interpreted.
  pcre2_jit_compile(compiled->code.get(), PCRE2_JIT_COMPLETE);
  compiled->match.reset(pcre2_match_data_create_from_pattern(compiled->code.get(), nullptr));
  if (!compiled->match || !compiled->limits) return Refuse(sqlstate::kOutOfMemory, "there is no memory for a regular expression");
  pcre2_set_heap_limit(compiled->limits.get(), kMaxBacktrackingKibibytes);
  if (kept.size() == kMaxKeptPatterns) kept.clear();
  return kept[std::string(pattern)] = std::shared_ptr<Regex>(new Regex(std::move(compiled)));
}

Status Regex::ForEachMatch(std::string_view text, const std::function<Result<bool>(size_t begin, size_t end)>& visit) {
  // PCRE2 would check the rest of the text again for each match.
  if (!IsUtf8(text)) return Refuse(sqlstate::kBadEncoding, "cannot search a text that is not valid UTF-8");
  const auto* const subject = reinterpret_cast<PCRE2_SPTR>(text.empty() ? "" : text.data());
  for (size_t from = 0; from <= text.size();) {
    const auto search = [&](uint32_t options) {
      return pcre2_match(compiled_->code.get(), subject, text.size(), from, options | PCRE2_NO_UTF_CHECK, compiled_->match.get(),
                         compiled_->limits.get());
    };
    int found = search(0);
    if (found == PCRE2_ERROR_JIT_STACKLIMIT) found = search(PCRE2_NO_JIT);
    if (found == PCRE2_ERROR_NOMATCH) break;
    if (found < 0)
      return PcreFailure("the regular expression cannot be matched against " + strings::QuoteForMessage(text), found);
    const size_t* const bounds = pcre2_get_ovector_pointer(compiled_->match.get());
    TUSK_ASSIGN(const bool goes_on, visit(bounds[0], bounds[1]));
    if (!goes_on) break;
    from = bounds[1] + (bounds[0] < bounds[1] ? 0 : std::max<size_t>(strings::PrefixBytes(text.substr(bounds[1]), 1), 1));
  }
  return OkStatus();
}

Result<std::optional<std::string_view>> Regex::Group(std::string_view text, int64_t number) const {
  if (number < 0 || number > compiled_->group_count())
    return Refuse(sqlstate::kInvalidParameter, "the regular expression has no group " + std::to_string(number));
  const size_t* const bounds = pcre2_get_ovector_pointer(compiled_->match.get()) + 2 * number;
  return bounds[0] == PCRE2_UNSET ? std::nullopt : std::optional(text.substr(bounds[0], bounds[1] - bounds[0]));
}

Result<bool> Regex::Finds(std::string_view text) {
  bool is_found = false;
  TUSK_TRY(ForEachMatch(text, [&is_found](size_t, size_t) { return is_found = true, false; }));
  return is_found;
}

Result<std::optional<std::string_view>> Regex::Extract(std::string_view text, int64_t group) {
  TUSK_ASSIGN(const bool is_found, Finds(text));
  return is_found ? Group(text, group) : std::optional<std::string_view>("");
}

Status Regex::AppendReplacement(std::string_view text, std::string_view replacement, std::string* out) const {
  for (size_t at = 0; at < replacement.size();) {
    const char c = replacement[at++];
    if (c != '\\' && c != '$') {
      *out += c;
    } else if (at == replacement.size() || (c == '$' && !text::IsDigit(replacement[at]))) {
      return Refuse(sqlstate::kInvalidParameter, "invalid replacement " + strings::QuoteForMessage(replacement),
                    "Write $1 for a group, and put a backslash before a dollar sign or a backslash.");
    } else if (c == '\\') {
      *out += replacement[at++];
    } else {
      int64_t number = replacement[at++] - '0';
      while (at < replacement.size() && text::IsDigit(replacement[at]) &&
             number * 10 + replacement[at] - '0' <= compiled_->group_count())
        number = number * 10 + replacement[at++] - '0';
      TUSK_ASSIGN(const auto group, Group(text, number));
      *out += group.value_or("");
      TUSK_TRY(strings::CheckValueSize(out->size()));
    }
  }
  return strings::CheckValueSize(out->size());
}

Result<std::string> Regex::Replace(std::string_view text, std::string_view replacement) {
  std::string replaced;
  size_t copied = 0;
  const auto replace_match = [&](size_t begin, size_t end) -> Result<bool> {
    replaced.append(text, copied, begin - copied);
    copied = end;
    TUSK_TRY(AppendReplacement(text, replacement, &replaced));
    return true;
  };
  TUSK_TRY(ForEachMatch(text, replace_match));
  return replaced.append(text, copied);
}

Result<std::vector<std::string_view>> Regex::Split(std::string_view text, size_t limit) {
  std::vector<std::string_view> parts;
  size_t taken = 0;
  TUSK_TRY(ForEachMatch(text, [&](size_t begin, size_t end) {
    // An empty match at the beginning makes no empty part.
    if (end > 0) parts.push_back(text.substr(taken, begin - taken));
    taken = end;
    return parts.size() + 1 < limit;
  }));
  parts.push_back(text.substr(taken));
  return parts;
}

}  // namespace tusk::sql::hive
