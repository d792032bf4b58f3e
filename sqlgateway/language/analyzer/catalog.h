// What the analyzer needs to know about the names in a statement.
//
// Errors: a Status with PostgreSQL's SQLSTATE (protocol/sql_error.h).
// Thread: one.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/language/dialect/name.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::analyzer {

struct RelationColumn {
  std::string name{};
  types::Type type{};
  // An expression in the engine's dialect, or empty.
  std::string default_sql{};
  // Whether it is GENERATED ALWAYS AS IDENTITY.
  bool is_always_generated = false;
};

struct TableRead {
  // It has a schema.
  dialect::Name table{};
  // The volatile function within which the table is read, or an empty text.
  std::string volatile_function{};
};

struct Relation {
  enum class Kind { kTable, kView, kFiles, kSystem };
  Kind kind = Kind::kTable;
  // What stands for the relation in the engine's FROM: a name, or a query in parentheses.
  std::string sql{};
  std::string schema{};
  std::vector<RelationColumn> columns{};
  // The oid in pg_class, or 0.
  uint32_t oid = 0;
  std::vector<std::string> primary_key{};
  // Whether its rows are those of attached partitions, which ONLY leaves out.
  bool has_partitions = false;
  // These are set for a model: its encoded definition (model_definition.h), and the engine's name of its table.
  std::string model{}, model_table{};
  // The tables that hold its current rows: itself and its attached partitions, or those that a view reads.
  std::vector<TableRead> tables{};
};

struct FunctionArgument {
  // It may be empty.
  std::string name{};
  types::Type type{};
  // An expression in PostgreSQL's dialect, or empty.
  std::string default_text{};
};

// A function made by CREATE FUNCTION ... LANGUAGE sql. The analyzer inlines it.
struct SqlFunction {
  std::string name{};
  std::vector<FunctionArgument> arguments{};
  // For RETURNS TABLE and OUT arguments, this is a record with the columns as its fields.
  types::Type result{};
  bool returns_set = false;
  bool strict = false;
  // One query in PostgreSQL's dialect. RETURN x is stored as SELECT x.
  std::string body{};
  bool is_volatile = false;
};

class Catalog {
 public:
  virtual ~Catalog() = default;

  // The name may also be a path of the file system, or have a version, as in orders@17. Errors: 42P01 and 42501.
  virtual Result<Relation> FindRelation(const dialect::Name& name) = 0;
  // Returns a table whose rows a statement will change. The user's privileges are checked when the statement runs.
  virtual Result<Relation> FindTarget(const dialect::Name& name) = 0;
  // Returns the columns of a query in the engine's dialect. If it reads no table or file, the answer may be kept.
  virtual Result<std::vector<types::Field>> Describe(const std::string& engine_query, bool reads_data) = 0;
  // Returns null if there is no enum or domain of this name.
  virtual Result<std::shared_ptr<const types::UserType>> FindType(const dialect::Name& name) = 0;
  // Returns all overloads that the name can mean.
  virtual Result<std::vector<SqlFunction>> FindFunctions(const dialect::Name& name) = 0;
};

}  // namespace tusk::sql::analyzer
