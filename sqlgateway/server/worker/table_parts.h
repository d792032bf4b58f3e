// Columns and constraints as a table's metadata keeps them. Thread: one.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/language/dialect/statement.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

// Gives the column the type that it declares. One that declares none is returned as it is.
Result<dialect::ColumnDefinition> ResolveColumn(Work& work, dialect::ColumnDefinition column);
// The column gets no default, and no sequence.
Result<tables::Field> FieldOf(Work& work, const dialect::ColumnDefinition& column);
// Returns the column with its default, or with the sequence that numbers it.
Result<tables::Field> DefineColumn(Work& work, const dialect::Name& table, const dialect::ColumnDefinition& written);
// Writes the rows of an analyzed query, whose first columns are those of the table.
Result<warehouse::Written> WriteQueryResult(Work& work, const warehouse::Target& target, const dialect::Query& query);
// By name: the columns of primary and unique keys.
std::map<std::string, std::vector<std::string>> NotedKeys(const tables::Metadata& metadata);

// These are defined in operations/expressions.cc.
struct StoredExpression {
  // In PostgreSQL's dialect with qualified names, and in the engine's.
  std::string text{}, sql{};
};
// The expression may name `columns`. Its value is converted as for an assignment to `type`.
Result<StoredExpression> TranslateExpression(Work& work, const std::string& text, const std::vector<types::Field>& columns,
                                             const types::Type& type);
Result<StoredExpression> TranslateCondition(Work& work, const std::string& text, const std::vector<types::Field>& columns);
// With an empty text, the column gets the default of its domain, or none.
Status SetColumnDefault(Work& work, const std::string& text, tables::Field* field);
Status AddCheck(Work& work, const dialect::CheckConstraint& check, const std::string& table, tables::Metadata* metadata,
                tables::Protocol* protocol);
// Translates all defaults and checks again, after something that they use has changed.
Status TranslateExpressions(Work& work, tables::Metadata* metadata);

Status SetOption(const std::string& name, const std::string& value, tables::Metadata* metadata);  // "": RESET
// Checks and keys follow a column to its new name; "": they go with it.
void RenameConstrainedColumn(engine::Engine& engine, const std::string& column, const std::string& new_name,
                             tables::Metadata* metadata);

}  // namespace tusk::sql::worker
