#include "ingest/databases/capture/net_changes.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "common/base/invariants.h"
#include "common/base/try.h"
#include "common/text/delimited.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::databases::capture {
namespace {

// The memory besides the text. A vector's element counts twice, because the vector grows by doubling.
constexpr size_t kBytesPerEntry = 2 * sizeof(NetChanges::Entry), kBytesPerVersion = 2 * sizeof(NetChanges::Version);
constexpr size_t kBytesPerHashNode = 80, kBytesPerAllocation = 16;
constexpr size_t kMaxShownKeyBytes = 200;
constexpr std::string_view kDataException = "22000";

bool HasUnchangedValue(Row row) { return std::ranges::count(row, Value::Kind::kUnchanged, &Value::kind) > 0; }

// Takes the unchanged values from `before`.
std::string FillUnchanged(std::string_view line, std::string_view before) {
  const std::vector<std::string_view> fields = SplitCopyFields(line), known = SplitCopyFields(before);
  std::string filled;
  for (size_t i = 0; i < fields.size(); ++i)
    filled.append(i == 0 ? "" : "\t").append(fields[i] == kUnchangedField ? known[i] : fields[i]);
  return filled;
}

std::string FieldsOfLine(std::string_view line, const std::vector<size_t>& columns) {
  const std::vector<std::string_view> fields = SplitCopyFields(line);
  std::string chosen;
  for (size_t i = 0; i < columns.size(); ++i) chosen.append(i == 0 ? "" : "\t").append(fields[columns[i]]);
  return chosen;
}

// This reverses LineOfTuple.
std::vector<std::string> TupleOfLine(std::string_view line) {
  std::vector<std::string> tuple(1);
  for (size_t i = 0; i < line.size(); ++i) {
    if (line[i] == '\t') {
      tuple.emplace_back();
    } else if (line[i] == '\\') {
      ++i;
      tuple.back() += line[i] == 't' ? '\t' : line[i] == 'n' ? '\n' : line[i] == 'r' ? '\r' : line[i];
    } else {
      tuple.back() += line[i];
    }
  }
  return tuple;
}

}  // namespace

std::string LineOfTuple(const std::vector<std::string>& tuple) {
  std::vector<Value> values;
  values.reserve(tuple.size());
  for (const std::string& text : tuple) values.push_back({Value::Kind::kText, text});
  std::string line;
  AppendCopyFields(values, &line);
  return line;
}

void AppendCopyFields(Row row, std::string* line) {
  const auto is_special = [](char c) { return c == '\\' || c == '\t' || c == '\n' || c == '\r'; };
  for (const Value& value : row) {
    if (&value != row.data()) *line += '\t';
    if (value.kind != Value::Kind::kText) {
      *line += value.kind == Value::Kind::kNull ? kNullField : kUnchangedField;
      continue;
    }
    for (std::string_view rest = value.text; !rest.empty(); rest.remove_prefix(1)) {
      const auto plain = static_cast<size_t>(std::ranges::find_if(rest, is_special) - rest.begin());
      line->append(rest.substr(0, plain));
      rest.remove_prefix(plain);
      if (rest.empty()) break;
      *line += rest[0] == '\t' ? "\\t" : rest[0] == '\n' ? "\\n" : rest[0] == '\r' ? "\\r" : "\\\\";
    }
  }
}

std::vector<std::string_view> SplitCopyFields(std::string_view line) { return text::Split(line, '\t'); }

std::vector<size_t> IdentifyingColumns(const SourceTable& table) {
  if (!table.key.empty()) return table.key;
  std::vector<size_t> all(table.columns.size());
  std::iota(all.begin(), all.end(), 0);
  return all;
}

std::string KeyOfLine(const SourceTable& table, std::string_view line) {
  return table.key.empty() ? std::string(line) : FieldsOfLine(line, table.key);
}

