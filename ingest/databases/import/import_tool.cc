#include "ingest/databases/import/import_tool.h"

#include <iostream>

#include "common/base/try.h"
#include "ingest/databases/drivers/snapshot.h"
#include "ingest/databases/import/incremental.h"

namespace tusk::databases {
namespace {

Result<std::vector<TableName>> AllTables(const ImportOptions& options, const Address& address) {
  TUSK_ASSIGN(const auto connection, Connect(address));
  TUSK_ASSIGN(auto tables, connection->ListTables(options.schema, false));
  for (const std::string& name : options.excluded_tables) {
    if (std::erase_if(tables, [&](const TableName& table) { return table.name == name; }) == 0)
      return NotFound("--exclude-tables names " + QuoteName(name) + ", which the database does not have");
  }
  if (tables.empty()) return NotFound("there are no tables to import; check the database's name and --schema");
  return tables;
}

uint64_t ZeroDates(const Snapshot& snapshot) {
  uint64_t count = 0;
  for (const auto& reader : snapshot.readers) count += reader->zero_dates();
  return count;
}

class Import {
 public:
  Import(const ImportOptions& options, const Address& address, Target& target)
      : options_(options), address_(address), target_(target) {}

  // A table without a name stands for --query. Returns the lines that report the result.
  Result<std::string> Write(const std::vector<TableName>& tables) {
    if (options_.increment != Increment::kNone) {
      TUSK_ASSIGN(horizon_, FindHorizon(options_, address_));
    }
    SnapshotRequest request{.readers = options_.connections, .query = QueryAsTable(options_)};
    if (request.query.empty()) request.tables = tables;
    TUSK_ASSIGN(snapshot_, OpenSnapshot(address_, request));
    for (const std::string& note : snapshot_.notes) std::cerr << note << '\n';
    std::string report;
    for (const TableName& table : tables) {
      TUSK_ASSIGN(Source source, Source::Open(options_, table, snapshot_.readers));
      TUSK_ASSIGN(const std::string name, target_.Begin(source));
      const auto lines = WriteSource(source, name);
      TUSK_TRY(lines.status().WithContext(name));
      report += *lines;
    }
    return report;
  }

 private:
  Result<std::string> WriteSource(Source& source, const std::string& name) {
    std::optional<Position> position;
    std::string report;
    if (options_.increment != Increment::kNone) {
      TUSK_ASSIGN(const TargetProgress progress, target_.Progress(source));
      TUSK_ASSIGN(const Position next, ChooseNewRows(options_, address_, horizon_, progress, source));
      if (!next.value.empty()) report = "the next run continues at --last-value " + next.value + "\n";
      position = next;
    }
    const uint64_t zero_dates = ZeroDates(snapshot_);
    TUSK_ASSIGN(const uint64_t rows, target_.Write(source, position));
    if (const uint64_t count = ZeroDates(snapshot_) - zero_dates; count > 0)
      report += "dates with a zero month or day, which became NULL: " + std::to_string(count) + "\n";
    if (options_.validates) {
      TUSK_ASSIGN(const uint64_t counted, source.Count());
      if (counted != rows)
        return FailedPrecondition("--validate counts " + std::to_string(counted) + " rows, but " + std::to_string(rows) +
                                  " were read");
    }
    return report + "rows imported into " + name + ": " + std::to_string(rows) + "\n";
  }

  const ImportOptions& options_;
  const Address& address_;
  Target& target_;
  Horizon horizon_;
  Snapshot snapshot_;
};

Result<cli::ExitCode> RunImportTool(const std::vector<std::string>& words, const config::Config& config, bool is_all_tables) {
  TUSK_ASSIGN(const Flags flags, ParseImportFlags(words, is_all_tables));
  TUSK_ASSIGN(const ImportOptions options, MakeImportOptions(flags, is_all_tables));
  TUSK_ASSIGN(Address address, DatabaseAddress(flags, config));
  // Imports only read, so they know each other by this name and do not wait for each other.
  if (const auto name = address.options.find("application_name"); name != address.options.end() && name->second == "tusk sqoop")
    name->second += " import";
  for (const std::string& note : options.notes) std::cerr << note << '\n';
  std::vector<TableName> tables{{options.schema, options.table}};
  if (is_all_tables) {
    TUSK_ASSIGN(tables, AllTables(options, address));
  }
  TUSK_ASSIGN(const auto target, options.is_into_table ? OpenTableTarget(options, config) : OpenDirectoryTarget(options, config));
  const auto report = Import(options, address, *target).Write(tables);
  TUSK_TRY(report.status().WithContext("nothing was imported"));
  const bool can_repeat = options.replaces || options.increment != Increment::kNone;
  TUSK_TRY(target->Commit().WithContext(can_repeat
                                            ? "the commit was not confirmed; run the same command again"
                                            : "the commit was not confirmed; count the rows before you run the command again"));
  std::cout << *report;
  return cli::kExitOk;
}

}  // namespace

Result<cli::ExitCode> RunImport(const std::vector<std::string>& words, const config::Config& config) {
  return RunImportTool(words, config, false);
}

Result<cli::ExitCode> RunImportAllTables(const std::vector<std::string>& words, const config::Config& config) {
  return RunImportTool(words, config, true);
}

std::string ImportHelp() { return ImportFlagHelp(false); }
std::string ImportAllTablesHelp() { return ImportFlagHelp(true); }

Status CheckImportWords(const std::vector<std::string>& words, bool is_all_tables) {
  TUSK_ASSIGN(const Flags flags, ParseImportFlags(words, is_all_tables));
  TUSK_TRY(MakeImportOptions(flags, is_all_tables));
  return ParseAddress(flags.Get("connect")).status().WithContext("--connect");
}

}  // namespace tusk::databases
