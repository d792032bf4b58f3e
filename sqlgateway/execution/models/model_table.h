// Stores a model as a Delta table with one row, which gives it privileges, versions and transactions. See docs/developing/formats/models.md.
//
// Errors: SQL errors. Thread: that of the context.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/language/analyzer/model_definition.h"

namespace tusk::sql::models {

std::vector<dialect::ColumnDefinition> ModelTableColumns();

// Writes the model's row, which is not part of the table yet.
Result<warehouse::Written> WriteModelRow(warehouse::Context& context, const warehouse::Target& table,
                                         const analyzer::ModelDefinition& definition, std::string parameters);
// Records in the transaction that the row and the definition replace those of the table. It fails if a view that works now would not
// work with them.
Status ReplaceModel(warehouse::Context& context, const warehouse::Target& table, warehouse::Written row,
                    const analyzer::ModelDefinition& definition);

// Returns the tables and files that the engine's query reads, also through views.
Result<std::vector<analyzer::ModelDefinition::Source>> SourcesOf(warehouse::Context& context, const std::string& sql);

// Views name their columns by position, so this fails if the ML functions that a view calls would return other columns.
Status CheckViewsKeepColumns(warehouse::Context& context, const warehouse::Target& table,
                             const analyzer::ModelDefinition& replacement);

}  // namespace tusk::sql::models
