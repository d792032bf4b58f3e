// Files as people save them, on their way to the SQL engine: text in any encoding, and sheets in any form.
#include <glog/logging.h>

#include "common/base/json_text.h"
#include "common/text/csv_spelling.h"
#include "common/text/csv_writer.h"
#include "common/text/date.h"
#include "common/text/date_pattern.h"
#include "common/text/encoding.h"
#include "common/text/json_record.h"
#include "common/text/lenient_decoder.h"
#include "common/text/number.h"
#include "common/text/value_type.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  std::string wide = "\xFF\xFE";
  for (const char c : std::string_view("id;name\r\n1;x\r\n")) wide += {c, '\0'};
  return {"id,day,amount\n1,2026-12-31,1.5\n2,,\n",
          "Sales of May\n\nid;name;amount;\n1;M\xFCller;1.234,5;\n2;\"a;\"\"b\"\"\";-7,25;\n",
          "sep=;\r\nid;day\r\n1;31.12.2026\r\n2;1.2.2026 12:30\r\n",
          "id\tamount\tday\n1\t(1,234.50)\t01/13/2026\n2\t\u22125\t12/31/2026\n",
          "id, name\n1, \"x, y\"\r2, M\u00FCller\r\n",
          "(1.234,50)",
          "31.12.2026 12:30",
          "December 31, 2026",
          "id,name\n1,\"a \\\"b\\\"\"\n",
          R"({"a": [1.5e3, null, true], "b\n": {"c": "\ud83d\ude00"}})",
          wide};
}

// Nothing: it was refused.
std::optional<std::string> Decoded(std::string_view bytes, size_t piece) {
  auto decoder = text::TextDecoder::Make("");
  CHECK(decoder.ok());
  std::string text;
  for (size_t at = 0; at <= bytes.size(); at += piece) {
    if (!decoder->Decode(bytes.substr(at, piece), at + piece > bytes.size(), &text).ok()) return std::nullopt;
  }
  return text;
}

bool IsUtf8(std::string_view text) {
  while (!text.empty()) {
    const size_t length = Utf8SequenceLength(text);
    if (length == 0) return false;
    text.remove_prefix(length);
  }
  return true;
}

// Where both decoders convert UTF-16 that has a mark, they agree.
void CheckLenientDecoder(std::string_view bytes, const std::string& expected) {
  if (text::ByteOrderMarkBytes(bytes) != 2) return;
  text::LenientDecoder decoder;
  std::string decoded;
  decoder.Add(bytes, &decoded);
  decoder.Finish(&decoded);
  CHECK_EQ(decoded, expected);
}

// A normalized value reads back as itself.
void CheckValue(std::string_view value) {
  for (const char decimal_separator : {'.', ','}) {
    if (const auto number = text::ParseDecimalNumber(value, decimal_separator))
      CHECK_EQ(text::ParseDecimalNumber(number->ToString(), '.').value().ToString(), number->ToString());
  }
  const auto numeric = text::ParseNumericDate(value);
  if (const auto iso = numeric ? numeric->ToIso(true) : text::NormalizeUnambiguousDate(value))
    CHECK(text::NormalizeUnambiguousDate(*iso) == iso) << value;
}

// Returns the rows up to the first malformed one. Blocks end only where rows do.
std::vector<std::vector<std::string>> ReadRows(std::string_view csv, const text::CsvLayout& layout) {
  std::vector<std::vector<std::string>> rows;
  csv.remove_prefix(layout.data_offset);
  const size_t block = text::CompleteCsvBytes(csv.substr(0, csv.size() / 2), layout.dialect);
  for (size_t at = 0; at < csv.size();) {
    text::CsvRecord record;
    const text::CsvParse parse = layout.Parse(csv.substr(at), &record);
    if (!parse.ok()) break;
    CHECK(at >= block || at + parse.bytes <= block) << "a block ends inside a row";
    at += parse.bytes;
    auto& row = rows.emplace_back();
    for (const text::CsvField& field : record) row.push_back(field.Unescaped(layout.dialect));
  }
  return rows;
}

// A value of an inferred type is ambiguous, or is respelled so that it needs no further change.
void CheckSpelling(std::string_view value, text::Spelling spelling) {
  const text::ValueType type = text::TypeOfValue(value, spelling).Decide();
  std::string buffer, second;
  if (type < text::ValueType::kInteger || type > text::ValueType::kNumeric) return;
  const auto plain = text::RespellNumber(value, spelling.decimal_mark, {}, &buffer);
  if (plain.ok()) CHECK_EQ(text::RespellNumber(*plain, text::DecimalMark::kPoint, {}, &second).value(), *plain);
}

// Whatever is read can be exported, and the export is read as the same rows although its layout is detected again.
void CheckCsv(std::string_view csv) {
  const auto layout = text::DetectCsvLayout(csv, {}, {});
  if (!layout.ok()) return;
  const auto spellings = text::DetectSpellings(csv, *layout, std::vector<std::optional<text::ValueKind>>(layout->width), {});
  auto rows = ReadRows(csv, *layout);
  std::erase_if(rows, [&](const auto& row) { return row.size() != layout->width; });
  std::string exported;
  for (const auto& row : rows) {
    for (size_t i = 0; i < row.size(); ++i) {
      CheckSpelling(row[i], spellings[i]);
      CHECK(text::AppendCsvField(row[i], {}, "", false, &exported));
      exported += i + 1 < row.size() ? ',' : '\n';
    }
  }
  const std::vector<text::DeclaredColumn> columns(layout->width);
  const auto again = text::DetectCsvLayout(exported, {.header = false}, columns);
  CHECK(again.ok()) << again.status();
  CHECK(ReadRows(exported, *again) == rows) << exported;
}

// The parts of a value are values, and a string survives quoting.
void CheckJson(std::string_view json) {
  std::vector<text::JsonMember> members;
  if (!text::ParseJsonValue(json, &members).ok()) members.clear();
  for (const text::JsonMember& member : members)
    CHECK_EQ(text::ParseJsonValue(member.value.text).value().text, member.value.text);
  const std::string quoted = QuoteJson(json);
  std::string buffer;
  CHECK_EQ(text::JsonContent(text::ParseJsonValue(quoted).value(), &buffer).value(), json);
}

void CheckPattern(std::string_view input) {
  const std::string_view pattern = input.substr(0, input.size() / 2), value = input.substr(pattern.size());
  for (const std::string_view tried : {pattern, std::string_view("%d.%m.%Y %H:%M")}) {
    const auto iso =
        text::CheckDatePattern(tried).ok() ? text::ParseByDatePattern(tried == pattern ? value : input, tried) : std::nullopt;
    CHECK(!iso || text::IsNumberOrDate(*iso)) << *iso;
  }
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;
  const auto text = Decoded(View(data, size), size + 1);
  CHECK(text == Decoded(View(data, size), 7)) << "the text depends on how the bytes arrive";
  if (!text) return 0;
  CHECK(IsUtf8(*text));
  CheckLenientDecoder(View(data, size), *text);
  CheckValue(*text);
  CheckCsv(*text);
  CheckJson(*text);
  CheckPattern(*text);
  return 0;
}
