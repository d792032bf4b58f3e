// Tells a catalog that was restored from an older backup than the DFS. It would serve tables without their newer rows, and have the
// collector delete the files of those rows.
//
// The catalog has a revision, which rises with each change of a table or checkpoint. The DFS records a revision that the catalog has
// reached, as the name of an empty directory. A rename raises it, so it never falls and needs no quota.
//
// Invariants: the recorded revision is at most the catalog's, also in a backup of both.
//             A server checks before it raises the catalog's revision, because that would hide that the catalog is older.
//             It records the revision before it serves a tablet, deletes a file, or acknowledges the change of a table.
// Errors:     kCorruption if the catalog is older, until an operator replaces it or deletes the record.
// Thread:     any; calls block.
#pragma once

#include <string>

#include "dfs/client/file_system.h"
#include "tablets/catalog/catalog.h"

namespace tusk::tablets {

class CatalogRevision {
 public:
  // `root` is tablets.directory.
  CatalogRevision(Catalog& catalog, dfs::FileSystem& dfs, const std::string& root)
      : catalog_(catalog), dfs_(dfs), directory_(root + "/catalog_revision") {}

  Status CheckCurrent() const;
  // Checks too. Returns false, and records nothing, while a backup is taken (protocol/backup_marker.h).
  Result<bool> Record() const;

 private:
  struct Revisions {
    int64_t recorded = 0, current = 0;
  };

  Result<Revisions> ReadChecked() const;
  std::string PathOf(int64_t revision) const { return directory_ + "/" + std::to_string(revision); }

  Catalog& catalog_;
  dfs::FileSystem& dfs_;
  const std::string directory_;
};

}  // namespace tusk::tablets
