#include "mapreduce/distcp/filters.h"

#include <string>

#include "common/base/try.h"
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
    auto regex = java::LinearRegex::Compile(line, {.use = java::RegexUse::kWholeText});
    TUSK_TRY(regex.status().WithContext("cannot use the filter " + std::string(line)));
    filters.patterns_.push_back(std::move(*regex));
  }
  return filters;
}

Result<bool> Filters::Excludes(std::string_view cluster, std::string_view path) const {
  if (patterns_.empty()) return false;
  const std::string uri = std::string(cluster).append(path);
  for (const java::LinearRegex& regex : patterns_) {
    const Result<bool> matches = regex.Matches(uri);
    if (!matches.ok()) return matches.status().WithContext("cannot use the filter " + regex.pattern() + " for " + uri);
    if (*matches) return true;
  }
  return false;
}

}  // namespace tusk::mr::distcp
