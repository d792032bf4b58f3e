// Brings the log of a table in a local folder into a DFS in memory, commits to it, and brings it back: how tests/system/sql/delta compares with other programs.
//
//   table_exchange FOLDER CONVERTER [VERSION] < COMMITS
//
// COMMITS are lines as in the log, an empty line after each commit. CONVERTER is a program for checkpoints: "lines OUT FILE..." makes text of Parquet,
// "parquet OUT FILE" the reverse. What the table then is (at VERSION) is printed as JSON.
#include <glog/logging.h>

#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>

#include "common/base/json_writer.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "sqlgateway/storage/tables/replay.h"
#include "sqlgateway/storage/tables/schema_text.h"
#include "sqlgateway/storage/tables/table_log.h"
#include "tests/harness/fake_file_system.h"
#include "tests/harness/temporary_folder.h"

namespace tusk::sql::tables {
namespace {

namespace local = std::filesystem;

std::string ReadLocal(const local::path& path) {
  std::ifstream in(path, std::ios::binary);
  CHECK(in) << path;
  return {std::istreambuf_iterator<char>(in), {}};
}
void WriteLocal(const local::path& path, const std::string& bytes) {
  std::ofstream out(path, std::ios::binary);
  out << bytes;
  CHECK(out.flush()) << path;
}

class Converter {
 public:
  Converter(dfs::FileSystem& fs, std::string program) : fs_(fs), program_(std::move(program)) {}

  CheckpointFormat Format() {
    return {.read = [this](const std::vector<std::string>& paths) -> Result<std::string> {
              std::vector<std::string> files;
              for (const std::string& path : paths) {
                files.push_back(folder_.path() + "/in" + std::to_string(files.size()));
                WriteLocal(files.back(), dfs::ReadWholeFile(fs_, path, UINT64_MAX).value());
              }
              return Run("lines", files);
            },
            .write = [this](const std::string& path, const std::string& lines) -> Status {
              WriteLocal(folder_.path() + "/in", lines);
              return dfs::WriteWholeFile(fs_, path, Run("parquet", {folder_.path() + "/in"}), {});
            }};
  }

 private:
  std::string Run(const std::string& how, const std::vector<std::string>& files) {
    const std::string out = folder_.path() + "/out";
    std::string command = program_ + " " + how + " " + out;
    for (const std::string& file : files) command += " " + file;
    CHECK_EQ(std::system(command.c_str()), 0) << command;  // NOLINT(cert-env33-c): the script's own words
    return ReadLocal(out);
  }

  dfs::FileSystem& fs_;
  const std::string program_;
  const testing::TemporaryFolder folder_;
};

// The next commit from a stream; false: there is none.
bool ReadChange(std::istream& in, Change* change) {
  std::string lines, line;
  while (std::getline(in, line) && !line.empty()) lines += line + "\n";
  if (lines.empty()) return false;
  auto entry = ReadCommit(lines, "the input");
  CHECK(entry.ok()) << entry.status();
  change->operation = entry->info.operation;
  change->metadata = std::move(entry->metadata);
  for (Addition& addition : entry->added) change->added.push_back(std::move(addition.file));
  for (const Removal& removal : entry->removed) change->removed.push_back(removal.file.path);
  return true;
}

void Print(const Snapshot& snapshot) {
  std::string text;
  JsonWriter json(&text);
  json.Object([&] {
    json.Add("version", snapshot.version, "time_ms", snapshot.time_ms, "schema", SchemaText(snapshot.metadata.fields));
    json.Add("reader", snapshot.protocol.reader, "writer", snapshot.protocol.writer);
    json.Object("configuration", [&] {
      for (const auto& [key, value] : snapshot.metadata.configuration) json.Add(key, value);
    });
    json.Array("files", snapshot.files, [&](const DataFile& file) {
      json.Object([&] {
        json.Add("path", file.path, "size", file.size, "stats", file.stats);
        json.Object("partition", [&] {
          for (const auto& [column, value] : file.partition) {
            if (value) json.Add(column, *value);
          }
        });
      });
    });
  });
  std::cout << text << "\n";
}

int Exchange(const std::string& folder, const std::string& program, int64_t version) {
  testing::FakeFileSystem fs;
  Converter converter(fs, program);
  const CheckpointFormat format = converter.Format();
  const local::path log = local::path(folder) / "_delta_log";
  if (local::exists(log)) {
    for (const auto& entry : local::directory_iterator(log)) {
      if (entry.is_regular_file()) fs.Put(LogFolder("/t") + "/" + entry.path().filename().string(), ReadLocal(entry.path()));
    }
  }
  SnapshotPtr base;
  if (auto latest = Latest(fs, "/t", format); latest.ok()) {
    base = std::move(latest).value();
  } else if (latest.status().code() != Code::kNotFound) {
    std::cerr << latest.status() << "\n";
    return 1;
  }
  for (Change change{.folder = "/t", .base = base, .added = {}, .removed = {}}; ReadChange(std::cin, &change);
       change = {.folder = "/t", .base = base, .added = {}, .removed = {}}) {
    const auto versions = Commit(fs, {change}, "exchange-" + std::to_string(base ? base->version + 1 : 0), "ann", format);
    CHECK(versions.ok()) << versions.status();
    base = Latest(fs, "/t", format, base).value();
  }
  local::create_directories(log);
  for (const std::string& path : fs.AllPaths()) {
    if (path.starts_with(LogFolder("/t") + "/")) WriteLocal(log / path.substr(LogFolder("/t").size() + 1), fs.Get(path));
  }
  Print(version < 0 ? *base : *AtVersion(fs, "/t", format, version).value());
  return 0;
}

}  // namespace
}  // namespace tusk::sql::tables

int main(int argc, char** argv) {
  if (argc < 3) {
    std::cerr << "usage: table_exchange FOLDER CONVERTER [VERSION] < COMMITS\n";
    return 2;
  }
  return tusk::sql::tables::Exchange(argv[1], argv[2], argc > 3 ? std::strtoll(argv[3], nullptr, 10) : -1);
}
