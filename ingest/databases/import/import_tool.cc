#include "ingest/databases/import/import_tool.h"

#include <chrono>
#include <iostream>
#include <thread>

#include "common/base/try.h"
#include "common/text/sql_quoting.h"
#include "ingest/databases/import/incremental.h"
#include "ingest/databases/sqoop/tool.h"

namespace tusk::databases {
namespace {

// Hadoop also gives a task four attempts.
constexpr int kMaxImportAttempts = 4;
constexpr std::chrono::seconds kReconnectPatience(60), kReconnectInterval(1);

Result<std::vector<TableName>> AllTables(const ImportOptions& options, const Address& address) {
  TUSK_ASSIGN(const auto connection, Connect(address));
  TUSK_ASSIGN(auto tables, connection->ListTables(options.schema, false));
  for (const std::string& name : options.excluded_tables) {
    if (std::erase_if(tables, [&](const TableName& table) { return table.name == name; }) == 0)
      return NotFound("--exclude-tables names " + text::QuoteSqlName(name) + ", which the database does not have");
  }
  if (tables.empty()) return NotFound("there are no tables to import; check the database's name and --schema");
  return tables;
}

// One attempt. Unless it is committed, its end removes all that it has written.
class Import {
 public:
  Import(const ImportOptions& options, const Address& address, const config::Config& config,
         const std::optional<Position>& of_job)
      : options_(options), address_(address), config_(config), of_job_(of_job) {}

  // A table without a name stands for --query. Returns the lines that report the result.
  Result<std::string> Write(const std::vector<TableName>& tables) {
    TUSK_ASSIGN(target_, options_.is_into_table ? OpenTableTarget(options_, config_) : OpenDirectoryTarget(options_, config_));
    if (options_.increment != Increment::kNone) {
      TUSK_ASSIGN(horizon_, FindHorizon(options_, address_));
    }
    SnapshotRequest request{.readers = options_.connections, .query = QueryAsTable(options_)};
    if (request.query.empty()) request.tables = tables;
    TUSK_ASSIGN(readers_, Readers::Open(address_, request));
    std::string report;
    for (const TableName& table : tables) {
      TUSK_ASSIGN(Source source, Source::Open(options_, table, *readers_));
      TUSK_ASSIGN(const std::string name, target_->Begin(source));
      const auto lines = WriteSource(source, name);
      TUSK_TRY(lines.status().WithContext(name));
      report += *lines;
    }
    return report;
  }

  bool has_connected() const { return readers_ != nullptr; }
  const std::optional<Position>& position() const { return position_; }
  Status Commit(const std::optional<dfs::CommitMarkers>& markers) { return target_->Commit(markers); }

