#include "sqlgateway/execution/jobs/table_split.h"

#include <algorithm>
#include <charconv>
#include <memory>
#include <numeric>
#include <utility>
#include <vector>

#include "sqlgateway/execution/engine/text_table.h"
#include "sqlgateway/storage/tables/file_stats.h"
#include "sqlgateway/storage/tables/row_count.h"

namespace tusk::sql::jobs {
namespace {

using Files = std::vector<tables::DataFile>;

constexpr uint64_t kGroupRows = 122'880;  // of the groups that DuckDB writes

uint64_t GroupsOf(const tables::DataFile& file) {
  return std::max<uint64_t>((tables::RowsOf(file) + kGroupRows - 1) / kGroupRows, 1);
}

engine::TableData Only(const engine::TableData& table, const std::vector<size_t>& files) {
  auto snapshot = std::make_shared<tables::Snapshot>();
  snapshot->metadata = table.snapshot->metadata;
  for (const size_t file : files) snapshot->files.push_back(table.snapshot->files[file]);
  engine::TableData few = table;
  few.snapshot = std::move(snapshot);
  return few;
}

TableSplit WholeFiles(const engine::TableData& table, uint32_t task, uint32_t tasks) {
  const Files& files = table.snapshot->files;
  std::vector<size_t> largest_first(files.size());
  std::iota(largest_first.begin(), largest_first.end(), size_t{0});
  std::stable_sort(largest_first.begin(), largest_first.end(), [&](size_t a, size_t b) { return files[a].size > files[b].size; });
  std::vector<uint64_t> bytes(tasks, 0);
  std::vector<size_t> mine;
  for (const size_t file : largest_first) {
    const auto least = std::min_element(bytes.begin(), bytes.end());
    *least += files[file].size + 1;
    if (least - bytes.begin() == static_cast<std::ptrdiff_t>(task)) mine.push_back(file);
  }
  std::sort(mine.begin(), mine.end());
  TableSplit share{.table = Only(table, mine)};
  share.bytes = BytesOf(share.table);
  return share;
}

TableSplit ByteRanges(const engine::TableData& table, uint32_t task, uint32_t tasks) {
  auto snapshot = std::make_shared<tables::Snapshot>();
  snapshot->metadata = table.snapshot->metadata;
  snapshot->files = engine::SplitTextFiles(table.snapshot->files, task, tasks);
  TableSplit share{.table = table};
  share.table.snapshot = std::move(snapshot);
  share.bytes = BytesOf(share.table);
  return share;
}

// Among how many tasks each file is divided: those with the largest parts get one more, until all tasks have one.
std::vector<uint32_t> PartsOf(const Files& files, uint32_t tasks) {
  std::vector<uint32_t> parts(files.size(), 1);
  for (size_t left = tasks - files.size(); left > 0; --left) {
    size_t largest = 0;
    for (size_t i = 1; i < files.size(); ++i) {
      if (files[i].size / parts[i] > files[largest].size / parts[largest]) largest = i;
    }
    ++parts[largest];
  }
  return parts;
}

}  // namespace

uint64_t BytesOf(const engine::TableData& table) {
  uint64_t bytes = 0;
  for (const tables::DataFile& file : table.snapshot->files) bytes += file.size;
  return bytes;
}

uint64_t MaxSplits(const engine::TableData& table) {
  uint64_t groups = 0;
  for (const tables::DataFile& file : table.snapshot->files) groups += GroupsOf(file);
  return groups;
}

TableSplit SplitOf(const engine::TableData& table, uint32_t task, uint32_t tasks) {
  if (engine::IsTextTable(table.snapshot->metadata)) return ByteRanges(table, task, tasks);
  const Files& files = table.snapshot->files;
  if (files.empty() || tasks <= files.size()) return WholeFiles(table, task, tasks);
  const std::vector<uint32_t> parts = PartsOf(files, tasks);
  size_t file = 0;
  for (; task >= parts[file]; ++file) task -= parts[file];
  TableSplit share{.table = Only(table, {file}), .bytes = files[file].size / parts[file]};
  if (parts[file] == 1) return share;
  const auto row = [&](uint64_t part) { return std::to_string(GroupsOf(files[file]) * part / parts[file] * kGroupRows); };
  share.condition = "file_row_number >= " + row(task);
  // The last one reads to the end: the count may have been a guess.
  if (task + 1 < parts[file]) share.condition += " AND file_row_number < " + row(task + 1);
  return share;
}

TableSplit SplitOfKeyRange(const engine::TableData& table, const std::string& key, const std::vector<int64_t>& bounds,
                           uint32_t task) {
  std::vector<size_t> mine;
  for (size_t i = 0; i < table.snapshot->files.size(); ++i) {
    const FileKeys keys = KeysOfFile(table, i, key);
    const bool is_before = task > 0 && keys.high && *keys.high < bounds[task - 1];
    const bool is_behind = task < bounds.size() && keys.low && *keys.low >= bounds[task];
    if (!is_before && (!is_behind || (task == 0 && keys.may_be_null))) mine.push_back(i);
  }
  TableSplit share{.table = Only(table, mine)};
  share.bytes = std::min(BytesOf(share.table), BytesOf(table) / (bounds.size() + 1));
  return share;
}

TableSplit SplitInFragment(const BatchPlan& plan, const Fragment& fragment, uint64_t table, uint32_t task) {
  const engine::TableData& data = plan.tables.at(table);
  return fragment.bounds.empty() ? SplitOf(data, task, fragment.tasks)
                                 : SplitOfKeyRange(data, fragment.divided.at(table), fragment.bounds, task);
}

FileKeys KeysOfFile(const engine::TableData& table, size_t file, const std::string& key) {
  const auto& fields = table.snapshot->metadata.fields;
  const auto field = std::find_if(fields.begin(), fields.end(), [&](const tables::Field& f) { return f.name == key; });
  if (field == fields.end()) return {};
  const tables::ColumnStats stats = tables::ReadStats(table.snapshot->files[file], {*field}).columns[0];
  const auto number = [](const std::optional<std::string>& text) -> std::optional<int64_t> {
    int64_t value = 0;
    if (!text || std::from_chars(text->data(), text->data() + text->size(), value).ptr != text->data() + text->size())
      return std::nullopt;
    return value;
  };
  return {number(stats.low), number(stats.high), stats.nulls != 0u};
}

std::string ScanText(uint64_t number) { return R"("system".main.tusk_scan(CAST(')" + std::to_string(number) + "' AS VARCHAR))"; }

Result<std::string> ReadingRows(std::string sql, uint64_t number, const std::string& condition) {
  if (condition.empty()) return sql;
  const std::string scan = ScanText(number);
  const size_t at = sql.find(scan);
  if (at == sql.npos) return Internal("a step of the query does not read the table that it divides: " + sql);
  return sql.replace(at, scan.size(), "(SELECT * FROM " + scan + " WHERE " + condition + ")");
}

}  // namespace tusk::sql::jobs
