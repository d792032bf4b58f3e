// The built-in functions whose types depend on their arguments: aggregates, and the functions of tuples, bags and maps.
//
// Thread: one.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/tools/pig/compiler/expressions.h"

namespace tusk::sql::pig {

struct Call {
  const Scope& scope;
  Position at;
  syntax::Function function;     // without the package of built-in functions
  std::vector<Value> arguments;  // GroupBags only if the function takes them

  // Says that the function takes `expected`, and what it got.
  Status WrongArguments(std::string_view expected) const;
  // Returns an argument of this kind, to which it casts a bytearray.
  Result<Value> Argument(size_t index, TypeKind type) const;
};

struct CollectionFunction {
  std::string_view name;
  size_t min_arguments;
  size_t max_arguments;
  Result<Value> (*compile)(const Call& call);
};

// These take GroupBags.
std::span<const CollectionFunction> AggregateFunctions();
// These take only bags that have been built.
std::span<const CollectionFunction> StructureFunctions();

}  // namespace tusk::sql::pig
