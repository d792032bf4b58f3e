#include "sqlgateway/execution/warehouse/transactions/commit_step.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <set>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/privileges/initial_privileges.h"
#include "sqlgateway/execution/warehouse/privileges/privilege_changes.h"
#include "sqlgateway/execution/warehouse/transactions/catalog_conflicts.h"
#include "sqlgateway/execution/warehouse/transactions/lock_conflicts.h"

namespace tusk::sql::warehouse {

Status CommitStep::Prepare() {
  if (ChangesCatalog(context_.transaction)) {
    TUSK_ASSIGN(versions_, catalog::CatalogVersions::Read(context_.catalog.files(), context_.catalog.warehouse()));
  }
  std::set<std::string> schemas;
  for (const TableChange& table : context_.transaction.tables()) {
    if (table.base < 0 && schemas.insert(table.schema).second) TUSK_TRY(CheckSchemaOfNewObject(context_.names, table.schema));
  }
  TUSK_TRY(PlanNames());
  return PlanPrivileges();
}

Status CommitStep::PlanNames() {
  Discard();
  TUSK_ASSIGN(moves_, PlanMoves(context_));
  moves_.steps.insert(moves_.steps.end(), file_moves_.begin(), file_moves_.end());
  dfs::FileSystem& files = context_.catalog.files();
  for (const PrivilegeChange& change : context_.transaction.rights()) {
    if (!change.defaults_of.empty()) continue;
    const std::string stored = moves_.PathBefore(context_.catalog.FolderOf(change.schema, change.name));
    if (!IsHiddenPath(stored)) continue;
    if (context_.transaction.Find(stored) != nullptr) TUSK_TRY(files.Mkdirs(stored));  // a table without rows yet
    if (context_.transaction.Find(change.folder) != nullptr) TUSK_TRY(files.Mkdirs(change.folder));
    TUSK_TRY(ApplyPrivilegeChange(files, stored, change));
  }
  return OkStatus();
}

Status CommitStep::PlanPrivileges() {
  catalog::PrivilegePlan plan(context_.catalog.files());
  for (const PrivilegeChange& change : context_.transaction.rights()) {
    if (!change.defaults_of.empty()) continue;
    const std::string stored = moves_.PathBefore(context_.catalog.FolderOf(change.schema, change.name));
    if (!IsHiddenPath(stored)) TUSK_TRY(PlanPrivilegeChange(plan, stored, change));
  }
  TUSK_TRY(PlanDefaultPrivileges(context_, std::bind_front(&Moves::PathBefore, &moves_), &plan));
  privileges_ = plan.Changes();
  return OkStatus();
}

Status CommitStep::CatchUp() {
  const auto privileges_before = versions_.Of(catalog::CatalogPart::kPrivileges);
  if (ChangesCatalog(context_.transaction)) {
    TUSK_ASSIGN(versions_, catalog::CatalogVersions::Read(context_.catalog.files(), context_.catalog.warehouse()));
  }
  TUSK_ASSIGN(const bool are_current, AreCurrent(context_.catalog.files(), moves_));
  // A new definition has a copy of the privileges of the one that it replaces.
  const bool has_old_copies = !moves_.replaced.empty() && versions_.Of(catalog::CatalogPart::kPrivileges) != privileges_before;
  if (!are_current || has_old_copies) TUSK_TRY(PlanNames());
  return PlanPrivileges();
}

Result<dfs::AtomicChange> CommitStep::Plan() {
  if (std::exchange(has_planned_, true)) TUSK_TRY(CatchUp());
  dfs::AtomicChange step{.conditions = moves_.conditions, .renames = moves_.steps};
  TUSK_TRY(CheckLocksInStep(context_, changes_, &step));
  TUSK_TRY(CheckTypesInStep(context_, changes_, &step));
  if (ChangesCatalog(context_.transaction)) TUSK_TRY(CheckCatalogInStep(context_, versions_, changes_, &step));
  // A replaced definition takes a GRANT with it, which may have been planned for the old file.
  if (!privileges_.empty() || !moves_.replaced.empty()) {
    versions_.RequireUnchanged(catalog::CatalogPart::kPrivileges, &step);
    versions_.Advance(catalog::CatalogPart::kPrivileges, &step);
  }
  std::ranges::copy(moves_.successions, std::back_inserter(step.attributes));
  std::ranges::copy(privileges_, std::back_inserter(step.attributes));
  return step;
}

void CommitStep::Discard() { DiscardStaged(context_.catalog.files(), &moves_); }

}  // namespace tusk::sql::warehouse
