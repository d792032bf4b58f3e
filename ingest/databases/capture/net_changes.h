// The changes of one table, reduced to what happens to each row: which stored row goes, and which row takes its place.
//
// Rows are lines of COPY's text format, without the line feed. In them, \u stands for the value of the stored row.
// Errors: 22000 for a change that contradicts those before it. Thread: one.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "ingest/databases/capture/change_source.h"

namespace tusk::databases::capture {

inline constexpr std::string_view kNullField = "\\N", kUnchangedField = "\\u";

void AppendCopyFields(Row row, std::string* line);
std::string LineOfTuple(const std::vector<std::string>& tuple);
std::vector<std::string_view> SplitCopyFields(std::string_view line);
// Returns the indexes of the key's columns, or of all columns if the table has no key.
std::vector<size_t> IdentifyingColumns(const SourceTable& table);
// Returns the fields of those columns.
std::string KeyOfLine(const SourceTable& table, std::string_view line);
// Returns them as PostgreSQL's messages show a key: (id)=(7).
std::string DescribeKey(const SourceTable& table, std::string_view key);
Status MissingRow(const SourceTable& table, std::string_view key);

class NetChanges {
 public:
  enum class Old : char { kNone = 'n', kRequired = 'r', kOptional = 'o' };
  struct Entry {
    Old old = Old::kNone;
    std::string old_key{};
    // It is missing if the row is deleted.
    std::optional<std::string> row{};
    // When the stored row ended, and when `row` began.
    int64_t closed_us = 0, from_us = 0;
  };
  // A row that an entry had for some time.
  struct Version {
    size_t entry = 0;
    std::string row{};
    int64_t from_us = 0, to_us = 0;
  };

  NetChanges(SourceTable table, bool keeps_versions) : table_(std::move(table)), keeps_versions_(keeps_versions) {}

  // The arguments are those of ChangeSink. Times never decrease. `old` is kRequired or kOptional.
  Status Insert(Row row, int64_t time_us);
  Status Update(Row old_row, Row row, Old old, int64_t time_us);
  Status Delete(Row old_row, Old old, int64_t time_us);

  // Whether a row takes one of these columns from its stored row.
  bool LacksValues(const std::vector<size_t>& columns) const;
  // Turns the result of ChangeSink::FindKeys for the stored rows into that after the changes, which lack none of those values.
  void CorrectFoundKeys(const std::vector<size_t>& columns, const Tuples& wanted, Tuples* keys) const;

  const SourceTable& table() const { return table_; }
  const std::vector<Entry>& entries() const { return entries_; }
  const std::vector<Version>& versions() const { return versions_; }
  // Returns those of the versions and of the entries.
  std::vector<std::string_view> AllRows() const;
  // An estimate of the memory in use.
  size_t bytes() const { return bytes_; }
  // For tests, while no change has failed. It looks at every entry.
  Status CheckInvariants() const;

 private:
  Result<std::string> Encode(Row row);
  // Returns the entry that has, or replaces, the row with this key, and no longer finds it by that key.
  Result<size_t> Take(const std::string& key, Old old, int64_t time_us);
  void EndRow(size_t entry, int64_t time_us);

  SourceTable table_;
  bool keeps_versions_;
  std::vector<Entry> entries_;
  std::vector<Version> versions_;
  // The entries with a row, by its key. Those from `indexed_` on are added when a key is first looked for.
  std::unordered_multimap<std::string, size_t> by_key_;
  size_t indexed_ = 0;
  // The keys that no longer stand for a stored row.
  std::unordered_set<std::string> taken_;
  size_t bytes_ = 0;
};

}  // namespace tusk::databases::capture
