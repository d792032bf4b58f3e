// The items of GENERATE, with their fields after FLATTEN and AS.
//
// Thread: one.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/tools/pig/compiler/expressions.h"

namespace tusk::sql::pig {

struct GeneratedValue {
  enum class Kind : uint8_t {
    kField,
    kFields,  // `value` is a tuple whose fields take its place.
    kRows,    // `value` is a bag, and each of its tuples makes a row.
  };
  Kind kind = Kind::kField;
  Value value{};  // may be a GroupBag
  Position at{};
  std::vector<Field> as{};
};

Result<std::vector<GeneratedValue>> CompileGenerated(const Scope& scope, const std::vector<syntax::GeneratedItem>& items);

// Returns the generated row. `parts` has a short expression for each value, which for kRows is that of one tuple or NULL.
Result<Row> GeneratedRow(ValueWriter& writer, const std::vector<GeneratedValue>& values, const std::vector<std::string>& parts);

// Returns the list whose elements make the rows of FLATTEN. A NULL bag makes one row of NULLs.
std::string FlattenedList(const std::string& bag);

}  // namespace tusk::sql::pig
