// Decides about the properties of SET, -D and -P that the runtime does not know.
//
// Thread: pure functions.
#pragma once

#include <string_view>

#include "common/base/status.h"

namespace tusk::sql::pig {

// Refuses a property that changes Pig's rows or files. All others tune Hadoop or Pig's engine.
Status CheckProperty(std::string_view name, std::string_view value);

}  // namespace tusk::sql::pig
