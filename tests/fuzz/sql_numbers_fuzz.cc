// The text, binary and packed forms of numbers, and the patterns of to_char. A value that is accepted survives each form.
#include <glog/logging.h>

#include <cmath>

#include "sqlgateway/values/types/number_pattern.h"
#include "sqlgateway/values/types/number_text.h"
#include "sqlgateway/values/types/numeric_bytes.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

void CheckNumericForms(const sql::types::Numeric& value) {
  namespace types = sql::types;
  // Converting the longest values takes quadratic time.
  if (value.Exponent() > 2000) return;
  const std::string text = types::NumericToText(value);
  std::string binary;
  types::SendNumeric(value, &binary);
  CHECK_EQ(types::NumericToText(*types::ParseNumeric(text)), text);
  CHECK_EQ(types::NumericToText(*types::ReceiveNumeric(binary)), text);
  CHECK_EQ(types::NumericToText(types::UnpackNumeric(types::PackNumeric(value)).value()), text);
}

}  // namespace

std::vector<std::string> Seeds() {
  std::vector<std::string> seeds = {"FM9,990.00PR", "S999V99th \"x\"", "9.99EEEE", "1.7976931348623157e308"};
  for (const char* text : {"-12345.6780", "1e-70", "NaN", "1234567890123456789012345678901234567890.5"}) {
    const sql::types::Numeric value = *sql::types::ParseNumeric(text);
    seeds.insert(seeds.end(), {text, sql::types::PackNumeric(value), ""});
    sql::types::SendNumeric(value, &seeds.back());
  }
  return seeds;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace types = tusk::sql::types;
  const std::string_view text = tusk::fuzz::View(data, size);
  if (const auto value = types::ParseNumeric(text)) tusk::fuzz::CheckNumericForms(*value);
  if (const auto value = types::ReceiveNumeric(text)) tusk::fuzz::CheckNumericForms(*value);
  if (const auto value = types::UnpackNumeric(text)) tusk::fuzz::CheckNumericForms(*value);
  if (const auto value = types::ParseFloat<double>(text); value.ok() && !std::isnan(*value)) {
    std::string written;
    types::AppendFloatText(*value, 1, &written);
    CHECK_EQ(*types::ParseFloat<double>(written), *value) << written;
  }
  if (const auto pattern = types::ParseNumberPattern(text)) {
    if (const auto written = types::FormatNumeric(types::Numeric(-12345, 2), *pattern)) {
      if (const auto read = types::ReadFormattedNumber(*written, *pattern); read.ok() && *read) CHECK((*read)->is_finite());
    }
  }
  return 0;
}
