#include "sqlgateway/storage/tables/path_text.h"

#include <algorithm>
#include <cstddef>

#include "common/text/ascii.h"
#include "common/text/hex.h"
#include "dfs/protocol/user_path.h"

namespace tusk::sql::tables {

namespace {

bool IsLetterOrDigit(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); }
bool NeedsNoEscape(char c) { return IsLetterOrDigit(c) || std::string_view("/=-_.~").find(c) != std::string_view::npos; }

// The length of "scheme:" before a slash, which an escaped colon would make part of a name; 0: a path without one.
size_t SchemeLength(std::string_view path) {
  const size_t colon = path.find(':');
  if (colon == path.npos || colon == 0 || colon + 1 == path.size() || path[colon + 1] != '/') return 0;
  return std::all_of(path.begin(), path.begin() + static_cast<ptrdiff_t>(colon), IsLetterOrDigit) ? colon + 1 : 0;
}

}  // namespace

bool IsPlainPath(std::string_view path) { return std::ranges::all_of(path, NeedsNoEscape); }

std::string EncodePath(std::string_view path) {
  const size_t scheme = SchemeLength(path);
  std::string text(path.substr(0, scheme));
  text.reserve(path.size());
  bool host = scheme != 0 && path.substr(scheme).starts_with("//");  // "//host:port": its colon stays too
  for (size_t at = scheme; at < path.size(); ++at) {
    const char c = path[at];
    if (host && c == '/' && at > scheme + 1) host = false;
    if (NeedsNoEscape(c) || (host && c == ':')) {
      text.push_back(c);
    } else {
      text::AppendUpperHexEscape("%", c, &text);
    }
  }
  return text;
}

std::string DecodePath(std::string_view text) {
  std::string path;
  path.reserve(text.size());
  for (size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '%' && at + 2 < text.size()) {
      const int high = text::HexDigitValue(text[at + 1]), low = text::HexDigitValue(text[at + 2]);
      if (high >= 0 && low >= 0) {
        path.push_back(static_cast<char>(high * 16 + low));
        at += 2;
        continue;
      }
    }
    path.push_back(text[at]);
  }
  return path;
}

bool HasScheme(std::string_view path) {
  const std::string_view scheme = dfs::SchemeOf(path);
  return !scheme.empty() && scheme.find('=') == scheme.npos;
}

std::string AbsolutePath(const std::string& folder, std::string_view path) {
  if (path.starts_with("//")) return AbsolutePath(folder, "hdfs:" + std::string(path));
  if (HasScheme(path)) path = dfs::SplitUri(path).path;
  return path.starts_with('/') ? std::string(path) : folder + "/" + std::string(path);
}

}  // namespace tusk::sql::tables
