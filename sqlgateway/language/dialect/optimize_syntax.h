// Delta Lake's OPTIMIZE, which PostgreSQL's grammar lacks. A text that the grammar has refused is respelled, and parsed again:
//
//   OPTIMIZE t WHERE day > 5 ZORDER BY (a, b)      VACUUM ("tusk.optimize" 'day > 5', "tusk.zorder") t (a, b)
//
// It thus becomes a Maintain, whose options have the condition and the columns.
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/language/dialect/edited_text.h"
#include "sqlgateway/language/dialect/statements.h"

namespace tusk::sql::dialect {

struct Optimize {
  Name table{};
  // It is in PostgreSQL's dialect, or empty.
  std::string where{};
  std::vector<std::string> zorder_columns{};
};
// Returns nothing for VACUUM and ANALYZE.
std::optional<Optimize> OptimizeOf(const Maintain& maintain);

// Adds the edits for each OPTIMIZE in the text. They replace earlier edits within these statements.
void RespellOptimize(std::string_view text, std::vector<TextEdit>* edits);
bool IsOptimize(const PgQuery__VacuumStmt& statement);
TranslatedStatement OptimizeStatement(const PgQuery__VacuumStmt& statement, TranslationContext* context);

}  // namespace tusk::sql::dialect
