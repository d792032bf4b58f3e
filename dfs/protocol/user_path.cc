#include "dfs/protocol/user_path.h"

#include <algorithm>
#include <vector>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "dfs/protocol/nameservice.h"
#include "dfs/protocol/settings.h"

namespace tusk::dfs {
namespace {

bool IsDfsScheme(std::string_view scheme) {
  return text::EqualsIgnoreCase(scheme, "hdfs") || text::EqualsIgnoreCase(scheme, "dfs");
}

// Returns one text for all spellings of a scheme and an authority.
std::string CanonicalOrigin(const UriParts& uri) {
  const std::string authority = text::ToLower(uri.authority);
  if (!IsDfsScheme(uri.scheme)) return text::ToLower(uri.scheme) + "://" + authority;
  const bool has_port = authority.find(':') != authority.npos && !authority.ends_with(']');
  return "hdfs://" + authority + (has_port ? "" : ":" + std::to_string(kNameNodePort));
}

UriParts SplitClusterName(std::string_view name) { return SchemeOf(name).empty() ? UriParts{"hdfs", name, "/"} : SplitUri(name); }

bool NamesCluster(const UriParts& uri, const ClusterNames& cluster) {
  if (IsDfsScheme(uri.scheme) && uri.authority.empty()) return true;
  const std::string origin = CanonicalOrigin(uri);
  const auto matches = [&](const std::string& name) { return CanonicalOrigin(SplitClusterName(name)) == origin; };
  return matches(cluster.uri) || std::ranges::any_of(cluster.aliases, matches);
}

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

UriParts SplitUri(std::string_view word) {
  const size_t slash = word.find('/');
  if (slash == word.npos || slash < 2 || word[slash - 1] != ':') return {"", "", word};
  const std::string_view scheme = word.substr(0, slash - 1), rest = word.substr(slash);
  if (!rest.starts_with("//")) return {scheme, "", rest};
  const size_t end = rest.find('/', 2);
  if (end == rest.npos) return {scheme, rest.substr(2), "/"};
  return {scheme, rest.substr(2, end - 2), rest.substr(end)};
}

Result<std::vector<std::string>> ParseOldClusterNames(std::string_view list) {
  std::vector<std::string> names;
  for (size_t at = 0; at < list.size();) {
    const size_t end = std::min(list.find(',', at), list.size());
    const std::string_view name = text::Trim(list.substr(at, end - at));
    const UriParts uri = SplitClusterName(name);
    if (uri.path != "/" || uri.authority.ends_with(':') || name.find_first_of(" *") != name.npos ||
        uri.authority.find('/') != name.npos) {
      return InvalidArgument(std::string(kOldClusterNames.name) + " has the entry \"" + std::string(name) +
                             "\"; write names such as hdfs://old:8020, without a path, separated by commas");
    }
    if (!name.empty()) names.emplace_back(name);
    at = end + 1;
  }
  return names;
}

Result<std::string> PathInCluster(const ClusterNames& cluster, std::string_view word) {
  // As in Hadoop, "//host:8020/a" takes the default scheme. Without a port it is a path, which scripts for the releases rely on.
  const bool has_authority = word.starts_with("//") && word.find(':') < word.find('/', 2);
  const std::string qualified = (has_authority ? "hdfs:" : "") + std::string(word);
  const UriParts uri = SplitUri(qualified);
  if (uri.scheme.empty() || NamesCluster(uri, cluster)) return std::string(uri.path);
  const std::string scheme(uri.scheme);
  return InvalidArgument("`" + std::string(word) + "' is of another " +
                         (IsDfsScheme(scheme) ? "cluster" : "file system, " + scheme) + ": this command speaks to " +
                         cluster.uri + "; write a path of it, like /a/b, or add " + scheme + "://" + std::string(uri.authority) +
                         " to " + std::string(kOldClusterNames.name) + " if its files have moved here");
}

Result<std::string> AbsolutePath(const ClusterNames& cluster, std::string_view directory, std::string_view word) {
  if (word.empty()) return InvalidArgument("the path is empty; name a file or directory");
  TUSK_ASSIGN(const std::string path, PathInCluster(cluster, word));
  return ResolveDots(path.starts_with('/') ? path : std::string(directory) + "/" + path);
}

Result<std::string> LocalPath(std::string_view word) {
  const UriParts uri = SplitUri(word);
  const bool is_this_machine = uri.authority.empty() || text::EqualsIgnoreCase(uri.authority, "localhost");
  if (uri.scheme.empty() || (text::EqualsIgnoreCase(uri.scheme, "file") && is_this_machine)) return std::string(uri.path);
  return InvalidArgument("`" + std::string(word) + "' is no path on this machine; write one like /a/b or file:///a/b");
}

}  // namespace tusk::dfs
