// COPY FROM STDIN and COPY TO STDOUT. Files of the DFS are in copy_files.cc.
#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/execution/warehouse/rows/batch_load.h"
#include "sqlgateway/execution/warehouse/rows/copy_rows.h"
#include "sqlgateway/server/worker/operations/copy_files.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/values/protocol/copy_writer.h"

namespace tusk::sql::worker {
namespace {

// This is how a grantee's stream writes a table.
Result<Outcome> CopyBatches(Work& work, const dialect::Copy& copy) {
  if (!work.is_alone || copy.options.size() != 1 || !copy.columns.empty() || !copy.where.empty()) {
    return Refuse(sqlstate::kNotSupported, "COPY with the format " + std::string(warehouse::kBatchLoadFormat) +
                                               " runs outside a transaction, and takes no columns, condition or other option");
  }
  TUSK_TRY(warehouse::OpenForWrite(work, *copy.table, catalog::privilege::kInsert).status());
  work.copy_in.begin(0, true);
  std::string bytes;
  for (std::string more = work.copy_in.next(); !more.empty(); more = work.copy_in.next()) {
    if (bytes.size() + more.size() > warehouse::kMaxBatchLoadBytes)
      return Refuse("54000", "the batches have more than " + std::to_string(warehouse::kMaxBatchLoadBytes) + " bytes",
                    "Use smaller batches.");
    bytes += more;
  }
  TUSK_ASSIGN(warehouse::BatchLoad load, warehouse::DecodeBatchLoad(std::exchange(bytes, {})));
  load.table.name = *copy.table;
  TUSK_TRY(warehouse::LoadBatches(work, load));
  return Outcome{"COPY", nullptr, true, 0};
}

Result<Outcome> CopyFromStdin(Work& work, const dialect::Copy& copy) {
  const auto names_batches = [](const auto& option) {
    return option.first == "format" && option.second == warehouse::kBatchLoadFormat;
  };
  if (std::ranges::any_of(copy.options, names_batches)) return CopyBatches(work, copy);
  TUSK_TRY(work.names.Get(*copy.table).status());
  TUSK_ASSIGN(const warehouse::Target target, warehouse::OpenForWrite(work, *copy.table, catalog::privilege::kInsert));
  TUSK_ASSIGN(const std::vector<size_t> columns, warehouse::PlacesOf(target, copy.columns));
  TUSK_ASSIGN(CopyFormat format, warehouse::CopyFormatFor(target, columns, copy.options));
  const warehouse::LoadQuery load = warehouse::PlanLoad(work, target, columns, warehouse::kCopyRows, copy.where);
  work.copy_in.begin(columns.size(), format.kind == CopyFormat::Kind::kBinary);
  TUSK_ASSIGN(warehouse::Written written,
              warehouse::WriteCopyRows(work, target, columns, std::move(format), work.copy_in.next, load));
  // The engine reads nothing if the condition is always false.
  while (!work.copy_in.next().empty()) continue;
  const uint64_t rows = written.rows;
  warehouse::AddChange(work, target, std::move(written), {}, "COPY INTO", load.depends_on_all_rows);
  return Outcome{"COPY", nullptr, true, rows};
}

// Sends each row as a message of its own. Clients that parse rows expect the binary header in the same message as the first one.
Result<Outcome> CopyToStdout(Work& work, engine::Rows& rows, const CopyFormat& format) {
  const bool is_binary = format.kind == CopyFormat::Kind::kBinary;
  rows.SetFormats(std::vector<int16_t>(format.columns.size(), is_binary));
  const CopyWriter writer(format);
  std::string message, values;
  const auto send = [&]() -> Status {
    if (format.encoding) TUSK_TRY(format.encoding->FromUtf8(&message));
    if (!message.empty()) work.copy_out(message);
    message.clear();
    return OkStatus();
  };
  work.begin_copy_out(format.columns.size(), is_binary);
  writer.AppendHeader(&message);
  if (!is_binary) TUSK_TRY(send());
  uint64_t sent = 0;
  while (true) {
    TUSK_ASSIGN(const size_t count, rows.Next());
    if (count == 0) break;
    for (size_t row = 0; row < count; ++row, ++sent) {
      values.clear();
      TUSK_TRY(rows.AppendRow(row, &values));
      writer.AppendRow(values, &message);
      TUSK_TRY(send());
    }
  }
  writer.AppendTrailer(&message);
  TUSK_TRY(send());
  return Outcome{"COPY", nullptr, true, sent};
}

}  // namespace

Result<Outcome> Run(Work& work, const dialect::Copy& copy) {
  if (!copy.location.empty() && !copy.location.starts_with("dfs://")) {
    return Refuse(sqlstate::kNoPermission, "COPY reads and writes files of the DFS (dfs:///path), not \"" + copy.location + "\"",
                  "For files on your side use COPY FROM STDIN, or \\copy of psql.");
  }
  if (copy.from) return copy.location.empty() ? CopyFromStdin(work, copy) : CopyFromFiles(work, copy);
  if (!copy.location.empty()) return CopyToFiles(work, copy.query, copy);
  TUSK_ASSIGN(const auto rows, work.engine.Run(copy.query, work.parameters));
  if (copy.query_columns) rows->SetTypes(copy.query_columns->Types());
  std::vector<std::string> names;
  for (const engine::Column& column : rows->columns()) names.push_back(column.name);
  TUSK_ASSIGN(CopyFormat format, ParseCopyOptions(copy.options, false, names));
  for (size_t i = 0; i < names.size(); ++i)
    format.columns[i].is_number =
        engine::ValueKindOf(types::FromEngineType(rows->columns()[i].engine_type)) == text::ValueKind::kNumber;
  return CopyToStdout(work, *rows, format);
}

}  // namespace tusk::sql::worker
