#include "sqlgateway/execution/engine/functions/bytea_concat.h"

#include <algorithm>
#include <atomic>

#include <duckdb/catalog/catalog_entry/scalar_function_catalog_entry.hpp>
#include <duckdb/main/extension/extension_loader.hpp>

namespace tusk::sql::engine {
namespace {

// DuckDB's own callback, which is the same function in every database.
std::atomic<duckdb::resolve_scalar_types_t> resolve_builtin_concat = nullptr;

void ResolveByteaConcat(duckdb::ResolveScalarFunctionTypesInput& input) {
  if (const auto builtin = resolve_builtin_concat.load()) builtin(input);
  const auto is_bytea = [](const auto& argument) { return argument->GetReturnType().id() == duckdb::LogicalTypeId::BLOB; };
  const auto may_be_bytea = [&is_bytea](const auto& argument) {
    const bool is_constant = argument->GetExpressionClass() == duckdb::ExpressionClass::BOUND_CONSTANT;
    return is_bytea(argument) || (is_constant && argument->GetReturnType().id() == duckdb::LogicalTypeId::VARCHAR);
  };
  const auto& arguments = input.GetArguments();
  if (std::ranges::none_of(arguments, is_bytea) || !std::ranges::all_of(arguments, may_be_bytea)) return;
  for (duckdb::LogicalType& type : input.GetBoundFunction().GetArguments()) type = duckdb::LogicalType::BLOB;
  input.GetBoundFunction().SetReturnType(duckdb::LogicalType::BLOB);
}

}  // namespace

void AddByteaConcat(duckdb::DatabaseInstance& database) {
  duckdb::ExtensionLoader loader(database, "tusk");
  loader.GetFunction(duckdb::Identifier("||")).functions.ApplyToFunctions([](duckdb::ScalarFunction& function) {
    resolve_builtin_concat = function.GetResolveTypesCallback();
    function.SetResolveTypesCallback(ResolveByteaConcat);
  });
}

}  // namespace tusk::sql::engine
