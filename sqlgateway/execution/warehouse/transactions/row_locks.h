// SELECT ... FOR UPDATE and FOR SHARE. Nothing is locked. Instead, the transaction notes the data files that the table has, and
// fails with 40001 if another transaction changes or deletes rows in one of them before this one commits its changes.
//
// Thread: that of the operation.
#pragma once

#include "sqlgateway/execution/warehouse/context.h"

namespace tusk::sql::warehouse {

// Does nothing for relations that no transaction changes, such as external files. A view is refused.
Status LockRows(Context& context, const dialect::Name& name);

}  // namespace tusk::sql::warehouse
