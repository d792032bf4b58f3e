// The signatures of Pig's and Piggybank's scalar functions, each with the SQL that computes it (see scalar_functions.h).
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/tools/pig/syntax.h"

namespace tusk::sql::pig {

struct ScalarOverload {
  // The caller casts each argument to its type. kNone takes a value of any type, as its text.
  std::vector<syntax::TypeKind> parameters{};
  // The last parameter stands for one or more arguments.
  bool variadic = false;
  // A name that ends in "_from_" is followed by the name of the first argument, or by "null".
  syntax::Field result{};
  // $1 to $9 stand for an argument, and $* for all arguments with commas between them. Each occurs once.
  std::string sql{};
};

// Returns nothing if there is no such function, or if it does not take these arguments of DEFINE. The name may have a package.
std::vector<ScalarOverload> FindScalarFunction(std::string_view name, const std::vector<std::string>& constructor_arguments = {});

// Returns the names of the built-in functions, for suggestions.
std::vector<std::string> ScalarFunctionNames();

}  // namespace tusk::sql::pig
