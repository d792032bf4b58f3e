#include "ingest/write_api/retry.h"

#include "common/base/byte_codec.h"
#include "common/base/clock.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "ingest/write_api/rows/json_rows.h"
#include "sqlgateway/execution/warehouse/warehouse.h"
#include "sqlgateway/storage/rowlog/dead_letters.h"

namespace tusk::sql::ingest {
namespace {

// Sorts dead letters into rows and those that stay.
class DeadLetterSorter {
 public:
  DeadLetterSorter(engine::Rows& letters, SchemaPtr schema, PackOptions options)
      : letters_(letters), schema_(std::move(schema)), options_(std::move(options)) {}

  // For Warehouse::WritePacked.
  Result<std::string_view> NextRows() {
    TUSK_ASSIGN(const size_t count, letters_.Next());
    std::vector<std::string> texts;
    for (size_t row = 0; row < count; ++row) texts.push_back(letters_.Text(row, kData).value_or("null"));
    JsonRows rows(*schema_, {texts.begin(), texts.end()}, false);
    TUSK_ASSIGN(batch_, PackRows(rows, options_));
    std::string_view entries = batch_.entries;
    for (size_t row = 0; const auto entry = rowlog::TakeEntry(&entries); ++row) {
      if (entry->dead) Keep(row, entry->row);
    }
    retried_.rows += batch_.count - batch_.dead_letters;
    retried_.left += batch_.dead_letters;
    return std::string_view(batch_.entries);
  }

  std::string_view left() const { return left_.view(); }
  const Retried& retried() const { return retried_; }
  static constexpr std::string_view kColumns = "epoch_us(received), stream, row_offset, data";

 private:
  enum { kReceived, kStream, kOffset, kData };

  void Keep(size_t row, std::string_view letter) {
    const auto copy = [&](size_t column) {
      const auto text = letters_.Text(row, column);
      if (!text) return left_.Absent(rowlog::Presence::kNull);
      column == kReceived || column == kOffset ? left_.Integer(std::stoll(*text)) : left_.Text(*text);
    };
    ByteReader reason(letter.substr(1));
    left_.BeginEntry();
    for (const size_t column : {kReceived, kStream, kOffset}) copy(column);
    left_.Text(reason.Text());
    copy(kData);
    left_.EndEntry();
  }

  engine::Rows& letters_;
  const SchemaPtr schema_;
  const PackOptions options_;
  PackedBatch batch_;
  rowlog::Packer left_;
  Retried retried_;
};

}  // namespace

Result<Retried> RetryDeadLetters(EnginePool& engines, const std::shared_ptr<dfs::FileSystem>& files, const std::string& table) {
  TUSK_ASSIGN(const auto reader, engines.Borrow(files));
  TUSK_ASSIGN(const auto writer, engines.Borrow(files));
  TUSK_ASSIGN(warehouse::TableName name, warehouse::ParseTableName(table));
  TUSK_ASSIGN(const warehouse::Target target, reader->OpenTable({name.name}));
  const std::string folder = rowlog::DeadLetterFolder(target.relation.folder);
  TUSK_ASSIGN(const bool has_letters, files->Exists(folder));
  if (!has_letters)
    return NotFound(table + " has no dead letters; a table keeps them after ALTER TABLE ... SET (dead_letters = true)");
  TUSK_ASSIGN(const auto letters, rowlog::OpenDeadLetters(*files, target.relation.folder, target.snapshot->metadata.id,
                                                          reader->user(), reader->catalog().format()));
  if (letters->files.empty()) return Retried{};
  TUSK_ASSIGN(const SchemaPtr schema, engines.Describe(target.snapshot->metadata, files));

  const std::string id = std::to_string(SecureRandom64());
  TUSK_ASSIGN(const auto rows, reader->Scan(folder, letters, DeadLetterSorter::kColumns));
  DeadLetterSorter sorter(*rows, schema,
                          {.now_ms = Clock::System().WallMillis(), .dead_letters = true, .check = engines.Check(schema, files)});
  TUSK_ASSIGN(auto good, writer->WritePacked(target.relation.folder, target.snapshot, id, [&] { return sorter.NextRows(); }));
  std::string_view rest = sorter.left();
  TUSK_ASSIGN(auto left,
              writer->WritePacked(folder, letters, id, [&] { return Result<std::string_view>(std::exchange(rest, {})); }));

  std::vector<tables::Change> changes{
      {.folder = folder, .base = letters, .added = std::move(left.files), .removed = {}, .operation = "RETRY"}};
  for (const tables::DataFile& file : letters->files) changes.front().removed.push_back(file.path);
  if (!good.files.empty())
    changes.push_back({.folder = target.relation.folder,
                       .base = target.snapshot,
                       .added = std::move(good.files),
                       .removed = {},
                       .operation = "RETRY"});
  TUSK_TRY(writer->Commit(changes, id).status());
  return sorter.retried();
}

}  // namespace tusk::sql::ingest
