// Plans the step of the NameNode in which a transaction commits, apart from its log entries: its moves, its changes of
// privileges, and the conditions under which all its checks still hold.
//
// Errors: 40001, and those of the file system. Thread: that of the operation.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/context.h"
#include "sqlgateway/execution/warehouse/transactions/name_moves.h"
#include "sqlgateway/storage/catalog/catalog_versions.h"

namespace tusk::sql::warehouse {

class CommitStep {
 public:
  // All three outlive this object.
  CommitStep(Context& context, const std::vector<tables::Change>& changes, const std::vector<dfs::RenameStep>& file_moves)
      : context_(context), changes_(changes), file_moves_(file_moves) {}

  // Writes the new definitions, and gives new objects their privileges. Nobody else sees any of that.
  Status Prepare();
  // Each further call takes account of what others have committed since.
  Result<dfs::AtomicChange> Plan();
  // Deletes what Prepare has written. The step must be known not to have happened.
  void Discard();

  const Moves& moves() const { return moves_; }
  bool changes_privileges() const { return !privileges_.empty(); }

 private:
  Status PlanNames();
  Status PlanPrivileges();
  Status CatchUp();

  Context& context_;
  const std::vector<tables::Change>& changes_;
  const std::vector<dfs::RenameStep>& file_moves_;
  // Everything else was read after these.
  catalog::CatalogVersions versions_;
  Moves moves_;
  // Those of objects that others can see already.
  std::vector<dfs::AttributeChange> privileges_;
  bool has_planned_ = false;
};

}  // namespace tusk::sql::warehouse
