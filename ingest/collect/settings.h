// The one file of settings of `tusk collect`: where the spool lies, and for each flow what it reads and where that goes.
//
// Errors: kInvalidArgument with "file:line: " in front. Thread: pure functions.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "common/config/toml_file.h"
#include "common/net/endpoint.h"
#include "common/text/value_format.h"
#include "dfs/protocol/user_path.h"
#include "ingest/collect/format.h"
#include "ingest/collect/joined_lines.h"

namespace tusk::collect {

struct FlowSettings {
  enum class Source { kFiles, kJournal, kSyslog, kStandardInput };
  std::string name;
  Source source = Source::kFiles;
  std::vector<std::string> files;  // patterns of files and folders
  // Further directories in which to search for a file that was rotated away.
  std::vector<std::string> archive_dirs{};
  bool whole_files = false;          // files come complete: their last line needs no line end
  std::vector<std::string> journal;  // journalctl's arguments that choose entries
  net::Endpoint syslog;
  Format format = Format::kLines;
  std::vector<std::string> columns;
  StartsRecord record_start{};
  // The encoding of records that are not valid UTF-8.
  std::string encoding{};
  // The names of the fields that get the path of the file and the name of this machine, if any.
  std::string file_field{}, host_field{};
  text::Spelling spelling{};  // of the numbers and dates of CSV that goes into a table
  std::string to;             // a folder of the DFS, with %Y, %m, %d, %H, %M
  std::string table;          // instead
  bool ignore_unknown_fields = false;
  uint64_t roll_bytes = 100 << 20;  // with a batch beyond it still one block
  std::chrono::milliseconds roll_interval = std::chrono::hours(1);
  uint64_t spool_bytes = 1 << 30;
};

struct Settings {
  std::string spool;
  std::optional<net::Endpoint> http;
  std::vector<FlowSettings> flows;
  bool has_table() const;
};

// Relative paths of this machine begin at the folder of `path`, the file.
Result<Settings> ParseSettings(const std::vector<config::TomlEntry>& entries, const std::string& path,
                               const dfs::ClusterNames& cluster = {});

// `to` at this time, in UTC.
std::string FolderAt(std::string_view to, int64_t wall_ms);

}  // namespace tusk::collect
