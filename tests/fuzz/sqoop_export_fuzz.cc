// What an export parses. Records do not depend on how their text is cut into pieces, a value that fits stays as it is when it is
// checked again, and a saved job is written as it was read.
#include <glog/logging.h>

#include "ingest/databases/export/export_options.h"
#include "ingest/databases/export/saved_job.h"
#include "ingest/databases/export/text_rows.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  return {"1,\"a\\\"\n\",\\N\r\n2,,00 ff\r\n",
          "\xEF\xBB\xBF\"1\",a,\n",
          "-12.50e+1",
          "0.1",
          "2026-01-02 03:04:05.60+00 BC",
          "-838:00:00.5",
          "{{1.5,NULL},{\"2\\\"\"}}",
          "\\x00ff",
          "--create\nj\n--\nexport",
          "--connect\njdbc:mysql://h/d\n--table\nt\n--hcatalog-table\na.b\n--update-key\nk\n--input-escaped-by\n\\001",
          databases::EncodeJob({"import", "", "--table"})};
}

}  // namespace tusk::fuzz

namespace tusk::databases {
namespace {

std::vector<std::string> FuzzedRecords(std::string_view text, size_t piece_bytes, char escape) {
  const Delimiters delimiters{.enclose = '"', .escape = escape};
  const std::vector<TargetColumn> columns{
      {.kind = ValueKind::kInteger}, {.kind = ValueKind::kText}, {.kind = ValueKind::kBinary}};
  TextRows rows(delimiters, columns);
  std::vector<std::string> seen;
  RecordParser parser(delimiters, [&](std::span<const InputField> fields) {
    for (const InputField& field : fields) seen.push_back(field.value);
    seen.push_back(rows.Convert(fields).status().ToString());
    return OkStatus();
  });
  parser.SkipByteOrderMark();
  Status status;
  for (size_t at = 0; status.ok() && at < text.size(); at += piece_bytes) status = parser.Add(text.substr(at, piece_bytes));
  seen.push_back((status.ok() ? parser.End() : status).ToString());
  return seen;
}

void CheckFuzzedValue(const TargetColumn& column, std::string_view value) {
  std::string first, second;
  const auto once = ExactValue(column, value, first);
  if (!once.ok()) return;
  const auto twice = ExactValue(column, *once, second);
  CHECK(twice.ok() && *twice == *once) << value;
  // MySQL gets integers without quotes.
  if (column.kind == ValueKind::kInteger && !column.is_array) CHECK(once->find_first_not_of("-0123456789") == once->npos);
}

}  // namespace
}  // namespace tusk::databases

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace databases = tusk::databases;
  const std::string_view text = tusk::fuzz::View(data, size);
  for (const char escape : {'\\', '"'})
    CHECK(databases::FuzzedRecords(text, 1, escape) == databases::FuzzedRecords(text, size, escape));
  for (uint8_t kind = 0; kind <= static_cast<uint8_t>(databases::ValueKind::kFractional); ++kind) {
    for (const bool is_array : {false, true})
      databases::CheckFuzzedValue(
          {.kind = databases::ValueKind{kind}, .scale = 2, .has_zone = size % 2 == 0, .is_array = is_array}, text);
  }
  if (const auto words = databases::DecodeJob(text); words.ok()) CHECK(!words->empty() && databases::EncodeJob(*words) == text);
  const auto words = databases::SplitList(std::string(text), '\n');
  if (const auto job = databases::ParseJobCommand(words); job.ok()) {
    CHECK(job->name.find('/') == std::string::npos);
    CHECK(job->directory == "jobs" || job->directory.rfind('/') == std::string_view("metastores").size());
  }
  if (const auto options = databases::ParseExportOptions(words); options.ok())
    CHECK(options->directory.empty() != options->table.empty());
  return 0;
}
