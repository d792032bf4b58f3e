// What `tusk ingest load` is told. Thread: values.
#pragma once

#include <functional>
#include <string>
#include <vector>

namespace tusk::sql::load {

struct ReadOptions {
  std::string format{};    // "jsonl", "csv"; empty: found out, as all below
  std::string encoding{};  // common/text/encoding.h
  bool ignores_unknown_fields = false;
  // Of CSV.
  bool has_header = true;
  std::vector<std::string> columns{};  // without a header; none: those of the table
  std::string decimal{};               // "point", "comma"
  std::string dates{};                 // "dmy", "mdy"
  std::string empty_rows{}, totals{};  // "skip", "keep"
  std::string sheet{};
  bool is_workbook = false;  // found out for each file
};

struct LoadOptions {
  std::vector<std::string> files{};  // "-": the standard input
  ReadOptions read{};
  std::string state_file{};  // empty: one of the user's, called by what is loaded
  bool again = false;        // also if it was loaded before
  // If set, it is told of each file that is taken for Windows-1252.
  std::function<void(const std::string& path)> on_assumed_latin{};
};

}  // namespace tusk::sql::load
