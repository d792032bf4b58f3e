// The rows behind pg_type, pg_enum and pg_proc.
#include "sqlgateway/worker/system/built_in_objects.h"
#include "sqlgateway/worker/system/catalog_registry.h"

namespace tusk::sql::worker {
namespace {

BuiltInTypeRow ArrayRowOf(const BuiltInTypeRow& element) {
  return {element.array,
          "",
          -1,
          false,
          'b',
          'A',
          false,
          element.oid,
          0,
          element.alignment == 'd' ? 'd' : 'i',
          'x',
          element.collation,
          "",
          750,
          751,
          2400,
          2401,
          element.modifier_input,
          element.modifier_output};
}

CatalogRows TypeRows(SystemCatalog&, const engine::VirtualScan& scan) {
  CatalogRows rows;
  const auto add = [&](const BuiltInTypeRow& row, const std::string& name) {
    if (!scan.Wants("oid", std::to_string(row.oid)) || !scan.Wants("name", name)) return;
    rows.push_back(MakeRow(row.oid, name, kPgCatalogOid, kSuperuserOid, row.length, row.by_value, row.kind, row.category,
                           row.preferred, row.element, row.array, row.alignment, row.storage, row.collation, row.input,
                           row.output, row.receive, row.send, row.modifier_input, row.modifier_output, 0, -1, false,
                           engine::Cell()));
  };
  for (const BuiltInTypeRow& type : BuiltInTypeRows()) {
    add(type, std::string(type.name));
    if (type.array != 0) add(ArrayRowOf(type), "_" + std::string(type.name));
  }
  return rows;
}

CatalogRows FunctionRows(SystemCatalog&, const engine::VirtualScan& scan) {
  CatalogRows rows;
  for (const BuiltInFunction& function : BuiltInFunctions()) {
    if (!scan.Wants("oid", std::to_string(function.oid)) || !scan.Wants("name", function.name)) continue;
    rows.push_back(MakeRow(function.oid, function.name, kPgCatalogOid, kSuperuserOid, function.kind, function.result,
                           function.arguments, false, true, false, 'i', function.name, 0));
  }
  return rows;
}

}  // namespace

void AddTypeTables(CatalogRegistry& registry) {
  registry.AddTable(
      "tusk_types",
      "oid UINTEGER, name VARCHAR, schema_oid UINTEGER, owner_oid UINTEGER, type_length SMALLINT, by_value BOOLEAN, "
      "kind VARCHAR, category VARCHAR, preferred BOOLEAN, element_oid UINTEGER, array_oid UINTEGER, alignment VARCHAR, "
      "storage_kind VARCHAR, collation_oid UINTEGER, input_oid UINTEGER, output_oid UINTEGER, receive_oid UINTEGER, "
      "send_oid UINTEGER, modifier_input_oid UINTEGER, modifier_output_oid UINTEGER, base_oid UINTEGER, "
      "base_modifier INTEGER, not_null BOOLEAN, default_text VARCHAR",
      {"oid", "name"}, TypeRows);
  registry.AddTable("tusk_enum_labels", "oid UINTEGER, type_oid UINTEGER, number FLOAT, label VARCHAR", {},
                    [](SystemCatalog&, const engine::VirtualScan&) { return CatalogRows(); });
  registry.AddTable("tusk_functions",
                    "oid UINTEGER, name VARCHAR, schema_oid UINTEGER, owner_oid UINTEGER, kind VARCHAR, result_oid UINTEGER, "
                    "argument_oids UINTEGER[], is_sql BOOLEAN, is_strict BOOLEAN, returns_set BOOLEAN, volatility VARCHAR, "
                    "body VARCHAR, default_count SMALLINT, all_names VARCHAR[], all_oids UINTEGER[], all_modes VARCHAR[]",
                    {}, FunctionRows);
}

}  // namespace tusk::sql::worker
