// Chooses with whose rights a commit is published, if it changes tables that the user has borrowed (privileges/borrowed_tables.h),
// or views of other users (privileges/views_of_others.h).
//
// The NameNode makes a step with the rights of one user. Log entries of one owner's tables are published as that owner. Anything
// else needs the gateway's user, a superuser. The rest of such a step is first checked against the user's own rights, and becomes
// conditional on the inodes that were checked.
//
// Errors: those of tables::CommitWith; 42501; 0A000 for what cannot share a step with a grantee's change.
// Thread: that of the operation.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "dfs/client/atomic_change.h"
#include "sqlgateway/execution/warehouse/context.h"

namespace tusk::sql::warehouse {

// Fails unless `user`, who is the user of `files`, may make the step. Then a superuser who makes it does no more than that.
Status ConfineToUser(dfs::FileSystem& files, const std::string& user, dfs::AtomicChange* step);

// As tables::CommitWith, for which it sets the files of each change. `has_only_entries` says that the planned step has nothing but conditions.
// The renames from and to the paths `of_gateway`, which `plan` may change, need not be within the user's rights.
Result<tables::Committed> CommitWithRights(Context& context, std::vector<tables::Change>& changes, const tables::PlanStep& plan,
                                           bool has_only_entries, const std::set<std::string>& of_gateway = {});

}  // namespace tusk::sql::warehouse
