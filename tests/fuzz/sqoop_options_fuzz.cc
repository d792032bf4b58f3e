// Options files of `tusk sqoop import`: they are refused, or name one source. An address that passes the operator's list has its host.
#include <glog/logging.h>

#include "common/text/ascii.h"
#include "ingest/databases/drivers/address.h"
#include "ingest/databases/drivers/type_mapping.h"
#include "ingest/databases/import/options.h"
#include "ingest/databases/import/position.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  return {
      "--connect\njdbc:postgresql://db:5433/shop?sslmode=require\n--table\nt\n--hive-import\n-m\n8\n--map-column-hive\na=text",
      "--connect=mysql://a:b%20@[::1]/d\n-e\n'q'\n--m\n1\n--target-dir\nt\n--escaped-by\n\"\\\\\"\n--null-string\n\\001",
      "host=db dbname='a \\' b' port=1",
      "odbc:DSN=db;PWD={a}};b}",
      "_sqoop_position,1,2,2026-01-02@03_04_05",
      "2026-01-02 03:04:05.5+00",
      "{1.5,NULL}",
      "a\\tb\t\\N\t"};
}

namespace {

void CheckAddress(std::string_view text) {
  const auto address = databases::ParseAddress(text);
  if (!address.ok()) return;
  const auto restricted = databases::RestrictAddress(*address, "db, odbc:db");
  CHECK(!restricted.ok() || (text::EqualsIgnoreCase(restricted->host, "db") && !restricted->options.contains("hostaddr")));
}

void CheckValues(std::string text) {
  if (const auto position = databases::ParsePosition(text))
    CHECK(databases::ParsePosition(FormatPosition(*position)) == position);
  const std::string earlier = databases::EarlierTime(text, 300);
  CHECK(databases::EarlierTime(earlier, 0) == earlier);
  for (const char* type : {"numeric(5,2)[]", "numeric", "date", "timestamp with time zone"}) databases::FitsColumn(type, text);
  std::vector<databases::Field> fields, again;
  databases::SplitCopyLine(text, fields);
  std::string line;
  databases::AppendCopyLine(fields, line);
  line.pop_back();
  databases::SplitCopyLine(line, again);
  CHECK(fields == again);
}

}  // namespace
}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view text = tusk::fuzz::View(data, size);
  tusk::fuzz::CheckAddress(text);
  tusk::fuzz::CheckValues(std::string(text));
  const auto words = tusk::databases::ParseOptionsFile(text);
  if (!words.ok()) return 0;
  const auto flags = tusk::databases::ParseImportFlags(*words, false);
  if (!flags.ok()) return 0;
  tusk::fuzz::CheckAddress(flags->Get("connect"));
  const auto options = tusk::databases::MakeImportOptions(*flags, false);
  CHECK(options.ok() || options.status().code() == tusk::Code::kInvalidArgument) << options.status();
  CHECK(!options.ok() || (options->connections >= 1 && options->table.empty() != options->query.empty()));
  return 0;
}
