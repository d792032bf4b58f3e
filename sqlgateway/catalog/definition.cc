#include "sqlgateway/catalog/definition.h"

#include <boost/json.hpp>

#include "common/base/json_writer.h"

namespace tusk::sql::catalog {
namespace {

constexpr std::string_view kKinds[] = {"view", "files", "table", "sequence"};

std::string TextOf(const boost::json::object& object, std::string_view key) {
  const auto* value = object.if_contains(key);
  return value != nullptr && value->is_string() ? std::string(value->get_string()) : "";
}

}  // namespace

std::string ToJson(const Definition& definition) {
  return JsonObject([&](JsonWriter& json) {
    json.Add("kind", kKinds[static_cast<size_t>(definition.kind)]);
    json.AddUnlessEmpty("text", definition.text, "search_path", definition.search_path, "location", definition.location, "format",
                        definition.format, "comment", definition.comment);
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
  definition.format = TextOf(*object, "format");
  definition.comment = TextOf(*object, "comment");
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
