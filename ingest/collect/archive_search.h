// Finds the file that rotation has made of one that is no longer listed, by the bytes that were read of it.
//
// It looks in the log's directory and three levels below it, likewise in the flow's archive_dirs, and for names with the log's stem
// also in the directories beside the log's. Each of these walks ends after 20,000 entries, and follows no links.
//
// Errors: kAborted: a file was renamed during the search, so the search must be repeated.
// Thread: one. An object serves one listing, and remembers the directories and files that it has read.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "ingest/collect/archives.h"
#include "ingest/collect/tailed_file.h"

namespace tusk::collect {

// Some programs rotate by pointing a link at a new file. Returns the scheme of a file that is still at `path` but no longer listed,
// if one of the new files has a path that differs only in its numbers.
std::optional<ArchiveScheme> SchemeOfLinkTargets(const std::string& path, const std::vector<const ListedFile*>& new_files);

class ArchiveSearch {
 public:
  ArchiveSearch(const std::vector<std::string>& archive_dirs, const std::vector<ListedFile>& listed);

  Result<std::optional<ArchiveScheme>> Find(const TailedFile& file);

 private:
  const std::vector<ListedFile>& FilesBelow(const std::string& directory);
  std::vector<ListedFile> Candidates(const TailedFile& file, const std::string& log);
  Result<bool> Continues(const TailedFile& file, const ListedFile& candidate);

  std::vector<std::string> archive_dirs_;
  std::set<FileId> listed_;
  std::map<std::string, std::vector<ListedFile>> trees_;
  std::map<FileId, std::string> heads_;
};

}  // namespace tusk::collect
