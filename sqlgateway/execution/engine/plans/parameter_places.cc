#include "sqlgateway/execution/engine/plans/parameter_places.h"

#include <cctype>

namespace tusk::sql::engine {

size_t FindParameter(const std::string& sql, size_t number, size_t at) {
  const std::string word = "$" + std::to_string(number);
  char quote = 0;
  for (; at < sql.size(); ++at) {
    if (quote != 0) {
      if (sql[at] == quote) quote = 0;
    } else if (sql[at] == '\'' || sql[at] == '"') {
      quote = sql[at];
    } else if (sql[at] == '$' && sql.compare(at, word.size(), word) == 0 &&
               (at + word.size() == sql.size() || std::isdigit(static_cast<unsigned char>(sql[at + word.size()])) == 0)) {
      return at;
    }
  }
  return sql.npos;
}

void ReplaceParameter(size_t number, const std::string& by, std::string* sql) {
  const size_t size = 1 + std::to_string(number).size();
  for (size_t at = FindParameter(*sql, number); at != sql->npos; at = FindParameter(*sql, number, at + by.size()))
    sql->replace(at, size, by);
}

}  // namespace tusk::sql::engine
