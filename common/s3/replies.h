// The replies of an S3 server.
//
// Errors: kCorruption for one that is malformed or cut off. Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/s3/signature.h"

namespace tusk::s3 {

struct Reply {
  int status = 0;
  Pairs headers{};
  std::string body{};

  // Returns an empty text for a missing header.
  std::string Header(const std::string& name) const;
};

struct Object {
  std::string key{}, etag{};
  uint64_t bytes = 0;
  int64_t modified_ms = 0;
  // Only Bucket::Head fills this in.
  Pairs headers{};
};

struct Listing {
  std::vector<Object> objects{};
  std::vector<std::string> prefixes{};
  // This is empty on the last page.
  std::string next_token{};
};

// Also finds an error in the body of a reply with status 200. kUnavailable means that the request is worth repeating, and
// kNotFound that a key is missing.
Status StatusOf(const Reply& reply);
// Whether the server says that the keys have expired or are unknown, as opposed to lacking a permission.
bool RefusesKeys(const Reply& reply);
Result<Listing> ParseListing(std::string_view xml);
Result<Object> ParseObjectHeaders(const Reply& reply);
// Returns the text of the element with such a path as "/Error/Code".
Result<std::string> ElementText(std::string_view xml, std::string_view path);

}  // namespace tusk::s3
