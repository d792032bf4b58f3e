#include "dfs/s3/store/listing.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "dfs/s3/store/key_order.h"
#include "dfs/s3/store/names.h"

namespace tusk::dfs::s3gateway {
namespace {

// One object is enough to show that a common prefix exists.
constexpr uint32_t kNamesInCommonPrefix = 4, kFewestNames = 16;
// No key has this byte, which is not UTF-8.
constexpr char kAfterAllKeys = '\xFF';

class KeyWalk {
 public:
  KeyWalk(const ReadVersions& read, const ListQuery& query) : read_(read), query_(query) {
    const std::string group = CommonPrefixOf(query, query.after);
    if (!query.after.empty()) first_ = group.empty() ? query.after + '\0' : group + kAfterAllKeys;
  }

  Result<KeyListing> Run(const std::string& bucket_path) {
    const std::string base = query_.prefix.substr(0, query_.prefix.rfind('/') + 1), rest = query_.prefix.substr(base.size());
    const Result<std::string> path = base.empty() ? bucket_path : PathOfKey(bucket_path, base);
    TUSK_ASSIGN(const VersionedListing top, read_({path.ok() ? *path : bucket_path, std::string(kRecordXattr)}));
    const FileStatus& reached = top.reached.status;
    if (!path.ok() || reached.path != *path || !reached.is_directory || query_.limit == 0) return std::move(listing_);
    if (!base.empty() && rest.empty()) AddIfObject(base, top.reached, RecordOf(top.reached));
    TUSK_TRY(WalkDirectory(*path, base, rest));
    return std::move(listing_);
  }

 private:
  bool is_full() const { return !listing_.next_after.empty(); }
  size_t count() const { return listing_.objects.size() + listing_.prefixes.size(); }
  // Returns whether all keys that begin with `base` are listed.
  bool HasPassed(const std::string& base) const { return first_ >= base + kAfterAllKeys; }

  // Returns the smallest key of an entry of this directory that may still lead to something new.
  std::string FirstIn(const std::string& base) const {
    if (!first_.starts_with(base)) return "";
    const size_t slash = first_.find('/', base.size());
    return first_.substr(base.size(), slash == std::string::npos ? slash : slash + 1 - base.size());
  }

  // Returns false if the page has no room, which shows that more follow.
  bool MakeRoomFor(const std::string& name) {
    if (count() == query_.limit) listing_.next_after = last_;
    last_ = name;
    return !is_full();
  }

  void AddCommonPrefix(const std::string& group) {
    if (MakeRoomFor(group)) listing_.prefixes.push_back(group);
    first_ = group + kAfterAllKeys;
  }

  void AddIfObject(const std::string& key, const VersionedFile& file, const Record& record) {
    if (key < first_ || !IsObject(file, record)) return;
    if (const std::string group = CommonPrefixOf(query_, key); !group.empty()) return AddCommonPrefix(group);
    const FileStatus& status = file.status;
    if (MakeRoomFor(key))
      listing_.objects.push_back(
          {key, record.etag, status.owner, status.is_directory ? 0 : status.length, status.modified_ms / 1000});
    first_ = key + '\0';
  }

  Status Visit(const std::string& key, const VersionedFile& file) {
    if (IsHiddenName(PathName(file.status.path))) return OkStatus();
    const Record record = RecordOf(file);
    AddIfObject(key, file, record);
    if (!file.status.is_directory || file.status.children == 0 || is_full() || HasPassed(key)) return OkStatus();
    // An implied directory may have nothing but an unfinished upload, or directories that are kept.
    const std::string group = CommonPrefixOf(query_, key);
    if (group.empty() || record.is_only_prefix()) return WalkDirectory(file.status.path, key, "");
    AddCommonPrefix(group);
    return OkStatus();
  }

  Status WalkDirectory(const std::string& path, const std::string& base, const std::string& prefix) {
    const ReadNames read = [&](const std::string& name_prefix, const std::string& first, uint32_t limit) {
      return read_({path, std::string(kRecordXattr), limit, name_prefix, first});
    };
    const bool is_common_prefix = !CommonPrefixOf(query_, base).empty();
    for (std::optional<std::string> next = ""; next && !is_full() && !HasPassed(base);) {
      const auto wanted =
          is_common_prefix ? kNamesInCommonPrefix : std::max(kFewestNames, static_cast<uint32_t>(query_.limit - count() + 1));
      TUSK_ASSIGN(KeyPage page, ReadKeyPage(read, prefix, std::max(*next, FirstIn(base)), wanted));
      for (size_t i = 0; i < page.entries.size() && !is_full(); ++i)
        TUSK_TRY(Visit(base + page.entries[i].key, page.entries[i].file));
      next = std::move(page.next);
    }
    return OkStatus();
  }

  const ReadVersions& read_;
  const ListQuery& query_;
  // All smaller keys are listed, or are not wanted.
  std::string first_;
  std::string last_;
  KeyListing listing_;
};

}  // namespace

std::string CommonPrefixOf(const ListQuery& query, const std::string& key) {
  if (query.delimiter.empty() || !key.starts_with(query.prefix)) return "";
  const size_t found = key.find(query.delimiter, query.prefix.size());
  return found == std::string::npos ? "" : key.substr(0, found + query.delimiter.size());
}

Result<KeyListing> ListKeys(const ReadVersions& read, const std::string& bucket_path, const ListQuery& query) {
  return KeyWalk(read, query).Run(bucket_path);
}

}  // namespace tusk::dfs::s3gateway
