#include "dfs/protocol/path.h"

#include <algorithm>

#include "common/base/try.h"
#include "dfs/protocol/types.h"
#include "dfs/protocol/user_path.h"

namespace tusk::dfs {
namespace {

// Enough of a bad path to recognise it, without flooding a terminal.
std::string Shown(std::string_view path) {
  constexpr size_t kShown = 80;
  return path.size() <= kShown ? std::string(path) : std::string(path.substr(0, kShown)) + "...";
}

Status CheckComponent(std::string_view path, std::string_view name) {
  if (name.size() > kMaxNameBytes) {
    return Status(Code::kInvalidArgument, Reason::kNameTooLong,
                  "'" + Shown(path) + "' has a name of " + std::to_string(name.size()) + " bytes ('" + Shown(name.substr(0, 32)) +
                      "...'); names may have at most " + std::to_string(kMaxNameBytes) + ", choose a shorter one");
  }
  if (name == "." || name == "..") {
    return InvalidArgument("'" + Shown(path) + "' has a component '" + std::string(name) +
                           "'; write the whole path without '.' and '..'");
  }
  return OkStatus();
}

}  // namespace

Result<std::string> NormalizePath(std::string_view path) {
  if (path.empty()) return InvalidArgument("the path is empty; write an absolute path such as /data/file");
  if (path.size() > kMaxPathBytes) {
    return InvalidArgument("'" + Shown(path) + "' has " + std::to_string(path.size()) + " bytes; paths may have at most " +
                           std::to_string(kMaxPathBytes));
  }
  if (path.find('\0') != std::string_view::npos) {
    return InvalidArgument("'" + Shown(path.substr(0, path.find('\0'))) +
                           "' is followed by a NUL byte; paths may not contain one");
  }
  if (path.front() != '/') {
    if (!SchemeOf(path).empty()) return InvalidArgument(Shown(path) + " is a URI; write a path of this cluster, such as /logs");
    return InvalidArgument("'" + Shown(path) + "' is not an absolute path; write '/" + Shown(path) + "' with a leading slash");
  }
  std::string normal;
  if (path.back() != '/' && path.find("//") == std::string_view::npos) {  // as it is
    for (size_t at = 1, end = 0; end < path.size(); at = end + 1) {
      end = std::min(path.find('/', at), path.size());
      TUSK_TRY(CheckComponent(path, path.substr(at, end - at)));
    }
    normal = path;
    return normal;
  }
  normal.reserve(path.size());
  size_t at = 0;
  while (at < path.size()) {
    const size_t begin = path.find_first_not_of('/', at);
    if (begin == std::string_view::npos) break;
    const size_t end = std::min(path.find('/', begin), path.size());
    const std::string_view name = path.substr(begin, end - begin);
    TUSK_TRY(CheckComponent(path, name));
    normal += '/';
    normal += name;
    at = end;
  }
  if (normal.empty()) normal = "/";
  return normal;
}

std::vector<std::string_view> PathComponents(std::string_view path) {
  std::vector<std::string_view> components;
  size_t at = 1;
  while (at < path.size()) {
    const size_t end = std::min(path.find('/', at), path.size());
    components.push_back(path.substr(at, end - at));
    at = end + 1;
  }
  return components;
}

std::string_view PathParent(std::string_view path) {
  const size_t slash = path.rfind('/');
  if (slash == std::string_view::npos || slash == 0) return "/";
  return path.substr(0, slash);
}

std::string_view PathName(std::string_view path) {
  const size_t slash = path.rfind('/');
  return slash == std::string_view::npos ? path : path.substr(slash + 1);
}

std::string JoinDfsPath(std::string_view directory, std::string_view name) {
  std::string joined(directory);
  if (joined.empty() || joined.back() != '/') joined += '/';
  joined += name;
  return joined;
}

std::string FollowLink(std::string_view link, std::string_view target, std::string_view rest) {
  std::string path;
  if (!target.starts_with('/')) path = link.substr(0, link.rfind('/'));
  for (size_t at = 0; at < target.size();) {
    const size_t end = std::min(target.find('/', at), target.size());
    const std::string_view name = target.substr(at, end - at);
    if (name == "..") {
      path.resize(path.empty() ? 0 : path.rfind('/'));
    } else if (!name.empty() && name != ".") {
      path.append("/").append(name);
    }
    at = end + 1;
  }
  path += rest;
  return path.empty() ? "/" : path;
}

Status CheckLinkTarget(std::string_view target) {
  if (target.empty()) return InvalidArgument("the target of a symbolic link is empty; name a path");
  if (target.size() > kMaxPathBytes) {
    return InvalidArgument("the target '" + Shown(target) + "' has " + std::to_string(target.size()) +
                           " bytes; a symbolic link may lead to at most " + std::to_string(kMaxPathBytes));
  }
  if (target.find('\0') != std::string_view::npos) {
    return InvalidArgument("'" + Shown(target.substr(0, target.find('\0'))) +
                           "' is followed by a NUL byte; paths may not contain one");
  }
  for (size_t at = 0, end = 0; end < target.size(); at = end + 1) {
    end = std::min(target.find('/', at), target.size());
    const std::string_view name = target.substr(at, end - at);
    if (name != "." && name != "..") TUSK_TRY(CheckComponent(target, name));
  }
  return OkStatus();
}

}  // namespace tusk::dfs
