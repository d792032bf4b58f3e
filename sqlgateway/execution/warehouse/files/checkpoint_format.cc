#include "sqlgateway/execution/warehouse/files/checkpoint_format.h"

#include <memory>

#include "common/base/try.h"
#include "common/text/sql_quoting.h"
#include "common/text/sql_template.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {
namespace {

// The columns that the protocol names, as far as actions here have them.
constexpr std::string_view kColumns = R"({
  txn: 'STRUCT(appId VARCHAR, version BIGINT, lastUpdated BIGINT)',
  add: 'STRUCT(path VARCHAR, partitionValues MAP(VARCHAR, VARCHAR), size BIGINT, modificationTime BIGINT, dataChange BOOLEAN, stats VARCHAR, tags MAP(VARCHAR, VARCHAR),
        deletionVector STRUCT(storageType VARCHAR, pathOrInlineDv VARCHAR, "offset" INTEGER, sizeInBytes INTEGER, cardinality BIGINT))',
  remove: 'STRUCT(path VARCHAR, deletionTimestamp BIGINT, dataChange BOOLEAN, extendedFileMetadata BOOLEAN, partitionValues MAP(VARCHAR, VARCHAR), size BIGINT,
           deletionVector STRUCT(storageType VARCHAR, pathOrInlineDv VARCHAR, "offset" INTEGER, sizeInBytes INTEGER, cardinality BIGINT))',
  metaData: 'STRUCT(id VARCHAR, name VARCHAR, description VARCHAR, format STRUCT(provider VARCHAR, options MAP(VARCHAR, VARCHAR)), schemaString VARCHAR,
             partitionColumns VARCHAR[], configuration MAP(VARCHAR, VARCHAR), createdTime BIGINT)',
  protocol: 'STRUCT(minReaderVersion INTEGER, minWriterVersion INTEGER, readerFeatures VARCHAR[], writerFeatures VARCHAR[])',
  domainMetadata: 'STRUCT(domain VARCHAR, configuration VARCHAR, removed BOOLEAN)'})";

// Returns null if the engine's own files are used for the checkpoint at `path`.
std::shared_ptr<const std::string> LendLog(engine::Engine& engine, const FilesOfLog& files_of, const std::string& path) {
  const size_t log = path.rfind("/_delta_log/");
  if (!files_of || log == path.npos) return nullptr;
  const std::string folder = path.substr(0, log);
  std::shared_ptr<dfs::FileSystem> files = files_of(folder);
  return files ? engine.LendTable(std::move(files), folder) : nullptr;
}

Result<std::string> Lines(engine::Engine& engine, const std::string& sql) {
  TUSK_ASSIGN(const auto rows, engine.RunOnOwnConnection(sql, {}));
  std::string lines;
  while (true) {
    TUSK_ASSIGN(const size_t count, rows->Next());
    if (count == 0) return lines;
    for (size_t row = 0; row < count; ++row) {
      rows->AppendText(row, 0, &lines);
      lines += '\n';
    }
  }
}

}  // namespace

tables::CheckpointFormat MakeCheckpointFormat(engine::Engine& engine, FilesOfLog files_of) {
  return {.read = [&engine, files_of](const std::vector<std::string>& paths) -> Result<std::string> {
            std::string list;
            const auto loan = paths.empty() ? nullptr : LendLog(engine, files_of, paths.front());
            for (const std::string& path : paths)
              list += (list.empty() ? "" : ", ") + text::QuoteSqlString((loan ? *loan : "dfs://") + path);
            // All kinds of actions are in each line, and null but for one, as the reader of lines takes them.
            return Lines(engine, "SELECT to_json(line) FROM tusk_read_parquet([" + list + "], union_by_name = true) AS line");
          },
          .write = [&engine, files_of](const std::string& path, const std::string& lines) -> Status {
            const auto left = std::make_shared<std::string>(lines);
            engine.UseStream([left] { return std::exchange(*left, {}); });
            const auto loan = LendLog(engine, files_of, path);
            // If this made the directories again, a table that has just been dropped would come back.
            const std::string target = FormatSql("{}", SqlString((loan ? *loan : std::string(engine::kInTable)) + path));
            const Status written =
                Lines(engine, "COPY (SELECT * FROM read_json('dfs://copy', format = 'newline_delimited', columns = " +
                                  std::string(kColumns) + ")) TO " + target + " (FORMAT parquet, COMPRESSION snappy)")
                    .status();
            engine.UseStream(nullptr);
            return written;
          }};
}

}  // namespace tusk::sql::warehouse
