// The data of COPY. Its rows do not depend on the pieces in which it arrives, and they survive being written and read again.
#include <glog/logging.h>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/copy_fields.h"
#include "sqlgateway/values/protocol/copy_splitter.h"
#include "sqlgateway/values/protocol/copy_writer.h"
#include "sqlgateway/values/protocol/value_bytes.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

using CopyRows = std::vector<std::vector<std::optional<std::string>>>;

const std::vector<sql::CopyFormat>& CopyFormats() {
  static const std::vector<sql::CopyFormat> formats = {
      sql::ParseCopyOptions({}, true, {"a", "b"}).value(),
      sql::ParseCopyOptions({{"format", "binary"}}, true, {"a", "b"}).value(),
      sql::ParseCopyOptions({{"format", "csv"}}, true, {"a"}).value(),
      sql::ParseCopyOptions({{"format", "csv"}, {"escape", "\\"}, {"null", "-"}}, true, {"a", "b"}).value()};
  return formats;
}

Result<CopyRows> ReadCopyRows(std::string_view data, const sql::CopyFormat& format, size_t piece) {
  sql::CopySplitter splitter(format);
  sql::CopyFields fields(format);
  CopyRows rows;
  for (bool is_at_end = false; !is_at_end;) {
    is_at_end = data.empty();
    TUSK_TRY(splitter.Feed(data.substr(0, piece)));
    data.remove_prefix(std::min(piece, data.size()));
    const sql::CopyBlock block = splitter.TakeBlock();
    for (const auto& record : block.records) {
      TUSK_TRY(fields.Parse(block.Text(record)));
      rows.emplace_back(fields.fields().begin(), fields.fields().end());
    }
  }
  return rows;
}

std::string WriteCopyRows(const CopyRows& rows, const sql::CopyFormat& format) {
  const sql::CopyWriter writer(format);
  std::string data;
  writer.AppendHeader(&data);
  for (const auto& row : rows) {
    std::string values;
    for (const auto& value : row) {
      const size_t offset = sql::BeginValue(&values);
      values += value.value_or("");
      if (value) sql::EndValue(offset, &values);
    }
    writer.AppendRow(values, &data);
  }
  writer.AppendTrailer(&data);
  return data;
}

}  // namespace

std::vector<std::string> Seeds() {
  std::vector<std::string> seeds = {"\\x41\\101\tb\r\n\\.\r\n"};
  for (const sql::CopyFormat& format : CopyFormats())
    seeds.push_back(WriteCopyRows({{"a\"\\\t,\r\n", std::nullopt}, {"\\.", ""}}, format));
  return seeds;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace fuzz = tusk::fuzz;
  for (const tusk::sql::CopyFormat& format : fuzz::CopyFormats()) {
    const auto whole = fuzz::ReadCopyRows(fuzz::View(data, size), format, SIZE_MAX);
    const auto pieces = fuzz::ReadCopyRows(fuzz::View(data, size), format, 1 + size % 5 + size / 200);
    CHECK_EQ(whole.ok(), pieces.ok());
    if (!whole.ok()) continue;
    CHECK(*whole == *pieces);
    CHECK(fuzz::ReadCopyRows(fuzz::WriteCopyRows(*whole, format), format, SIZE_MAX).value() == *whole);
  }
  return 0;
}
