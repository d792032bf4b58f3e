#include "sqlgateway/storage/tables/commit_text.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/hex.h"
#include "sqlgateway/storage/tables/action.h"
#include "sqlgateway/storage/tables/action_count.h"
#include "sqlgateway/storage/tables/partition_text.h"
#include "sqlgateway/storage/tables/protocol_rules.h"
#include "sqlgateway/storage/tables/schema_text.h"
#include "sqlgateway/storage/tables/uuid.h"

namespace tusk::sql::tables {

namespace {

// The file with a value for each column that divides the table, by the names that the log has for them.
Result<DataFile> WithPartition(const DataFile& file, const Metadata& metadata) {
  DataFile named = file;
  named.partition.clear();
  for (const std::string& column : metadata.partition_columns) {
    const auto field = std::ranges::find(metadata.fields, column, &Field::name);
    if (field == metadata.fields.end()) return InvalidArgument("the table has no column " + column + " to divide it by");
    const std::string physical = PhysicalName(*field);
    auto value = file.partition.find(physical);
    if (value == file.partition.end()) value = file.partition.find(column);
    if (value == file.partition.end()) continue;
    std::optional<std::string>& text = named.partition[physical];
    if (value->second) {
      TUSK_ASSIGN(text, PartitionText(field->type, *value->second));
    }
  }
  if (named.partition.size() == metadata.partition_columns.size() && named.partition.size() == file.partition.size())
    return named;
  return InvalidArgument("the file " + file.path + " does not say one value for each column that divides the table");
}

Result<Removal> RemovalOf(const std::string& path, const Change& change, int64_t now_ms) {
  const std::vector<DataFile>& files = change.base->files;
  const auto file = std::ranges::lower_bound(files, path, {}, &DataFile::path);
  if (file == files.end() || file->path != path)
    return InvalidArgument("the file " + path + " is not in the table that was changed");
  return Removal{.file = *file, .deleted_ms = now_ms, .data_change = !change.rearranges};
}

}  // namespace

Protocol ProtocolAfter(const Change& change) {
  const Protocol given = change.protocol.value_or(change.base == nullptr ? Protocol() : change.base->protocol);
  return change.metadata ? NeededProtocol(*change.metadata, given) : given;
}

Result<std::string> CommitText(const Change& change, const Author& author, int64_t now_ms) {
  const bool is_new = change.base == nullptr;
  if (is_new && (!change.metadata || change.metadata->fields.empty())) return InvalidArgument("a new table needs columns");
  if (is_new && !change.removed.empty()) return InvalidArgument("a new table has no files to remove");
  Metadata metadata = change.metadata ? *change.metadata : change.base->metadata;
  if (metadata.id.empty()) metadata.id = text::UuidText(RandomUuid());
  if (metadata.created_ms == 0) metadata.created_ms = now_ms;
  if (!is_new && HasInCommitTimes(metadata) && !HasInCommitTimes(change.base->metadata)) {
    return Status(Code::kUnimplemented, "delta.enableInCommitTimestamps can only be set when a table is made");
  }
  const Protocol before = is_new ? Protocol() : change.base->protocol;
  const Protocol protocol = ProtocolAfter(change);
  TUSK_TRY(CheckWritable(protocol, metadata,
                         {.adds = !change.added.empty(), .removes = !change.removed.empty(), .rearranges = change.rearranges}));

  std::string lines;
  CommitInfo info{
      .time_ms = now_ms, .operation = change.operation, .statement = change.statement, .user = author.user, .id = author.id};
  info.used_tables = change.used_tables;
  info.sources = change.sources;
  if (HasInCommitTimes(metadata)) info.in_commit_ms = now_ms;
  if (is_new || protocol != before) AppendLine(protocol, &lines);
  if (change.metadata) AppendLine(metadata, &lines);
  for (const Transaction& transaction : change.transactions)
    AppendLine(Transaction{transaction.application, transaction.version, now_ms}, &lines);
  for (const std::string& path : change.removed) {
    TUSK_ASSIGN(const Removal removal, RemovalOf(path, change, now_ms));
    AppendLine(removal, &lines);
  }
  for (const DataFile& file : change.added) {
    TUSK_ASSIGN(DataFile named, WithPartition(file, metadata));
    AppendLine(Addition{.file = std::move(named), .data_change = !change.rearranges}, &lines);
  }
  for (const DataFile& file : change.readded) AppendLine(Addition{.file = file, .data_change = !change.rearranges}, &lines);
  for (const DataFile& file : change.change_files) {
    TUSK_ASSIGN(DataFile named, WithPartition(file, metadata));
    AppendLine(ChangeFile{std::move(named)}, &lines);
  }
  std::string first_line;  // where versions tell their time
  AppendCountingLine(info, static_cast<size_t>(std::ranges::count(lines, '\n')), &first_line);
  lines.insert(0, first_line);
  return lines;
}

}  // namespace tusk::sql::tables
