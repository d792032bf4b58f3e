#include "mapreduce/distcp/filters.h"

#include <re2/re2.h>

#include <algorithm>
#include <string>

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
    auto pattern = std::make_shared<const RE2>(std::string(line), RE2::Quiet);
    if (!pattern->ok()) {
      return InvalidArgument("cannot use the filter " + std::string(line) + ": " + pattern->error() +
                             "; write it in RE2's syntax, which has no lookaround and no backreferences");
    }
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
