#include "dfs/s3/store/key_order.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "dfs/s3/store/names.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

constexpr std::string_view kAfterStoredColon = "\uF03B";
// This is the longest name, with the slash of a directory.
constexpr size_t kMaxEntryBytes = kMaxNameBytes + 1;

Result<KeyedFile> WithKey(VersionedFile file) {
  const std::string_view name = PathName(file.status.path);
  if (name.find(':') != name.npos) {
    return Refuse(Error::kInvalidRequest,
                  "cannot list " + file.status.path + ", which got its colon before Tusk 0.2.0; rename it with tusk dfs -mv");
  }
  std::string key = ShownName(name) + (file.status.is_directory ? "/" : "");
  return KeyedFile{std::move(key), std::move(file)};
}

// A directory whose name is a beginning of `first` is stored before it, but its key may come after it.
Status AddEarlierDirectories(const ReadNames& read, const std::string& first, size_t scope, std::vector<KeyedFile>* entries) {
  for (size_t length = std::max<size_t>(scope, 1); length < first.size(); ++length) {
    if (static_cast<unsigned char>(first[length]) > '/') continue;
    const std::string name = StoredName(first.substr(0, length));
    TUSK_ASSIGN(VersionedListing found, read(name, name, 1));
    // If no name begins like this, none begins with more of `first`.
    if (found.children.empty()) break;
    if (PathName(found.children[0].status.path) != name) continue;
    TUSK_ASSIGN(entries->emplace_back(), WithKey(std::move(found.children[0])));
  }
  return OkStatus();
}

// Returns a key below which a page that ends with the name `last` lacks nothing.
Result<std::string> EndOfPartialPage(const ReadNames& read, const std::string& first, size_t scope, const std::string& last) {
  // The page has ended among names with a colon, whose keys came earlier.
  if (last < first) return last.substr(0, last.find(':', scope)) + std::string(kAfterStoredColon);
  for (size_t length = scope; length < last.size(); ++length) {
    const std::string_view rest = std::string_view(last).substr(length);
    const bool is_inside_character = (rest[0] & 0xC0) == 0x80;
    if (rest < ";" || rest >= kStoredColon || is_inside_character) continue;
    std::string with_colon = last.substr(0, length) + ":";
    if (with_colon < first) continue;
    TUSK_ASSIGN(const VersionedListing later, read(StoredName(with_colon), "", 1));
    if (!later.children.empty()) return with_colon;
  }
  return last + '\0';
}

}  // namespace

// A page stays among the names that begin like `first` up to its last colon, which is its scope.
Result<KeyPage> ReadKeyPage(const ReadNames& read, const std::string& prefix, std::string first, uint32_t limit) {
  // No entry can tell the shortened text from the whole, and each colon in it may cost a request.
  first = std::max(first, prefix).substr(0, kMaxEntryBytes + 1);
  KeyPage page;
  if (!first.starts_with(prefix)) return page;
  const size_t scope = std::max(prefix.size(), first.rfind(':') + 1);
  TUSK_ASSIGN(VersionedListing names, read(StoredName(first.substr(0, scope)), StoredName(first), limit));
  if (names.more && !names.children.empty()) {
    TUSK_ASSIGN(page.next, EndOfPartialPage(read, first, scope, ShownName(PathName(names.children.back().status.path))));
  } else if (scope > prefix.size()) {
    page.next = first.substr(0, scope - 1) + ";";
  }
  page.entries.reserve(names.children.size());
  for (VersionedFile& file : names.children) {
    TUSK_ASSIGN(page.entries.emplace_back(), WithKey(std::move(file)));
  }
  TUSK_TRY(AddEarlierDirectories(read, first, scope, &page.entries));
  std::erase_if(page.entries, [&](const KeyedFile& entry) {
    return entry.key < first || !entry.key.starts_with(prefix) || (page.next && entry.key >= *page.next);
  });
  if (!std::ranges::is_sorted(page.entries, {}, &KeyedFile::key)) std::ranges::sort(page.entries, {}, &KeyedFile::key);
  return page;
}

}  // namespace tusk::dfs::s3gateway
