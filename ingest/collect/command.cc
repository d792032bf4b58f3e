#include "ingest/collect/command.h"

#include <cinttypes>
#include <cstdio>

#include "common/base/try.h"
#include "common/cli/command_line.h"
#include "dfs/client/uri.h"
#include "ingest/collect/agent.h"
#include "ingest/collect/file_text.h"

namespace tusk::collect {
namespace {

constexpr size_t kGuessBytes = 64 << 10;
// Then the flow tells why records wait, and tries again itself.
constexpr std::chrono::milliseconds kIngestPatience{3000};

// Prints the lines that a flow of this format would send; without a format, of the one that fits.
Status TryFile(const std::string& path, std::optional<Format> format, std::vector<std::string> columns) {
  struct stat file {};
  if (::stat(path.c_str(), &file) != 0) return FromErrno(errno, "cannot open " + path);
  if (!S_ISREG(file.st_mode)) return InvalidArgument(path + " is no file; name one, or save some lines in one");
  TUSK_ASSIGN(const auto text, FileText::Open(path, FileStamp::Of(file).id));
  std::string bytes;
  if (!format) {
    TUSK_TRY(text->Read(0, kGuessBytes, &bytes));
    format = GuessFormat(bytes);
  }
  RecordSplitter splitter(*format, std::move(columns));
  Batch batch;
  Status end;
  for (uint64_t offset = 0, used = 1; used > 0; offset += used) {
    TUSK_TRY(text->Read(offset, kEnoughToSplit, &bytes));
    const bool is_last = bytes.size() < kEnoughToSplit;
    if (is_last) end = text->CheckEnd();
    batch.lines.clear();
    used = splitter.Cut(bytes, is_last && end.ok(), &batch);
    std::fwrite(batch.lines.data(), 1, batch.lines.size(), stdout);
  }
  std::fflush(stdout);
  std::fprintf(stderr, "%s: format = \"%s\" makes %" PRIu64 " records, %" PRIu64 " of them unparsed\n", kCollect,
               std::string(NameOf(*format)).c_str(), batch.records, batch.unparsed);
  return end;
}

Result<Settings> ReadSettings(const std::string& path, const dfs::ClusterNames& cluster) {
  TUSK_ASSIGN(const std::string text, storage::ReadFile(storage::Disk::Posix(), path, 1 << 20));
  TUSK_ASSIGN(const auto entries, config::ParseToml(text, path));
  return ParseSettings(entries, path, cluster);
}

Result<sql::IngestClient> IngestClientOf(const config::Config& config, const ConnectIngest& connect) {
  TUSK_ASSIGN(sql::IngestOptions options, sql::IngestOptions::FromConfig(config));
  options.timeout = std::min(options.timeout, kIngestPatience);
  return connect(options);
}

int Refuse(const Status& why) { return cli::Fail(kCollect, why), cli::kExitUsage; }

}  // namespace

int RunCollect(const std::vector<std::string>& arguments, const config::Config& config, const ConnectIngest& connect) {
  std::string settings_file = "/etc/tusk/collect.toml", tried, format_name;
  std::vector<std::string> columns;
  AgentOptions options;
  CLI::App app(
      "Sends log files, the journal, syslog and the standard input into the DFS or into tables, exactly once. While the cluster "
      "is unreachable, records wait in a spool on this machine.",
      kCollect);
  auto* settings_option = app.add_option("FILE", settings_file, "Its settings; default: " + settings_file);
  auto* once = app.add_flag("--once", options.once, "Send what is there, and end");
  app.add_flag("--json", options.json, "What was sent, for programs");
  auto* try_option = app.add_option("--try", tried, "Print what would be sent of this file, and send nothing")->type_name("FILE");
  try_option->excludes(settings_option, once);
  app.add_option(
         "--format", format_name,
         "For --try: lines, json, logfmt, nginx, apache, csv, syslog, multiline, cri or docker; default: the one that fits")
      ->needs(try_option);
  app.add_option("--columns", columns, "For --try: of CSV without a header, as a,b,c")->delimiter(',')->needs(try_option);
  app.footer(
      "Settings:\n  spool = \"/var/lib/tusk/collect\"\n  [flows.web]\n  files = \"/var/log/nginx/access.log\"\n  format = "
      "\"nginx\"\n"
      "  to = \"/logs/web/%Y-%m-%d\"   # or: table = \"logs.web\"\n\nExamples:\n  tusk collect --try /var/log/nginx/access.log\n "
      " tusk collect collect.toml");
  if (const auto code = cli::Parse(app, arguments)) return *code;

  if (try_option->count() > 0) {
    std::optional<Format> format;
    if (!format_name.empty() || !columns.empty()) {
      const auto named = FormatNamed(format_name.empty() ? "csv" : format_name);
      if (!named.ok()) return Refuse(named.status());
      if (*named != Format::kCsv && !columns.empty()) return Refuse(InvalidArgument("--columns are for --format csv alone"));
      format = *named;
    }
    const Status status = TryFile(tried, format, std::move(columns));
    return status.ok() ? cli::kExitOk : cli::Fail(kCollect, status);
  }
  const auto client = dfs::ClientOptions::FromConfig(config);
  if (!client.ok()) return Refuse(client.status());
  const auto settings = ReadSettings(settings_file, dfs::ClusterNamesOf(*client));
  if (settings.status().code() == Code::kNotFound) {
    return Refuse(NotFound("there is no file of settings " + settings_file + "; tusk collect --help shows one"));
  }
  if (!settings.ok()) return Refuse(settings.status());
  if (settings->has_table()) {
    const auto ingest = IngestClientOf(config, connect);
    if (!ingest.ok()) return Refuse(ingest.status());
    options.ingest = *ingest;
  }
  RunAgent(*settings, *client, options);
}

}  // namespace tusk::collect
