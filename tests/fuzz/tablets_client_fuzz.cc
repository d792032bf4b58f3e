// The chunks of ReadRows, as the client of sorted tables receives them.
#include <glog/logging.h>

#include "tablets/bigtable/chunk_writer.h"
#include "tablets/client/row_assembler.h"
#include "tests/fuzz/seeds.h"

namespace tusk::tablets {
namespace {

bt::ReadRowsResponse ChunksOf(const std::vector<Row>& rows) {
  bt::ReadRowsResponse all;
  ChunkWriter writer([&](std::string_view reply) { CHECK(all.MergeFromString(std::string(reply))); });
  for (const Row& row : rows) {
    RowView view{row.key, {}};
    for (const RowCell& cell : row.cells)
      view.cells.push_back({cell.family, cell.qualifier, cell.timestamp_us, cell.value, cell.label});
    writer.Add(view);
  }
  writer.Flush();
  return all;
}

// Returns the rows before the first error.
std::vector<Row> RowsOf(const bt::ReadRowsResponse& reply) {
  RowAssembler assembler({});
  std::vector<Row> rows;
  Row row;
  for (const auto& chunk : reply.chunks()) {
    const Result<bool> is_complete = assembler.Add(chunk, &row);
    if (!is_complete.ok()) break;
    if (!*is_complete) continue;
    CHECK(!row.cells.empty() && (rows.empty() || rows.back().key < row.key));
    rows.push_back(row);
  }
  return rows;
}

}  // namespace
}  // namespace tusk::tablets

std::vector<std::string> tusk::fuzz::Seeds() {
  return {tablets::ChunksOf(
              {{"a", {{"f", "x", 2, "one", "label"}, {"f", "x", 1, "two"}, {"g", "", 0, ""}}}, {"b", {{"f", "y", 0, "3"}}}})
              .SerializeAsString()};
}

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::tablets;
  const google::protobuf::LogSilencer silence;
  bt::ReadRowsResponse reply;
  if (!reply.ParseFromArray(data, static_cast<int>(size))) return 0;
  const std::vector<Row> rows = RowsOf(reply);
  CHECK(RowsOf(ChunksOf(rows)) == rows);
  return 0;
}
