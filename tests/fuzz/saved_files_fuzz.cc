// Files as people save them, on their way to the SQL engine: text in any encoding, and sheets in any form.
#include <glog/logging.h>

#include "common/base/json_text.h"
#include "common/text/csv_normalize.h"
#include "common/text/date.h"
#include "common/text/encoding.h"
#include "common/text/lenient_decoder.h"
#include "common/text/number.h"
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

Result<std::optional<std::string>> Normalized(std::string_view csv) {
  return text::NormalizeCsv(csv, [](std::string_view option) { return std::string(option); });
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

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;
  const auto text = Decoded(View(data, size), size + 1);
  CHECK(text == Decoded(View(data, size), 7)) << "the text depends on how the bytes arrive";
  if (!text) return 0;
  CHECK(IsUtf8(*text));
  CheckLenientDecoder(View(data, size), *text);
  CheckValue(*text);
  const auto clean = Normalized(*text);
  if (!clean.ok() || !*clean) return 0;
  CHECK(IsUtf8(**clean));
  CHECK_EQ((*clean)->back(), '\n');
  // What is clean has commas, and no form that has to be understood.
  const auto again = Normalized(**clean);
  CHECK(again.ok()) << again.status();
  return 0;
}
