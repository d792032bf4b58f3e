// Texts of bytea and uuid values. A value that is accepted survives being written and read again.
#include <glog/logging.h>

#include "sqlgateway/values/strings/binary_strings.h"
#include "sqlgateway/values/types/uuid_text.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  return {"\\xdead beef", "a\\\\b\\000\\377", "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11", "{A0EEBC99-9C0B4EF8-BB6D6BB9-BD380A11}"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace strings = tusk::sql::strings;
  namespace types = tusk::sql::types;
  const std::string_view text = tusk::fuzz::View(data, size);
  if (const auto bytes = strings::ParseBytea(text); bytes.ok()) {
    CHECK_LE(bytes->size(), size);
    std::string written;
    strings::AppendBytea(*bytes, &written);
    CHECK(*strings::ParseBytea(written) == *bytes) << text;
    for (const char* format : {"base64", "escape", "hex"})
      CHECK(*strings::Decode(*strings::Encode(*bytes, format), format) == *bytes) << text;
  }
  if (const auto uuid = types::ParseUuid(text); uuid.ok()) {
    std::string written;
    types::AppendUuid(*uuid, &written);
    CHECK(*types::ParseUuid(written) == *uuid) << text;
  }
  return 0;
}
