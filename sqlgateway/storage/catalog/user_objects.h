// Enum types, domains and SQL functions as they are stored. Each is a Definition (definition.h) in its schema's directory, under
// a name that begins with a dot, which no relation's name does. All overloads of a function share one file, and its owner.
//
// Expressions, queries and the names of types are in PostgreSQL's dialect. The name of an enum type or a domain has its schema.
// Thread: values.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace tusk::sql::catalog {

// What stands before an object's name in the name of its file.
inline constexpr std::string_view kTypeFile = ".type-", kFunctionFile = ".function-";
// A table that refers to other objects has such a marker beside it, so that DROP need not read the logs of all tables.
inline constexpr std::string_view kDependentFile = ".dependent-";
// A continuous view has this directory in its own. Only its owner may enter it.
inline constexpr std::string_view kViewStateDirectory = "_view_state";

struct DomainCheck {
  std::string name{};
  // The expression calls the value VALUE.
  std::string text{};
  bool operator==(const DomainCheck&) const = default;
};

struct UserType {
  bool is_enum = true;
  // In their order.
  std::vector<std::string> labels{};
  // The other members describe a domain. Its base type may be an enum type or another domain.
  std::string base_type{};
  std::string default_text{};
  bool not_null = false;
  std::vector<DomainCheck> checks{};
  bool operator==(const UserType&) const = default;
};

struct FunctionParameter {
  // The name and the default may be empty.
  std::string name{}, type{}, default_text{};
  bool operator==(const FunctionParameter&) const = default;
};

struct UserFunction {
  std::vector<FunctionParameter> parameters{};
  // The result is either a type, or the columns of RETURNS TABLE or of OUT parameters.
  std::string result_type{};
  std::vector<FunctionParameter> result_columns{};
  bool returns_set = false, strict = false;
  // "immutable", "stable" or "volatile".
  std::string volatility = "volatile";
  // One query, which names the parameters or calls them $1, $2 and so on. Its names are resolved by the caller's search path.
  std::string text{};
  // A body that was written with RETURN or BEGIN ATOMIC has qualified names, and depends on the objects that it names.
  bool has_standard_body = false;
  std::string comment{};
  bool operator==(const UserFunction&) const = default;
};

}  // namespace tusk::sql::catalog
