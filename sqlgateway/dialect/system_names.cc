#include "sqlgateway/dialect/system_names.h"

#include <set>
#include <utility>

namespace tusk::sql::dialect {
namespace {

struct CreatedNames {
  std::set<std::string, std::less<>> relations, functions,
      table_functions;  // with their schema; all functions are among `functions`

  explicit CreatedNames(std::initializer_list<std::string_view> texts) {
    for (std::string_view text : texts) {
      while (!text.empty()) {
        const size_t end = std::min(text.find('\n'), text.size());
        Read(text.substr(0, end));
        text.remove_prefix(std::min(end + 1, text.size()));
      }
    }
  }

  // CREATE OR REPLACE MACRO pgc.name(...): the words stand at the beginning of a line.
  void Read(std::string_view line) {
    const auto word = [&line] {
      const size_t begin = std::min(line.find_first_not_of(' '), line.size());
      const size_t end = std::min(line.find_first_of(" (", begin), line.size());
      const std::string_view found = line.substr(begin, end - begin);
      line.remove_prefix(end);
      return found;
    };
    if (!line.starts_with("CREATE ")) return;
    for (std::string_view next = word(); !next.empty(); next = word()) {
      if (next != "VIEW" && next != "TABLE" && next != "MACRO" && next != "FUNCTION") continue;
      std::string name(word());
      if (name == "IF") {
        word(), word();
        name = word();
      }
      std::erase(name, '"');
      if (line.find(") AS TABLE") != std::string_view::npos) table_functions.insert(name);
      (next == "MACRO" || next == "FUNCTION" ? functions : relations).insert(std::move(name));
      return;
    }
  }
};

std::string FindCreated(std::string_view schema, std::string_view name, std::set<std::string, std::less<>> CreatedNames::*kind) {
  static const CreatedNames created({CatalogSql(), FunctionsSql()});
  const std::string_view here = schema == "information_schema"             ? "information_schema_tusk"
                                : schema.empty() || schema == "pg_catalog" ? "pgc"
                                                                           : "";
  if (here.empty()) return {};
  std::string full = std::string(here) + "." + std::string(name);
  if (!(created.*kind).contains(full)) return {};
  return std::string(here) + ".\"" + std::string(name) + "\"";
}

}  // namespace

std::string SystemRelation(std::string_view schema, std::string_view name) {
  return schema.empty() && !name.starts_with("pg_") ? "" : FindCreated(schema, name, &CreatedNames::relations);
}

std::string SystemFunction(std::string_view schema, std::string_view name) {
  return FindCreated(schema, name, &CreatedNames::functions);
}

bool IsScalarSystemFunction(std::string_view schema, std::string_view name) {
  return !SystemFunction(schema, name).empty() && FindCreated(schema, name, &CreatedNames::table_functions).empty();
}

}  // namespace tusk::sql::dialect
