// The files that patterns stand for at this moment, with what rotation has made of them.
//
// Thread: any.
#pragma once

#include <sys/stat.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "ingest/collect/source.h"

namespace tusk::collect {

using FileId = std::pair<uint64_t, uint64_t>;  // device, inode

// Equal stamps: nobody has written in between.
struct FileStamp {
  FileId id{};
  uint64_t size = 0;
  int64_t modified_ns = 0;
  static FileStamp Of(const struct stat& file);
  bool operator==(const FileStamp&) const = default;
};

struct ListedFile {
  std::string path;
  FileStamp stamp;
  bool is_rotated = false;  // no program writes under this name
  // The log that it was rotated from, if only a scheme of archives.h says so.
  std::string archive_of{};
};

// The names of which rotation makes this one, the nearest first: of app.log-20261225.gz, app.log-20261225 and app.log.
std::vector<std::string> NamesBeforeRotation(std::string_view path);
// The last of those, or the name itself.
std::string LiveName(const std::string& path);
// Those, and where a number stands before the extension the name without it: of app.1.log, app.log. Programs that run side by side
// name their files so, too: only the bytes can tell a copy.
std::vector<std::string> PossibleOriginals(const std::string& path);

// Patterns are the shell's; a folder stands for its files, without the hidden ones. Each file once, the oldest first.
std::vector<ListedFile> ListFiles(const std::vector<std::string>& patterns, const WarningHandler& warn);
void SortOldestFirst(std::vector<ListedFile>* files);

// Returns the paths that a pattern matches, in any order.
std::vector<std::string> Glob(const std::string& pattern);
std::string EscapeForGlob(std::string_view path);

}  // namespace tusk::collect
