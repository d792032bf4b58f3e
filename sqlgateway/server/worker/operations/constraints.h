// What checks, keys and foreign keys have in common: their names within a table. Errors, thread: as in work.h.
#pragma once

#include <optional>
#include <string>

#include "sqlgateway/server/worker/work.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::worker {

bool HasConstraint(const tables::Metadata& metadata, const std::string& name);
// Returns `name` unless it is taken (42710) or empty. Then it returns `stem`, with a number if that is taken.
Result<std::string> NameForConstraint(const tables::Metadata& metadata, const std::string& table, const std::string& name,
                                      const std::string& stem);
Status NoConstraint(const std::string& table, const std::string& name);

struct ConstraintChange {
  std::optional<std::string> name{}, comment{};
};
Status ChangeConstraint(const std::string& table, const std::string& name, const ConstraintChange& change,
                        tables::Metadata* metadata);
Status DropConstraint(Work& work, const std::string& table, const dialect::AlterAction& action, tables::Metadata* metadata);

}  // namespace tusk::sql::worker
