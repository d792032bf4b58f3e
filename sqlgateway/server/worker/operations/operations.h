// One function for each kind of statement, each in a file of its own. Errors, thread: as in work.h.
#pragma once

#include "sqlgateway/language/dialect/statement.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

Result<Outcome> Run(Work& work, const dialect::Query& query);
Result<Outcome> Run(Work& work, const dialect::CreateTable& create);
Result<Outcome> Run(Work& work, const dialect::CreateView& create);
Result<Outcome> Run(Work& work, const dialect::CreateSequence& create);
Result<Outcome> Run(Work& work, const dialect::AlterSequence& alter);
Result<Outcome> Run(Work& work, const dialect::CreateSchema& create);
Result<Outcome> Run(Work& work, const dialect::Drop& drop);
Result<Outcome> Run(Work& work, const dialect::AlterTable& alter);
Result<Outcome> Run(Work& work, const dialect::Comment& comment);
Result<Outcome> Run(Work& work, const dialect::Grant& grant);
Result<Outcome> Run(Work& work, const dialect::Insert& insert);
Result<Outcome> Run(Work& work, const dialect::Update& update);
Result<Outcome> Run(Work& work, const dialect::Delete& erase);
Result<Outcome> Run(Work& work, const dialect::Merge& merge);
Result<Outcome> Run(Work& work, const dialect::Steps& steps);
Result<Outcome> Run(Work& work, const dialect::Truncate& truncate);
Result<Outcome> Run(Work& work, const dialect::Copy& copy);
Result<Outcome> Run(Work& work, const dialect::Explain& explain);
Result<Outcome> Run(Work& work, const dialect::Maintain& maintain);
Result<Outcome> RunObjectStatement(Work& work, const dialect::ObjectStatement& statement, const std::string& tag);
// The gateway's own VACUUM, which gives way to everybody.
bool IsAutoCompaction(const dialect::Maintain& maintain);

// Gives a relation, or without one the schema, to `owner` when the transaction commits. Fails with 42501 if the user may not.
Status ChangeOwnerLater(Work& work, const std::string& schema, const catalog::Relation* relation, const std::string& owner);
// The properties of a Delta table are in its log, which all its readers can read.
Status CheckIsNoPassword(const std::string& name, const std::string& value);

}  // namespace tusk::sql::worker
