#include "tests/faults/simulation/rare_branches.h"

#include <glog/logging.h>
#include <sys/mman.h>

#include <algorithm>
#include <cstdio>
#include <memory>
#include <string>

namespace tusk::sim {

RareBranchCounts::RareBranchCounts(RareBranches counted) {
  for (const auto* branch = fault::RareBranch::first; branch != nullptr; branch = branch->next) {
    const bool is_of_stripes = branch->name.find("stripe") != std::string_view::npos;
    if (is_of_stripes == (counted == RareBranches::kOfStripes)) branches_.push_back(branch);
  }
  const size_t count = branches_.size();
  const size_t bytes = std::max<size_t>(count, 1) * sizeof(seeds_[0]);
  void* const shared = mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  CHECK(shared != MAP_FAILED) << "no page for the counts of rare branches";
  seeds_ = {static_cast<std::atomic<uint64_t>*>(shared), count};
  std::ranges::uninitialized_value_construct(seeds_);
}

void RareBranchCounts::AddThisRun() {
  for (size_t i = 0; i < branches_.size(); ++i) {
    if (branches_[i]->times_reached > 0) ++seeds_[i];
  }
}

void RareBranchCounts::Print() const {
  std::vector<std::pair<uint64_t, std::string>> rows;
  for (size_t i = 0; i < branches_.size(); ++i) rows.emplace_back(seeds_[i], branches_[i]->name);
  std::ranges::sort(rows);
  for (const auto& [seeds, name] : rows) std::printf("%8lu seeds: %s\n", seeds, name.c_str());
}

int RareBranchCounts::CountUnreached() const {
  return static_cast<int>(std::ranges::count(seeds_, 0u, [](const auto& seeds) { return seeds.load(); }));
}

}  // namespace tusk::sim
