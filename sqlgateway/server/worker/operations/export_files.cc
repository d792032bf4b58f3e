// COPY to a file or a directory of the DFS.
//
// Durability: the rows are written under a hidden name beside the destination, and are moved there in one step. Readers see all
// of them or none.
#include <algorithm>
#include <cstdio>
#include <set>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "dfs/client/directory_attributes.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/jobs/batch_plan.h"
#include "sqlgateway/execution/warehouse/files/file_tables.h"
#include "sqlgateway/language/dialect/result_columns.h"
#include "sqlgateway/server/worker/operations/copy_files.h"
#include "sqlgateway/server/worker/run_query.h"
#include "sqlgateway/server/worker/session_umask.h"
#include "sqlgateway/storage/files/export_options.h"

namespace tusk::sql::worker {
namespace {

constexpr std::string_view kExportScheme = "dfs://";
// The NameNode renames so many paths in one step.
constexpr size_t kMaxExportRenames = 1000;
// The engine writes with the gateway's umask, so its files are kept from others until they have the session's. A default ACL
// takes the place of any umask.
constexpr dfs::NewMode kExportScratchMode{0700, 0777};

Sql SqlStringList(const std::vector<std::string>& items) {
  std::string list;
  for (const std::string& item : items) list += list.empty() ? SqlString(item).sql() : FormatSql(", {}", SqlString(item));
  return RawSql(list);
}

std::string OutputSql(const std::string& value, const types::Type& type) {
  return FormatSql("tusk_output({}, {})", RawSql(value), SqlString(types::TypeText(type)));
}

// Converts a value that Parquet could not hold, or that only this engine could read.
std::string ParquetExportSql(const std::string& value, const types::Type& type, const std::string& engine_type) {
  if (type.is_array()) {
    types::Type element = type;
    --element.dimensions;
    const std::string name = "e" + std::to_string(type.dimensions);
    const std::string converted = ParquetExportSql(name, element, engine_type.substr(0, engine_type.rfind('[')));
    return converted == name ? value : "list_transform(" + value + ", lambda " + name + ": " + converted + ")";
  }
  if (engine_type == "TUSK_NUMERIC") return "tusk_store_numeric(" + value + ")";
  if (engine_type == "JSONB") return "CAST(" + value + " AS JSON)";
  if (type.oid == types::oid::kTimeTz) return "CAST(" + value + " AS VARCHAR)";
  if (type.oid != types::oid::kInterval) return value;
  const SqlError error{std::string(sqlstate::kInvalidParameter),
                       "a Parquet interval cannot be negative, or have microseconds or 1193 hours", "",
                       "Cast the interval to text."};
  const auto part = [&value](const char* field) { return std::string("system.main.date_part('") + field + "', " + value + ")"; };
  return FormatSql("CASE WHEN {} % 1000 <> 0 OR {} >= 1193 OR contains(CAST({} AS VARCHAR), '-') THEN error({}) ELSE {} END",
                   RawSql(part("microseconds")), RawSql(part("hours")), RawSql(value), SqlString(EncodeSqlError(error)),
                   RawSql(value));
}

// The query, and the options of the engine's COPY that describe one file.
struct ExportPlan {
  std::string select, options;
};

Status CheckExportedNames(const files::ExportOptions& options, const std::vector<engine::Column>& columns) {
  std::vector<std::string> named = options.partition_by;
  std::ranges::remove_copy(options.force_quote, std::back_inserter(named), "*");
  for (const std::string& name : named) {
    if (std::ranges::count(columns, name, &engine::Column::name) != 1)
      return Refuse(sqlstate::kUndefinedColumn, "the rows of COPY do not have exactly one column \"" + name + "\"");
  }
  if (std::set(options.partition_by.begin(), options.partition_by.end()).size() < columns.size()) return OkStatus();
  return Refuse(sqlstate::kInvalidParameter, "COPY needs a column that is not in PARTITION_BY");
}

Result<ExportPlan> PlanExport(Work& work, const std::string& query, const dialect::Copy& copy,
                              const files::ExportOptions& options) {
  TUSK_ASSIGN(const engine::Description described, work.engine.Describe(query));
  TUSK_TRY(CheckExportedNames(options, described.columns));
  std::string list, aliases;
  std::vector<std::string> type_texts;
  for (size_t i = 0; i < described.columns.size(); ++i) {
    const engine::Column& column = described.columns[i];
    const types::Type type = types::FromEngineType(column.engine_type);
    std::string value = "c" + std::to_string(i);
    aliases += (i == 0 ? "" : ", ") + value;
    if (std::ranges::count(options.partition_by, column.name) == 0) {
      // The engine's type does not tell, for example, how far a char(n) is padded.
      const types::Type& declared = copy.query_columns ? copy.query_columns->columns.at(i).type : type;
      type_texts.push_back(types::TypeText(declared));
      // Readers of Avro expect the decimals that a column of numeric[] stores.
      if (options.format == files::FileFormat::kAvro && declared.oid == types::oid::kNumeric && declared.modifier < 0 &&
          type.is_array())
        value = FormatSql("tusk_store_numeric({})", RawSql(value));
      if (options.format == files::FileFormat::kParquet) value = ParquetExportSql(value, type, column.engine_type);
    } else if (engine::ValueKindOf(type) != text::ValueKind::kDate && !type.Is(types::oid::kBool)) {
      value = OutputSql(value, type);
    }
    list += (i == 0 ? "" : ", ") + FormatSql("{} AS {}", RawSql(value), SqlName(column.name));
  }
  ExportPlan plan{"SELECT " + list + " FROM (" + query + ") AS exported(" + aliases + ")", ""};
  if (files::IsEngineFormat(options.format)) {
    plan.options = "FORMAT " + std::string(files::NameOf(options.format));
    if (!options.compression.empty())
      plan.options +=
          FormatSql(", COMPRESSION {}", SqlString(options.compression == "none" ? "uncompressed" : options.compression));
    return plan;
  }
  // The path may have decided the format and the compression.
  std::vector<std::string> words = {"format", std::string(files::NameOf(options.format)), "compression", options.compression};
  for (const auto& [name, value] : copy.options) words.insert(words.end(), {name, value});
  plan.options =
      FormatSql("FORMAT tusk_text, TUSK_OPTIONS ({}), TUSK_TYPES ({})", SqlStringList(words), SqlStringList(type_texts));
  return plan;
}

class FileExport {
 public:
  FileExport(Work& work, std::string path)
      : work_(work),
        fs_(work.catalog.files()),
        path_(std::move(path)),
        scratch_(path_.substr(0, path_.rfind('/') + 1) + ".export-" + std::to_string(SecureRandom64())) {}
  FileExport(const FileExport&) = delete;
  // The name is this statement's own, and a leftover is hidden from readers.
  ~FileExport() { static_cast<void>(fs_.Delete(scratch_, true, dfs::Trash::kSkip)); }

