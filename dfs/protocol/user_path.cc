#include "dfs/protocol/user_path.h"

#include <algorithm>
#include <vector>

namespace tusk::dfs {
namespace {

constexpr std::string_view kScheme = "hdfs";
constexpr std::string_view kPort = ":8020";  // of Hadoop's NameNode, where an address has none

std::string ResolveDots(std::string_view path) {
  std::vector<std::string_view> parts;
  for (size_t at = 0; at < path.size();) {
    const size_t end = std::min(path.find('/', at), path.size());
    const std::string_view part = path.substr(at, end - at);
    if (part == "..") {
      if (!parts.empty()) parts.pop_back();
    } else if (!part.empty() && part != ".") {
      parts.push_back(part);
    }
    at = end + 1;
  }
  std::string absolute;
  for (const std::string_view part : parts) absolute.append("/").append(part);
  if (absolute.empty() || path.ends_with('/')) absolute += '/';
  return absolute;
}

}  // namespace

std::string_view SchemeOf(std::string_view word) {
  const size_t colon = word.find(':');
  return colon < word.find('/') && word.substr(colon + 1).starts_with('/') ? word.substr(0, colon) : std::string_view();
}

Result<std::string> AbsolutePath(std::string_view uri, std::string_view directory, std::string_view word,
                                 std::span<const net::Endpoint> namenodes) {
  if (word.empty()) return InvalidArgument("the path is empty; name a file or directory");
  const std::string_view scheme = SchemeOf(word);
  std::string_view path = word;
  if (!scheme.empty()) {
    const std::string speaks = ": this command speaks to " + std::string(uri);
    if (scheme != kScheme) {
      return InvalidArgument("`" + std::string(word) + "' is of another file system, " + std::string(scheme) + speaks +
                             "; write a path of it, like /a/b");
    }
    path.remove_prefix(kScheme.size() + 1);
    if (path.starts_with("//")) {
      const size_t slash = std::min(path.find('/', 2), path.size());
      const std::string authority(path.substr(2, slash - 2));
      const std::string named = "hdfs://" + authority;
      const bool is_member = std::any_of(namenodes.begin(), namenodes.end(), [&](const net::Endpoint& namenode) {
        return namenode.ToString() == authority || namenode.ToString() == authority + std::string(kPort);
      });
      if (!authority.empty() && !is_member && named != uri && named + std::string(kPort) != uri) {
        return InvalidArgument("`" + std::string(word) + "' is of another cluster" + speaks +
                               "; write --set dfs.namenode_address=" + authority + " before the verb's command");
      }
      path.remove_prefix(slash);
    }
    if (path.empty()) path = "/";
  }
  if (path.starts_with('/')) return ResolveDots(path);
  return ResolveDots(std::string(directory) + "/" + std::string(path));
}

}  // namespace tusk::dfs
