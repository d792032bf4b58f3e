// Parses the XML bodies of requests. An element that S3 has and the gateway lacks is refused by name.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "dfs/s3/wire/digest.h"
#include "dfs/s3/wire/request.h"

namespace tusk::dfs::s3gateway {

inline constexpr uint64_t kMaxParts = 10'000;
inline constexpr size_t kMaxDocumentBytes = 4 << 20;

struct DeleteList {
  struct Object {
    std::string key{}, version{};
    // The object is deleted only if it has this ETag.
    std::optional<std::string> etag{};
  };
  std::vector<Object> objects;
  bool is_quiet = false;
};
Result<DeleteList> ParseDeleteList(std::string_view xml);

struct ListedPart {
  uint64_t number = 0;
  std::string etag{};
  // The checksums in base64, by the names of their headers.
  Fields checksums{};
};
// The parts must be in ascending order.
Result<std::vector<ListedPart>> ParsePartList(std::string_view xml);

// The cluster is in every region, so only a location is allowed.
Status CheckBucketConfiguration(std::string_view xml);

}  // namespace tusk::dfs::s3gateway
