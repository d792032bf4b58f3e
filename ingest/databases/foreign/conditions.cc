#include "ingest/databases/foreign/conditions.h"

#include <algorithm>
#include <array>

#include "common/text/delimited.h"
#include "common/text/sql_template.h"

namespace tusk::databases::foreign {
namespace {

constexpr size_t kMaxListedValues = 1000;

bool HasOnly(std::string_view value, std::string_view characters) {
  return !value.empty() && value.find_first_not_of(characters) == value.npos;
}

// Every encoding has these characters. MySQL delivers a question mark for a byte that is no character.
bool IsPortableText(std::string_view value) {
  return std::ranges::all_of(value, [](char c) { return c >= ' ' && c <= 'z' && c != '?' && c != '\\'; });
}

bool ComparesAlike(bool is_postgres, const Column& column, sql::ColumnCondition::Kind kind, std::string_view value) {
  if (column.type.ends_with("[]")) return false;
  const std::string type = BaseType(column.source_type);
  // A collation has another order, and may take more texts for equal.
  if (type == "text" || type == "character varying") return kind == sql::ColumnCondition::Kind::kIn && IsPortableText(value);
  if (type == "uuid" || type == "boolean") return is_postgres;
  if (IsIntegerType(column.type) || column.type.starts_with("numeric"))
    return type != "year" && type != "bit" && HasOnly(value, "-.0123456789");
  // MySQL's TIMESTAMP has a narrow range.
  const bool is_time = column.type == "date" || (column.type.starts_with("timestamp") && (is_postgres || type == "datetime"));
  return is_time && value.find('-') == 4 && value >= "1000" && HasOnly(value, "-+:. 0123456789");
}

}  // namespace

std::string ConditionAtSource(const Connection& source, const sql::remote::ForeignRequest& request,
                              const std::vector<Column>& columns) {
  constexpr auto kOperators = std::to_array({"IN", "<", "<=", ">", ">="});
  if (source.driver() == Driver::kOdbc) return "";
  std::vector<std::string> terms;
  for (const sql::ColumnCondition& condition : request.conditions) {
    const Column& column = columns.at(condition.column);
    if (column.type != request.columns.at(condition.column).second || condition.values.size() > kMaxListedValues) continue;
    std::vector<std::string> literals;
    for (const std::string& value : condition.values) {
      if (ComparesAlike(source.driver() == Driver::kPostgres, column, condition.kind, value))
        literals.push_back(source.Literal(column, value));
    }
    if (literals.size() < condition.values.size()) continue;
    terms.push_back(FormatSql("{} {} ({})", source.NameArgument(column.name),
                              RawSql(kOperators.at(static_cast<size_t>(condition.kind))), RawSql(text::Join(literals))));
  }
  return text::Join(terms, " AND ");
}

}  // namespace tusk::databases::foreign
