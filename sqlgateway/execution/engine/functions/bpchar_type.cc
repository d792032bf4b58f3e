// The engine type TUSK_BPCHAR, with its casts and its order. See language/analyzer/padding.h.
#include <string>

#include <duckdb/function/cast/cast_function_set.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include <duckdb/planner/collation_binding.hpp>
#include "sqlgateway/execution/engine/functions/string_calls.h"

namespace tusk::sql::engine {
namespace {

constexpr const char* kBpcharAlias = "TUSK_BPCHAR";

duckdb::vector<std::string> BpcharCollationFunctions(duckdb::ClientContext& /*context*/, const duckdb::LogicalType& type,
                                                     duckdb::CollationType collation_type) {
  const bool is_bpchar = type.id() == duckdb::LogicalTypeId::VARCHAR && type.HasAlias() && type.GetAlias() == kBpcharAlias;
  if (!is_bpchar || collation_type != duckdb::CollationType::ALL_COLLATIONS) return {};
  return {"tusk_bpchar"};
}

}  // namespace

duckdb::LogicalType BpcharType() {
  static const duckdb::LogicalType kType = duckdb::LogicalType(duckdb::LogicalType::VARCHAR).WithAlias(kBpcharAlias);
  return kType;
}

void AddBpcharType(duckdb::DatabaseInstance& database) {
  const duckdb::LogicalType bpchar = BpcharType(), text = duckdb::LogicalType::VARCHAR;
  duckdb::ExtensionLoader(database, "tusk").RegisterType(kBpcharAlias, bpchar);
  auto& casts = duckdb::CastFunctionSet::Get(database);
  casts.RegisterCastFunction(text, bpchar, duckdb::BoundCastInfo(duckdb::DefaultCasts::ReinterpretCast));
  // It is implicit, so that the engine's own functions, and stored expressions in its dialect, accept the type.
  casts.RegisterCastFunction(bpchar, text, duckdb::BoundCastInfo(duckdb::DefaultCasts::ReinterpretCast), 1);
  duckdb::CollationBinding::Get(database).RegisterCollation(duckdb::CollationCallback(BpcharCollationFunctions));
}

}  // namespace tusk::sql::engine
