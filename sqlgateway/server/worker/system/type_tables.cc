// The rows behind pg_type, pg_enum and pg_proc.
#include <algorithm>

#include "sqlgateway/server/worker/system/built_in_objects.h"
#include "sqlgateway/server/worker/system/catalog_registry.h"
#include "sqlgateway/server/worker/system/definition_texts.h"
#include "sqlgateway/server/worker/system/object_names.h"

namespace tusk::sql::worker {
namespace {

// The columns that enum types and domains have in common with built-in types, with the oids of PostgreSQL's functions.
constexpr BuiltInTypeRow kEnumTypeRow{0, "", 4, true, 'e', 'E', false, 0, 0, 'i', 'p', 0, "", 3506, 3507, 3532, 3533, 0, 0};
constexpr uint32_t kDomainInput = 2597, kDomainReceive = 2598, kTextOid = 25, kRecordOid = 2249;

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

// Returns the row of the built-in type or the enum type that a domain is based on in the end.
BuiltInTypeRow UnderlyingRowOf(SystemCatalog& catalog, uint32_t oid) {
  constexpr int kMaxDomainNesting = 32;
  for (int depth = 0; depth < kMaxDomainNesting; ++depth) {
    if (const BuiltInTypeRow* const row = FindBuiltInTypeRow(oid)) return row->oid == oid ? *row : ArrayRowOf(*row);
    const TypeDescription* const type = catalog.FindType(oid);
    if (type == nullptr) break;
    if (type->oid != oid) return ArrayRowOf(kEnumTypeRow);
    if (type->stored().is_enum) return kEnumTypeRow;
    oid = FindTypeUse(catalog, type->stored().base_type).value_or(TypeUse{}).oid;
  }
  return *FindBuiltInTypeRow(kTextOid);
}

struct DomainFacts {
  TypeUse base{0, -1};
  bool not_null = false;
  engine::Cell default_text{};
};

void AddTypeRows(const BuiltInTypeRow& type, uint32_t schema, uint32_t owner, const DomainFacts& domain,
                 const engine::VirtualScan& scan, CatalogRows* rows) {
  const auto add = [&](const BuiltInTypeRow& row, const std::string& name, const DomainFacts& facts) {
    if (!scan.Wants("oid", std::to_string(row.oid)) || !scan.Wants("name", name)) return;
    rows->push_back(MakeRow(row.oid, name, schema, owner, row.length, row.by_value, row.kind, row.category, row.preferred,
                            row.element, row.array, row.alignment, row.storage, row.collation, row.input, row.output, row.receive,
                            row.send, row.modifier_input, row.modifier_output, facts.base.oid, facts.base.modifier,
                            facts.not_null, facts.default_text));
  };
  add(type, std::string(type.name), domain);
  if (type.array != 0) add(ArrayRowOf(type), "_" + std::string(type.name), {});
}

CatalogRows TypeRows(SystemCatalog& catalog, const engine::VirtualScan& scan) {
  CatalogRows rows;
  for (const BuiltInTypeRow& type : BuiltInTypeRows()) AddTypeRows(type, kPgCatalogOid, kSuperuserOid, {}, scan, &rows);
  const engine::VirtualScan::Values* const oids = scan.ValuesOf("oid");
  if (oids != nullptr &&
      std::ranges::all_of(*oids, [](const std::string& oid) { return ParseOid(oid) < warehouse::kFirstUserOid; }))
    return rows;
  for (const TypeDescription& type : catalog.Types()) {
    BuiltInTypeRow row = UnderlyingRowOf(catalog, type.oid);
    DomainFacts domain;
    if (const catalog::UserType& stored = type.stored(); !stored.is_enum) {
      domain = {FindTypeUse(catalog, stored.base_type).value_or(TypeUse{}), stored.not_null,
                UnlessEmpty(ExpressionText(catalog, type.file.schema, stored.default_text).text)};
      row.kind = 'd';
      row.preferred = false;
      row.input = kDomainInput;
      row.receive = kDomainReceive;
      row.element = row.modifier_input = row.modifier_output = 0;
    }
    row.oid = type.oid;
    row.array = type.oid + 1;
    row.name = type.file.name;
    AddTypeRows(row, catalog.SchemaOid(type.file.schema), catalog.UserOid(type.file.owner), domain, scan, &rows);
  }
  return rows;
}

CatalogRows EnumLabelRows(SystemCatalog& catalog, const engine::VirtualScan&) {
  CatalogRows rows;
  for (const TypeDescription& type : catalog.Types()) {
    const std::vector<std::string>& labels = type.stored().labels;
    for (size_t i = 0; i < labels.size(); ++i)
      rows.push_back(MakeRow(warehouse::OidOfName("label", std::to_string(type.oid), labels[i]), type.oid, i + 1, labels[i]));
  }
  return rows;
}

Cells UserFunctionRow(SystemCatalog& catalog, const FunctionDescription& function) {
  const catalog::UserFunction& stored = function.stored();
  const std::vector<uint32_t> arguments = ArgumentTypesOf(catalog, function.oid);
  std::vector<uint32_t> all_types = arguments;
  std::vector<char> modes(arguments.size(), 'i');
  std::vector<std::string> names;
  size_t defaults = 0;
  for (const catalog::FunctionParameter& parameter : stored.parameters) {
    names.push_back(parameter.name);
    defaults += parameter.default_text.empty() ? 0 : 1;
  }
  for (const catalog::FunctionParameter& column : stored.result_columns) {
    all_types.push_back(FindTypeUse(catalog, column.type).value_or(TypeUse{}).oid);
    modes.push_back(stored.returns_set ? 't' : 'o');
    names.push_back(column.name);
  }
  const size_t outputs = stored.result_columns.size();
  const uint32_t result = outputs == 1  ? all_types.back()
                          : outputs > 1 ? kRecordOid
                                        : FindTypeUse(catalog, stored.result_type).value_or(TypeUse{kRecordOid}).oid;
  const bool has_names = std::ranges::any_of(names, [](const std::string& name) { return !name.empty(); });
  return MakeRow(function.oid, function.file.name, catalog.SchemaOid(function.file.schema), catalog.UserOid(function.file.owner),
                 'f', result, arguments, true, stored.strict, stored.returns_set, stored.volatility.substr(0, 1), stored.text,
                 defaults, has_names ? ToCell(names) : engine::Cell(), outputs > 0 ? ToCell(all_types) : engine::Cell(),
                 outputs > 0 ? ToCell(modes) : engine::Cell());
}

CatalogRows FunctionRows(SystemCatalog& catalog, const engine::VirtualScan& scan) {
  CatalogRows rows;
  for (const BuiltInFunction& function : BuiltInFunctions()) {
    if (!scan.Wants("oid", std::to_string(function.oid)) || !scan.Wants("name", function.name)) continue;
    rows.push_back(MakeRow(function.oid, function.name, kPgCatalogOid, kSuperuserOid, function.kind, function.result,
                           function.arguments, false, true, false, 'i', function.name, 0));
  }
  for (const FunctionDescription& function : catalog.Functions()) rows.push_back(UserFunctionRow(catalog, function));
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
  registry.AddTable("tusk_enum_labels", "oid UINTEGER, type_oid UINTEGER, number FLOAT, label VARCHAR", {}, EnumLabelRows);
  registry.AddTable("tusk_functions",
                    "oid UINTEGER, name VARCHAR, schema_oid UINTEGER, owner_oid UINTEGER, kind VARCHAR, result_oid UINTEGER, "
                    "argument_oids UINTEGER[], is_sql BOOLEAN, is_strict BOOLEAN, returns_set BOOLEAN, volatility VARCHAR, "
                    "body VARCHAR, default_count SMALLINT, all_names VARCHAR[], all_oids UINTEGER[], all_modes VARCHAR[]",
                    {}, FunctionRows);
}

}  // namespace tusk::sql::worker
