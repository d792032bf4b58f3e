// Positions of streams in tables: any bytes are refused as damaged, or are a position that survives being written.
#include <glog/logging.h>

#include "sqlgateway/api/table_position.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  return {sql::ToText({"0f3c5a1e-77aa-4b21-8c55-0123456789ab", {.whole = true, .version = 12, .file = 3, .row = 100'000}}),
          sql::ToText({"of another writer", {.version = INT64_MAX - 1}})};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const auto position = tusk::sql::ParseTablePosition(tusk::fuzz::View(data, size));
  if (!position.ok()) {
    CHECK(position.status().code() == tusk::Code::kCorruption) << position.status();
    return 0;
  }
  CHECK(position->place.version >= 0 && position->place.version < INT64_MAX) << "it has no next version";
  const auto again = tusk::sql::ParseTablePosition(tusk::sql::ToText(*position));
  CHECK(again.ok() && *again == *position);
  return 0;
}
