// `tusk load` copies the file into the temporary directory of an SQL session, and has the gateway read it as an external table.
//
// Durability: the table appears in one commit, with all of its rows.
// Recovery:   the gateway deletes that directory when the connection ends, even if this process was killed.
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <iostream>
#include <memory>
#include <set>

#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/cli/exit_code.h"
#include "common/cli/progress.h"
#include "common/cli/terminal_output.h"
#include "common/security/use_security.h"
#include "common/text/ascii.h"
#include "common/text/csv_report.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "dfs/client/file_system.h"
#include "dfs/protocol/settings.h"
#include "sqlgateway/storage/files/text_file.h"
#include "sqlgateway/tools/shell/command.h"
#include "sqlgateway/tools/shell/connection.h"
#include "sqlgateway/tools/shell/interrupt.h"
#include "sqlgateway/tools/shell/load_flags.h"
#include "sqlgateway/tools/shell/load_headings.h"
#include "sqlgateway/tools/shell/staged_file.h"
#include "sqlgateway/values/protocol/settings.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::shell {
namespace {

size_t LineOfRow(std::string_view sample, std::string_view row) {
  return text::CountLineEndings({sample.data(), row.data()}) + 1;
}

Status ChooseColumnTypes(const LoadFlags& flags, std::vector<StagedColumn>* columns) {
  std::vector<text::DeclaredColumn> declared;
  std::vector<std::string> quoted;
  for (const StagedColumn& column : *columns) {
    declared.push_back({column.name});
    quoted.push_back(text::QuoteValue(column.name));
  }
  for (const auto& [name, type] : flags.types) {
    const std::optional<size_t> index = text::FindDeclaredColumn(declared, name);
    if (!index)
      return InvalidArgument("--type names the column " + text::QuoteValue(name) + ", but the columns are " + text::Join(quoted));
    StagedColumn& column = (*columns)[*index];
    if (!column.type.empty()) return InvalidArgument("--type names the column " + text::QuoteValue(name) + " twice");
    column.type = type;
  }
  return OkStatus();
}

class FileLoad {
 public:
  FileLoad(const LoadFlags& flags, files::FileOptions options) : flags_(flags), options_(std::move(options)) {}

  Status Run(const config::Config& config) {
    const std::unique_ptr<FILE, int (*)(FILE*)> file(flags_.file == "-" ? stdin : std::fopen(flags_.file.c_str(), "re"),
                                                     std::fclose);
    if (file == nullptr) return FromErrno(errno, "cannot open the local file " + flags_.file);
    TUSK_TRY(ConnectToCluster(config));
    TUSK_TRY(CheckTypeNames());
    TUSK_TRY(PrepareSession());
    TUSK_TRY(Upload(file.get()));
    TUSK_TRY(RefuseHeadings());
    TUSK_ASSIGN(const std::string source, DefineSource());
    const auto created = Execute(FormatSql("CREATE TABLE {} AS {}", Table(), RawSql(source)));
    if (!pq::IsConnected(connection_.get())) return created.status().WithContext("the table may or may not have been created");
    if (!created.ok()) return WithMisfitColumn(created.status());
    return PrintResult(PQcmdTuples(created->get())).WithContext("the table was created, but cannot be described");
  }

  // Words an error of the readers with the user's name of the file, and with this command's flags.
  Status Explain(const Status& error) const {
    const std::string message = WithLocalName(ToPlainStatus(error).message());
    const std::string flags = FlagsAskedForBy(message);
    return Status(error.code(), flags.empty() ? message : message + "\nWith tusk load, write " + flags);
  }

 private:
  Sql Table() const { return flags_.schema ? SqlName(*flags_.schema, flags_.table) : SqlName(flags_.table); }

  Result<ResultPointer> Execute(const std::string& sql) {
    const CancelOnInterrupt cancel(connection_.get());
    ResultPointer result = pq::Execute(connection_.get(), sql);
    if (!pq::HasFailed(result.get())) return result;
    if (!pq::IsConnected(connection_.get())) return Unavailable(pq::ErrorMessage(connection_.get()));
    const pq::Diagnostics error = pq::DiagnosticsOf(result.get());
    return ToStatus({error.sqlstate, error.message, error.detail, error.hint});
  }

