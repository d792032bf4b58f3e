#include "ingest/databases/export/query_tools.h"

#include <iostream>

#include "common/base/try.h"
#include "ingest/databases/export/text_table.h"

namespace tusk::databases {
namespace {

constexpr Flag kEvalFlags[] = {{"query", "SQL", "Or -e: the statement, which is committed at once"}};

Result<Flags> ParseEvalFlags(const std::vector<std::string>& words) {
  TUSK_ASSIGN(Flags flags, ParseFlags(words, {kConnectionFlags, kEvalFlags}));
  if (flags.Get("query").empty()) return InvalidArgument("eval needs --query");
  if (flags.Has("schema")) return InvalidArgument("eval takes no --schema; write the schema into the statement");
  return flags;
}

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
  TUSK_ASSIGN(const Flags flags, ParseEvalFlags(words));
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
  TUSK_ASSIGN(const Flags flags, ParseFlags(words, {kConnectionFlags}));
  TUSK_ASSIGN(const auto connection, ConnectByFlags(flags, config));
  TUSK_ASSIGN(const auto tables, connection->ListTables(flags.Get("schema"), false));
  for (const TableName& table : tables) std::cout << table.name << '\n';
  return cli::kExitOk;
}

Result<cli::ExitCode> RunListDatabases(const std::vector<std::string>& words, const config::Config& config) {
  TUSK_ASSIGN(const Flags flags, ParseFlags(words, {kConnectionFlags}));
  if (flags.Has("schema")) return InvalidArgument("list-databases takes no --schema");
  TUSK_ASSIGN(const auto connection, ConnectByFlags(flags, config));
  TUSK_ASSIGN(const auto databases, connection->ListDatabases());
  for (const std::string& database : databases) std::cout << database << '\n';
  return cli::kExitOk;
}

std::string EvalHelp() { return FlagHelp({kConnectionFlags, kEvalFlags}); }
std::string ListHelp() { return FlagHelp({kConnectionFlags}); }

}  // namespace tusk::databases
