// What a query needs from a virtual table, so that the table can leave the rest unread.
//
// Thread: values.
#pragma once

#include <map>
#include <set>
#include <string>

namespace tusk::sql::engine {

struct VirtualScan {
  using Values = std::set<std::string>;

  // By column. A row whose value is neither NULL nor among these does not affect the result. It may be returned all the same.
  std::map<std::string, Values> values{};
  // The columns that the query reads. The others may be NULL.
  std::set<std::string> columns{};

  // Returns null if any value of the column may matter.
  const Values* ValuesOf(const std::string& column) const {
    const auto found = values.find(column);
    return found == values.end() ? nullptr : &found->second;
  }
  bool Wants(const std::string& column, const std::string& value) const {
    const Values* const wanted = ValuesOf(column);
    return wanted == nullptr || wanted->contains(value);
  }
};

}  // namespace tusk::sql::engine
