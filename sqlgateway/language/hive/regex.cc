#include "sqlgateway/language/hive/regex.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>

#include <algorithm>
#include <map>
#include <utility>

#include "common/base/try.h"
#include "common/base/utf8.h"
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

}  // namespace

struct Regex::Compiled {
  std::unique_ptr<pcre2_code, void (*)(pcre2_code*)> code{nullptr, pcre2_code_free};
  std::unique_ptr<pcre2_match_data, void (*)(pcre2_match_data*)> match{nullptr, pcre2_match_data_free};
  std::unique_ptr<pcre2_match_context, void (*)(pcre2_match_context*)> limits{pcre2_match_context_create(nullptr),
                                                                              pcre2_match_context_free};
  bool refers_to_last_match = false;  // by \G
  int64_t group_count() const { return pcre2_get_ovector_count(match.get()) - 1; }
};

Regex::Regex(std::unique_ptr<Compiled> compiled) : compiled_(std::move(compiled)) {}
Regex::~Regex() = default;

int64_t Regex::group_count() const { return compiled_->group_count(); }

Result<std::shared_ptr<Regex>> Regex::Of(std::string_view pattern, java::RegexUse use, bool dot_matches_all) {
  thread_local std::map<std::string, std::shared_ptr<Regex>, std::less<>> by_options[2][2];
  auto& kept = by_options[use == java::RegexUse::kWholeText][dot_matches_all];
  if (const auto found = kept.find(pattern); found != kept.end()) return found->second;
  const auto translated = java::TranslateRegex(pattern, {.use = use, .dot_matches_all = dot_matches_all});
  if (!translated.ok()) {
    const std::string what = "regular expression " + strings::QuoteForMessage(pattern) + ": " + translated.status().message();
    if (translated.status().code() == Code::kUnimplemented) return Refuse(sqlstate::kNotSupported, "cannot use the " + what);
    return Refuse(kInvalidJavaRegex, "invalid " + what);
  }
  auto compiled = std::make_unique<Compiled>();
  compiled->refers_to_last_match = translated->find("\\G") != std::string::npos;
  int error = 0;
  size_t offset = 0;
  compiled->code.reset(pcre2_compile(reinterpret_cast<PCRE2_SPTR>(translated->data()), translated->size(),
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
  // After an empty match Java searches from the next character, but \G stays. PCRE2's \G is where the search begins.
  uint32_t skip_empty = 0;
  for (size_t from = 0; from <= text.size();) {
    const auto search = [&](uint32_t options) {
      return pcre2_match(compiled_->code.get(), subject, text.size(), from, options | skip_empty | PCRE2_NO_UTF_CHECK,
                         compiled_->match.get(), compiled_->limits.get());
    };
    int found = search(0);
    if (found == PCRE2_ERROR_JIT_STACKLIMIT) found = search(PCRE2_NO_JIT);
    if (found == PCRE2_ERROR_NOMATCH) break;
    if (found < 0)
      return PcreFailure("the regular expression cannot be matched against " + strings::QuoteForMessage(text), found);
    const size_t* const bounds = pcre2_get_ovector_pointer(compiled_->match.get());
    if (skip_empty != 0 && bounds[0] == from)
      return Refuse(sqlstate::kNotSupported, "\\G is not supported in a pattern that prefers an empty match to a longer one");
    TUSK_ASSIGN(const bool goes_on, visit(bounds[0], bounds[1]));
    if (!goes_on) break;
    const bool is_empty = bounds[0] == bounds[1];
    skip_empty = is_empty && compiled_->refers_to_last_match ? PCRE2_NOTEMPTY_ATSTART : 0;
    from = bounds[1];
    if (is_empty && skip_empty == 0) from += std::max<size_t>(strings::PrefixBytes(text.substr(from), 1), 1);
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
  for (std::string_view unread = replacement; !unread.empty();) {
    const auto part = java::TakeReplacementPart(&unread, static_cast<size_t>(group_count()));
    if (!part.ok()) {
      return Refuse(sqlstate::kInvalidParameter,
                    "invalid replacement " + strings::QuoteForMessage(replacement) + ": " + part.status().message(),
                    "Write $1 for a group, and put a backslash before a dollar sign or a backslash.");
    }
    *out += part->literal;
    if (part->group) *out += Group(text, static_cast<int64_t>(*part->group))->value_or("");
    TUSK_TRY(strings::CheckValueSize(out->size()));
  }
  return OkStatus();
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
