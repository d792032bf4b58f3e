#include "dfs/s3/wire/conditions.h"

#include <algorithm>

#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

struct RangeEnds {
  std::optional<uint64_t> first, last;
};

std::optional<RangeEnds> ParseRangeEnds(std::string_view header) {
  constexpr std::string_view kUnit = "bytes=";
  if (!text::StartsWithIgnoreCase(header, kUnit)) return std::nullopt;
  const std::vector<std::string_view> ends = text::Split(text::Trim(header.substr(kUnit.size())), '-');
  if (ends.size() != 2) return std::nullopt;
  const RangeEnds range{ParseCount(ends[0]), ParseCount(ends[1])};
  if (range.first.has_value() == ends[0].empty() || range.last.has_value() == ends[1].empty()) return std::nullopt;
  if (range.first ? range.last.value_or(UINT64_MAX) < *range.first : !range.last) return std::nullopt;
  return range;
}

}  // namespace

std::string QuotedEtag(std::string_view etag) { return '"' + std::string(etag) + '"'; }

bool MatchesEtag(std::string_view list, std::string_view etag) {
  return std::ranges::any_of(text::SplitNonEmpty(list, ", "), [&](std::string_view given) {
    return given == "*" || text::Trim(given.substr(given.starts_with("W/") ? 2 : 0), "\"") == etag;
  });
}

Verdict JudgeRead(const S3Request& request, const std::string& prefix, const Validators& object) {
  const auto time_of = [&](const char* name) {
    const std::string_view time = request.Header(prefix + name);
    return time.empty() ? std::nullopt : ParseHttpTime(time);
  };
  if (const std::string_view etags = request.Header(prefix + "if-match"); !etags.empty()) {
    if (!MatchesEtag(etags, object.etag)) return Verdict::kFailed;
  } else if (time_of("if-unmodified-since").value_or(INT64_MAX) < object.modified_s) {
    return Verdict::kFailed;
  }
  const std::string_view known = request.Header(prefix + "if-none-match");
  const bool is_known =
      known.empty() ? time_of("if-modified-since").value_or(INT64_MIN) >= object.modified_s : MatchesEtag(known, object.etag);
  return is_known ? Verdict::kNotModified : Verdict::kProceed;
}

Status FailedPreconditions() {
  return Refuse(Error::kPreconditionFailed, "At least one of the pre-conditions you specified did not hold");
}

Status WriteCondition::Check(const std::optional<std::string>& etag) const {
  if (etags && !etag) return Refuse(Error::kNoSuchKey, "If-Match names an object that does not exist");
  const bool holds = !etag || (!must_be_new && (!etags || MatchesEtag(*etags, *etag)));
  return holds ? OkStatus() : FailedPreconditions();
}

Result<WriteCondition> WriteConditionOf(const S3Request& request) {
  WriteCondition condition{.must_be_new = request.headers.contains("if-none-match")};
  if (condition.must_be_new && text::Trim(request.Header("if-none-match"), "\"") != "*")
    return Unsupported("a write with another If-None-Match than *");
  if (request.headers.contains("if-match")) condition.etags = request.Header("if-match");
  return condition;
}

Result<std::optional<ByteRange>> ParseRange(std::string_view header, uint64_t size) {
  const std::optional<RangeEnds> ends = ParseRangeEnds(header);
  if (!ends) return std::optional<ByteRange>();
  const uint64_t first = ends->first ? *ends->first : size - std::min(*ends->last, size);
  if (first >= size) return Refuse(Error::kInvalidRange, "the range has none of the object's " + std::to_string(size) + " bytes");
  const uint64_t last = ends->first ? std::min(ends->last.value_or(UINT64_MAX), size - 1) : size - 1;
  return std::optional(ByteRange{first, last - first + 1});
}

Result<ByteRange> ParseCopyRange(std::string_view header, uint64_t size) {
  const std::optional<RangeEnds> ends = ParseRangeEnds(header);
  if (!ends || !ends->first || !ends->last)
    return Refuse(Error::kInvalidArgument, "x-amz-copy-source-range must be bytes=FIRST-LAST");
  if (*ends->last >= size)
    return Refuse(Error::kInvalidRange, "the range goes beyond the source's " + std::to_string(size) + " bytes");
  return ByteRange{*ends->first, *ends->last - *ends->first + 1};
}

}  // namespace tusk::dfs::s3gateway
