#include "sqlgateway/server/worker/system/object_names.h"

#include <algorithm>
#include <sstream>
#include <utility>

#include "common/text/ascii.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/names/object_oids.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/server/worker/system/built_in_objects.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::worker {
namespace {

// The names of the SQL standard that are not the display names of types::BuiltInTypes.
constexpr std::pair<std::string_view, std::string_view> kTypeSynonyms[] = {{"int", "int4"},        {"float", "float8"},
                                                                           {"decimal", "numeric"}, {"dec", "numeric"},
                                                                           {"char", "bpchar"},     {"bit varying", "varbit"}};

std::vector<std::string> SchemasToSearch(SystemCatalog& catalog, const dialect::Name& name) {
  return name.schema.empty() ? catalog.SearchedSchemas(true) : std::vector{name.schema};
}

const SystemRelationRow* FindSystemRelationRow(const std::string& schema, const std::string& name) {
  const auto found = std::ranges::find(SystemRelationRows(), name, &SystemRelationRow::name);
  return found != SystemRelationRows().end() && found->schema == schema ? &*found : nullptr;
}

// `name` is in lower case, and has neither a modifier nor brackets.
std::optional<uint32_t> FindBuiltInTypeOid(std::string name) {
  if (name.starts_with("pg_catalog.")) name.erase(0, name.find('.') + 1);
  for (const auto& [synonym, meaning] : kTypeSynonyms) {
    if (name == synonym) name = meaning;
  }
  for (const types::BuiltInType& type : types::BuiltInTypes()) {
    if (name == type.display_name) return type.oid;
  }
  std::erase(name, '"');
  for (const BuiltInTypeRow& type : BuiltInTypeRows()) {
    if (name == type.name) return type.oid;
    if (type.array != 0 && name.starts_with('_') && name.substr(1) == type.name) return type.array;
  }
  return std::nullopt;
}

std::optional<uint32_t> FindUserTypeOid(SystemCatalog& catalog, const dialect::Name& name) {
  for (const std::string& schema : SchemasToSearch(catalog, name)) {
    for (const TypeDescription& type : catalog.Types()) {
      if (type.file.schema == schema && type.file.name == name.name) return type.oid;
      if (type.file.schema == schema && "_" + type.file.name == name.name) return type.oid + 1;
    }
  }
  return std::nullopt;
}

std::string TextOfName(const dialect::Name& name, bool is_visible) {
  return is_visible ? dialect::Identifier(name.name) : QuoteQualified(name);
}

}  // namespace

std::optional<uint32_t> FindRelationOid(SystemCatalog& catalog, const std::string& written) {
  const dialect::Name name = warehouse::ParseQualifiedName(std::string(text::TrimSpaces(written)));
  const std::vector<std::string> schemas = SchemasToSearch(catalog, name);
  for (const std::string& schema : schemas) {
    if (const SystemRelationRow* const system = FindSystemRelationRow(schema, name.name)) return system->oid;
    if (const auto relation = catalog.Locate({schema, name.name})) return relation->oid;
  }
  // Only their tables know the indexes.
  for (const std::string& schema : schemas) {
    if (schema == kPgCatalog) continue;
    for (const RelationPtr& table : catalog.Relations(schema)) {
      if (std::ranges::count(table->indexes, name.name, &tables::Index::name) > 0)
        return table->PartOid(class_oid::kRelation, name.name);
    }
  }
  return std::nullopt;
}

std::optional<TypeUse> FindTypeUse(SystemCatalog& catalog, const std::string& written) {
  std::string name(text::TrimSpaces(written)), modifier;
  bool is_array = false;
  for (; name.ends_with(']') && name.find('[') != name.npos; is_array = true) name.resize(name.rfind('['));
  if (const size_t open = name.find('('), close = name.find(')'); !name.ends_with('"') && open < close && close != name.npos) {
    modifier = name.substr(open, close - open + 1);
    name.erase(open, modifier.size());
    std::erase(modifier, ' ');
  }
  name = std::string(text::TrimSpaces(name));
  if (const auto oid = FindBuiltInTypeOid(text::ToLower(name))) {
    const BuiltInTypeRow* const row = FindBuiltInTypeRow(*oid);
    if (row == nullptr) return TypeUse{*oid, -1};
    const auto modified = types::ParseTypeText(std::string(row->name) + modifier);
    return TypeUse{is_array ? row->array : *oid, modified ? modified->modifier : -1};
  }
  const auto oid = FindUserTypeOid(catalog, warehouse::ParseQualifiedName(name));
  return oid ? std::optional(TypeUse{is_array ? *oid | 1 : *oid, -1}) : std::nullopt;
}

