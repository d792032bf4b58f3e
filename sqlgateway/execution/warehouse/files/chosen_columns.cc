#include "sqlgateway/execution/warehouse/files/chosen_columns.h"

#include <algorithm>

#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {

Result<std::string> ReplaceInferredColumns(const std::vector<catalog::DefinedColumn>& chosen,
                                           std::vector<catalog::DefinedColumn>* columns) {
  if (chosen.empty()) return std::string("true");
  std::vector<std::string> inferred;
  for (size_t number = 1; number <= columns->size(); ++number) inferred.push_back(std::to_string(number));
  for (const catalog::DefinedColumn& column : chosen) {
    const auto namesake =
        std::ranges::find_if(*columns, [&column](const auto& one) { return text::EqualsIgnoreCase(one.name, column.name); });
    if (namesake == columns->end()) return Refuse(sqlstate::kUndefinedColumn, "the files have no column \"" + column.name + "\"");
    *namesake = column;
    std::erase(inferred, std::to_string(namesake - columns->begin() + 1));
  }
  return inferred.empty() ? "false" : text::Join(inferred, ",");
}

}  // namespace tusk::sql::warehouse
