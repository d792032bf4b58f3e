// The sequences that belong to columns: those of serial and identity columns, and those that are OWNED BY one.
// Errors, thread: as in work.h.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

struct SequenceOwner {
  dialect::Name table;
  tables::Field field;
};
// Only the column records that it owns a sequence, so this reads the tables of the sequence's schema.
std::optional<SequenceOwner> FindSequenceOwner(Work& work, const catalog::Relation& sequence);

// Changes the properties of a column of a table that the user owns.
Status EditColumn(Work& work, const dialect::Name& table, const std::string& column,
                  const std::function<Status(tables::Field*)>& edit);

// Creates the sequence that numbers the rows of a serial or identity column. `options` are those of CREATE SEQUENCE.
Status NumberBySequence(Work& work, const dialect::Name& table, dialect::Options options, tables::Field* field);
// Carries out ADD GENERATED, SET GENERATED with the options of the sequence, or DROP IDENTITY.
Status AlterIdentity(Work& work, const dialect::AlterAction& action, const dialect::Name& table, tables::Field* field);

}  // namespace tusk::sql::worker