std::vector<uint32_t> FindFunctionOids(SystemCatalog& catalog, const std::string& written) {
  const size_t open = written.ends_with(')') ? written.find('(') : written.npos;
  const dialect::Name name = warehouse::ParseQualifiedName(std::string(text::TrimSpaces(written.substr(0, open))));
  std::vector<uint32_t> oids;
  for (const std::string& schema : SchemasToSearch(catalog, name)) {
    for (const BuiltInFunction& function : BuiltInFunctions()) {
      if (schema == kPgCatalog && function.name == name.name) oids.push_back(function.oid);
    }
    for (const FunctionDescription& function : catalog.Functions()) {
      if (function.file.schema == schema && function.file.name == name.name) oids.push_back(function.oid);
    }
  }
  if (open == written.npos) return oids;
  std::vector<uint32_t> arguments;
  std::istringstream list(written.substr(open + 1, written.size() - open - 2));
  for (std::string type; std::getline(list, type, ',');) arguments.push_back(FindTypeUse(catalog, type).value_or(TypeUse{0}).oid);
  const auto found = std::ranges::find_if(oids, [&](uint32_t oid) { return ArgumentTypesOf(catalog, oid) == arguments; });
  return found == oids.end() ? std::vector<uint32_t>() : std::vector{*found};
}

std::optional<dialect::Name> RelationNameOf(SystemCatalog& catalog, uint32_t oid) {
  const auto system = std::ranges::find(SystemRelationRows(), oid, &SystemRelationRow::oid);
  if (system != SystemRelationRows().end()) return dialect::Name{system->schema, system->name};
  if (const RelationPtr table = warehouse::IsOidOfName(oid) ? catalog.Find(oid) : nullptr) {
    for (const tables::Index& index : table->indexes) {
      if (table->PartOid(class_oid::kRelation, index.name) == oid) return dialect::Name{table->source.schema, index.name};
    }
  }
  const auto relation = catalog.Locate(oid);
  return relation ? std::optional(dialect::Name{relation->schema, relation->name}) : std::nullopt;
}

std::optional<dialect::Name> FunctionNameOf(SystemCatalog& catalog, uint32_t oid) {
  if (const FunctionDescription* const own = catalog.FindFunction(oid)) return dialect::Name{own->file.schema, own->file.name};
  const auto found = std::ranges::find(BuiltInFunctions(), oid, &BuiltInFunction::oid);
  return found == BuiltInFunctions().end() ? std::nullopt : std::optional(dialect::Name{kPgCatalog, found->name});
}

std::vector<uint32_t> ArgumentTypesOf(SystemCatalog& catalog, uint32_t function) {
  std::vector<uint32_t> types;
  if (const FunctionDescription* const own = catalog.FindFunction(function)) {
    for (const catalog::FunctionParameter& parameter : own->stored().parameters)
      types.push_back(FindTypeUse(catalog, parameter.type).value_or(TypeUse{}).oid);
    return types;
  }
  const auto found = std::ranges::find(BuiltInFunctions(), function, &BuiltInFunction::oid);
  return found == BuiltInFunctions().end() ? types : found->arguments;
}

bool IsRelationVisible(SystemCatalog& catalog, const dialect::Name& name) {
  const std::vector<std::string> schemas = catalog.SearchedSchemas(true);
  const auto own = std::ranges::find(schemas, name.schema);
  return own != schemas.end() && std::none_of(schemas.begin(), own, [&](const std::string& earlier) {
           return FindSystemRelationRow(earlier, name.name) != nullptr || catalog.Locate({earlier, name.name});
         });
}

bool IsTypeVisible(SystemCatalog& catalog, const TypeDescription& type) {
  return !FindBuiltInTypeOid(type.file.name) && FindUserTypeOid(catalog, {"", type.file.name}) == type.oid;
}

bool IsFunctionVisible(SystemCatalog& catalog, const dialect::Name& name) {
  return std::ranges::count(catalog.SearchedSchemas(true), name.schema) > 0;
}

std::string RelationText(SystemCatalog& catalog, const dialect::Name& name) {
  return TextOfName(name, IsRelationVisible(catalog, name));
}

std::string FunctionText(SystemCatalog& catalog, const dialect::Name& name) {
  return TextOfName(name, IsFunctionVisible(catalog, name));
}

std::string TypeText(SystemCatalog& catalog, uint32_t oid, std::optional<int32_t> modifier) {
  if (oid == 0) return "-";
  if (const TypeDescription* const own = catalog.FindType(oid))
    return TextOfName({own->file.schema, own->file.name}, IsTypeVisible(catalog, *own)) + (oid == own->oid ? "" : "[]");
  if (auto type = types::TypeOfOid(oid)) {
    type->modifier = modifier.value_or(-1);
    return types::DisplayName(*type, modifier.has_value());
  }
  const BuiltInTypeRow* const row = FindBuiltInTypeRow(oid);
  if (row == nullptr) return "???";
  const std::string name = row->name == "varbit" ? "bit varying" : row->name == "any" ? "\"any\"" : std::string(row->name);
  return name + (oid == row->oid ? "" : "[]");
}

}  // namespace tusk::sql::worker
