// Statements about indexes, materialized views, enum types, domains, functions and other databases, LOCK TABLE and default privileges.
//
// Texts called `text` are in PostgreSQL's dialect, and so are the names of types.
// Thread: values.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "sqlgateway/language/dialect/statement.h"

namespace tusk::sql::dialect {

struct IndexElement {
  // Either a column or an expression.
  std::string column{}, text{};
  // What follows it in the statement, such as "DESC NULLS LAST".
  std::string ordering{};
};
struct CreateIndex {
  // A name is chosen if this is empty.
  std::string name{};
  Name table{};
  std::string method{};
  std::vector<IndexElement> elements{};
  std::vector<std::string> included{};
  std::string predicate_text{};
  bool unique = false, nulls_not_distinct = false, if_not_exists = false;
};

struct RefreshMaterializedView {
  Name name{};
  bool with_data = true, concurrently = false;
};

struct CreateEnum {
  Name name{};
  std::vector<std::string> labels{};
};
struct CreateDomain {
  Name name{};
  std::string base_type{}, default_text{};
  bool not_null = false;
  std::vector<CheckConstraint> checks{};
};
struct AlterType {
  enum class Kind {
    kAddLabel,
    kRenameLabel,
    kSetDefault,
    kSetNotNull,
    kDropNotNull,
    kAddCheck,
    kDropCheck,
    kRenameCheck,
    kValidateCheck
  };
  Kind kind = Kind::kAddLabel;
  Name name{};
  // The label or the constraint.
  std::string subject{};
  // The new name, or the new default. An empty default is dropped.
  std::string text{};
  // The label that a new one is placed before or after.
  std::optional<std::string> neighbor{};
  bool after = true;
  CheckConstraint check{};
  // IF EXISTS or IF NOT EXISTS.
  bool may_skip = false;
};

struct FunctionParameter {
  std::string name{}, type{}, default_text{};
};
struct CreateFunction {
  Name name{};
  bool replace = false;
  std::vector<FunctionParameter> parameters{};
  // Either a type, or the columns of RETURNS TABLE or of OUT parameters.
  std::string result_type{};
  std::vector<FunctionParameter> result_columns{};
  bool returns_set = false, strict = false;
  std::string volatility = "volatile";
  // One query.
  std::string text{};
  // Whether the body was written with RETURN or BEGIN ATOMIC, and not as a string.
  bool has_standard_body = false;
};

// An index, a type, a domain or a function.
struct ObjectName {
  Name name{};
  // The parameter types of a function, unless the statement leaves them out.
  std::optional<std::vector<std::string>> parameter_types{};
};
struct DropObjects {
  ObjectKind kind = ObjectKind::kIndex;
  std::vector<ObjectName> objects{};
  bool if_exists = false, cascade = false;
};
struct AlterObject {
  enum class Change { kRename, kSetSchema, kOwner, kComment, kNothing };
  ObjectKind kind = ObjectKind::kIndex;
  ObjectName object{};
  Change change = Change::kRename;
  // The new name, schema, owner or comment.
  std::string value{};
  bool if_exists = false;
};

// In ACCESS SHARE mode, the only one that needs no lock.
struct LockTables {
  std::vector<Name> tables{};
};

// A statement about servers, user mappings, their tables or subscriptions. worker/remote reads its syntax tree.
struct RemoteStatement {
  const PgQuery__Node* syntax = nullptr;
  // The name, columns and constraints of CREATE FOREIGN TABLE.
  CreateTable table{};
};

struct AlterDefaultPrivileges {
  // Without roles, it is for the current user. Without schemas, it applies in all.
  std::vector<std::string> roles{}, schemas{};
  // It names no objects.
  Grant grant;
};

struct ObjectStatement {
  std::variant<CreateIndex, RefreshMaterializedView, CreateEnum, CreateDomain, AlterType, CreateFunction, DropObjects,
               AlterObject, LockTables, RemoteStatement, AlterDefaultPrivileges>
      body;
};

}  // namespace tusk::sql::dialect
