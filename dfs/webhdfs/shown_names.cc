#include "dfs/webhdfs/shown_names.h"

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "dfs/client/lookup.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::webhdfs {
namespace {

// U+F000 to U+F0FF are EF 80 80 to EF 83 BF.
constexpr char kFirst = '\xEF';

void AppendShown(unsigned char byte, std::string* out) {
  *out += {kFirst, static_cast<char>(0x80 | byte >> 6), static_cast<char>(0x80 | (byte & 0x3F))};
}

bool IsShownAt(std::string_view text, size_t at) {
  return text.size() - at >= 3 && text[at] == kFirst && (text[at + 1] & 0xFC) == 0x80 && (text[at + 2] & 0xC0) == 0x80;
}

std::string StoredName(std::string_view shown) {
  std::string name;
  for (size_t at = 0; at < shown.size(); ++at) {
    if (IsShownAt(shown, at)) {
      name += static_cast<char>((shown[at + 1] & 3) << 6 | (shown[at + 2] & 0x3F));
      at += 2;
    } else {
      name += shown[at];
    }
  }
  return name;
}

// Whether a client was shown `name` for `stored`. Other names with such characters, as fonts of icons have them, are names.
bool Stands(std::string_view name, std::string_view stored) {
  return name != stored && (ShownName(stored, false) == name || ShownName(stored, true) == name);
}

}  // namespace

std::string ShownName(std::string_view name, bool colons) {
  std::string shown;
  while (!name.empty()) {
    const size_t length = Utf8SequenceLength(name);
    if (length == 0 || (colons && name.front() == ':')) {
      AppendShown(static_cast<unsigned char>(name.front()), &shown);
    } else {
      shown += name.substr(0, length);
    }
    name.remove_prefix(std::max<size_t>(length, 1));
  }
  return shown;
}

Result<std::string> StoredPath(FileSystem& fs, const std::string& path) {
  if (path.find(kFirst) == std::string::npos) return path;
  std::string stored;
  for (const std::string_view name : PathComponents(path)) {
    const std::string meant = StoredName(name);
    const std::string as_it_is = stored + "/" + std::string(name), other = stored + "/" + meant;
    stored = as_it_is;
    if (!Stands(name, meant)) continue;
    TUSK_ASSIGN(const bool is_there, WasFound(fs.StatLink(as_it_is).status()));
    if (is_there) continue;
    TUSK_ASSIGN(const bool other_is_there, WasFound(fs.StatLink(other).status()));
    if (other_is_there) stored = other;
  }
  return stored.empty() ? "/" : stored;
}

}  // namespace tusk::dfs::webhdfs