  Status ConnectToCluster(const config::Config& config) {
    Target target = flags_.connection.target;
    TUSK_TRY(FindGateway(config, &target));
    auto connection = Connect(target);
    if (connection.status().code() == Code::kUnavailable)
      return Unavailable("no SQL gateway answers at " + target.address + "; start it, or name another cluster with --conf");
    TUSK_ASSIGN(connection_, std::move(connection));
    PQsetNoticeReceiver(connection_.get(), ShowNotice, this);
    TUSK_ASSIGN(auto client, dfs::ClientOptions::FromConfig(config));
    client.user = PQuser(connection_.get());
    TUSK_ASSIGN(files_, dfs::FileSystem::Connect(std::move(client)));
    return OkStatus();
  }

  Status PrepareSession() {
    // This only saves the upload. CREATE TABLE decides.
    TUSK_ASSIGN(const Rows existing, Ask(connection_.get(), FormatSql("SELECT to_regclass({})::text", SqlString(Table().sql()))));
    if (!existing.at(0).at(0).empty())
      return AlreadyExists(existing[0][0] +
                           " already exists; choose another name with --table, or add rows with `tusk ingest load`");
    TUSK_TRY(Execute(kCreateStagingAnchor).status());
    TUSK_ASSIGN(const Rows directory, Ask(connection_.get(), kFindStagingDirectory));
    if (directory.empty() || directory[0].at(0).empty())
      return FailedPrecondition("the server does not tell where temporary tables are; does PGHOST name another one than Tusk's?");
    path_ = StagedPath(directory[0][0], flags_.file);
    return files_->Mkdirs(directory[0][0], false);
  }

  Status Upload(FILE* file) {
    std::error_code is_unknown;
    const uint64_t size = std::filesystem::file_size(flags_.file, is_unknown);
    cli::Progress progress({.label = "upload", .total = is_unknown ? 0 : size, .enabled = cli::StdErrIsTerminal()});
    TUSK_ASSIGN(const auto out, files_->Create(path_, {.create_parents = false}));
    for (std::string buffer(1 << 20, '\0'); std::feof(file) == 0;) {
      const size_t got = std::fread(buffer.data(), 1, buffer.size(), file);
      if (std::ferror(file) != 0) return FromErrno(errno, "cannot read " + flags_.file);
      TUSK_TRY(out->Write(std::string_view(buffer.data(), got)));
      progress.Add(got);
    }
    return out->position() == 0 ? InvalidArgument(flags_.file + " is empty, so it has no columns") : out->Close();
  }

  Status RefuseHeadings() {
    TUSK_ASSIGN(auto in, files_->Open(path_));
    // A repeated header is compared with the names as they are written.
    options_.normalize_names = false;
    TUSK_ASSIGN(const auto file, files::TextFile::Open(std::move(in), path_, options_, {}));
    if (file->format() != files::FileFormat::kCsv) return OkStatus();
    // In `tusk ingest load`, the same flag says that there is no header.
    if (!flags_.columns.empty() && !options_.csv.header && file->layout().names.size() == flags_.columns.size())
      return InvalidArgument(
          "the first row of " + path_ +
          " may be a header, which --columns would replace; say so with --header true, or keep the row with --header false");
    if (flags_.keeps_headings) return OkStatus();
    TUSK_TRY(RefuseTotalsAndNotes(*file));
    const auto heading = FindHeading(file->sample(), file->layout(), options_.spelling);
    if (!heading) return OkStatus();
    const std::string line = std::to_string(LineOfRow(file->sample(), heading->text));
    std::string message = PlaceOfRow(file->sample(), heading->text);
    message += heading->repeats_header
                   ? " repeats the header"
                   : " has words where other rows have numbers or dates, as a row of units, a note or another header does";
    message +=
        heading->is_first_row ? "; leave it out with --skip " + line + " --header false --columns A,B,..." : "; remove the line";
    if (!heading->repeats_header) message += ", or name a word for missing values with --null";
    return InvalidArgument(message + ", or load it as text with --keep-headings");
  }

