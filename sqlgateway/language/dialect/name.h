// The name of a relation as a statement has it. Thread: values.
#pragma once

#include <string>

namespace tusk::sql::dialect {

struct Name {
  std::string schema;  // empty: the search path decides
  std::string name;
  auto operator<=>(const Name&) const = default;
};

}  // namespace tusk::sql::dialect
