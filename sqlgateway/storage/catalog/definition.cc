#include "sqlgateway/storage/catalog/definition.h"

#include <boost/json.hpp>

#include "common/base/json_writer.h"

namespace tusk::sql::catalog {
namespace {

constexpr std::string_view kKinds[] = {"view", "files", "table", "sequence", "type", "functions", "marker"};

std::string TextOf(const boost::json::object& object, std::string_view key) {
  const auto* value = object.if_contains(key);
  return value != nullptr && value->is_string() ? std::string(value->get_string()) : "";
}

bool FlagOf(const boost::json::object& object, std::string_view key) {
  const auto* value = object.if_contains(key);
  return value != nullptr && value->is_bool() && value->get_bool();
}

const boost::json::array& ItemsOf(const boost::json::object& object, std::string_view key) {
  static const boost::json::array kNone;
  const auto* value = object.if_contains(key);
  return value != nullptr && value->is_array() ? value->get_array() : kNone;
}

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
                .base_type = TextOf(object, "base_type"),
                .default_text = TextOf(object, "default"),
                .not_null = FlagOf(object, "not_null")};
  for (const auto& label : ItemsOf(object, "labels")) {
    if (label.is_string()) type.labels.emplace_back(label.get_string());
  }
  for (const auto& check : ItemsOf(object, "checks")) {
    if (check.is_object()) type.checks.push_back({TextOf(check.get_object(), "name"), TextOf(check.get_object(), "text")});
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
      parameters.push_back({TextOf(*object, "name"), TextOf(*object, "type"), TextOf(*object, "default")});
  }
  return parameters;
}

UserFunction ReadUserFunction(const boost::json::object& object) {
  return {.parameters = ReadFunctionParameters(ItemsOf(object, "parameters")),
          .result_type = TextOf(object, "result_type"),
          .result_columns = ReadFunctionParameters(ItemsOf(object, "result_columns")),
          .returns_set = FlagOf(object, "returns_set"),
          .strict = FlagOf(object, "strict"),
          .volatility = TextOf(object, "volatility"),
          .text = TextOf(object, "text"),
          .has_standard_body = FlagOf(object, "standard_body"),
          .comment = TextOf(object, "comment")};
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
  const std::string kind = TextOf(*object, "kind");
  size_t which = 0;
  while (which < std::size(kKinds) && kKinds[which] != kind) ++which;
  if (which == std::size(kKinds))
    return Corruption("a relation is of the unknown kind \"" + kind + "\"; a newer program may have written it");
  definition.kind = static_cast<Definition::Kind>(which);
  definition.text = TextOf(*object, "text");
  definition.search_path = TextOf(*object, "search_path");
  definition.location = TextOf(*object, "location");
  // Releases have stored paths such as "//data", which must not be taken for the name of a host.
  while (definition.location.starts_with("//")) definition.location.erase(0, 1);
  definition.format = TextOf(*object, "format");
  definition.comment = TextOf(*object, "comment");
  if (definition.kind == Definition::Kind::kType) definition.type = ReadUserType(*object);
  if (definition.kind == Definition::Kind::kFunctions) {
    for (const auto& function : ItemsOf(*object, "functions")) {
      if (function.is_object()) definition.functions.push_back(ReadUserFunction(function.get_object()));
    }
  }
  if (const auto* options = object->if_contains("options"); options != nullptr && options->is_object()) {
    for (const auto& option : options->get_object())
      definition.options.emplace_back(option.key(), TextOf(options->get_object(), option.key()));
  }
  if (const auto* columns = object->if_contains("columns"); columns != nullptr && columns->is_array()) {
    for (const auto& column : columns->get_array()) {
      if (!column.is_object()) return Corruption("a relation has a column that is no JSON object");
      const auto& fields = column.get_object();
      definition.columns.push_back({TextOf(fields, "name"), TextOf(fields, "type"), TextOf(fields, "comment")});
    }
  }
  return definition;
}

}  // namespace tusk::sql::catalog
