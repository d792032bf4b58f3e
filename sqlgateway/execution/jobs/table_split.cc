#include "sqlgateway/execution/jobs/table_split.h"

#include <glog/logging.h>

#include <algorithm>
#include <charconv>
#include <memory>
#include <numeric>
#include <queue>
#include <utility>
#include <vector>

#include "common/text/sql_quoting.h"
#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/execution/jobs/key_ranges.h"
#include "sqlgateway/storage/tables/added_columns.h"
#include "sqlgateway/storage/tables/file_stats.h"
#include "sqlgateway/storage/tables/row_count.h"

namespace tusk::sql::jobs {
namespace {

using Files = std::vector<tables::DataFile>;

constexpr uint64_t kGroupRows = 122'880;  // of the groups that DuckDB writes

uint64_t GroupsOf(const tables::DataFile& file) {
  return std::max<uint64_t>((tables::RowsOf(file) + kGroupRows - 1) / kGroupRows, 1);
}

void AddToSplit(tables::DataFile file, TableSplit* split) {
  split->bytes += file.size;
  split->files.push_back(std::move(file));
}

// Each file, from the largest to the smallest, goes to the task that has the fewest bytes.
std::vector<TableSplit> WholeFiles(const Files& files, uint32_t tasks) {
  std::vector<size_t> largest_first(files.size());
  std::iota(largest_first.begin(), largest_first.end(), size_t{0});
  std::stable_sort(largest_first.begin(), largest_first.end(), [&](size_t a, size_t b) { return files[a].size > files[b].size; });
  using Load = std::pair<uint64_t, uint32_t>;
  std::priority_queue<Load, std::vector<Load>, std::greater<>> loads;
  for (uint32_t task = 0; task < tasks; ++task) loads.emplace(0, task);
  std::vector<uint32_t> readers(files.size());
  for (const size_t file : largest_first) {
    const auto [bytes, task] = loads.top();
    loads.pop();
    loads.emplace(bytes + files[file].size + 1, task);
    readers[file] = task;
  }
  std::vector<TableSplit> splits(tasks);
  for (size_t file = 0; file < files.size(); ++file) AddToSplit(files[file], &splits[readers[file]]);
  return splits;
}

// SplitTextFiles looks at all files for each task, so it gets one run of consecutive files at a time.
std::vector<TableSplit> ByteRanges(const engine::TableData& table, uint32_t tasks) {
  constexpr uint32_t kMinRunTasks = 32;
  const Files& files = table.snapshot->files;
  std::vector<TableSplit> splits;
  Files run;
  const auto end_run = [&](size_t last_task) {
    const auto count = static_cast<uint32_t>(last_task - splits.size());
    for (uint32_t task = 0; task < count; ++task) {
      TableSplit& split = splits.emplace_back();
      for (tables::DataFile& part : engine::SplitTextFiles(run, task, count)) AddToSplit(std::move(part), &split);
    }
    run.clear();
  };
  const uint64_t task_bytes = BytesOf(table) / tasks + 1;
  uint64_t bytes = 0;
  for (const tables::DataFile& file : files) {
    run.push_back(file);
    bytes += file.size;
    const uint64_t filled = bytes / task_bytes;
    if (filled >= splits.size() + kMinRunTasks && filled + kMinRunTasks <= tasks) end_run(filled);
  }
  end_run(tasks);
  return splits;
}

// Among how many tasks each file is divided: those with the largest parts get one more, until all tasks have one.
std::vector<uint32_t> PartsOf(const Files& files, uint32_t tasks) {
  std::vector<uint32_t> parts(files.size(), 1);
  std::priority_queue<std::pair<uint64_t, size_t>> part_bytes;
  for (size_t file = 0; file < files.size(); ++file) part_bytes.emplace(files[file].size, file);
  for (size_t left = tasks - files.size(); left > 0; --left) {
    const size_t file = part_bytes.top().second;
    part_bytes.pop();
    ++parts[file];
    part_bytes.emplace(files[file].size / parts[file], file);
  }
  return parts;
}

TableSplit RowRangeOf(const tables::DataFile& file, uint32_t part, uint32_t parts) {
  TableSplit split{.files = {file}, .bytes = file.size / parts};
  if (parts == 1) return split;
  const auto first_row = [&](uint64_t of_part) { return std::to_string(GroupsOf(file) * of_part / parts * kGroupRows); };
  split.condition = "file_row_number >= " + first_row(part);
  // The last one reads to the end: the count may have been a guess.
  if (part + 1 < parts) split.condition += " AND file_row_number < " + first_row(part + 1);
  return split;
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

engine::TableData WithFiles(engine::TableData table, Files files) {
  auto snapshot = std::make_shared<tables::Snapshot>();
  snapshot->metadata = table.snapshot->metadata;
  snapshot->files = std::move(files);
  table.snapshot = std::move(snapshot);
  return table;
}

std::vector<TableSplit> SplitBySize(const engine::TableData& table, uint32_t tasks) {
  if (engine::IsTextTable(table.snapshot->metadata)) return ByteRanges(table, tasks);
  const Files& files = table.snapshot->files;
  // A condition on the row number would read the table's own column of that name.
  const bool hides_row_number = !tables::UnusedSuffix(table.snapshot->metadata, {tables::PlaceColumns().row}).empty();
  if (files.empty() || tasks <= files.size() || hides_row_number) return WholeFiles(files, tasks);
  const std::vector<uint32_t> parts = PartsOf(files, tasks);
  std::vector<TableSplit> splits;
  for (size_t file = 0; file < files.size(); ++file) {
    for (uint32_t part = 0; part < parts[file]; ++part) splits.push_back(RowRangeOf(files[file], part, parts[file]));
  }
  return splits;
}

std::vector<TableSplit> SplitByKeyRanges(const engine::TableData& table, const std::string& key,
                                         const std::vector<int64_t>& bounds) {
  const Files& files = table.snapshot->files;
  const auto task_of = [&](int64_t value) {
    return static_cast<size_t>(std::ranges::upper_bound(bounds, value) - bounds.begin());
  };
  std::vector<TableSplit> splits(bounds.size() + 1);
  for (size_t file = 0; file < files.size(); ++file) {
    const FileKeys keys = KeysOfFile(table, file, key);
    const size_t first = task_of(keys.low.value_or(INT64_MIN)), last = task_of(keys.high.value_or(INT64_MAX));
    if (first > 0 && keys.may_be_null) AddToSplit(files[file], &splits[0]);
    for (size_t task = first; task <= last; ++task) AddToSplit(files[file], &splits[task]);
  }
  const uint64_t even_bytes = BytesOf(table) / splits.size();
  for (uint32_t task = 0; task < splits.size(); ++task) {
    splits[task].bytes = std::min(splits[task].bytes, even_bytes);
    splits[task].condition = IsOfTask(text::QuoteSqlName(key), bounds, task);
  }
  return splits;
}

PlanSplits SplitTables(const BatchPlan& plan) {
  PlanSplits all;
  for (const Fragment& fragment : plan.fragments) {
    std::vector<TaskSplits>& tasks = all.emplace_back(fragment.tasks);
    for (const auto& [number, key] : fragment.divided) {
      const engine::TableData& table = plan.tables.at(number);
      std::vector<TableSplit> splits =
          fragment.bounds.empty() ? SplitBySize(table, fragment.tasks) : SplitByKeyRanges(table, key, fragment.bounds);
      CHECK_EQ(splits.size(), tasks.size());
      for (size_t task = 0; task < tasks.size(); ++task) tasks[task].emplace(number, std::move(splits[task]));
    }
  }
  return all;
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
  const FileKeys keys{number(stats.low), number(stats.high), stats.nulls != 0u};
  // Bounds in the wrong order say nothing, as in tables::ReadBounds. They would give the file to no task.
  if (keys.low && keys.high && *keys.low > *keys.high) return {};
  return keys;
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