 private:
  Result<std::string> WriteSource(Source& source, const std::string& name) {
    std::string report;
    if (options_.increment != Increment::kNone) {
      TUSK_ASSIGN(const TargetProgress progress, target_->Progress(source));
      TUSK_ASSIGN(const Position next, ChooseNewRows(options_, address_, horizon_, progress, of_job_, source));
      if (!next.value.empty()) report = "the next run continues at --last-value " + next.value + "\n";
      position_ = next;
    }
    TUSK_ASSIGN(const uint64_t rows, target_->Write(source, position_));
    if (const uint64_t count = readers_->TakeZeroDates(); count > 0)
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
  const config::Config& config_;
  const std::optional<Position>& of_job_;
  std::optional<Position> position_;
  std::unique_ptr<Target> target_;
  Horizon horizon_;
  std::unique_ptr<Readers> readers_;
};

// An attempt that loses its snapshot or its target is followed by one on a new snapshot, which keeps nothing of it. A first
// connection that fails is not tried again, because its address or password is probably wrong.
Result<std::string> WriteWithRetries(const ImportOptions& options, const Address& address, const config::Config& config,
                                     const std::vector<TableName>& tables, const std::optional<Position>& of_job,
                                     std::unique_ptr<Import>& current) {
  std::chrono::steady_clock::time_point deadline;
  for (int attempt = 1;; std::this_thread::sleep_for(kReconnectInterval)) {
    current = std::make_unique<Import>(options, address, config, of_job);
    auto report = current->Write(tables);
    if (report.status().code() != Code::kUnavailable) return report;
    if (current->has_connected()) {
      if (attempt++ == kMaxImportAttempts) return report.status().WithContext("all four attempts lost a connection");
      std::cerr << "starting again on a new snapshot, attempt " << attempt << " of " << kMaxImportAttempts << ": "
                << report.status().message() << '\n';
      deadline = std::chrono::steady_clock::now() + kReconnectPatience;
    } else if (attempt == 1 || std::chrono::steady_clock::now() > deadline) {
      return report;
    }
    current.reset();
  }
}

Result<cli::ExitCode> RunImportTool(const std::vector<std::string>& words, const config::Config& config, bool is_all_tables,
                                    std::optional<Position>& of_job) {
  TUSK_ASSIGN(const Flags flags, ParseImportFlags(words, is_all_tables));
  TUSK_ASSIGN(const ImportOptions options, MakeImportOptions(flags, is_all_tables));
  TUSK_ASSIGN(Address address, DatabaseAddress(flags, config));
  // Imports only read, so they know each other by this name and do not wait for each other.
  if (const auto name = address.options.find("application_name"); name != address.options.end() && name->second == "tusk sqoop")
    name->second += " import";
  for (const std::string& note : options.notes) std::cerr << note << '\n';
  const auto markers = dfs::CommitMarkers::FromEnvironment();
  if (markers) {
    TUSK_ASSIGN(const auto files, ConnectToFiles(config));
    TUSK_ASSIGN(const auto effects, markers->List(*files));
    if (effects.contains(kImportEffect)) {
      std::cout << "an earlier attempt of this step has imported the rows\n";
      return cli::kExitOk;
    }
  }
  std::vector<TableName> tables{{options.schema, options.table}};
  if (is_all_tables) {
    TUSK_ASSIGN(tables, AllTables(options, address));
  }
  std::unique_ptr<Import> current;
  const auto report = WriteWithRetries(options, address, config, tables, of_job, current);
  if (report.status().code() == Code::kFailedPrecondition && !current->has_connected() && options.schema.empty() &&
      options.table.find('.') != std::string::npos)
    std::cerr << "note: --table is a single name; give its schema with --schema\n";
  TUSK_TRY(report.status().WithContext("nothing was imported"));
  const bool can_repeat = options.replaces || options.increment != Increment::kNone;
  TUSK_TRY(current->Commit(markers).WithContext(
      can_repeat ? "the commit was not confirmed; run the same command again"
                 : "the commit was not confirmed; count the rows before you run the command again"));
  if (current->position()) of_job = current->position();
  std::cout << *report;
  return cli::kExitOk;
}

}  // namespace

Result<cli::ExitCode> RunImport(const std::vector<std::string>& words, const config::Config& config) {
  std::optional<Position> none;
  return RunImportTool(words, config, false, none);
}

Result<cli::ExitCode> RunImportOfJob(const std::vector<std::string>& words, const config::Config& config,
                                     std::optional<Position>& position) {
  return RunImportTool(words, config, false, position);
}

Result<cli::ExitCode> RunImportAllTables(const std::vector<std::string>& words, const config::Config& config) {
  std::optional<Position> none;
  return RunImportTool(words, config, true, none);
}

cli::CommandTree DescribeImportTool() { return DescribeImportFlags(false); }
cli::CommandTree DescribeImportAllTablesTool() { return DescribeImportFlags(true); }

Status CheckImportWords(const std::vector<std::string>& words, bool is_all_tables) {
  TUSK_ASSIGN(const Flags flags, ParseImportFlags(words, is_all_tables));
  TUSK_TRY(MakeImportOptions(flags, is_all_tables));
  return ParseAddress(flags.Get("connect")).status().WithContext("--connect");
}

}  // namespace tusk::databases
