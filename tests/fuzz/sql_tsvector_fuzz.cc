// The text and binary forms of tsvector. A value that is accepted survives both.
#include <glog/logging.h>

#include "sqlgateway/values/types/tsvector_text.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  const sql::types::TsVector vector{{"it's", {{1, 3}, {16383, 0}}}, {"a\\ b", {}}};
  return {sql::types::TsVectorText(vector), sql::types::EncodeTsVector(vector), "fat:2b,4 c\\ t"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace types = tusk::sql::types;
  const std::string_view input = tusk::fuzz::View(data, size);
  for (const auto& vector : {types::ParseTsVector(input), types::DecodeTsVector(input)}) {
    if (!vector.ok()) continue;
    CHECK(types::ParseTsVector(types::TsVectorText(*vector)).value() == *vector);
    // Codecs never get a text with a zero byte, which ends a lexeme of the binary form.
    if (types::TsVectorText(*vector).find('\0') == std::string::npos)
      CHECK(types::DecodeTsVector(types::EncodeTsVector(*vector)).value() == *vector);
  }
  return 0;
}
