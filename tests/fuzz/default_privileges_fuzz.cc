// Stored default privileges: any bytes are refused as damaged, or are privileges of the right kinds that survive being written.
#include <glog/logging.h>

#include "sqlgateway/storage/catalog/default_privileges.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  using namespace sql::catalog;
  return {DefaultsAttribute(BuiltInDefaults(false)).value,
          DefaultsAttribute({.tables = {{"a\"nn", privilege::kChangeRows}}, .sequences = {{"public", privilege::kUsage}}}).value};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::sql::catalog;
  auto defaults = ParseDefaults(tusk::fuzz::View(data, size));
  if (!defaults.ok()) {
    CHECK(defaults.status().code() == tusk::Code::kCorruption) << defaults.status();
    return 0;
  }
  for (const ObjectType type : {ObjectType::kTable, ObjectType::kSequence, ObjectType::kSchema}) {
    for (const auto& [grantee, privileges] : defaults->On(type)) CHECK((privileges & ~AllPrivileges(type)) == 0);
  }
  const auto again = ParseDefaults(DefaultsAttribute(*defaults).value);
  CHECK(again.ok() && *again == *defaults);
  return 0;
}
