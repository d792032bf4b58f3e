// RENAME TO, SET SCHEMA and OWNER TO of relations and schemas, with all that goes with them. Errors, thread: as in work.h.
#pragma once

#include <string>

#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

Status RenameRelation(Work& work, const catalog::Relation& relation, const dialect::Name& name);
// This takes effect at once.
Status RenameSchema(Work& work, const std::string& schema, const std::string& new_name);
Status ChangeRelationOwner(Work& work, const catalog::Relation& relation, const std::string& owner);

}  // namespace tusk::sql::worker
