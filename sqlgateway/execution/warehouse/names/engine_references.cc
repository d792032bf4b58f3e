#include "sqlgateway/execution/warehouse/names/engine_references.h"

#include <boost/json.hpp>
#include <set>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"

namespace tusk::sql::warehouse {
namespace {

constexpr size_t kMaxSyntaxDepth = 2000;

bool IsPostgresSyntax(const std::string& query) { return !dialect::ReferencesIn(query + "\n; TABLE t").empty(); }

Result<std::string> EngineSyntaxTree(engine::Engine& engine, const std::string& query) {
  TUSK_ASSIGN(const auto rows,
              engine.RunOnOwnConnection(FormatSql("SELECT CAST(json_serialize_sql({}) AS VARCHAR)", SqlString(query)), {}));
  TUSK_ASSIGN(const size_t count, rows->Next());
  return count == 0 ? std::string() : rows->Text(0, 0).value_or("");
}

std::string TextMember(const boost::json::object& node, std::string_view key) {
  const boost::json::value* const member = node.if_contains(key);
  return member != nullptr && member->is_string() ? std::string(member->get_string()) : "";
}

struct EngineNames {
  std::set<dialect::Name> tables;
  // Those that WITH defines.
  std::set<std::string> local;
};

EngineNames CollectEngineNames(const boost::json::value& tree) {
  EngineNames names;
  for (std::vector<const boost::json::value*> left{&tree}; !left.empty();) {
    const boost::json::value* const node = left.back();
    left.pop_back();
    if (const boost::json::array* const items = node->if_array()) {
      for (const boost::json::value& item : *items) left.push_back(&item);
    }
    const boost::json::object* const members = node->if_object();
    if (members == nullptr) continue;
    if (TextMember(*members, "type") == "BASE_TABLE")
      names.tables.insert({TextMember(*members, "schema_name"), TextMember(*members, "table_name")});
    if (members->contains("key") && members->contains("value")) names.local.insert(TextMember(*members, "key"));
    for (const auto& member : *members) left.push_back(&member.value());
  }
  return names;
}

}  // namespace

std::vector<dialect::Reference> RelationsInEngineQuery(engine::Engine& engine, const std::string& query) {
  const Result<std::string> text = IsPostgresSyntax(query) ? std::string() : EngineSyntaxTree(engine, query);
  boost::json::error_code ignored;
  boost::json::parse_options options;
  options.max_depth = kMaxSyntaxDepth;
  const EngineNames names = CollectEngineNames(boost::json::parse(text.ok() ? *text : "", ignored, {}, options));
  std::vector<dialect::Reference> references;
  for (const dialect::Name& name : names.tables) {
    if (name.schema.empty() && names.local.contains(name.name)) continue;
    references.push_back({.name = name});
    // The tree does not say whether a name was in quotes.
    const dialect::Name folded{text::ToLower(name.schema), text::ToLower(name.name)};
    if (folded != name) references.push_back({.name = folded});
  }
  return references;
}

}  // namespace tusk::sql::warehouse
