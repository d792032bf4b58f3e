// What `tusk collect` reads: lines of each format, messages of syslog, its settings, and the state of its spool.
#include <glog/logging.h>

#include <boost/json/parse.hpp>
#include "ingest/collect/archives.h"
#include "ingest/collect/source.h"
#include "ingest/collect/spool.h"
#include "ingest/collect/syslog_message.h"
#include "ingest/collect/table_progress.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

using namespace collect;

std::vector<std::string> Seeds() {
  return {"{\"a\":[1,2.5,\"x\"]}\r\n{\"b\":\"M\xFCller\"}\n",
          "level=info msg=\"it \\\"works\\\"\\u00e9\" cached level=2\n",
          "a.example:80 192.0.2.7 - ann [05/Dec/2026:18:04:05 +0100] \"GET /\\x22 HTTP/1.1\" 200 512 \"-\" \"curl\" 0.004\n",
          "\xEF\xBB\xBFTitle\nid;name;id\n1;\"a;\"\"b\"\"\nc\";3\nsep=,\n",
          "58 <165>1 2026-12-25T18:04:05Z db1 shop 812 - [a k=\"]\"] works<34>Dec  5 22:14:15 db1 su[77]: failed\n",
          "spool = 's'\nhttp = 'a:1'\n[flows.a]\nfiles = ['a']\nformat = 'csv'\ncolumns = ['x']\nto = '/%Y'\nroll_bytes = '1m'\n",
          "1T stdout P a\n2T stdout F b\n\tat c\n{\"log\":\"a\",\"stream\":\"stdout\",\"time\":\"1T\"}\n",
          EncodeSpoolState({7, 3, {{2, "/logs/a.log", 1, 100, false}}, "journal s=1"}),
          EncodeTableProgress({"table-07-02.log", "t/streams/1", 100, -3, {120, 300}, 40}),
          std::string("\7files 1\1a\1\2\3\4\5\1h\6\0\0\0\0", 22),
          std::string("\7files 2\0\1\1a\4/a\0s\2\1a\1\2\3\4\5\1h\6\0\0\0\0\1a\1", 35)};
}

// As a source does it: what was not taken comes again with the next bytes.
std::string CutInPieces(Format format, std::string_view text, size_t segment) {
  RecordSplitter splitter(format);
  Batch batch;
  for (size_t used = 0, end = segment; used < text.size(); end += segment) {
    used += splitter.Cut(text.substr(used, end - used), end > text.size(), &batch);
  }
  CHECK_EQ(batch.records, static_cast<uint64_t>(std::ranges::count(batch.lines, '\n')));
  return batch.lines;
}

void CheckFormats(std::string_view text) {
  for (const Format format : {Format::kLines, Format::kJson, Format::kLogfmt, Format::kAccessLog, Format::kCsv, Format::kSyslog,
                              Format::kMultiline, Format::kCri, Format::kDocker}) {
    const std::string lines = CutInPieces(format, text, text.size() + 1);
    CHECK(lines == CutInPieces(format, text, 7 + text.size() / 16)) << NameOf(format) << " depends on how the bytes arrive";
    for (std::string_view rest = lines; format != Format::kLines && !rest.empty(); rest.remove_prefix(rest.find('\n') + 1)) {
      boost::json::error_code error;
      CHECK(boost::json::parse(rest.substr(0, rest.find('\n')), error, {}, {.max_depth = 100}).is_object()) << rest;
    }
  }
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;
  const std::string_view bytes = View(data, size);
  CheckFormats(bytes);
  HasShape(bytes.substr(0, size / 2), bytes.substr(size / 2));

  std::string_view rest = bytes;
  while (const auto message = TakeSyslogMessage(&rest, true)) CHECK(!message->empty());
  CHECK(rest.empty());

  if (const auto state = DecodeSpoolState(bytes); state.ok()) CHECK(DecodeSpoolState(EncodeSpoolState(*state)).ok());
  if (const auto place = DecodeTableProgress(bytes); place.ok())
    CHECK(DecodeTableProgress(EncodeTableProgress(*place)).value() == *place);
  const tusk::SimulatedClock clock;
  if (const auto source = OpenFiles({{}, std::string(bytes), false, {}}, clock); source.ok()) {
    const std::string position = (*source)->Position();
    CHECK(OpenFiles({{}, position, false, {}}, clock).value()->Position() == position);
  }
  if (const auto entries = tusk::config::ParseToml(bytes, "c.toml"); entries.ok()) {
    const auto settings = ParseSettings(*entries, "c.toml");
    CHECK(settings.ok() ? !settings->flows.empty() : settings.status().message().starts_with("c.toml"));
  }
  return 0;
}
