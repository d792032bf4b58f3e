#include "common/java/linear_regex.h"

#include <re2/re2.h>

#include <algorithm>

#include "common/base/try.h"

namespace tusk::java {

Result<LinearRegex::Program> LinearRegex::CompileFor(RegexOptions texts) const {
  texts.engine = RegexEngine::kRe2;
  texts.use = options_.use;
  texts.dot_matches_all = options_.dot_matches_all;
  const Result<std::string> translated = TranslateRegex(pattern_, texts);
  if (!translated.ok()) return InvalidArgument(translated.status().message());
  if (program_ != nullptr && program_->pattern() == *translated) return program_;
  RE2::Options limits(RE2::Quiet);
  limits.set_max_mem(options_.max_memory_bytes);
  auto program = std::make_shared<const RE2>(*translated, limits);
  if (!program->ok()) return InvalidArgument("RE2 refuses it: " + program->error());
  return program;
}

Result<LinearRegex> LinearRegex::Compile(std::string_view pattern, const Options& options) {
  LinearRegex regex;
  regex.pattern_ = pattern;
  regex.options_ = options;
  const Result<Program> for_all_texts = regex.CompileFor({});
  regex.depends_on_text_ = !for_all_texts.ok();
  if (regex.depends_on_text_) {
    TUSK_ASSIGN(regex.program_, regex.CompileFor({.only_text = "printable ASCII"}));
    return regex;
  }
  regex.program_ = *for_all_texts;
  TUSK_ASSIGN(regex.crlf_program_, regex.CompileFor({.text_ends_with_crlf = true}));
  return regex;
}

Result<bool> LinearRegex::Matches(std::string_view utf8) const {
  const re2::StringPiece subject(utf8.data(), utf8.size());
  const bool ends_with_crlf = utf8.ends_with("\r\n");
  if (!depends_on_text_) return RE2::PartialMatch(subject, ends_with_crlf ? *crlf_program_ : *program_);
  const auto is_printable = [](char c) { return c >= ' ' && c <= '~'; };
  if (!utf8.empty() && std::ranges::all_of(utf8, is_printable)) return RE2::PartialMatch(subject, *program_);
  TUSK_ASSIGN(const Program program, CompileFor({.only_text = utf8, .text_ends_with_crlf = ends_with_crlf}));
  return RE2::PartialMatch(subject, *program);
}

}  // namespace tusk::java
