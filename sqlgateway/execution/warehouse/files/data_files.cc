#include "sqlgateway/execution/warehouse/files/data_files.h"

#include <glog/logging.h>

#include <algorithm>
#include <atomic>
#include <boost/json.hpp>
#include <future>
#include <optional>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/json_fields.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/scans/held_file.h"
#include "sqlgateway/execution/jobs/batch_plan.h"
#include "sqlgateway/execution/jobs/sorted_output.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/storage/tables/column_mapping.h"
#include "sqlgateway/storage/tables/compact.h"
#include "sqlgateway/storage/tables/file_stats.h"
#include "sqlgateway/storage/tables/protocol_rules.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::warehouse {
namespace {

using tables::MappedColumn;

void AppendListed(const std::string& item, std::string* list) { *list += (list->empty() ? "" : ", ") + item; }

bool HasRenamedPart(const MappedColumn& column) {
  return std::ranges::any_of(
      column.children, [](const MappedColumn& child) { return child.name != child.physical_name || HasRenamedPart(child); });
}

// Returns the value with the physical names in all of its structs.
std::string WithPhysicalNames(const MappedColumn& column, const std::string& value, int depth = 0) {
  if (!HasRenamedPart(column)) return value;
  const std::string item = "tusk_item" + std::to_string(depth);
  if (column.kind == MappedColumn::Kind::kArray)
    return "list_transform(" + value + ", lambda " + item + ": " + WithPhysicalNames(column.children[0], item, depth + 1) + ")";
  const bool is_map = column.kind == MappedColumn::Kind::kMap;
  std::string fields;
  for (const MappedColumn& child : column.children) {
    const std::string part = FormatSql("struct_extract({}, {})", RawSql(is_map ? item : value), SqlString(child.name));
    AppendListed(FormatSql("{} := {}", SqlName(child.physical_name), RawSql(WithPhysicalNames(child, part, depth + 1))), &fields);
  }
  if (is_map)
    return "map_from_entries(list_transform(map_entries(" + value + "), lambda " + item + ": struct_pack(" + fields + ")))";
  return "CASE WHEN " + value + " IS NOT NULL THEN struct_pack(" + fields + ") END";
}

// Adds the column to the value of the Parquet writer's option FIELD_IDS.
void AppendFieldIds(const MappedColumn& column, std::string* list) {
  std::string members;
  if (column.id) members = "__duckdb_field_id: " + std::to_string(*column.id);
  for (const MappedColumn& child : column.children) AppendFieldIds(child, &members);
  if (!members.empty()) AppendListed(FormatSql("{}: {{}}", SqlString(column.physical_name), RawSql(members)), list);
}

// How the columns of a table appear in its files.
struct FileLayout {
  std::string select_list{}, field_ids{};
  std::vector<std::string> partition_columns{};
};

FileLayout FileLayoutOf(const tables::Metadata& metadata) {
  FileLayout layout{.partition_columns = metadata.partition_columns};
  // Delta Lake's protocol forbids columns of this type in files.
  const auto is_void = [](const tables::Field& field) { return field.type == "void"; };
  if (!tables::HasColumnMapping(metadata) && !KeepsScales(metadata) && std::ranges::none_of(metadata.fields, is_void))
    return layout;
  std::string scales;
  for (const tables::Field& field : metadata.fields) {
    if (is_void(field)) continue;
    const MappedColumn column = tables::MappedColumnOf(field);
    std::string value = WithPhysicalNames(column, FormatSql("shown.{}", SqlName(field.name)));
    if (KeepsScale(field)) {
      const NumericFileColumns stored = FileColumnsOf(field, value);
      scales += FormatSql(", {} AS {}", RawSql(stored.code), SqlName(stored.code_name));
      value = stored.decimal;
    }
    AppendListed(FormatSql("{} AS {}", RawSql(value), SqlName(column.physical_name)), &layout.select_list);
    const auto partition = std::ranges::find(metadata.partition_columns, field.name);
    if (partition == metadata.partition_columns.end()) {
      AppendFieldIds(column, &layout.field_ids);
    } else {
      layout.partition_columns[static_cast<size_t>(partition - metadata.partition_columns.begin())] = column.physical_name;
    }
  }
  layout.select_list += scales;
  return layout;
}

// Converts the engine's statistics of a file, which it reports by quoted column, to those of the log.
std::string StatsOf(uint64_t rows, const boost::json::value& columns, const tables::Metadata& metadata) {
  tables::FileStats all{.rows = rows, .columns = std::vector<tables::ColumnStats>(metadata.fields.size())};
  for (size_t i = 0; i < metadata.fields.size() && columns.is_object(); ++i) {
    const auto* stats = columns.get_object().if_contains(text::QuoteSqlName(tables::PhysicalName(metadata.fields[i])));
    if (stats == nullptr) continue;
    if (const auto count = text::OptionalTextOf(*stats, "null_count"))
      all.columns[i].nulls = std::strtoull(count->c_str(), nullptr, 10);
    // The engine's bounds leave out NaN, which is the largest value, and JSON has no number for it.
    if (text::OptionalTextOf(*stats, "has_nan") == "true") continue;
    const auto low = text::OptionalTextOf(*stats, "min"), high = text::OptionalTextOf(*stats, "max");
    if (!low || !high || (high->empty() && !low->empty())) continue;
    all.columns[i].low = low;
    all.columns[i].high = high;
  }
  return WithUsedScales(tables::StatsText(all, metadata.fields), metadata, [&](const std::string& name) {
    const auto* const reported = columns.is_object() ? columns.get_object().if_contains(SqlName(name).sql()) : nullptr;
    return reported == nullptr || text::OptionalTextOf(*reported, "null_count") != std::to_string(rows);
  });
}

class FileWriter {
 public:
  // With `file_bytes`, a file of that size is closed and another one begun.
  FileWriter(Context& context, const Target& target, bool writes_changes, uint64_t file_bytes = 0)
      : context_(context),
        target_(target),
        writes_changes_(writes_changes),
        file_bytes_(file_bytes),
        layout_(FileLayoutOf(target.snapshot->metadata)),
        files_(context.catalog.FilesOfTable(target.relation.folder)),
        source_(IsNewTable() ? "dfs://" : context.names.borrowed().SourceOf(target.relation.folder, engine::kInTable)) {}

