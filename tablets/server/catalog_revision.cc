#include "tablets/server/catalog_revision.h"

#include <algorithm>
#include <charconv>

#include "common/base/try.h"
#include "dfs/protocol/path.h"

namespace tusk::tablets {
namespace {

// Servers that begin the record at the same time each make a directory, so there may be several.
Result<int64_t> HighestRevisionIn(dfs::FileSystem& dfs, const std::string& directory) {
  const Result<std::vector<dfs::FileStatus>> entries = dfs.List(directory);
  int64_t highest = 0;
  if (entries.status().code() == Code::kNotFound) return highest;
  TUSK_TRY(entries.status());
  for (const dfs::FileStatus& entry : *entries) {
    const std::string_view name = dfs::PathName(entry.path);
    int64_t revision = 0;
    std::from_chars(name.data(), name.data() + name.size(), revision);
    if (name == std::to_string(revision)) highest = std::max(highest, revision);
  }
  return highest;
}

}  // namespace

Result<CatalogRevision::Revisions> CatalogRevision::ReadChecked() const {
  // Both only rise, so the one that must be lower is read first.
  TUSK_ASSIGN(const int64_t recorded, HighestRevisionIn(dfs_, directory_));
  TUSK_ASSIGN(const int64_t current, catalog_.Revision());
  if (recorded <= current) return Revisions{recorded, current};
  return Corruption(
      "the catalog of the sorted tables in the coordination service is older than their files in the DFS, so no table is served "
      "and no file is deleted; restore the newer coordinator or a full backup, or give up the later changes with `tusk dfs -rm "
      "-r " +
      directory_ + "`");
}

Status CatalogRevision::CheckCurrent() const { return ReadChecked().status(); }

Result<bool> CatalogRevision::Record() const {
  for (;;) {
    TUSK_ASSIGN(const Revisions read, ReadChecked());
    // A backup that begins later has at least this revision.
    TUSK_ASSIGN(const bool is_backed_up, catalog_.IsBeingBackedUp());
    if (is_backed_up) return false;
    if (read.recorded == read.current) return true;
    const Status recorded = read.recorded == 0 ? dfs_.Mkdirs(PathOf(read.current))
                                               : dfs_.Rename(PathOf(read.recorded), PathOf(read.current), dfs::Existing::kRefuse);
    if (recorded.ok()) return true;
    const bool was_another_first = recorded.code() == Code::kNotFound || recorded.code() == Code::kAlreadyExists;
    if (read.recorded == 0 || !was_another_first) return recorded.WithContext("cannot record the catalog's revision");
  }
}

}  // namespace tusk::tablets
