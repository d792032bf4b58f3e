#include "cluster/backup/full/side_folders.h"

#include <cstdint>
#include <string_view>

#include "cluster/backup/full/restore_files.h"
#include "common/base/clock.h"
#include "common/base/try.h"
#include "dfs/protocol/path.h"

namespace tusk::cluster::backup {
namespace {

constexpr uint64_t kMaxRestoredDefinitionBytes = 16 << 20;
constexpr std::string_view kSideFolderPrefixes[] = {".sequence-", ".passwords-"};

Result<std::string> ReadRestoredDefinitions(dfs::FileSystem& files, const std::string& restored) {
  TUSK_ASSIGN(const dfs::FileStatus top, files.StatLink(restored));
  std::vector<dfs::FileStatus> entries{top};
  if (top.is_directory) {
    TUSK_ASSIGN(entries, files.List(restored));
  }
  std::string texts;
  for (const dfs::FileStatus& entry : entries) {
    if (entry.is_directory || !entry.symlink.empty() || entry.length > kMaxRestoredDefinitionBytes) continue;
    TUSK_ASSIGN(const std::string text, dfs::ReadWholeFile(files, entry.path, kMaxRestoredDefinitionBytes));
    texts += text;
  }
  return texts;
}

// The ids are random, so the definitions need not be parsed. A false match brings back a directory that VACUUM deletes again.
bool IsSideFolderOf(std::string_view name, const std::string& definitions) {
  for (const std::string_view prefix : kSideFolderPrefixes) {
    if (name.starts_with(prefix)) return definitions.find(name.substr(prefix.size())) != std::string::npos;
  }
  return false;
}

}  // namespace

Result<std::vector<std::string>> RestoreSideFolders(const Context& context, BackupId id, const Index& index,
                                                    const std::string& warehouse, const std::string& restored) {
  dfs::FileSystem& files = *context.files;
  TUSK_ASSIGN(const std::string definitions, ReadRestoredDefinitions(files, restored));
  std::vector<std::string> lost;
  for (uint64_t number = 0; number < index.segments; ++number) {
    TUSK_ASSIGN(const Segment segment, context.repository.ReadSegment(id, index, number));
    for (const Entry& entry : segment) {
      if (!entry.is_directory || entry.path == "/" || dfs::PathParent(entry.path) != warehouse) continue;
      if (!IsSideFolderOf(dfs::PathName(entry.path), definitions)) continue;
      TUSK_ASSIGN(const bool exists, files.Exists(entry.path));
      if (exists) continue;
      TUSK_ASSIGN(const std::vector<Entry> parents, FindWithParents(context.repository, id, index, entry.path));
      TUSK_ASSIGN(const RestoredFiles folder, RestorePath(context, id, index, parents, entry.path));
      lost.insert(lost.end(), folder.lost.begin(), folder.lost.end());
      // VACUUM spares a young directory, even if its schema has no name yet.
      const int64_t now_ms = Clock::System().WallMillis();
      TUSK_TRY(files.SetTimes(entry.path, now_ms, now_ms));
    }
  }
  return lost;
}

}  // namespace tusk::cluster::backup
