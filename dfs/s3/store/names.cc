#include "dfs/s3/store/names.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "dfs/client/atomic_file.h"
#include "dfs/protocol/path.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

constexpr size_t kMaxKeyBytes = 1024;

std::string WithReplaced(std::string_view name, std::string_view from, std::string_view to) {
  std::string replaced;
  for (size_t at = name.find(from); at != name.npos; at = name.find(from)) {
    replaced.append(name.substr(0, at)).append(to);
    name.remove_prefix(at + from.size());
  }
  return replaced.append(name);
}

Status InvalidKey(const std::string& why) {
  return Refuse(Error::kInvalidArgument, "an object is a file, so its key cannot " + why);
}

}  // namespace

std::string StoredName(std::string_view key) { return WithReplaced(key, ":", kStoredColon); }
std::string ShownName(std::string_view stored) { return WithReplaced(stored, kStoredColon, ":"); }

// Hadoop's shell writes NAME._COPYING_ with any file system, so only the names with a number, as CopyingName makes them, are hidden.
bool IsHiddenName(std::string_view name) {
  static const size_t mark_bytes = CopyingName("", 0).size();
  if (name == kUploadsName) return true;
  if (!IsCopyingName(name) || name.size() < mark_bytes) return false;
  const std::string_view mark = name.substr(name.size() - mark_bytes);
  return mark[0] == '.' && std::ranges::all_of(mark.substr(1, 16), [](char c) { return text::HexDigitValue(c) >= 0; });
}

Result<std::string> PathOfKey(const std::string& bucket_path, std::string_view key) {
  if (key.size() > kMaxKeyBytes) return Refuse(Error::kKeyTooLong, "the key has more than 1024 bytes");
  if (!IsUtf8(key) || key.find('\0') != key.npos) return InvalidKey("be anything but UTF-8 without zero bytes");
  if (key.find(kStoredColon) != key.npos) return InvalidKey("have the character U+F03A, which stands for a colon");
  const std::string stored = StoredName(key.substr(0, key.size() - (key.ends_with('/') ? 1 : 0)));
  for (const std::string_view name : text::Split(stored, '/')) {
    if (name.empty()) return InvalidKey("begin with a slash, or have two slashes in a row");
    if (name == "." || name == ".." || IsHiddenName(name)) return InvalidKey("have the part " + std::string(name));
    if (name.size() > kMaxNameBytes) return Refuse(Error::kKeyTooLong, "the key has more than 255 bytes between two slashes");
  }
  return JoinDfsPath(bucket_path, stored);
}

bool IsBucketName(std::string_view name) {
  constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyz0123456789.-";
  const bool is_address = name.find_first_not_of("0123456789.") == name.npos && std::ranges::count(name, '.') == 3;
  return name.size() >= 3 && name.size() <= 63 && name.find_first_not_of(kAllowed) == name.npos &&
         text::Trim(name, ".-").size() == name.size() && name.find("..") == name.npos && name.find(".-") == name.npos &&
         name.find("-.") == name.npos && !is_address;
}

Status NoSuchBucket(const std::string& bucket) {
  return Refuse(Error::kNoSuchBucket, "the bucket " + bucket + " does not exist");
}

Result<BucketPaths> BucketPaths::Parse(const std::string& root, const std::string& list) {
  BucketPaths paths;
  TUSK_ASSIGN(paths.root_, NormalizePath(root));
  for (const std::string_view entry : text::SplitNonEmpty(list, ",")) {
    const size_t equals = entry.find('=');
    const std::string name(text::Trim(entry.substr(0, equals)));
    if (equals == entry.npos || !IsBucketName(name) || paths.configured_.contains(name)) {
      return InvalidArgument(std::string(entry) +
                             " is not NAME=PATH with a new name of 3 to 63 small letters, digits, dots and hyphens");
    }
    TUSK_ASSIGN(paths.configured_[name], NormalizePath(text::Trim(entry.substr(equals + 1))));
  }
  return paths;
}

Result<std::string> BucketPaths::PathOf(const std::string& bucket) const {
  if (!IsBucketName(bucket)) return NoSuchBucket(bucket);
  const auto configured = configured_.find(bucket);
  return configured == configured_.end() ? JoinDfsPath(root_, bucket) : configured->second;
}

}  // namespace tusk::dfs::s3gateway
