// Lets the owner of an object rename or drop it although views of other users depend on it, so that SELECT gives no veto.
//
// The gateway's user, a superuser, replaces or drops such a view in the step that commits the owner's change. A replacement differs
// only in its references to the changed object, and has the owner and the privileges of the view. A materialized view is dropped in
// the same way. To follow a rename, it is borrowed (borrowed_tables.h) and gets a log entry with its new text.
// Errors: those of the file system. Thread: that of the NameResolver.
#pragma once

#include "sqlgateway/execution/warehouse/names/name_resolver.h"

namespace tusk::sql::warehouse {

// Whether the relation is a materialized or continuous view that the gateway changes for the resolver's user, who may not.
// The catalog must have the user's own rights.
Result<bool> IsMaterializedViewOfOther(NameResolver& names, const catalog::Relation& relation);

// Whether the relation is a view of any kind that only the gateway's user can move for the resolver's user. A user who can move the view's
// file could put another one in its place meanwhile, and gets no such help. The catalog must have the user's own rights.
Result<bool> NeedsGateway(NameResolver& names, const catalog::Relation& view);

// Whether a search of the transaction has found a dependent with this oid.
bool IsFoundDependent(const Transaction& transaction, uint32_t oid);

}  // namespace tusk::sql::warehouse
