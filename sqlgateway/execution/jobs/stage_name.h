// Names a stage after what it does, as in "scan orders, aggregate".
//
// Thread: values, pure functions.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/jobs/batch_plan.h"

namespace tusk::sql::jobs {

// The tables and operators of a fragment. Each is named once, in the order in which it was added.
class StageSteps {
 public:
  void AddScan(const engine::TableData& table);
  void AddOperator(const std::string& name);
  void Merge(const StageSteps& other);

  // A stage without steps only passes rows on, and is named after its exchange.
  std::string Name(ExchangeKind exchange_kind) const;

 private:
  std::vector<std::string> tables_, operators_;
};

// Returns "x1 (scan orders, aggregate)". The SQL of later stages reads the stage's rows as x1.
std::string StageLabel(size_t number, const Fragment& fragment);

}  // namespace tusk::sql::jobs
