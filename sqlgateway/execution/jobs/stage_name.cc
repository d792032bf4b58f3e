#include "sqlgateway/execution/jobs/stage_name.h"

#include <algorithm>

#include "common/text/delimited.h"

namespace tusk::sql::jobs {
namespace {

constexpr size_t kMaxNamedScans = 3;

void AddStepOnce(const std::string& step, std::vector<std::string>* steps) {
  if (std::ranges::count(*steps, step) == 0) steps->push_back(step);
}

}  // namespace

// The metadata keeps the name from before a rename, so it counts only for an uncommitted table or an escaped name.
void StageSteps::AddScan(const engine::TableData& table) {
  std::string name = table.folder.substr(table.folder.rfind('/') + 1);
  if (name.empty() || name.starts_with('.')) name = table.snapshot->metadata.name;
  AddStepOnce(name.empty() ? "files" : name, &tables_);
}

void StageSteps::AddOperator(const std::string& name) { AddStepOnce(name, &operators_); }

void StageSteps::Merge(const StageSteps& other) {
  for (const std::string& table : other.tables_) AddStepOnce(table, &tables_);
  for (const std::string& name : other.operators_) AddOperator(name);
}

std::string StageSteps::Name(ExchangeKind exchange_kind) const {
  std::vector<std::string> parts;
  for (size_t i = 0; i < std::min(tables_.size(), kMaxNamedScans); ++i) parts.push_back("scan " + tables_[i]);
  if (tables_.size() > kMaxNamedScans) parts.back() += " and " + std::to_string(tables_.size() - kMaxNamedScans) + " more";
  parts.insert(parts.end(), operators_.begin(), operators_.end());
  if (!parts.empty()) return text::Join(parts);
  return exchange_kind == ExchangeKind::kGather ? "gather" : exchange_kind == ExchangeKind::kBroadcast ? "broadcast" : "shuffle";
}

std::string StageLabel(size_t number, const Fragment& fragment) {
  return "x" + std::to_string(number) + (fragment.name.empty() ? "" : " (" + fragment.name + ")");
}

}  // namespace tusk::sql::jobs
