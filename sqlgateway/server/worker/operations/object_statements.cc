// Passes each statement of dialect/object_statements.h to its operation.
#include "common/base/try.h"
#include "sqlgateway/server/worker/operations/grant.h"
#include "sqlgateway/server/worker/operations/indexes.h"
#include "sqlgateway/server/worker/operations/materialized_views.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/operations/user_objects.h"
#include "sqlgateway/server/worker/remote_databases.h"

namespace tusk::sql::worker {
namespace {

struct ObjectStatementRunner {
  Work& work;

  Status operator()(const dialect::CreateIndex& create) const { return RunCreateIndex(work, create); }
  Status operator()(const dialect::RefreshMaterializedView& refresh) const { return Refresh(work, refresh); }
  Status operator()(const dialect::CreateEnum& create) const { return RunCreateEnum(work, create); }
  Status operator()(const dialect::CreateDomain& create) const { return RunCreateDomain(work, create); }
  Status operator()(const dialect::AlterType& alter) const { return RunAlterType(work, alter); }
  Status operator()(const dialect::CreateFunction& create) const { return RunCreateFunction(work, create); }
  Status operator()(const dialect::DropObjects& drop) const {
    if (drop.kind == dialect::ObjectKind::kIndex) return DropIndexes(work, drop);
    return drop.kind == dialect::ObjectKind::kFunction ? DropFunctions(work, drop) : DropTypes(work, drop);
  }
  Status operator()(const dialect::AlterObject& alter) const {
    if (alter.kind == dialect::ObjectKind::kIndex) return AlterIndex(work, alter);
    return alter.kind == dialect::ObjectKind::kFunction ? RenameOrCommentFunction(work, alter) : RenameOrCommentType(work, alter);
  }
  Status operator()(const dialect::AlterDefaultPrivileges& alter) const { return RunAlterDefaultPrivileges(work, alter); }
  Status operator()(const dialect::RemoteStatement& statement) const { return work.remote->Run(work, statement); }
  Status operator()(const dialect::LockTables& lock) const {
    if (work.state.transaction == 'I')
      return Refuse(sqlstate::kNoTransaction, "LOCK TABLE can only be used in transaction blocks");
    for (const dialect::Name& table : lock.tables) TUSK_TRY(work.names.Get(table).status());
    return OkStatus();
  }
};

}  // namespace

Result<Outcome> RunObjectStatement(Work& work, const dialect::ObjectStatement& statement, const std::string& tag) {
  TUSK_TRY(std::visit(ObjectStatementRunner{work}, statement.body));
  return Outcome{tag};
}

}  // namespace tusk::sql::worker
