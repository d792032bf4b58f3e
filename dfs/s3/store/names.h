// How buckets and keys become names in the DFS. Nothing is normalized, so two keys never share a file.
//
// The NameNode refuses a colon in a name, so a key's colon is stored as U+F03A, and a key cannot have that character.
// Thread: pure functions.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::dfs::s3gateway {

inline constexpr std::string_view kStoredColon = "\uF03A";
// This directory of a bucket has its multipart uploads.
inline constexpr std::string_view kUploadsName = ".tusk-uploads";

std::string StoredName(std::string_view key);
std::string ShownName(std::string_view stored);
// These are the names of uploads in progress, which no listing shows and no key may have.
bool IsHiddenName(std::string_view name);

// Returns the path of a file, or for a key that ends with a slash, of a directory. The error says why no object can have the key.
Result<std::string> PathOfKey(const std::string& bucket_path, std::string_view key);

class BucketPaths {
 public:
  // The arguments are the settings s3gateway.root and s3gateway.buckets.
  static Result<BucketPaths> Parse(const std::string& root, const std::string& list);

  const std::string& root() const { return root_; }
  const std::map<std::string, std::string>& configured() const { return configured_; }
  Result<std::string> PathOf(const std::string& bucket) const;

 private:
  std::string root_;
  std::map<std::string, std::string> configured_;
};

// S3's rules: 3 to 63 small letters, digits, dots and hyphens, with a letter or digit at each end.
bool IsBucketName(std::string_view name);
Status NoSuchBucket(const std::string& bucket);

}  // namespace tusk::dfs::s3gateway
