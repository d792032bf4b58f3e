#include "sqlgateway/storage/tables/nested_nulls.h"

#include <boost/json.hpp>
#include <string_view>

#include "common/text/sql_template.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::tables {
namespace {

// Returns null for what is absent.
const boost::json::value& MemberOfType(const boost::json::value& type, std::string_view name) {
  static const boost::json::value kAbsent;
  const boost::json::value* const member = type.is_object() ? type.get_object().if_contains(name) : nullptr;
  return member != nullptr ? *member : kAbsent;
}

std::string BothConditions(const std::string& a, const std::string& b) {
  return a.empty() || b.empty() ? a + b : a + " AND " + b;
}

std::string ConditionWithin(const std::string& value, const boost::json::value& type, int depth);

std::string ConditionOfPart(const std::string& part, const boost::json::value& type, const boost::json::value& nullable,
                            int depth) {
  const bool is_required = nullable.is_bool() && !nullable.get_bool();
  return BothConditions(is_required ? part + " IS NOT NULL" : "", ConditionWithin(part, type, depth + 1));
}

std::string ConditionOfElements(const std::string& list, const boost::json::value& type, const boost::json::value& nullable,
                                int depth) {
  const std::string element = "k_part" + std::to_string(depth), condition = ConditionOfPart(element, type, nullable, depth);
  if (condition.empty()) return "";
  return FormatSql("NOT list_contains(list_transform({}, lambda {}: {}), false)", RawSql(list), RawSql(element),
                   RawSql(condition));
}

std::string ConditionWithin(const std::string& value, const boost::json::value& type, int depth) {
  const auto member = [&type](std::string_view name) -> const boost::json::value& { return MemberOfType(type, name); };
  std::string condition;
  if (member("type") == "array") {
    condition = ConditionOfElements(value, member("elementType"), member("containsNull"), depth);
  } else if (member("type") == "map") {
    condition =
        BothConditions(ConditionOfElements("map_keys(" + value + ")", member("keyType"), nullptr, depth),
                       ConditionOfElements("map_values(" + value + ")", member("valueType"), member("valueContainsNull"), depth));
  } else if (const boost::json::array* const fields = member("fields").if_array()) {
    for (const boost::json::value& field : *fields) {
      const boost::json::string* const name = MemberOfType(field, "name").if_string();
      if (name == nullptr) continue;
      const std::string part = FormatSql("struct_extract({}, {})", RawSql(value), SqlString(*name));
      condition =
          BothConditions(condition, ConditionOfPart(part, MemberOfType(field, "type"), MemberOfType(field, "nullable"), depth));
    }
  }
  return condition.empty() ? "" : FormatSql("({} IS NULL OR {})", RawSql(value), RawSql(condition));
}

}  // namespace

std::string NestedNotNullCondition(const Field& field) {
  if (field.type.find("false") == std::string::npos) return "";
  boost::json::error_code error;
  const boost::json::value type = boost::json::parse(field.type, error, {}, {.max_depth = kMaxJsonDepth});
  return ConditionWithin(SqlName(field.name).sql(), type, 0);
}

}  // namespace tusk::sql::tables