  // With --skip-footer, the user has said what the end of the file is, but there may be subtotals too.
  Status RefuseTotalsAndNotes(const files::TextFile& file) const {
    const std::string_view sample = file.sample();
    const bool keeps_end = options_.csv.has_known_footer && options_.skip_footer == 0;
    if (keeps_end) return OkStatus();
    // A sample that was cut at the end of a line is nearly full.
    const bool is_whole = sample.size() + text::kMaxNoteBytes < text::kSampleBytes;
    if (const auto first = is_whole ? FindLeadingTotals(sample, file.layout(), options_.spelling) : std::nullopt) {
      return InvalidArgument(PlaceOfRow(sample, *first) + " has the totals of the rows below it; leave it out with --skip " +
                             std::to_string(LineOfRow(sample, *first)) +
                             " --header false --columns A,B,..., or load it as data with --keep-headings");
    }
    auto totals = FindTotalsRow(sample, file.layout(), options_.spelling);
    if (!totals && is_whole) totals = FindTrailingSums(sample, file.layout(), options_.spelling);
    const auto row = totals ? totals : FindFootnotes(sample, file.layout());
    if (!row) return OkStatus();
    const std::string_view footer = sample.substr(static_cast<size_t>(row->data() - sample.data()));
    const bool is_footer = is_whole && (!totals || text::HasOnlyNotes(footer.substr(row->size()), file.layout()));
    const std::string lines = is_footer ? std::to_string(text::CountFooterLines(footer) + options_.skip_footer) : "";
    return InvalidArgument(PlaceOfRow(sample, *row) + (totals ? " has the totals of the rows above it" : " looks like a note") +
                           (is_footer ? "; leave it out with --skip-footer " + lines : "; remove such lines") +
                           ", or load it as data with --keep-headings");
  }

  std::string PlaceOfRow(std::string_view sample, std::string_view row) const {
    return path_ + ", line " + std::to_string(LineOfRow(sample, row)) + ": " +
           text::QuoteValue(text::Trim(row.substr(0, row.find('\n'))));
  }

  // A type becomes a part of statements, so it must be a type and nothing more.
  Status CheckTypeNames() {
    for (const auto& [column, type] : flags_.types) {
      const std::string refusal = "--type gives the column " + text::QuoteValue(column) + " the type " + text::QuoteValue(type);
      const auto found = Execute(FormatSql("SELECT to_regtype({})", SqlString(type)));
      if (!found.ok()) return ToPlainStatus(found.status()).WithContext(refusal);
      if (PQgetisnull(found->get(), 0, 0) != 0) return InvalidArgument(refusal + ", which does not exist");
    }
    return OkStatus();
  }

  // Returns the query that reads the file.
  Result<std::string> DefineSource() {
    TUSK_TRY(Execute(CreateStaged("tusk_load_file", path_, {}, flags_.options)).status());
    TUSK_ASSIGN(const ResultPointer empty, Execute("SELECT * FROM pg_temp.tusk_load_file LIMIT 0"));
    const int width = PQnfields(empty.get());
    if (!flags_.columns.empty() && std::ssize(flags_.columns) != width)
      return InvalidArgument(path_ + " has " + std::to_string(width) + " columns, but --columns names " +
                             std::to_string(flags_.columns.size()));
    std::vector<StagedColumn> columns;
    for (int i = 0; i < width; ++i) {
      const std::string name = PQfname(empty.get(), i);
      columns.push_back({name, flags_.columns.empty() ? name : flags_.columns[columns.size()]});
    }
    if (!flags_.types.empty()) {
      TUSK_TRY(ChooseColumnTypes(flags_, &columns));
      TUSK_TRY(Execute("DROP TABLE pg_temp.tusk_load_file").status());
      TUSK_TRY(Execute(CreateStaged("tusk_load_file", path_, columns, flags_.options)).status());
    }
    columns_ = std::move(columns);
    return SelectStaged("tusk_load_file", columns_);
  }

