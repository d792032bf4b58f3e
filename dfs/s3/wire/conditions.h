// The conditions and the range of a request (RFC 9110, sections 13 and 14).
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "dfs/s3/wire/request.h"

namespace tusk::dfs::s3gateway {

// An ETag is kept without its quotes, which clients may also leave out.
std::string QuotedEtag(std::string_view etag);
bool MatchesEtag(std::string_view list, std::string_view etag);

struct Validators {
  std::string etag;
  int64_t modified_s = 0;
};

enum class Verdict { kProceed, kNotModified, kFailed };
// The headers' names begin with `prefix`, which is empty or "x-amz-copy-source-".
Verdict JudgeRead(const S3Request& request, const std::string& prefix, const Validators& object);

// This is the condition of a put or a delete.
struct WriteCondition {
  bool must_be_new = false;
  std::optional<std::string> etags{};

  bool is_set() const { return must_be_new || etags.has_value(); }
  // `etag` is that of the present object, if there is one.
  Status Check(const std::optional<std::string>& etag) const;
};
Result<WriteCondition> WriteConditionOf(const S3Request& request);
Status FailedPreconditions();

struct ByteRange {
  uint64_t offset = 0, length = 0;
  bool operator==(const ByteRange&) const = default;
};
// Returns none for a header that must be ignored: one that is malformed, or has several ranges. InvalidRange: no byte is in it.
Result<std::optional<ByteRange>> ParseRange(std::string_view header, uint64_t size);
// The range of a copy must be bytes=FIRST-LAST, and lie within the object.
Result<ByteRange> ParseCopyRange(std::string_view header, uint64_t size);

}  // namespace tusk::dfs::s3gateway
