#include "ingest/collect/csv_values.h"

#include <algorithm>

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/json_record.h"
#include "ingest/collect/record_splitter.h"

namespace tusk::collect {
namespace {

using Kind = sql::StreamColumn::Kind;

constexpr text::SpellingAdvice kFlowAdvice{R"(set decimal = "point" or "comma" in the flow)",
                                           R"(set dates = "dmy" or "mdy" in the flow)", "write four digits"};

Kind KindOfColumn(const std::vector<sql::StreamColumn>& columns, std::string_view name) {
  auto found = std::ranges::find(columns, name, &sql::StreamColumn::name);
  if (found == columns.end())
    found = std::ranges::find_if(columns, [name](const auto& column) { return text::EqualsIgnoreCase(column.name, name); });
  return found == columns.end() ? Kind::kText : found->kind;
}

}  // namespace

Result<std::string> RespellCsvRecord(std::string_view line, const std::vector<sql::StreamColumn>& columns,
                                     text::Spelling stated) {
  if (stated.decimal_mark == text::DecimalMark::kUnknown && !line.ends_with(kSemicolonRowMark))
    stated.decimal_mark = text::DecimalMark::kAssumedPoint;
  std::vector<text::JsonMember> members;
  TUSK_TRY(text::ParseJsonValue(line, &members).status());
  std::string row = "{", content, respelled;
  for (const auto& [key, field] : members) {
    row.append(row.size() > 1 ? "," : "").append(key.text).append(":");
    TUSK_ASSIGN(const std::string_view name, text::JsonContent(key, &content));
    const Kind kind = KindOfColumn(columns, name);
    if (kind == Kind::kText || field.kind != text::JsonKind::kString) {
      row += field.text;
      continue;
    }
    TUSK_ASSIGN(std::string_view value, text::JsonContent(field, &content));
    value = text::TrimSpaces(value);
    if (kind == Kind::kNumber) {
      TUSK_ASSIGN(value, text::RespellNumber(value, stated.decimal_mark, kFlowAdvice, &respelled));
    } else if (kind == Kind::kDay) {
      TUSK_ASSIGN(value, text::RespellDate(value, stated.date_order, kFlowAdvice, &respelled));
    }
    value.empty() ? void(row += "null") : AppendQuotedJson(value, &row);
  }
  return row + "}";
}

}  // namespace tusk::collect
