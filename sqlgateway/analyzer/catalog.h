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
#include "sqlgateway/dialect/name.h"
#include "sqlgateway/types/type.h"

namespace tusk::sql::analyzer {

struct Relation {
  enum class Kind { kTable, kView, kFiles, kOther };
  Kind kind = Kind::kOther;
  std::vector<types::Field> columns{};
  // A view's query, translated for the engine. The engine finds every other relation by its name.
  std::string query{};
  // The oid in pg_class, or 0.
  uint32_t oid = 0;
  // The columns of the primary key, if no two rows can have the same.
  std::vector<std::string> primary_key{};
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
};

class Catalog {
 public:
  virtual ~Catalog() = default;

  // The name may also be a path of the file system, or have a version, as in orders@17. Errors: 42P01 and 42501.
  virtual Result<Relation> FindRelation(const dialect::Name& name) = 0;
  // Returns a table whose rows a statement will change. Only privileges to read it are not checked.
  virtual Result<Relation> FindTarget(const dialect::Name& name) = 0;
  // Returns the columns of a query in the engine's dialect.
  virtual Result<std::vector<types::Field>> Describe(const std::string& engine_query) = 0;
  // Returns null if there is no enum or domain of this name.
  virtual Result<std::shared_ptr<const types::UserType>> FindType(const dialect::Name& name) = 0;
  // Returns all overloads that the name can mean.
  virtual Result<std::vector<SqlFunction>> FindFunctions(const dialect::Name& name) = 0;
};

}  // namespace tusk::sql::analyzer
