// Translates the queries and expressions of a parsed statement to the engine's dialect.
//
// Every column, literal and parameter gets a type of PostgreSQL. Casts, operators and functions are then chosen by the rules in
// chapter 10 of PostgreSQL's manual, from the signatures in functions/*.sig. In the result, each expression has the engine type
// of its PostgreSQL type, so the engine has nothing left to guess. It holds as long as the catalog does not change.
//
// Errors: a Status with PostgreSQL's SQLSTATE and the position in the statement.
// Thread: that of the Catalog.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/language/analyzer/catalog.h"
#include "sqlgateway/language/dialect/result_columns.h"
#include "sqlgateway/language/dialect/statement.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::analyzer {

struct Options {
  // The types that the client has declared for $1, $2 and so on. Others are unknown.
  std::vector<types::Type> parameters{};
  // Whether values of different types are cast where PostgreSQL would refuse to compare, combine or assign them.
  bool has_loose_types = false;
  // If it is not empty, AnalyzeExpression qualifies the columns with it.
  std::string row_alias{};
};

struct Analyzed {
  // Its texts are in the engine's dialect.
  dialect::Statement statement;
  // The type as which each parameter must be read. It is unknown only in a query of the engine's dialect.
  std::vector<types::Type> parameters{};
  // The columns of the rows that the statement returns. It is null if there are none, or if only the engine knows them.
  std::shared_ptr<const dialect::ResultColumns> columns{};
  // The tables that FOR UPDATE or FOR SHARE names.
  std::vector<dialect::Name> locked_tables{};
  std::vector<SqlError> warnings{};
};

// Statements without queries or expressions come back as they are.
Result<Analyzed> Analyze(const dialect::Statement& statement, const Options& options, Catalog& catalog);

// Returns a view's query as a relation of kind kView. With `names`, it has only that many columns, under these names.
Result<Relation> AnalyzeView(const dialect::Statement& statement, const std::vector<std::string>& names, const Options& options,
                             Catalog& catalog);

struct Expression {
  std::string sql{};
  types::Type type{};
};
// Translates an expression without subqueries. It may name `columns`, which the result names without a table. With a `target`,
// the value is converted as for an assignment to a column of that type.
Result<Expression> AnalyzeExpression(const std::string& text, const std::vector<types::Field>& columns,
                                     const std::optional<types::Type>& target, const Options& options, Catalog& catalog);

// Returns the type that a text such as "character varying(10)[]" names.
Result<types::Type> ResolveTypeName(const std::string& text, Catalog& catalog);

// Returns the definition of a column with this type: the engine's type and the name that a table stores.
Result<dialect::ColumnDefinition> ColumnDefinitionOf(std::string name, const types::Type& type);

}  // namespace tusk::sql::analyzer
