// Avro and ORC files as the engine's vectors: a field has the same values whether it is read alone or with all others.
// The seed for ORC is corpus/sql_typed_file/types.orc, which pyarrow has written without compression.
#include <glog/logging.h>

#include <numeric>

#include <duckdb/common/vector_operations/vector_operations.hpp>
#include "common/avro/container.h"
#include "common/base/try.h"
#include "sqlgateway/execution/engine/formats/typed_file.h"
#include "tests/fuzz/seeds.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::fuzz {
namespace {

using namespace std::string_literals;

// Returns the hashes of the last field's values in the first chunk.
Result<std::vector<uint64_t>> HashLastField(std::string_view bytes, bool reads_all_fields) {
  testing::FakeFileSystem fs;
  fs.Put("/file", std::string(bytes));
  TUSK_ASSIGN(auto in, fs.Open("/file"));
  sql::files::FileOptions options;
  options.format = bytes.starts_with("ORC") ? sql::files::FileFormat::kOrc : sql::files::FileFormat::kAvro;
  TUSK_ASSIGN(const auto file, sql::engine::OpenTypedFile(std::move(in), options));
  const sql::engine::TypedFields& fields = file->fields();
  if (fields.empty()) return std::vector<uint64_t>();
  std::vector<size_t> selected(reads_all_fields ? fields.size() : 1);
  std::iota(selected.begin(), selected.end(), fields.size() - selected.size());
  duckdb::vector<duckdb::LogicalType> types;
  for (const size_t field : selected) types.push_back(fields[field].second);
  duckdb::DataChunk rows;
  rows.Initialize(duckdb::Allocator::DefaultAllocator(), types);
  TUSK_TRY(file->Select(selected, 0, UINT64_MAX));
  TUSK_ASSIGN(const size_t count, file->Read(rows));
  rows.SetChildCardinality(count);
  // Hashing visits every value, and unlike printing does not need valid UTF-8.
  duckdb::Vector hashes(duckdb::LogicalType::HASH);
  for (duckdb::Vector& field : rows.data) duckdb::VectorOperations::Hash(field, hashes, count);
  std::vector<uint64_t> last;
  for (size_t row = 0; row < count; ++row) last.push_back(hashes.GetValue(row).GetValue<uint64_t>());
  return last;
}

}  // namespace

std::vector<std::string> Seeds() {
  const std::pair<std::string, std::string> fields[] = {
      {R"(["null","string","long"])", "\x02\x04hi"s},
      {R"({"type":"map","values":{"type":"array","items":["null","double"]}})", "\x02\x02k\x04\0\0\0\0"s},
      {R"({"type":"bytes","logicalType":"decimal","precision":20,"scale":2})", "\x04\xff\x01"s},
      {R"({"type":"fixed","name":"D","size":12,"logicalType":"duration"})", std::string(12, '\x01')},
      {R"({"type":"fixed","name":"U","size":16,"logicalType":"uuid"})", std::string(16, 'u')},
      {R"({"type":"long","logicalType":"timestamp-millis"})", "\xfe\xff\x7f"s},
      {R"({"type":"enum","name":"E","symbols":["X","Y"]})", "\x02"s},
      {R"(["null","R"])", "\0"s}};
  std::vector<std::string> seeds;
  for (const auto& [type, datum] : fields) {
    const std::string schema = R"({"type":"record","name":"R","fields":[{"name":"a","type":{"type":"int","logicalType":"date"}},)"
                               R"({"name":"b","type":)" +
                               type + "}]}";
    std::string file = avro::EncodeHeader(schema, avro::BlockCodec::kNull, "0123456789abcdef"), records;
    for (int i = 0; i < 20; ++i) records += "\x06" + datum;
    CHECK(avro::AppendBlock(20, records, avro::BlockCodec::kNull, "0123456789abcdef", &file).ok());
    CHECK_EQ(HashLastField(file, true).value().size(), 20u);
    seeds.push_back(std::move(file));
  }
  return seeds;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const auto with_all = tusk::fuzz::HashLastField(tusk::fuzz::View(data, size), true);
  if (!with_all.ok()) return 0;
  const auto alone = tusk::fuzz::HashLastField(tusk::fuzz::View(data, size), false);
  CHECK(alone.ok()) << alone.status();
  CHECK(*alone == *with_all);
  return 0;
}
