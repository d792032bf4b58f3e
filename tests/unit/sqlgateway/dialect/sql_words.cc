// Statements on standard input, one a line; on standard output, each ended by a zero byte, what DuckDB is given, or "error CODE message". With --sql: what DuckDB runs at its
// start, functions alone, as compare.py has no catalogue.
#include <iostream>
#include <string>
#include <string_view>

#include "sqlgateway/dialect/parse.h"
#include "sqlgateway/dialect/system_names.h"

int main(int argc, char** argv) {
  using namespace tusk::sql;
  if (argc > 1 && std::string(argv[1]) == "--sql") {
    // The functions use one macro of the catalogue.
    const std::string_view catalog = dialect::CatalogSql();
    const size_t begin = catalog.find("CREATE MACRO pgc.quote_ident");
    if (begin != std::string_view::npos) std::cout << catalog.substr(begin, catalog.find(";\n", begin) + 2 - begin);
    std::cout << dialect::FunctionsSql();
    return 0;
  }
  constexpr std::string_view kEnd("\0", 1);  // a statement may have several lines
  for (std::string line; std::getline(std::cin, line);) {
    const auto parsed = dialect::Parse(line, {});
    if (!parsed.ok()) {
      const SqlError error = FromStatus(parsed.status());
      std::cout << "error " << error.code << " " << error.message << kEnd;
      continue;
    }
    const auto& statements = parsed.value();
    const auto* query = statements.size() == 1 ? std::get_if<dialect::Query>(&statements[0].body) : nullptr;
    std::cout << (query != nullptr ? query->sql : "error 0A000 not one query") << kEnd;
  }
  return 0;
}
