#include "sqlgateway/execution/engine/formats/file_values.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"

namespace tusk::sql::engine {

namespace {

constexpr std::string_view kFileDateRemedy = "declare the column as text, and convert it with to_date or to_timestamp";
constexpr text::SpellingAdvice kFileDateAdvice{kFileDateRemedy, kFileDateRemedy, kFileDateRemedy};

}  // namespace

bool HoldsDates(const types::Type& type) {
  return ValueKindOf(types::Type{type.oid}) == text::ValueKind::kDate ||
         std::ranges::any_of(type.fields, [](const types::Field& field) { return HoldsDates(field.type); });
}

Result<std::string_view> RespellNestedDates(std::string_view value, text::DateOrder order, std::string* buffer) {
  const bool has_structs = value.find('(') != std::string_view::npos;
  std::string respelled, date;
  for (std::string_view rest = value; !rest.empty();) {
    const size_t end = std::min(rest.find_first_of("{}(),\"\\"), rest.size());
    const std::string_view part = rest.substr(0, end), trimmed = text::Trim(part);
    TUSK_ASSIGN(const std::string_view read,
                text::RespellDate(trimmed, has_structs ? text::DateOrder::kUnknown : order, kFileDateAdvice, &date));
    respelled.append(read == trimmed ? part : read).append(rest.substr(end, 1));
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  if (has_structs) return value;
  *buffer = std::move(respelled);
  return std::string_view(*buffer);
}

Result<std::string_view> RespellFileDate(std::string_view value, std::string* buffer) {
  if (value.find_first_of("{(") != std::string_view::npos) return RespellNestedDates(value, text::DateOrder::kUnknown, buffer);
  return text::RespellDate(text::Trim(value), text::DateOrder::kUnknown, kFileDateAdvice, buffer);
}

void AddFileFunctions(duckdb::DatabaseInstance& database) {
  ScalarFunctions functions(database);
  const duckdb::LogicalType varchar = duckdb::LogicalType::VARCHAR;
  functions.AddStrict("tusk_file_date", {varchar}, varchar, [](std::string_view value) -> Result<std::string> {
    std::string buffer;
    TUSK_ASSIGN(const std::string_view respelled, RespellFileDate(value, &buffer));
    return std::string(respelled);
  });
  functions.AddStrict("tusk_unreadable", {varchar, varchar, varchar}, varchar,
                      [](std::string_view code, std::string_view message, std::string_view hint) -> Result<std::string> {
                        if (code.size() != 5) return Refuse(sqlstate::kInvalidParameter, "a SQLSTATE has five characters");
                        return Refuse(code, std::string(message), std::string(hint));
                      });
}

}  // namespace tusk::sql::engine
