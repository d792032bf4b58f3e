#include "sqlgateway/execution/engine/formats/file_values.h"

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/value_format.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"

namespace tusk::sql::engine {

Result<std::string_view> RespellFileDate(std::string_view value, std::string* buffer) {
  constexpr std::string_view kAdvice = "declare the column as text, and convert it with to_date or to_timestamp";
  return text::RespellDate(text::Trim(value), text::DateOrder::kUnknown, {kAdvice, kAdvice, kAdvice}, buffer);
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