std::string DescribeKey(const SourceTable& table, std::string_view key) {
  const std::vector<std::string_view> fields = SplitCopyFields(key);
  const std::vector<size_t> columns = IdentifyingColumns(table);
  std::string names, values;
  for (size_t i = 0; i < columns.size(); ++i) {
    names.append(i == 0 ? "" : ", ").append(table.columns[columns[i]].name);
    size_t size = std::min(fields[i].size(), kMaxShownKeyBytes);
    while (size > 0 && size < fields[i].size() && (fields[i][size] & 0xC0) == 0x80) --size;
    values.append(i == 0 ? "" : ", ").append(fields[i] == kNullField ? "null" : fields[i].substr(0, size));
    if (size < fields[i].size()) values += "...";
  }
  return "(" + names + ")=(" + values + ")";
}

Status MissingRow(const SourceTable& table, std::string_view key) {
  return sql::Refuse(kDataException,
                     "the source has changed the row " + DescribeKey(table, key) + ", which the copy does not have exactly once",
                     "Copy the table again with ALTER SUBSCRIPTION ... REFRESH PUBLICATION.");
}

Result<std::string> NetChanges::Encode(Row row) {
  if (row.size() != table_.columns.size()) return Internal("a changed row of " + table_.name.Text() + " has other columns");
  std::string line;
  AppendCopyFields(row, &line);
  for (const size_t column : table_.key) {
    if (row[column].kind == Value::Kind::kNull)
      return sql::Refuse(kDataException, "a change has no value for the key column \"" + table_.columns[column].name + "\"");
  }
  bytes_ += line.capacity() + kBytesPerAllocation;
  return line;
}

Status NetChanges::Insert(Row row, int64_t time_us) {
  TUSK_ASSIGN(std::string line, Encode(row));
  if (HasUnchangedValue(row))
    return sql::Refuse(kDataException, "the new row " + DescribeKey(table_, KeyOfLine(table_, line)) + " lacks a value");
  entries_.push_back({.row = std::move(line), .from_us = time_us});
  bytes_ += kBytesPerEntry;
  return OkStatus();
}

Result<size_t> NetChanges::Take(const std::string& key, Old old, int64_t time_us) {
  for (; indexed_ < entries_.size(); ++indexed_)
    bytes_ += kBytesPerHashNode + by_key_.emplace(KeyOfLine(table_, *entries_[indexed_].row), indexed_)->first.size();
  const bool is_stored = table_.key.empty() || taken_.insert(key).second;
  if (is_stored) bytes_ += kBytesPerHashNode + key.size();
  if (const auto found = by_key_.find(key); found != by_key_.end()) {
    const size_t entry = found->second;
    by_key_.erase(found);
    return entry;
  }
  if (!is_stored && old == Old::kRequired) return MissingRow(table_, key);
  entries_.push_back(is_stored ? Entry{.old = old, .old_key = key, .closed_us = time_us} : Entry{});
  bytes_ += kBytesPerEntry + kBytesPerHashNode + 2 * key.size();
  return indexed_++;
}

void NetChanges::EndRow(size_t entry, int64_t time_us) {
  std::optional<std::string> row = std::exchange(entries_[entry].row, std::nullopt);
  if (!row || !keeps_versions_ || entries_[entry].from_us >= time_us) return;
  versions_.push_back({entry, std::move(*row), entries_[entry].from_us, time_us});
  bytes_ += kBytesPerVersion;
}

Status NetChanges::Delete(Row old_row, Old old, int64_t time_us) {
  TUSK_ASSIGN(const std::string line, Encode(old_row));
  TUSK_ASSIGN(const size_t entry, Take(KeyOfLine(table_, line), old, time_us));
  EndRow(entry, time_us);
  return OkStatus();
}

