#include "dfs/shell/glob.h"

#include <algorithm>

#include "common/base/try.h"
#include "dfs/client/lookup.h"
#include "dfs/protocol/path.h"
#include "dfs/shell/tree.h"

namespace tusk::dfs::shell {
namespace {

constexpr std::string_view kSpecial = "*?[{\\";

std::string Unescaped(std::string_view name) {
  std::string plain;
  for (size_t i = 0; i < name.size(); ++i) {
    if (name[i] == '\\' && i + 1 < name.size()) ++i;
    plain += name[i];
  }
  return plain;
}

// What a symlink leads to; any other file, and a symlink that leads to nothing, as it is.
Result<FileStatus> Followed(FileSystem& fs, const FileStatus& file) {
  if (file.symlink.empty()) return file;
  auto target = fs.Stat(file.path);
  TUSK_ASSIGN(const bool has_target, WasFound(target.status()));
  return has_target ? *target : file;
}

// Appends what `components` from `index` on match below `directory`.
Status Walk(FileSystem& fs, const std::string& directory, std::span<const std::string_view> components, Links links,
            std::vector<FileStatus>* found) {
  const std::string_view pattern = components.front();
  const auto rest = components.subspan(1);
  if (!HasGlob(pattern)) {
    const std::string path = JoinDfsPath(directory, Unescaped(pattern));
    if (!rest.empty()) return Walk(fs, path, rest, links, found);
    auto status = links == Links::kThemselves ? fs.StatLink(path) : fs.Stat(path);
    if (status.ok()) {
      found->push_back(std::move(*status));
    } else if (status.status().code() != Code::kNotFound && status.status().code() != Code::kNotADirectory) {
      return status.status();
    }
    return OkStatus();
  }
  const Status walked = ForEachChild(fs, directory, [&](const FileStatus& child) -> Status {
    if (child.path == directory) return OkStatus();  // a file lists itself
    if (!GlobMatches(pattern, PathName(child.path))) return OkStatus();
    TUSK_ASSIGN(const FileStatus entry,
                !rest.empty() || links == Links::kFollowed ? Followed(fs, child) : Result<FileStatus>(child));
    if (rest.empty()) {
      found->push_back(entry);
    } else if (entry.is_directory) {
      return Walk(fs, entry.path, rest, links, found);
    }
    return OkStatus();
  });
  return walked.code() == Code::kNotFound ? OkStatus() : walked;
}

}  // namespace

Result<std::vector<FileStatus>> ExpandGlob(FileSystem& fs, const std::string& pattern, Links links) {
  if (!HasGlob(pattern)) {
    TUSK_ASSIGN(FileStatus status, links == Links::kThemselves ? fs.StatLink(pattern) : fs.Stat(pattern));
    return std::vector<FileStatus>{std::move(status)};
  }
  TUSK_ASSIGN(const std::vector<std::string> alternatives, ExpandBraces(pattern));
  std::vector<FileStatus> found;
  for (const std::string& alternative : alternatives) {
    TUSK_ASSIGN(const std::string normal, NormalizePath(alternative));
    const std::vector<std::string_view> components = PathComponents(normal);
    if (!components.empty()) TUSK_TRY(Walk(fs, "/", components, links, &found));
  }
  std::sort(found.begin(), found.end(), [](const FileStatus& a, const FileStatus& b) { return a.path < b.path; });
  found.erase(std::unique(found.begin(), found.end(), [](const FileStatus& a, const FileStatus& b) { return a.path == b.path; }),
              found.end());
  if (found.empty()) return NotFound(pattern + " matches nothing");
  return found;
}

Result<std::vector<std::string>> PlacesOf(FileSystem& fs, const std::string& word) {
  const auto special = [&](size_t at) { return word.find_first_of(kSpecial, at); };
  size_t at = special(0);
  while (at != std::string::npos && word[at] == '\\') at = special(at + 2);
  if (at == std::string::npos) return std::vector<std::string>{Unescaped(word)};
  const auto files = ExpandGlob(fs, word, Links::kThemselves);
  if (files.status().code() == Code::kNotFound) {
    return InvalidArgument(
        "No such file or directory matches this pattern; write a backslash before a character "
        "that stands for itself");
  }
  if (!files.ok()) return files.status();
  std::vector<std::string> places;
  for (const FileStatus& file : *files) places.push_back(file.path);
  return places;
}

Result<std::string> PlaceOf(FileSystem& fs, const std::string& word) {
  TUSK_ASSIGN(std::vector<std::string> places, PlacesOf(fs, word));
  if (places.size() == 1) return std::move(places.front());
  return InvalidArgument("Too many matches: " + std::to_string(places.size()) + "; a destination must be one path");
}

Status CheckTrailingSlash(FileSystem& fs, const std::string& path) {
  if (!path.ends_with('/')) return OkStatus();
  TUSK_ASSIGN(const FileStatus status, fs.Stat(path));
  return status.is_directory ? OkStatus() : Status(Code::kNotADirectory, path + " is a file");
}

}  // namespace tusk::dfs::shell
