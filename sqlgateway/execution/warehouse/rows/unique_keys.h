// Enforces primary keys, unique constraints and unique indexes.
//
// After a statement has written data files, their keys are compared with each other and with those of the
// table's other files. The commit compares them with the files that other transactions have added in the meantime. So no commit
// to a table with an enforced key may bypass GuardKeys.
//
// Errors: 23505. Thread: that of the operation.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/storage/tables/keys.h"

namespace tusk::sql::warehouse {

// Returns the column of RowSource, or the expression `sql` for it, in the form in which queries compare it. For example, the
// stored texts of equal jsonb values may differ.
std::string ComparedColumn(const tables::Metadata& metadata, const std::string& column, std::string sql = {});

// Checks the files that the transaction has added since the last call.
Status VerifyKeys(Context& context);
// Checks a key that is about to be added to the table.
Status VerifyNewKey(Context& context, const Target& target, const tables::Index& key);
// Checks the files of a change that was not made through the context's transaction.
Status VerifyKeysOf(Context& context, const tables::Change& change);
// Makes the commit of the change check the rows of concurrent commits. `context` must outlive that commit.
void GuardKeys(Context& context, tables::Change* change);

// Returns the table as it is with the change, without what others have committed since its base.
Result<Target> TargetOf(Context& context, TableChange& change);

}  // namespace tusk::sql::warehouse
