#include <iostream>

#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/cli/exit_code.h"
#include "ingest/command/ingest.h"
#include "ingest/load/load_files.h"

namespace tusk::sql {
namespace {

Result<load::LoadResult> LoadAsTold(const IngestFlags& flags, const config::Config& config, std::vector<load::BadRow>* bad_rows) {
  TUSK_ASSIGN(const IngestOptions options, IngestOptions::FromConfig(config));
  TUSK_ASSIGN(const IngestClient client, IngestClient::Connect(options));
  load::LoadOptions load = flags.load;
  load.on_assumed_latin = [](const std::string& path) {
    std::cerr << "tusk ingest load: " << path
              << " is not UTF-8, and is read as Windows-1252; name its encoding with --encoding, such as windows-1252 or "
                 "windows-1250\n";
  };
  return load::LoadFiles(client, flags.table, load, !flags.json, bad_rows);
}

std::string LoadAsJson(const Result<load::LoadResult>& loaded, const std::vector<load::BadRow>& bad_rows) {
  return JsonObject([&](JsonWriter& json) {
    const load::LoadResult result = loaded.ok() ? *loaded : load::LoadResult();
    json.Add("rows", result.rows, "rows_sent_before", result.rows_before, "dead_letters", result.dead_letters);
    json.Add("loaded_before", result.was_done, "error", loaded.status().message());
    json.Array("bad_rows", bad_rows,
               [&](const load::BadRow& row) { json.Object("file", row.file, "line", row.line, "message", row.message); });
  });
}

std::string LoadAsText(const std::string& table, const load::LoadResult& result) {
  if (result.was_done) return "this was loaded into " + table + " before, and nothing is added; --again loads it once more";
  std::string text = "rows loaded into " + table + ": " + std::to_string(result.rows);
  if (result.rows_before > 0) text += "; of them sent by an earlier run: " + std::to_string(result.rows_before);
  if (result.dead_letters > 0) text += "; of them dead letters: " + std::to_string(result.dead_letters);
  return text;
}

}  // namespace

int RunIngestLoad(const IngestFlags& flags, const config::Config& config) {
  std::vector<load::BadRow> bad_rows;
  const auto loaded = LoadAsTold(flags, config, &bad_rows);
  if (flags.json) {
    std::cout << LoadAsJson(loaded, bad_rows) << '\n';
  } else if (loaded.ok()) {
    std::cout << LoadAsText(flags.table, *loaded) << '\n';
  } else {
    for (const load::BadRow& row : bad_rows) std::cerr << row.file << ':' << row.line << ": " << row.message << '\n';
  }
  return loaded.ok() ? cli::kExitOk : cli::Fail("tusk ingest load", loaded.status());
}

}  // namespace tusk::sql
