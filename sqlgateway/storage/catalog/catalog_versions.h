// Says whether anybody has changed a part of the catalog, so that nobody needs to read it again to find out.
//
// Each version is an extended attribute of the empty directory WAREHOUSE/.catalog, and a commit gives it a random value in its
// own step. So "this version is unchanged" can be the condition of another commit.
// Recovery: a gateway makes the directory when it starts. Without it, versions are unknown, and give no conditions.
// Thread: values.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>

#include "common/base/result.h"
#include "dfs/client/atomic_change.h"

namespace tusk::sql::catalog {

enum class CatalogPart : uint8_t {
  // What any object refers to, and what tables refer to.
  kReferences,
  kReferencesOfTables,
  // The names and columns of existing tables, and whether their rows have been replaced.
  kShapes,
  kPrivileges,
};

class CatalogVersions {
 public:
  static Status Create(dfs::FileSystem& superuser, const std::string& warehouse);
  static Result<CatalogVersions> Read(dfs::FileSystem& files, const std::string& warehouse);

  std::optional<std::string> Of(CatalogPart part) const;
  // Whether the version is known, and equal to an earlier result of Of.
  bool IsStill(CatalogPart part, const std::optional<std::string>& earlier) const { return earlier && Of(part) == earlier; }

  void RequireUnchanged(CatalogPart part, dfs::AtomicChange* step) const;
  void Advance(CatalogPart part, dfs::AtomicChange* step) const;

 private:
  // It is empty if there is no such directory.
  std::string folder_;
  std::array<std::string, 4> values_;
};

}  // namespace tusk::sql::catalog