  // The readers of typed formats do not say where a value was, so this tries each chosen type alone.
  Status WithMisfitColumn(const Status& error) {
    const SqlError cause = FromStatus(error);
    const bool is_of_value = cause.code.starts_with("22") || cause.code.starts_with("23");
    if (!is_of_value || cause.message.find(path_) != std::string::npos) return error;
    for (const StagedColumn& column : columns_) {
      if (column.type.empty()) continue;
      const auto tried = Execute(FormatSql("SELECT count({}) FROM ({}) AS staged", SqlName(column.name),
                                           RawSql(SelectStaged("tusk_load_file", columns_))));
      if (tried.ok()) continue;
      return ToPlainStatus(tried.status())
          .WithContext(path_ + ": the column " + text::QuoteValue(column.name) + " does not fit the type " + column.type);
    }
    return ToPlainStatus(error).WithContext(path_);
  }

  // Several statements read the file, and each can send the same notice.
  static void ShowNotice(void* self, const PGresult* result) {
    auto& load = *static_cast<FileLoad*>(self);
    const pq::Diagnostics notice = pq::DiagnosticsOf(result);
    if (!load.shown_notices_.insert(notice.message).second) return;
    const std::string flags = FlagsAskedForBy(notice.hint);
    std::cerr << kLoadProgram << ": " << load.WithLocalName(notice.message) << (flags.empty() ? "" : "; say which with " + flags)
              << '\n';
  }

  std::string WithLocalName(std::string message) const {
    if (const size_t at = message.find(path_); !path_.empty() && at != message.npos)
      message.replace(at, path_.size(), flags_.file);
    return message;
  }

  Status PrintResult(const std::string& rows) {
    TUSK_ASSIGN(const Rows columns,
                Ask(connection_.get(), FormatSql("SELECT attname, format_type(atttypid, atttypmod), quote_ident(attname), "
                                                 "attrelid::regclass::text FROM pg_catalog.pg_attribute "
                                                 "WHERE attrelid = {}::regclass AND attnum > 0 ORDER BY attnum",
                                                 SqlString(Table().sql()))));
    if (columns.empty()) return NotFound("another session has dropped it");
    const std::string& table = columns[0][3];
    if (flags_.json) {
      std::cout << JsonObject([&](JsonWriter& json) {
        json.Add("table", table, "rows", RawJson{rows});
        json.Array("columns", columns, [&](const auto& column) { json.Object("name", column[0], "type", column[1]); });
      }) << '\n';
    } else {
      std::cout << "rows loaded into the new table " << table << ": " << rows << '\n';
      for (const auto& column : columns) std::cout << "  " << cli::ListedName(column[2]) << ' ' << column[1] << '\n';
    }
    return std::cout.flush() ? OkStatus() : IoError("cannot write to the standard output");
  }

  const LoadFlags& flags_;
  files::FileOptions options_;
  ConnectionPointer connection_;
  std::shared_ptr<dfs::FileSystem> files_;
  // The copy of the file in the DFS.
  std::string path_;
  std::vector<StagedColumn> columns_;
  std::set<std::string> shown_notices_;
};

}  // namespace

int RunLoad(std::vector<std::string> arguments) {
  cli::EscapeTerminalOutput();
  LoadFlags flags;
  if (const auto code = ParseLoadFlags(std::move(arguments), &flags)) return *code;
  const auto refuse = [](const Status& status) { return cli::Fail(kLoadProgram, ToPlainStatus(status)), cli::kExitUsage; };
  const auto options = files::ParseFileOptions(files::FileFormat::kUnknown, flags.options);
  if (!options.ok()) return refuse(options.status());
  const auto sources = ConfigSourcesOf(flags.connection);
  if (!sources.ok()) return refuse(sources.status());
  const auto config = security::LoadAndUse({kSqlSettings, dfs::kDfsSettings}, *sources);
  if (!config.ok()) return refuse(config.status());
  HandleInterrupts(false);
  FileLoad load(flags, *options);
  const Status done = load.Run(*config);
  return done.ok() ? cli::kExitOk : cli::Fail(kLoadProgram, load.Explain(done));
}

}  // namespace tusk::sql::shell