Status NetChanges::Update(Row old_row, Row row, Old old, int64_t time_us) {
  TUSK_ASSIGN(std::string line, Encode(row));
  if (table_.key.empty() && old_row.empty())
    return sql::Refuse(kDataException, "a row has changed, but the table has no key by which to find it");
  std::vector<Value> with_key;
  std::string old_key;
  if (!old_row.empty()) {
    TUSK_ASSIGN(const std::string old_line, Encode(old_row));
    old_key = KeyOfLine(table_, old_line);
  }
  if (!old_row.empty() && HasUnchangedValue(row)) {
    with_key.assign(row.begin(), row.end());
    for (const size_t column : IdentifyingColumns(table_)) {
      if (row[column].kind == Value::Kind::kUnchanged) with_key[column] = old_row[column];
    }
    row = with_key;
    TUSK_ASSIGN(line, Encode(row));
  }
  std::string key = KeyOfLine(table_, line);
  TUSK_ASSIGN(const size_t number, Take(old_row.empty() ? key : old_key, old, time_us));
  Entry& entry = entries_[number];
  if (HasUnchangedValue(row) && entry.row) {
    line = FillUnchanged(line, *entry.row);
    bytes_ += line.capacity();
  } else if (HasUnchangedValue(row)) {
    if (entry.old == Old::kNone) return MissingRow(table_, key);
    entry.old = Old::kRequired;
  }
  EndRow(number, time_us);
  entry.row = std::move(line);
  entry.from_us = time_us;
  by_key_.emplace(std::move(key), number);
  return OkStatus();
}

std::vector<std::string_view> NetChanges::AllRows() const {
  std::vector<std::string_view> rows;
  rows.reserve(versions_.size() + entries_.size());
  for (const Version& version : versions_) rows.emplace_back(version.row);
  for (const Entry& entry : entries_) {
    if (entry.row) rows.emplace_back(*entry.row);
  }
  return rows;
}

bool NetChanges::LacksValues(const std::vector<size_t>& columns) const {
  return std::ranges::any_of(entries_, [&columns](const Entry& entry) {
    if (!entry.row || entry.row->find(kUnchangedField) == std::string::npos) return false;
    const std::vector<std::string_view> fields = SplitCopyFields(*entry.row);
    return std::ranges::any_of(columns, [&fields](size_t column) { return fields[column] == kUnchangedField; });
  });
}

void NetChanges::CorrectFoundKeys(const std::vector<size_t>& columns, const Tuples& wanted, Tuples* keys) const {
  std::erase_if(*keys, [this](const std::vector<std::string>& key) { return taken_.contains(LineOfTuple(key)); });
  std::unordered_set<std::string> lines;
  for (const std::vector<std::string>& tuple : wanted) lines.insert(LineOfTuple(tuple));
  for (const Entry& entry : entries_) {
    if (entry.row && lines.contains(FieldsOfLine(*entry.row, columns)))
      keys->push_back(TupleOfLine(KeyOfLine(table_, *entry.row)));
  }
}

Status NetChanges::CheckInvariants() const {
  Invariants check("the changes of " + table_.name.Text());
  std::vector<size_t> times_indexed(entries_.size());
  for (const auto& [key, number] : by_key_) {
    const std::optional<std::string>& row = entries_.at(number).row;
    check.Require(row && KeyOfLine(table_, *row) == key, "a key leads to a row that has it");
    ++times_indexed[number];
  }
  std::unordered_set<std::string> replaced;
  for (size_t number = 0; number < entries_.size(); ++number) {
    const Entry& entry = entries_[number];
    check.Require(times_indexed[number] == (entry.row && number < indexed_ ? 1u : 0u), "a row is indexed once");
    const bool keeps_values = entry.row && std::ranges::count(SplitCopyFields(*entry.row), kUnchangedField) > 0;
    check.Require(!keeps_values || entry.old == Old::kRequired, "a row with unchanged values requires its stored row");
    if (entry.old == Old::kNone || table_.key.empty()) continue;
    const bool is_first = replaced.insert(entry.old_key).second;
    check.Require(is_first && taken_.contains(entry.old_key), "a stored row is replaced once");
  }
  std::vector<std::optional<int64_t>> ended_us(entries_.size());
  for (const Version& version : versions_) {
    check.Require(version.from_us < version.to_us, "a version lasts for some time");
    check.Require(ended_us.at(version.entry) <= version.from_us, "the versions of a row do not overlap");
    ended_us[version.entry] = version.to_us;
  }
  return check.status();
}

}  // namespace tusk::databases::capture
