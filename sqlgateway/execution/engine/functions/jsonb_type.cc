// The engine type JSONB, with its casts and its order.
#include <duckdb/function/cast/cast_function_set.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include <duckdb/planner/collation_binding.hpp>
#include <duckdb/planner/expression.hpp>
#include "sqlgateway/execution/engine/functions/string_calls.h"
#include "sqlgateway/values/strings/jsonb.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalType;

constexpr const char* kJsonbAlias = "JSONB";

bool IsJsonbType(const LogicalType& type) {
  return type.id() == duckdb::LogicalTypeId::VARCHAR && type.HasAlias() && type.GetAlias() == kJsonbAlias;
}

bool CastTextToJsonb(duckdb::Vector& source, duckdb::Vector& result, duckdb::idx_t count, duckdb::CastParameters& parameters) {
  bool are_all_valid = true;
  duckdb::UnaryExecutor::Execute<duckdb::string_t, duckdb::string_t>(
      source, result, count, [&](duckdb::string_t text) -> duckdb::optional<duckdb::string_t> {
        const Result<std::string> normal = strings::NormalizeJsonb({text.GetData(), text.GetSize()});
        if (normal.ok()) return duckdb::StringVector::AddStringOrBlob(result, normal->data(), normal->size());
        // Only a cast that may fail, such as TRY_CAST, has a place for a message.
        if (parameters.error_message == nullptr) Raise(normal.status());
        *parameters.error_message = FromStatus(normal.status()).message;
        are_all_valid = false;
        return duckdb::nullopt;
      });
  return are_all_valid;
}

duckdb::vector<std::string> JsonbCollationFunctions(duckdb::ClientContext& /*context*/, const LogicalType& type,
                                                    duckdb::CollationType collation_type) {
  if (!IsJsonbType(type) || collation_type != duckdb::CollationType::ALL_COLLATIONS) return {};
  return {"tusk_jsonb_sort_key"};
}

// Earlier releases stored jsonb as it was written, and accepted a few things that are not JSON, such as NaN. Such a value stays as it
// is, so that its table can still be read, and it sorts after all others.
std::string NormalizeStoredJsonb(std::string_view text) {
  Result<std::string> normal = strings::NormalizeJsonb(text);
  return normal.ok() ? std::move(*normal) : std::string(text);
}

std::string SortKeyOfJsonbText(std::string_view text) {
  const Result<strings::JsonDocument> document = strings::JsonDocument::Parse(text);
  return document.ok() ? strings::JsonbSortKey(document->root()) : "\xFF" + std::string(text);
}

}  // namespace

LogicalType JsonbType() {
  static const LogicalType kType = LogicalType(LogicalType::VARCHAR).WithAlias(kJsonbAlias);
  return kType;
}

void AddJsonbType(duckdb::DatabaseInstance& database) {
  const LogicalType jsonb = JsonbType(), json = LogicalType::JSON(), text = LogicalType::VARCHAR;
  duckdb::ExtensionLoader(database, "tusk").RegisterType(kJsonbAlias, jsonb);
  auto& casts = duckdb::CastFunctionSet::Get(database);
  casts.RegisterCastFunction(text, jsonb, duckdb::BoundCastInfo(CastTextToJsonb));
  casts.RegisterCastFunction(json, jsonb, duckdb::BoundCastInfo(CastTextToJsonb));
  // These two are implicit, so that the engine's own functions, and stored expressions in its dialect, accept jsonb.
  casts.RegisterCastFunction(jsonb, json, duckdb::BoundCastInfo(duckdb::DefaultCasts::ReinterpretCast), 1);
  casts.RegisterCastFunction(jsonb, text, duckdb::BoundCastInfo(duckdb::DefaultCasts::ReinterpretCast), 2);
  duckdb::CollationBinding::Get(database).RegisterCollation(duckdb::CollationCallback(JsonbCollationFunctions));

  ScalarFunctions functions(database);
  functions.AddStrict("tusk_jsonb_sort_key", {jsonb}, LogicalType::BLOB, &SortKeyOfJsonbText);
  for (const LogicalType& stored : {text, json, jsonb})
    functions.AddStrict("tusk_stored_jsonb", {stored}, jsonb, &NormalizeStoredJsonb);
  SetCallRewrite(database, "tusk_stored_jsonb",
                 [](duckdb::FunctionBindExpressionInput& call) -> duckdb::unique_ptr<duckdb::Expression> {
                   if (!IsJsonbType(call.children[0]->GetReturnType())) return nullptr;
                   return std::move(call.children[0]);
                 });
}

}  // namespace tusk::sql::engine
