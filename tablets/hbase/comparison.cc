#include "tablets/hbase/comparison.h"

#include <re2/re2.h>

#include <algorithm>
#include <array>

#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/java/regex.h"
#include "common/text/encoding.h"
#include "tablets/model/key_range.h"

namespace tusk::tablets::hbase {
namespace {

Result<std::shared_ptr<const RE2>> CompilePattern(std::string_view operand, bool is_substring, bool for_crlf) {
  RE2::Options options;
  options.set_log_errors(false);
  options.set_max_mem(1 << 20);
  options.set_literal(is_substring);
  options.set_case_sensitive(!is_substring);
  std::string text = text::ReplaceInvalidUtf8(operand);
  if (!is_substring) {
    const auto translated = java::TranslateRegex(text, {.engine = java::RegexEngine::kRe2,
                                                        .use = java::RegexUse::kContains,
                                                        .dot_matches_all = true,
                                                        .text_ends_with_crlf = for_crlf});
    if (!translated.ok())
      return InvalidArgument("cannot use the regular expression " + QuoteKey(operand) + ": " + translated.status().message());
    text = *translated;
  }
  auto pattern = std::make_shared<const RE2>(text, options);
  if (pattern->ok()) return pattern;
  return InvalidArgument("the regular expression " + QuoteKey(operand) + " is no RE2 expression: " + QuoteKey(pattern->error()));
}

}  // namespace

Result<Comparison> Comparison::Parse(std::string_view operation, std::string_view comparator) {
  constexpr std::array<std::string_view, 6> kOperations = {"<", "<=", "=", "!=", ">=", ">"};
  if (std::ranges::find(kOperations, operation) == kOperations.end()) {
    return InvalidArgument(QuoteKey(operation) + " is no operator; use <, <=, =, !=, >= or >");
  }
  const size_t colon = comparator.find(':');
  const std::string_view kind = comparator.substr(0, colon);
  const bool is_pattern = kind == "regexstring" || kind == "substring";
  if (colon == std::string_view::npos || (!is_pattern && kind != "binary" && kind != "binaryprefix")) {
    return InvalidArgument("the comparator " + QuoteKey(comparator) +
                           " is not supported; begin it with binary:, binaryprefix:, regexstring: or substring:");
  }
  Comparison comparison;
  comparison.if_less_ = operation[0] == '<' || operation[0] == '!';
  comparison.if_greater_ = operation[0] == '>' || operation[0] == '!';
  comparison.if_equal_ = operation.back() == '=' && operation[0] != '!';
  comparison.is_prefix_ = kind == "binaryprefix";
  comparison.operand_ = comparator.substr(colon + 1);
  if (!is_pattern) return comparison;
  if (comparison.if_less_ != comparison.if_greater_)
    return InvalidArgument(std::string(kind) + " can be used only with = and !=");
  TUSK_ASSIGN(comparison.pattern_, CompilePattern(comparison.operand_, kind == "substring", /*for_crlf=*/false));
  comparison.crlf_pattern_ = comparison.pattern_;
  if (kind == "regexstring" && comparison.operand_.find_first_of("$Z") != std::string::npos) {
    TUSK_ASSIGN(comparison.crlf_pattern_, CompilePattern(comparison.operand_, /*is_substring=*/false, /*for_crlf=*/true));
  }
  return comparison;
}

bool Comparison::Holds(std::string_view bytes) const {
  if (pattern_ != nullptr) {
    const RE2& pattern = bytes.ends_with("\r\n") ? *crlf_pattern_ : *pattern_;
    const bool is_found = IsUtf8(bytes) ? RE2::PartialMatch(re2::StringPiece(bytes.data(), bytes.size()), pattern)
                                        : RE2::PartialMatch(text::ReplaceInvalidUtf8(bytes), pattern);
    return is_found == if_equal_;
  }
  const int order = (is_prefix_ ? bytes.substr(0, operand_.size()) : bytes).compare(operand_);
  return order < 0 ? if_less_ : order == 0 ? if_equal_ : if_greater_;
}

}  // namespace tusk::tablets::hbase
