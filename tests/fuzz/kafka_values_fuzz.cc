// Values of Kafka records: whatever is accepted between two good values, the file has exactly three rows.
#include <glog/logging.h>

#include <algorithm>

#include "sqlgateway/views/kafka_values.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() { return {"1,\"two\nlines\"\r\n", R"("a""b",2)", "{\"a\": [1, \"x\"],\n\"b\": null}"}; }

namespace {

size_t CountRowsOfValues(sql::files::FileFormat format, std::string_view file) {
  if (format == sql::files::FileFormat::kJson) return static_cast<size_t>(std::ranges::count(file, '\n'));
  size_t rows = 0;
  for (text::CsvRecord fields; !file.empty(); ++rows) {
    const text::CsvParse parse = text::ParseCsvRecord(file, {}, &fields);
    CHECK(parse.ok());
    file.remove_prefix(parse.bytes);
  }
  return rows;
}

}  // namespace
}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using tusk::sql::files::FileFormat;
  for (const auto& [format, good] : {std::pair(FileFormat::kCsv, "\"1\",2"), {FileFormat::kJson, "{}"}}) {
    auto values = tusk::sql::views::KafkaValues::Make({.format = format, .csv = {.delimiter = ","}}, 2, std::nullopt).value();
    CHECK(values.Add(good).ok());
    const bool is_added = values.Add(tusk::fuzz::View(data, size)).ok();
    CHECK(values.Add(good).ok());
    CHECK_EQ(tusk::fuzz::CountRowsOfValues(format, values.File()), is_added ? 3U : 2U);
  }
  return 0;
}