  Result<uint64_t> WriteFile(const ExportPlan& plan) {
    TUSK_TRY(MakeScratch());
    const std::string rows = scratch_ + "/rows";
    const std::string to = FormatSql(" TO {} ({})", SqlString(std::string(kExportScheme) + rows), RawSql(plan.options));
    TUSK_ASSIGN(const auto report, warehouse::ReadAllRows(work_, "COPY (" + plan.select + ")" + to));
    TUSK_ASSIGN(const std::string ready, ApplyUmask(rows));
    TUSK_TRY(fs_.Rename(ready, path_, dfs::Existing::kReplace));
    return std::strtoull(report.at(0).at(0).value_or("0").c_str(), nullptr, 10);
  }

  Result<uint64_t> WriteDirectory(const ExportPlan& plan, const files::ExportOptions& options) {
    TUSK_TRY(CheckIsEmpty());
    const std::string attempts = scratch_ + "/attempts", result = scratch_ + "/result";
    TUSK_ASSIGN(const bool exists, fs_.Exists(path_));
    TUSK_TRY(MakeScratch());
    if (exists) TUSK_TRY(dfs::CopyDirectoryAttributes(fs_, path_, scratch_));
    TUSK_TRY(fs_.Mkdirs(attempts, false, kExportScratchMode));
    TUSK_TRY(fs_.Mkdirs(result, false, kExportScratchMode));
    TUSK_ASSIGN(const Running running, RunQuery(work_, plan.select, DestinationOfTasks(plan, options, attempts)));
    // Failed and speculative attempts leave files too, so only those that the result names are published.
    uint64_t rows = 0;
    size_t parts = 0;
    while (true) {
      TUSK_ASSIGN(const size_t count, running.rows->Next());
      if (count == 0) break;
      for (size_t row = 0; row < count; ++row) {
        const std::string file = running.rows->Text(row, 0).value_or("").substr(kExportScheme.size());
        const uint64_t file_rows = std::strtoull(running.rows->Text(row, 1).value_or("0").c_str(), nullptr, 10);
        if (file_rows == 0 && parts > 0) continue;
        rows += file_rows;
        const std::string directory = result + file.substr(attempts.size(), file.rfind('/') - attempts.size());
        if (directory != result) TUSK_TRY(fs_.Mkdirs(directory));
        char name[32];
        std::snprintf(name, sizeof name, "/part-%05zu.", parts++);
        TUSK_TRY(fs_.Rename(file, directory + name + files::ExtensionOf(options), dfs::Existing::kRefuse));
      }
    }
    TUSK_TRY(dfs::WriteWholeFile(fs_, result + "/_SUCCESS", "", {}));
    TUSK_ASSIGN(const std::string ready, ApplyUmask(result));
    const Status published = exists ? FillDirectory(ready) : fs_.Rename(ready, path_, dfs::Existing::kReplace);
    if (published.code() == Code::kNotEmpty || published.code() == Code::kAlreadyExists) return NotEmpty();
    TUSK_TRY(published);
    return rows;
  }

