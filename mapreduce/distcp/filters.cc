#include "mapreduce/distcp/filters.h"

#include <re2/re2.h>

#include <algorithm>
#include <string>

#include "common/java/regex.h"
#include "common/text/delimited.h"

namespace tusk::mr::distcp {

std::vector<std::string_view> NonEmptyLines(std::string_view text) {
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  return text::SplitNonEmpty(text, "\r\n");
}

Result<Filters> Filters::Parse(std::string_view text) {
  Filters filters;
  for (const std::string_view line : NonEmptyLines(text)) {
    const std::string context = "cannot use the filter " + std::string(line) + ": ";
    const auto translated = java::TranslateRegex(line, {.engine = java::RegexEngine::kRe2, .use = java::RegexUse::kWholeText});
    if (!translated.ok()) return InvalidArgument(context + translated.status().message());
    auto pattern = std::make_shared<const RE2>(*translated, RE2::Quiet);
    if (!pattern->ok()) return InvalidArgument(context + pattern->error());
    filters.patterns_.push_back(std::move(pattern));
  }
  return filters;
}

bool Filters::Excludes(std::string_view cluster, std::string_view path) const {
  if (patterns_.empty()) return false;
  const std::string uri = std::string(cluster).append(path);
  return std::ranges::any_of(patterns_, [&](const auto& pattern) { return RE2::FullMatch(uri, *pattern); });
}

}  // namespace tusk::mr::distcp