  Result<Written> Write(const std::string& select, std::string_view more_options, const WriteRunner& runner) {
    // The commit knows what kind of change this is, and asks again.
    TUSK_TRY(tables::CheckWritable(target_.snapshot->protocol, target_.snapshot->metadata, {.adds = true, .rearranges = true}));
    auto written = Run(select, more_options, runner);
    const std::string& folder = target_.relation.folder;
    if (written.ok() || IsNewTable() || context_.catalog.files().Stat(folder).status().code() != Code::kNotFound) return written;
    return ToStatus({std::string(sqlstate::kSerialization), "could not serialize access due to concurrent update",
                     folder + " is no table any more", "Run the transaction again."});
  }

 private:
  bool IsNewTable() const {
    const TableChange* change = context_.transaction.Find(target_.relation.folder);
    return change != nullptr && change->base < 0;
  }

  std::string Directory() const {
    return target_.relation.folder + (writes_changes_ ? "/" + std::string(tables::kChangeDataDirectory) : "");
  }

  // Returns the beginning of the names of new files. The id of the attempt that writes them follows it.
  std::string NewNamePrefix() const {
    static std::atomic<uint64_t> number = 0;
    CHECK(!context_.id.empty()) << "without an id, the data files of two writers could get the same name";
    return (writes_changes_ ? "cdc-" : "part-") + context_.id + "-" + std::to_string(++number) + "-";
  }

  // The files of partitions are moved, and those of temporary tables may be deleted, before the commit awaits them.
  bool MayStoreInBackground() const {
    return context_.background_file && !context_.background_file->valid() && !writes_changes_ && !IsNewTable() &&
           layout_.partition_columns.empty() && !HasAttachedPartitions(target_.snapshot->metadata) &&
           target_.relation.schema != catalog::kTemporary;
  }

  Status StoreInBackground(const engine::HeldFile& held, const tables::DataFile& file) {
    const std::string path = target_.relation.folder + "/" + file.path;
    if (source_ + path != held.url() || file.size > engine::HeldFile::kMaxBytes) return OkStatus();
    std::optional<std::string> bytes = held.Take();
    if (!bytes || bytes->size() != file.size)
      return Internal("the engine has reported " + path + " before it has written all of it; run the statement again");
    *context_.background_file = std::async(std::launch::async, [files = files_, path, content = std::move(*bytes)] {
      return dfs::WriteWholeFile(*files, path + "._COPYING_", content,
                                 {.create_parents = false, .durable = true, .becomes = path});
    });
    return OkStatus();
  }

  // Returns what follows the query in the engine's COPY.
  std::string Destination(const std::string& prefix, std::string_view more_options) const {
    const bool is_clustered = more_options.starts_with(jobs::kOrderByOption);
    const std::string name = prefix + "{attempt}" + std::string(is_clustered ? tables::kClusteredFileMark : "");
    std::string to = source_ + Directory(), partitions;
    std::string options = "FORMAT parquet, COMPRESSION snappy, RETURN_STATS true" + std::string(more_options);
    if (!layout_.field_ids.empty()) options += ", FIELD_IDS {" + layout_.field_ids + "}";
    for (const std::string& column : layout_.partition_columns) AppendListed(text::QuoteSqlName(column), &partitions);
    if (!partitions.empty()) options += FormatSql(", PARTITION_BY ({})", RawSql(partitions));
    if (file_bytes_ > 0) options += FormatSql(", FILE_SIZE_BYTES {}", file_bytes_);
    if (partitions.empty() && file_bytes_ == 0) {
      to += "/" + name + ".parquet";
    } else {
      options += FormatSql(", OVERWRITE_OR_IGNORE true, FILENAME_PATTERN {}", SqlString(name + "-{uuid}"));
    }
    return FormatSql(" TO {} ({})", SqlString(to), RawSql(options));
  }

