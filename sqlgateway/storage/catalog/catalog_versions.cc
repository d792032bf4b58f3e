#include "sqlgateway/storage/catalog/catalog_versions.h"

#include <algorithm>
#include <vector>

#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/protocol/path.h"

namespace tusk::sql::catalog {
namespace {

constexpr std::array<const char*, 4> kVersionAttributes = {"user.tusk.references", "user.tusk.references_of_tables",
                                                           "user.tusk.shapes", "user.tusk.privileges"};
// Everybody may set the attributes, and nobody can store anything in the directory.
constexpr uint16_t kVersionsMode = 0666;

std::string VersionsFolder(const std::string& warehouse) { return warehouse + "/.catalog"; }

}  // namespace

Status CatalogVersions::Create(dfs::FileSystem& superuser, const std::string& warehouse) {
  const std::string folder = VersionsFolder(warehouse), user(dfs::PathName(superuser.HomeDirectory()));
  const Result<dfs::FileStatus> found = superuser.StatLink(folder);
  if (found.status().code() != Code::kNotFound) TUSK_TRY(found.status());
  const bool is_own = found.ok() && found->is_directory && found->owner == user;
  if (is_own && found->mode == kVersionsMode && !found->has_acl) return OkStatus();
  // Everybody may create names in the warehouse.
  if (found.ok() && !is_own) TUSK_TRY(superuser.Delete(folder, true, dfs::Trash::kUse).status());
  TUSK_TRY(superuser.Mkdirs(folder, true, dfs::NewMode{kVersionsMode, kVersionsMode}));
  TUSK_TRY(superuser.ChangeAcl(folder, dfs::AclChange::kRemoveAll, {}));
  return superuser.SetPermission(folder, kVersionsMode);
}

Result<CatalogVersions> CatalogVersions::Read(dfs::FileSystem& files, const std::string& warehouse) {
  CatalogVersions versions;
  const auto attributes = files.GetXattrs(VersionsFolder(warehouse), {});
  if (attributes.status().code() == Code::kNotFound) return versions;
  TUSK_TRY(attributes.status());
  versions.folder_ = VersionsFolder(warehouse);
  for (size_t i = 0; i < kVersionAttributes.size(); ++i) {
    const auto set = std::ranges::find(*attributes, kVersionAttributes[i], &dfs::Xattr::name);
    if (set != attributes->end()) versions.values_[i] = set->value;
  }
  return versions;
}

std::optional<std::string> CatalogVersions::Of(CatalogPart part) const {
  return folder_.empty() ? std::nullopt : std::optional(values_[static_cast<size_t>(part)]);
}

void CatalogVersions::RequireUnchanged(CatalogPart part, dfs::AtomicChange* step) const {
  if (folder_.empty()) return;
  const auto index = static_cast<size_t>(part);
  step->conditions.push_back({.path = folder_, .xattr = dfs::Xattr{kVersionAttributes[index], values_[index]}});
}

void CatalogVersions::Advance(CatalogPart part, dfs::AtomicChange* step) const {
  if (folder_.empty()) return;
  step->attributes.push_back({.kind = dfs::AttributeChange::Kind::kWriteXattr,
                              .path = folder_,
                              .xattr = {kVersionAttributes[static_cast<size_t>(part)], std::to_string(SecureRandom64())}});
}

}  // namespace tusk::sql::catalog
