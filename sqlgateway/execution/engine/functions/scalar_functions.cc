#include "sqlgateway/execution/engine/functions/scalar_functions.h"

#include <duckdb/main/extension/extension_loader.hpp>

namespace tusk::sql::engine {

void ScalarFunctions::Add(const std::string& name, duckdb::vector<duckdb::LogicalType> arguments,
                          const duckdb::LogicalType& result, duckdb::scalar_function_t call, const FunctionOptions& options) {
  using duckdb::FunctionNullHandling;
  duckdb::ScalarFunction function(
      duckdb::Identifier(name), std::move(arguments), result, std::move(call), options.bind, nullptr, options.init_local_state,
      options.variadic, options.stability,
      options.sees_nulls ? FunctionNullHandling::SPECIAL_HANDLING : FunctionNullHandling::DEFAULT_NULL_HANDLING);
  function.SetResolveTypesCallback(options.resolve);
  function.SetBindExpressionCallback(options.replace);
  if (options.may_fail) function.SetFallible();
  duckdb::ExtensionLoader(database_, "tusk").RegisterFunction(std::move(function));
}

}  // namespace tusk::sql::engine
