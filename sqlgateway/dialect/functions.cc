#include "sqlgateway/dialect/functions.h"

#include <algorithm>
#include <array>

namespace tusk::sql::dialect {
namespace {

struct RenamedFunction {
  std::string_view name, duck;
};
constexpr auto kRenamedFunctions = std::to_array<RenamedFunction>({
    {"btrim", "trim"},
    {"every", "bool_and"},
    {"json_build_array", "json_array"},
    {"json_build_object", "json_object"},
    {"jsonb_array_length", "json_array_length"},
    {"jsonb_build_array", "json_array"},
    {"jsonb_build_object", "json_object"},
    {"jsonb_pretty", "json_pretty"},
    {"normalize", "nfc_normalize"},
    {"to_jsonb", "to_json"},
});

constexpr std::string_view kObjectOfRows =
    "CAST('{' || string_agg($^CAST(to_json(CAST($1 AS VARCHAR)) AS VARCHAR) || ':' || coalesce(CAST(to_json($2) AS VARCHAR), "
    "'null'), ','$<)$! || '}' AS JSON)";
constexpr std::string_view kElements = "json_extract($1, '$$[*]')", kElementTexts = "json_extract_string($1, '$$[*]')";

constexpr auto kFunctionForms = std::to_array<FunctionRewrite>({
    {"date_trunc", 3, "date_trunc($1, $2 AT TIME ZONE $3) AT TIME ZONE $3"},
    {"generate_subscripts", 2, "generate_series(1, len($1))", "*"},
    {"json_agg", 1, "to_json(array_agg($^$1$<)$!)"},
    {"json_array_elements", 1, kElements, "value"},
    {"json_array_elements_text", 1, kElementTexts, "value"},
    {"json_extract_path", kAnyCount, "json_extract($1, pgc.json_path([$+]))"},
    {"json_extract_path_text", kAnyCount, "json_extract_string($1, pgc.json_path([$+]))"},
    {"json_object_agg", 2, kObjectOfRows},
    {"json_object_keys", 1, "json_keys($1)", "*"},
    {"json_array_element", 2, "($1 -> $2)"},
    {"json_object_field", 2, "($1 -> $2)"},
    {"json_object_field_text", 2, "($1 ->> $2)"},
    {"jsonb_agg", 1, "to_json(array_agg($^$1$<)$!)"},
    {"jsonb_array_elements", 1, kElements, "value"},
    {"jsonb_array_elements_text", 1, kElementTexts, "value"},
    {"jsonb_extract_path", kAnyCount, "json_extract($1, pgc.json_path([$+]))"},
    {"jsonb_extract_path_text", kAnyCount, "json_extract_string($1, pgc.json_path([$+]))"},
    {"jsonb_object_agg", 2, kObjectOfRows},
    {"jsonb_object_keys", 1, "json_keys($1)", "*"},
    {"pg_sleep", 1, "sleep_ms(CAST($1 * 1000 AS BIGINT))"},
    {"regexp_split_to_table", 2, "regexp_split_to_array($*)", "*"},
    {"string_to_table", 2, "pgc.string_to_array($*)", "*"},
});

}  // namespace

const FunctionRewrite* FindFunctionRewrite(std::string_view name, size_t arguments) {
  const auto found = std::find_if(kFunctionForms.begin(), kFunctionForms.end(), [&](const FunctionRewrite& form) {
    return form.name == name && (form.arguments == kAnyCount ? arguments > 0 : static_cast<size_t>(form.arguments) == arguments);
  });
  return found == kFunctionForms.end() ? nullptr : &*found;
}

bool IsTableFunction(std::string_view name) {
  constexpr auto kPrefixes = std::to_array<std::string_view>({"read_", "duckdb_", "pragma_", "parquet_", "tusk_", "pg_"});
  constexpr auto kNames =
      std::to_array<std::string_view>({"generate_series", "range", "unnest", "glob", "repeat", "repeat_row", "sniff_csv", "query",
                                       "query_table", "json_each", "json_tree", "summary"});
  return std::any_of(kPrefixes.begin(), kPrefixes.end(), [&](std::string_view prefix) { return name.starts_with(prefix); }) ||
         std::find(kNames.begin(), kNames.end(), name) != kNames.end();
}

std::string_view DuckFunctionName(std::string_view name) {
  const auto found = std::find_if(kRenamedFunctions.begin(), kRenamedFunctions.end(),
                                  [&](const RenamedFunction& renamed) { return renamed.name == name; });
  return found == kRenamedFunctions.end() ? name : found->duck;
}

}  // namespace tusk::sql::dialect
