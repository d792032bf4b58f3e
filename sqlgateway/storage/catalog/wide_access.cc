#include "sqlgateway/storage/catalog/wide_access.h"

#include <set>
#include <utility>

#include "common/base/try.h"
#include "dfs/client/atomic_change.h"
#include "sqlgateway/storage/catalog/catalog.h"
#include "sqlgateway/storage/catalog/catalog_versions.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"

namespace tusk::sql::catalog {
namespace {

using FilesOfOwner = std::function<Result<std::shared_ptr<dfs::FileSystem>>(const std::string& user)>;

constexpr int kMaxNarrowings = 100;

// Granting again what each user holds writes it in the present form.
Result<std::vector<dfs::AttributeChange>> PlanNarrowing(dfs::FileSystem& files, const std::string& folder, ObjectType type) {
  PrivilegePlan plan(files);
  TUSK_ASSIGN(const AccessList list, plan.ListOf(folder, type));
  std::set<std::string> grantees = list.wide;
  for (const auto& [grantee, privileges] : list.granted) {
    // After a crash the top directory may be narrow, and the files below it not yet.
    if (!list.is_narrow && (grantee != kPublicGrantee || (privileges & WritingPrivileges(type)) != 0)) grantees.insert(grantee);
  }
  for (const std::string& grantee : grantees)
    TUSK_TRY(plan.ChangeGranted(folder, type, grantee, [](Privileges held) { return held; }));
  std::vector<dfs::AttributeChange> changes = plan.Changes();
  changes.insert(changes.begin(),
                 dfs::AttributeChange{
                     .kind = dfs::AttributeChange::Kind::kRemoveXattr, .path = folder, .xattr = {kNarrowAccessAttribute, ""}});
  return changes;
}

Result<bool> NarrowRelation(const FilesOfOwner& files_of, const std::string& warehouse, const Relation& relation) {
  if (relation.Is(Definition::Kind::kView)) return false;
  const std::string& folder = relation.definition ? relation.definition->location : relation.folder;
  if (!folder.starts_with('/')) return false;
  TUSK_ASSIGN(auto files, files_of(relation.owner));
  const Result<dfs::FileStatus> status = files->Stat(folder);
  // The location of an external table may be a pattern, or be out of its owner's reach.
  if (relation.Is(Definition::Kind::kFiles) && !status.ok() && status.status().code() != Code::kUnavailable &&
      status.status().code() != Code::kDeadlineExceeded)
    return false;
  TUSK_TRY(status.status());
  if (!status->is_directory || !status->has_acl || status->owner != relation.owner) return false;
  // The second release did not mark the tables on which it granted.
  if (!relation.definition) {
    TUSK_ASSIGN(const AccessList list, ReadAccessList(*files, folder, ObjectType::kTable));
    if (list.is_narrow && list.wide.empty()) return false;
    const bool is_unmarked = !list.keeps_owner && HasWriters(list);
    // The files of other users are reported below.
    if (Status kept = is_unmarked ? KeepOwnerOfNewFiles(*files, folder) : OkStatus(); kept.code() != Code::kPermissionDenied)
      TUSK_TRY(kept);
  }
  return NarrowAccess(*files, warehouse, folder,
                      relation.Is(Definition::Kind::kSequence) ? ObjectType::kSequence : ObjectType::kTable);
}

// Returns the errors after which another run may succeed.
Status NoteRefusal(const Status& status, const std::string& path, Narrowed* narrowed) {
  const Code code = status.code();
  if (status.ok() || code == Code::kNotFound) return OkStatus();
  if (code != Code::kPermissionDenied && code != Code::kInvalidArgument && code != Code::kCorruption &&
      code != Code::kNotADirectory)
    return status.WithContext(path);
  narrowed->refusals.push_back(status.WithContext(path));
  return OkStatus();
}

Status NarrowSchema(const FilesOfOwner& files_of, Catalog& catalog, const Schema& schema, Narrowed* narrowed) {
  TUSK_ASSIGN(auto of_schema, files_of(schema.owner));
  catalog.UseFiles(std::move(of_schema));
  TUSK_ASSIGN(std::vector<Relation> relations, catalog.Relations(schema.name, Unreadable::kLeftOut));
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> entries, catalog.files().List(catalog.FolderOf(schema.name)));
  // The definitions that the schema's owner cannot read are read as their own owners.
  for (const dfs::FileStatus& entry : entries) {
    if (entry.is_directory || entry.owner == schema.owner || entry.path[entry.path.rfind('/') + 1] == '.') continue;
    if (!entry.symlink.empty()) continue;
    TUSK_ASSIGN(auto of_entry, files_of(entry.owner));
    catalog.UseFiles(std::move(of_entry));
    Result<Relation> relation = catalog.FromStatus(schema.name, entry);
    if (relation.ok()) relations.push_back(std::move(*relation));
    if (relation.status().code() != Code::kCorruption) TUSK_TRY(NoteRefusal(relation.status(), entry.path, narrowed));
  }
  Status failure;
  for (const Relation& relation : relations) {
    const std::string path = catalog.FolderOf(schema.name, relation.name);
    const Result<bool> changed = NarrowRelation(files_of, catalog.warehouse(), relation);
    if (changed.ok() && *changed) narrowed->folders.push_back(path);
    if (Status noted = NoteRefusal(changed.status(), path, narrowed); !noted.ok()) failure = std::move(noted);
  }
  return failure;
}

}  // namespace

Result<bool> NarrowAccess(dfs::FileSystem& files, const std::string& warehouse, const std::string& folder, ObjectType type) {
  for (int attempt = 0; attempt < kMaxNarrowings; ++attempt) {
    TUSK_ASSIGN(const AccessList list, ReadAccessList(files, folder, type));
    if (!MayHaveWideAccess(list)) return false;
    // A privilege that is revoked meanwhile must not come back.
    TUSK_ASSIGN(const CatalogVersions versions, CatalogVersions::Read(files, warehouse));
    dfs::AtomicChange step;
    TUSK_ASSIGN(step.attributes, PlanNarrowing(files, folder, type));
    versions.RequireUnchanged(CatalogPart::kPrivileges, &step);
    versions.Advance(CatalogPart::kPrivileges, &step);
    const Result<dfs::ChangeOutcome> outcome = dfs::ChangeAtomically(files, step);
    if (dfs::IsFailedCondition(outcome.status())) continue;
    TUSK_TRY(outcome.status());
    TUSK_TRY(outcome->unfinished);
    TUSK_TRY(files.SetXattr(folder, {kNarrowAccessAttribute, "true"}, dfs::XattrWrite::kAny));
    return true;
  }
  return Aborted("others have changed privileges all the time");
}

Result<Narrowed> NarrowWarehouse(const FilesOfOwner& files_of, const std::string& warehouse) {
  Catalog catalog(warehouse, {});
  TUSK_ASSIGN(auto gateways, files_of(""));
  catalog.UseFiles(std::move(gateways));
  Narrowed narrowed;
  const Result<std::vector<Schema>> schemas = catalog.Schemas();
  TUSK_TRY(NoteRefusal(schemas.status(), warehouse, &narrowed));
  if (!schemas.ok()) return narrowed;
  // One table that fails must not keep the others open.
  Status failure;
  for (const Schema& schema : *schemas) {
    const Status done = NarrowSchema(files_of, catalog, schema, &narrowed);
    if (Status noted = NoteRefusal(done, catalog.FolderOf(schema.name), &narrowed); !noted.ok()) failure = std::move(noted);
  }
  TUSK_TRY(failure);
  return narrowed;
}

}  // namespace tusk::sql::catalog
