#include "ingest/databases/export/query_tools.h"

#include <iostream>

#include "common/base/try.h"
#include "ingest/databases/export/query_flags.h"
#include "ingest/databases/export/text_table.h"

namespace tusk::databases {
namespace {

Result<std::unique_ptr<Connection>> ConnectByFlags(const Flags& flags, const config::Config& config) {
  TUSK_ASSIGN(const Address address, DatabaseAddress(flags, config));
  return Connect(address);
}

// Scripts cut Sqoop's table at its bars and lines, so this has the same shape.
void PrintResult(const QueryResult& result) {
  std::vector<std::vector<std::string>> table{result.names};
  for (const auto& row : result.rows) {
    auto& values = table.emplace_back();
    for (const auto& value : row) values.push_back(value.value_or("(null)"));
  }
  const auto lines = AlignColumns(table, " | ");
  const std::string rule = std::string(lines[0].size() + 1, '-') + "\n";
  for (size_t i = 0; i < lines.size(); ++i) std::cout << (i == 0 ? rule : "") << "| " << lines[i] << '\n' << (i == 0 ? rule : "");
  std::cout << rule;
}

}  // namespace

Result<cli::ExitCode> RunEval(const std::vector<std::string>& words, const config::Config& config) {
  TUSK_ASSIGN(const Flags flags, ParseQueryFlags("eval", words));
  TUSK_ASSIGN(const auto connection, ConnectByFlags(flags, config));
  TUSK_ASSIGN(const QueryResult result, connection->Query(flags.Get("query")));
  if (result.names.empty()) {
    std::cout << result.affected_rows << " row(s) updated.\n";
  } else {
    PrintResult(result);
  }
  return cli::kExitOk;
}

Result<cli::ExitCode> RunListTables(const std::vector<std::string>& words, const config::Config& config) {
  TUSK_ASSIGN(const Flags flags, ParseQueryFlags("list-tables", words));
  TUSK_ASSIGN(const auto connection, ConnectByFlags(flags, config));
  TUSK_ASSIGN(const auto tables, connection->ListTables(flags.Get("schema"), false));
  for (const TableName& table : tables) std::cout << table.name << '\n';
  return cli::kExitOk;
}

Result<cli::ExitCode> RunListDatabases(const std::vector<std::string>& words, const config::Config& config) {
  TUSK_ASSIGN(const Flags flags, ParseQueryFlags("list-databases", words));
  TUSK_ASSIGN(const auto connection, ConnectByFlags(flags, config));
  TUSK_ASSIGN(const auto databases, connection->ListDatabases());
  for (const std::string& database : databases) std::cout << database << '\n';
  return cli::kExitOk;
}

cli::CommandTree DescribeEvalTool() { return DescribeFlags({kConnectionFlags, kEvalFlags}); }
cli::CommandTree DescribeListTool() { return DescribeFlags({kConnectionFlags}); }

}  // namespace tusk::databases
