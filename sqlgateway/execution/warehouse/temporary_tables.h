// Intermediate results in the engine, which live as long as this object.
//
// Errors: SQL errors. Thread: that of the context.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/context.h"

namespace tusk::sql::warehouse {

class TemporaryTables {
 public:
  explicit TemporaryTables(Context& context) : context_(context) {}
  ~TemporaryTables();
  TemporaryTables(const TemporaryTables&) = delete;

  Context& context() { return context_; }

  // These take texts of the engine. Keep returns the name of a temporary table.
  Result<std::string> Keep(const std::string& select);
  Result<uint64_t> CountRows(const std::string& from);
  // Returns aggregates that are not negative. NULL counts as 0.
  Result<std::vector<uint64_t>> Numbers(const std::string& aggregates, const std::string& from);

 private:
  Context& context_;
  std::vector<std::string> tables_;
};

}  // namespace tusk::sql::warehouse
