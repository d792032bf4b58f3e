// CREATE, ALTER, DROP and COMMENT of enum types, domains and SQL functions. Errors, thread: as in work.h.
#pragma once

#include <string>
#include <string_view>

#include "sqlgateway/language/dialect/object_statements.h"
#include "sqlgateway/server/worker/operations/dependents.h"

namespace tusk::sql::worker {

// user_types.cc
Status RunCreateEnum(Work& work, const dialect::CreateEnum& create);
Status RunCreateDomain(Work& work, const dialect::CreateDomain& create);
Status RunAlterType(Work& work, const dialect::AlterType& alter);
Status RenameOrCommentType(Work& work, const dialect::AlterObject& alter);
Status DropTypes(Work& work, const dialect::DropObjects& drop);
// Returns the name under which a type is stored in a definition. That of an enum type or a domain has its schema.
std::string StoredTypeName(const types::Type& type);
// Returns the name of the file of a new type or function, in a schema in which the user may create it.
Result<dialect::Name> FileForNewObject(Work& work, std::string_view prefix, const dialect::Name& name);

// user_functions.cc
Status RunCreateFunction(Work& work, const dialect::CreateFunction& create);
Status RenameOrCommentFunction(Work& work, const dialect::AlterObject& alter);
Status DropFunctions(Work& work, const dialect::DropObjects& drop);
// Calls are told apart by their number of arguments. If that is not enough, this refuses to `verb` the overload.
Result<Dependents> DependentsOfOverload(Work& work, const dialect::Name& name, const std::string& signature,
                                        const std::string& verb);
Status RemoveOverload(Work& work, const dialect::Name& name, const std::string& signature);

}  // namespace tusk::sql::worker
