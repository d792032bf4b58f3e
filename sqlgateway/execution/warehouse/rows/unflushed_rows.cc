#include "sqlgateway/execution/warehouse/rows/unflushed_rows.h"

#include <stdexcept>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/packed_files.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/storage/rowlog/packed_row.h"
#include "sqlgateway/storage/rowlog/visible_rows.h"

namespace tusk::sql::warehouse {
namespace {

// Whether a default is a number, a boolean or a string literal, and so has the same value whenever it is computed.
bool IsLiteralDefault(std::string_view sql) {
  if (sql == "true" || sql == "false" || sql.find_first_not_of("0123456789.-() ") == sql.npos) return true;
  return sql.size() >= 2 && sql.starts_with('\'') && sql.find('\'', 1) == sql.size() - 1;
}

// Any other default, such as nextval(), gets its value at the flush, so a query that needs the value earlier must fail.
std::string UnflushedValue(const tables::Field& field, size_t column) {
  if (IsLiteralDefault(FieldProperty(field, field_property::kDefault))) return PackedValue(field, column);
  const std::string error = "\x1F" + std::string(sqlstate::kDiskFull) + "\x1F" + "the default of column \"" + field.name +
                            "\" is computed when ingested rows are flushed, and there is no space for that\x1F\x1F" +
                            "Leave the column out of the query, or raise the quota of the table's directory.";
  const std::string number = std::to_string(column);
  return FormatSql("CASE WHEN d{} THEN CAST(error({}) AS {}) ELSE v{} END", RawSql(number), SqlString(error),
                   RawSql(LosslessType(field)), RawSql(number));
}

}  // namespace

bool IsOutOfSpace(const Status& status) { return !status.ok() && FromStatus(status).code == sqlstate::kDiskFull; }

Result<std::string> QueryOfUnflushedRows(engine::Engine& engine, std::shared_ptr<dfs::FileSystem> files,
                                         const std::string& folder, std::shared_ptr<const tables::Snapshot> table,
                                         rowlog::Position end) {
  const auto marks = rowlog::MarksOf(*table);
  const rowlog::Position from = marks ? marks->moved : end;
  const std::string source = engine.LendRows([files, folder, table, from, end] {
    const auto rows =
        std::make_shared<rowlog::VisibleRows>(*files, rowlog::LogFolder(folder, table->metadata.id), table->metadata, from, end);
    // The reader refers to the file system and the metadata, so the function keeps both alive.
    engine::PackedRows packed{.next = [rows, files, table] {
      const auto next = rows->Next();
      if (!next.ok()) throw std::runtime_error(next.status().message());
      if (*next && rowlog::HasUpsertsOrDeletes((*next)->entries)) {
        throw std::runtime_error(EncodeSqlError({std::string(sqlstate::kDiskFull), "there is no space to apply ingested upserts",
                                                 "", "Raise the quota of the table's directory."}));
      }
      return *next ? (*next)->entries : std::string_view();
    }};
    for (const tables::Field& field : table->metadata.fields) packed.types.push_back(PackedType(field));
    return packed;
  });
  if (source.empty()) return Refuse(sqlstate::kNotSupported, "ingested rows that cannot be flushed are read by one worker");
  std::vector<std::string> values;
  for (const tables::Field& field : table->metadata.fields) values.push_back(UnflushedValue(field, values.size()));
  const Target target{{"", folder.substr(folder.rfind('/') + 1), 1, "", 0755, folder}, table};
  return "SELECT " + FittedColumns(target, values) + " FROM " + source;
}

}  // namespace tusk::sql::warehouse