 private:
  Status MakeScratch() {
    TUSK_TRY(MakeDirectoryOfUser(work_, std::string(dfs::PathParent(scratch_))));
    return fs_.Mkdirs(scratch_, false, kExportScratchMode);
  }

  // Gives everything at `staged` the modes that the session's user would have given it, and returns its new path.
  Result<std::string> ApplyUmask(const std::string& staged) {
    TUSK_ASSIGN(const std::optional<uint16_t> umask, UmaskOfSession(work_.state));
    std::string ready = scratch_ + "/ready";
    TUSK_TRY(fs_.RenameAll({{.from = staged, .to = ready, .inherits = true, .umask = umask}}));
    return ready;
  }

  static std::string DestinationOfTasks(const ExportPlan& plan, const files::ExportOptions& options,
                                        const std::string& directory) {
    std::string url = std::string(kExportScheme) + directory,
                more = ", OVERWRITE_OR_IGNORE true, FILENAME_PATTERN '{attempt}-{uuid}'";
    if (!options.partition_by.empty()) {
      more += FormatSql(", PARTITION_BY ({})", SqlNameList(options.partition_by));
    } else if (text::ToUpper(plan.select).find("ORDER BY") == std::string::npos) {
      more += ", PER_THREAD_OUTPUT true";
    } else {
      // The threads of a task keep the order of the rows only if they share a file.
      url += "/{attempt}";
      more.clear();
    }
    return FormatSql(" TO {} ({}{}, RETURN_STATS true)", SqlString(url), RawSql(plan.options), RawSql(more));
  }

  // The existing directory stays, with its owner and quota, unless one step cannot move all entries into it.
  Status FillDirectory(const std::string& result) {
    TUSK_ASSIGN(const std::vector<dfs::FileStatus> entries, fs_.List(result));
    if (entries.size() > kMaxExportRenames) {
      TUSK_TRY(dfs::CopyDirectoryAttributes(fs_, path_, result));
      return fs_.Rename(result, path_, dfs::Existing::kReplace);
    }
    TUSK_TRY(CheckIsEmpty());
    // Of two statements that fill the directory at once, only one can give _SUCCESS its name.
    std::vector<dfs::RenameStep> steps;
    steps.reserve(entries.size());
    for (const dfs::FileStatus& entry : entries)
      steps.push_back({entry.path, dfs::JoinDfsPath(path_, dfs::PathName(entry.path))});
    return fs_.RenameAll(steps);
  }

  Status NotEmpty() const {
    return Refuse("58P02", "cannot copy to " + path_ + ", which exists and is not an empty directory",
                  "Remove it, or choose a new name.");
  }

  Status CheckIsEmpty() const {
    const auto page = fs_.ListFrom(path_, "", 1);
    if (!page.ok()) return page.status().code() == Code::kNotFound ? OkStatus() : page.status();
    return page->entries.empty() ? OkStatus() : NotEmpty();
  }

  Work& work_;
  dfs::FileSystem& fs_;
  const std::string path_, scratch_;
};

}  // namespace

Result<Outcome> CopyToFiles(Work& work, const std::string& query, const dialect::Copy& copy) {
  TUSK_ASSIGN(const std::string path, warehouse::PathOfLocation(work.catalog.files(), copy.location));
  TUSK_ASSIGN(const files::ExportOptions options, files::ParseExportOptions(copy.options, path));
  TUSK_ASSIGN(const ExportPlan plan, PlanExport(work, query, copy, options));
  const auto existing = work.catalog.files().Stat(path);
  if (IsReadFailure(existing.status())) return existing.status();
  const bool is_directory =
      copy.location.ends_with('/') || !options.partition_by.empty() || (existing.ok() && existing->is_directory);
  FileExport files(work, path);
  TUSK_ASSIGN(const uint64_t rows, is_directory ? files.WriteDirectory(plan, options) : files.WriteFile(plan));
  return Outcome{"COPY", nullptr, true, rows};
}

}  // namespace tusk::sql::worker
