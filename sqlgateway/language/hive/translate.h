// Resolves the names and types of a HiveQL query by Hive's rules, and prints the query in the engine's dialect.
//
// Every expression is printed with exactly the engine type of its Hive type, so the engine's own conversions never apply.
// Hive's results come from native operators where they agree, and otherwise from the functions of engine/functions/hive_functions.h.
// Errors: SqlErrors as Status. Thread: pure functions, apart from what the catalog does.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/language/hive/settings.h"
#include "sqlgateway/language/hive/statement.h"

namespace tusk::sql::hive {

// An expression in the engine's dialect.
struct Value {
  std::string sql{};
  Type type{};
  // This is the text of a literal.
  std::optional<std::string> constant{};
};

struct SourceTable {
  // It has its schema.
  TableName name{};
  std::vector<Column> columns{};
  // These are what the engine reads, which is cast if it is not the engine type of the column.
  std::vector<std::string> engine_types{};
  // Files that others write may have values that are longer than a varchar(n) allows.
  bool is_external = false;
  std::vector<std::string> bucket_columns{};
};

struct Environment {
  std::function<Result<SourceTable>(const TableName& table)> find_table{};
  QueryOptions options{};
  std::string database{}, user{};
  // The text will be stored, so it must not depend on the session, and must fail if a column gets another type.
  bool is_for_view = false;
  // The results of TranslateMacro, by name.
  std::map<std::string, std::string> macros{};
};

struct Translation {
  // The rows are those of `SELECT values + from`, where `from` also has the ORDER BY.
  std::vector<std::string> names{};
  std::vector<Value> values{};
  std::string from{};
};

// `targets` are the types of the columns that VALUES will be stored in. Without them, the rows must have a common type.
Result<Translation> Translate(const Query& query, const Environment& environment, const std::vector<Type>& targets = {});
// Returns a text that the session keeps. As in Hive, it has the other macros that it calls as they are now.
Result<std::string> TranslateMacro(const CreateMacro& macro, const Environment& environment);
// Returns the query with these expressions as its columns.
std::string SelectText(const std::vector<std::string>& expressions, const std::vector<std::string>& names,
                       const std::string& from);
// Returns the query as clients get it: complex values are JSON texts, as in HiveServer2, and char(n) is padded.
std::string TextForClient(const Translation& translation);

// Converts as CAST and INSERT do: a value that does not fit becomes NULL. Errors: 42846 if there is no such conversion.
Result<Value> Convert(const Value& value, const Type& type);

// Returns the names of the built-in functions in alphabetical order.
std::vector<std::string> FunctionNames();

}  // namespace tusk::sql::hive
