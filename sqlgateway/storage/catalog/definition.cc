#include "sqlgateway/storage/catalog/definition.h"

#include <boost/json.hpp>

#include "common/base/json_writer.h"
#include "common/text/json_fields.h"

namespace tusk::sql::catalog {
namespace {

constexpr std::string_view kKinds[] = {"view", "files", "table", "sequence", "type", "functions", "marker"};

void WriteUserType(const UserType& type, JsonWriter& json) {
  if (type.is_enum) {
    json.Array("labels", type.labels);
    return;
  }
  json.Add("base_type", type.base_type, "default", type.default_text, "not_null", type.not_null);
  json.Array("checks", type.checks, [&](const DomainCheck& check) { json.Object("name", check.name, "text", check.text); });
}

UserType ReadUserType(const boost::json::object& object) {
  UserType type{.is_enum = object.contains("labels"),
                .base_type = text::TextOf(object, "base_type"),
                .default_text = text::TextOf(object, "default"),
                .not_null = text::FlagOf(object, "not_null")};
  for (const auto& label : text::ListOf(object, "labels")) {
    if (label.is_string()) type.labels.emplace_back(label.get_string());
  }
  for (const auto& check : text::ListOf(object, "checks")) {
    if (check.is_object())
      type.checks.push_back({text::TextOf(check.get_object(), "name"), text::TextOf(check.get_object(), "text")});
  }
  return type;
}

void WriteUserFunction(const UserFunction& function, JsonWriter& json) {
  const auto write_parameter = [&json](const FunctionParameter& parameter) {
    json.Object("name", parameter.name, "type", parameter.type, "default", parameter.default_text);
  };
  json.Object([&] {
    json.Array("parameters", function.parameters, write_parameter);
    json.Array("result_columns", function.result_columns, write_parameter);
    json.Add("result_type", function.result_type, "returns_set", function.returns_set, "strict", function.strict, "volatility",
             function.volatility, "text", function.text, "standard_body", function.has_standard_body, "comment",
             function.comment);
  });
}

std::vector<FunctionParameter> ReadFunctionParameters(const boost::json::array& list) {
  std::vector<FunctionParameter> parameters;
  for (const auto& item : list) {
    if (const auto* object = item.if_object())
      parameters.push_back({text::TextOf(*object, "name"), text::TextOf(*object, "type"), text::TextOf(*object, "default")});
  }
  return parameters;
}

UserFunction ReadUserFunction(const boost::json::object& object) {
  return {.parameters = ReadFunctionParameters(text::ListOf(object, "parameters")),
          .result_type = text::TextOf(object, "result_type"),
          .result_columns = ReadFunctionParameters(text::ListOf(object, "result_columns")),
          .returns_set = text::FlagOf(object, "returns_set"),
          .strict = text::FlagOf(object, "strict"),
          .volatility = text::TextOf(object, "volatility"),
          .text = text::TextOf(object, "text"),
          .has_standard_body = text::FlagOf(object, "standard_body"),
          .comment = text::TextOf(object, "comment")};
}

}  // namespace

std::string ToJson(const Definition& definition) {
  return JsonObject([&](JsonWriter& json) {
    json.Add("kind", kKinds[static_cast<size_t>(definition.kind)]);
    json.AddUnlessEmpty("text", definition.text, "search_path", definition.search_path, "location", definition.location, "format",
                        definition.format, "comment", definition.comment);
    if (definition.kind == Definition::Kind::kType) WriteUserType(definition.type, json);
    if (definition.kind == Definition::Kind::kFunctions)
      json.Array("functions", definition.functions, [&](const UserFunction& function) { WriteUserFunction(function, json); });
    json.Object("options", [&] {
      for (const auto& [name, value] : definition.options) json.Add(name, value);
    });
    json.Array("columns", definition.columns, [&](const DefinedColumn& column) {
      json.Object("name", column.name, "type", column.type, "comment", column.comment);
    });
  });
}

Result<Definition> ParseDefinition(std::string_view text) {
  boost::system::error_code error;
  const boost::json::value json = boost::json::parse(text, error);
  const auto* object = error ? nullptr : json.if_object();
  if (object == nullptr) return Corruption("the definition of a relation is not JSON");
  Definition definition;
  const std::string kind = text::TextOf(*object, "kind");
  size_t which = 0;
  while (which < std::size(kKinds) && kKinds[which] != kind) ++which;
  if (which == std::size(kKinds))
    return Corruption("a relation is of the unknown kind \"" + kind + "\"; a newer program may have written it");
  definition.kind = static_cast<Definition::Kind>(which);
  definition.text = text::TextOf(*object, "text");
  definition.search_path = text::TextOf(*object, "search_path");
  definition.location = text::TextOf(*object, "location");
  // Releases have stored paths such as "//data", which must not be taken for the name of a host.
  while (definition.location.starts_with("//")) definition.location.erase(0, 1);
  definition.format = text::TextOf(*object, "format");
  definition.comment = text::TextOf(*object, "comment");
  if (definition.kind == Definition::Kind::kType) definition.type = ReadUserType(*object);
  if (definition.kind == Definition::Kind::kFunctions) {
    for (const auto& function : text::ListOf(*object, "functions")) {
      if (function.is_object()) definition.functions.push_back(ReadUserFunction(function.get_object()));
    }
  }
  if (const auto* options = object->if_contains("options"); options != nullptr && options->is_object()) {
    for (const auto& option : options->get_object())
      definition.options.emplace_back(option.key(), text::TextOf(options->get_object(), option.key()));
  }
  if (const auto* columns = object->if_contains("columns"); columns != nullptr && columns->is_array()) {
    for (const auto& column : columns->get_array()) {
      if (!column.is_object()) return Corruption("a relation has a column that is no JSON object");
      const auto& fields = column.get_object();
      definition.columns.push_back({text::TextOf(fields, "name"), text::TextOf(fields, "type"), text::TextOf(fields, "comment")});
    }
  }
  return definition;
}

}  // namespace tusk::sql::catalog
