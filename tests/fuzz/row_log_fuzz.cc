// Frames of a row log: any bytes are refused as damaged, or are records that are written as they were read, and whose visible rows come to an end.
#include <glog/logging.h>

#include "sqlgateway/storage/rowlog/packed_row.h"
#include "sqlgateway/storage/rowlog/visible_rows.h"
#include "sqlgateway/storage/tables/action.h"
#include "tests/fuzz/seeds.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::fuzz {
namespace {

using namespace sql::rowlog;  // NOLINT(google-build-using-namespace)

std::string FrameOf(const std::vector<Record>& records) {
  ByteWriter frame;
  for (const Record& record : records) {
    EncodeHead(record, &frame);
    if (const auto* appended = std::get_if<Appended>(&record)) frame.Bytes(appended->entries);
  }
  return frame.Take();
}

}  // namespace

std::vector<std::string> Seeds() {
  Packer rows;
  for (const int64_t number : {1, 2, 3}) rows.BeginEntry(), rows.Integer(number), rows.EndEntry(number == 2);
  const std::vector<Extent> extents{{PositionOf(1, 0), PositionOf(1, 1000), 0}};
  return {FrameOf({Stream{StreamId(7), StreamType::kBuffered, 1, 2, 0, 3, 0, false, extents},
                   Appended{kDefaultStream, 5, 0, 3, true, true, rows.view()},
                   Appended{StreamId(7), 5, 0, 3, false, true, rows.view()}, Released{6, {{StreamId(7), 1, 2, extents}}},
                   Finalized{StreamId(7), 8}})};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::sql::rowlog;  // NOLINT(google-build-using-namespace)
  const auto records = DecodeFrame(tusk::fuzz::View(data, size));
  if (!records.ok()) {
    CHECK(records.status().code() == tusk::Code::kCorruption) << records.status();
    return 0;
  }
  const std::string again = tusk::fuzz::FrameOf(*records);
  CHECK(*DecodeFrame(again) == *records);

  tusk::testing::FakeFileSystem files;
  tusk::sql::tables::Metadata table;
  table.id = "t";
  table.fields = {{"n", "long"}};
  std::string line;
  AppendLine(table, &line);
  const auto segment = std::move(*files.Create(SegmentPath("/log", 1), {}));
  CHECK(WriteFrame(*segment, std::vector<Record>{Shape{line}}).ok() && WriteFrame(*segment, *records).ok());
  VisibleRows rows(files, "/log", table, PositionOf(1, 0), PositionOf(1, segment->position()));
  for (auto next = rows.Next(); next.ok() && *next; next = rows.Next()) CHECK_LE((*next)->entries.size(), size);
  return 0;
}