  Result<Written> Run(std::string select, std::string_view more_options, const WriteRunner& runner) {
    if (writes_changes_) {
      const Status made = files_->Mkdirs(Directory(), false);
      if (made.code() != Code::kAlreadyExists) TUSK_TRY(made);
    }
    if (!layout_.select_list.empty()) {
      const std::string change_type = writes_changes_ ? ", shown." + std::string(kChangeTypeColumn) : "";
      select = "SELECT " + layout_.select_list + change_type + " FROM (" + select + ") AS shown";
    }
    const std::string prefix = NewNamePrefix(), files = Destination(prefix, more_options);
    std::optional<engine::HeldFile> held;
    if (MayStoreInBackground()) held.emplace(source_ + Directory() + "/" + prefix + "0.parquet");
    TUSK_ASSIGN(const auto report,
                runner ? runner(select, files) : context_.engine.Run(jobs::CopyText(select, files, "0"), context_.parameters));
    Written written;
    while (true) {
      TUSK_ASSIGN(const size_t count, report->Next());
      if (count == 0) break;
      for (size_t row = 0; row < count; ++row) AddReportedFile(*report, row, &written);
    }
    if (!held) return written;
    for (const tables::DataFile& file : written.files) TUSK_TRY(StoreInBackground(*held, file));
    return written;
  }

  void AddReportedFile(engine::Rows& report, size_t row, Written* written) const {
    const std::string path = report.Text(row, 0).value_or("").substr(source_.size());
    const uint64_t records = std::strtoull(report.Text(row, 1).value_or("0").c_str(), nullptr, 10);
    if (records == 0) {
      // If it stays, VACUUM deletes it.
      (void)files_->Delete(path, false, dfs::Trash::kSkip).ok();
      return;
    }
    tables::DataFile& file = written->files.emplace_back();
    file.path = path.substr(target_.relation.folder.size() + 1);
    file.size = std::strtoull(report.Text(row, 2).value_or("0").c_str(), nullptr, 10);
    file.modified_ms = Clock::System().WallMillis();
    boost::system::error_code error;
    file.stats = StatsOf(records, boost::json::parse(report.Text(row, 4).value_or("{}"), error), target_.snapshot->metadata);
    const boost::json::value keys = boost::json::parse(report.Text(row, 5).value_or("{}"), error);
    for (const std::string& column : layout_.partition_columns) file.partition[column] = text::OptionalTextOf(keys, column);
    written->rows += records;
  }

  Context& context_;
  const Target& target_;
  const bool writes_changes_;
  const uint64_t file_bytes_;
  const FileLayout layout_;
  const std::shared_ptr<dfs::FileSystem> files_;
  // What stands before the table's directory for the engine.
  const std::string source_;
};

engine::TableData PartOfTable(const Target& target, std::vector<tables::DataFile> files) {
  auto part = std::make_shared<tables::Snapshot>();
  part->metadata = target.snapshot->metadata;
  part->files = std::move(files);
  return {std::move(part), target.relation.folder, true};
}

}  // namespace

const tables::Field* ColumnHidingRowPlaces(const tables::Metadata& metadata) {
  for (const tables::Field& field : metadata.fields) {
    if (text::EqualsIgnoreCase(field.name, "tusk_file") || text::EqualsIgnoreCase(field.name, "file_row_number")) return &field;
  }
  return nullptr;
}

std::string StoredRows(Context& context, const Target& target, std::vector<tables::DataFile> files) {
  engine::TableData part = PartOfTable(target, std::move(files));
  part.source = context.names.borrowed().SourceOf(part.folder);
  return context.names.Mark(std::move(part));
}

std::string ColumnList(const tables::Metadata& metadata) {
  std::string list;
  for (const tables::Field& field : metadata.fields) AppendListed(text::QuoteSqlName(field.name), &list);
  return list;
}

Result<Written> WriteDataFiles(Context& context, const Target& target, const std::string& select, std::string_view more_options,
                               const WriteRunner& runner) {
  return FileWriter(context, target, false).Write(select, more_options, runner);
}

Result<Written> WriteSizedFiles(Context& context, const Target& target, const std::string& select, uint64_t file_bytes,
                                const std::string& order_by, const WriteRunner& runner) {
  FileWriter writer(context, target, false, file_bytes);
  if (order_by.empty()) return writer.Write(select, "", runner);
  TUSK_TRY(context.engine.Execute(jobs::kBufferAllRows));
  Result<Written> written = writer.Write(select, jobs::kOrderByOption + FormatSql("({})", RawSql(order_by)), runner);
  const Status reset = context.engine.Execute(jobs::kBufferSomeRows);
  if (written.ok()) TUSK_TRY(reset);
  return written;
}

Result<std::vector<tables::DataFile>> WriteChangeFiles(Context& context, const Target& target, const std::string& select,
                                                       const WriteRunner& runner) {
  TUSK_ASSIGN(Written written, FileWriter(context, target, true).Write(select, "", runner));
  return std::move(written.files);
}

}  // namespace tusk::sql::warehouse
