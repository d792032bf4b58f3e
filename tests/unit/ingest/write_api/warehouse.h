// A table in a file system in memory, written through its row log and read by the SQL engine. Thread: one.
#pragma once

#include <gtest/gtest.h>

#include "common/base/try.h"
#include "ingest/write_api/engine_pool.h"
#include "ingest/write_api/log_writer.h"
#include "ingest/write_api/row_decoder.h"
#include "sqlgateway/execution/warehouse/warehouse.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::sql::ingest {

class Warehouse {
 public:
  static constexpr const char* kFolder = "/w/public/t";

  explicit Warehouse(const tables::Metadata& table) {
    EXPECT_TRUE(Commit({.folder = kFolder, .base = nullptr, .added = {}, .removed = {}, .metadata = table}).ok());
  }

  LogWriter NewWriter(uint64_t segment_bytes = 1 << 20) {
    return LogWriter(
        {.folder = kFolder, .owner = "ann", .files = files, .format = engines.Checkpoints(files), .segment_bytes = segment_bytes},
        clock);
  }
  static Answer Ask(LogWriter& writer, const Request& request) { return writer.Run({&request, 1}).front(); }

  // Or why none of them can be.
  std::variant<Append, Refusal> Pack(const api::AppendRowsRequest& request, StreamId stream = {},
                                     std::optional<int64_t> offset = {}) {
    const SchemaPtr schema = *engines.Describe(Table()->metadata, files);
    RowDecoder form;
    form.Note(request);
    auto rows = form.RowsOf(request, schema);
    if (const auto* refusal = std::get_if<Refusal>(&rows)) return *refusal;
    auto packed = PackRows(*std::get<0>(rows), {clock.WallMillis(), schema->keeps_dead_letters, 0, engines.Check(schema, files)});
    if (!packed.ok()) return RefusalOf(packed.status());
    return Append{stream, offset, std::move(*packed), schema};
  }

  // Values with blanks between them, rows with bars; or the error.
  std::string Select(const std::string& query) {
    const auto rows = [&]() -> Result<std::string> {
      TUSK_TRY(warehouse->catalog().CaughtUp(kFolder).status());
      TUSK_ASSIGN(const auto result, warehouse->engine().Run(query));
      std::string text;
      while (true) {
        TUSK_ASSIGN(const size_t count, result->Next());
        if (count == 0) return text;
        for (size_t row = 0; row < count; ++row) {
          for (size_t i = 0; i < result->columns().size(); ++i)
            text += (i > 0 ? " " : text.empty() ? "" : "|") + result->Text(row, i).value_or("NULL");
        }
      }
    }();
    return rows.ok() ? *rows : ToPlainStatus(rows.status()).message();
  }

  std::string Log() { return rowlog::LogFolder(kFolder, Table()->metadata.id); }
  tables::SnapshotPtr Table() { return *warehouse->catalog().Snapshot(kFolder); }
  Status Commit(const tables::Change& change) {
    return tables::Commit(*files, {change}, std::to_string(++commits_), "ann", engines.Checkpoints(files)).status();
  }

  const std::shared_ptr<testing::FakeFileSystem> files = std::make_shared<testing::FakeFileSystem>();
  SimulatedClock clock;
  EnginePool engines{"/w"};
  const std::shared_ptr<warehouse::Warehouse> warehouse = *engines.Borrow(files);

 private:
  int commits_ = 0;
};

}  // namespace tusk::sql::ingest
