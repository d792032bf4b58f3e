// Mahout's item-based collaborative filtering, on preferences in memory. Users and items are numbered in the order of their ids.
//
// Source: the rules of Mahout 0.13's ItemSimilarityJob and RecommenderJob. Where Mahout's result depends on the order of a hash
// table, the lower id wins here. Mahout also recommends items that a user has, if --maxPrefsPerUser has left them out; this does not.
// Thread: one.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/learning/sparse_matrix.h"
#include "sqlgateway/tools/mahout/flags.h"
#include "sqlgateway/tools/mahout/preference_text.h"

namespace tusk::sql::mahout {

// The lines of --usersFile, --itemsFile, --userItemFile and --filterFile.
struct Filters {
  std::optional<std::vector<Preference>> users, items, allowed, excluded;
};

class Recommender {
 public:
  // Of several preferences of a user for an item, the last one counts. A value of 0 is no preference.
  Recommender(std::vector<Preference> preferences, JobOptions options);

  size_t user_count() const { return users_.size(); }
  size_t item_count() const { return items_.size(); }

  // `on_item` is called after each item.
  void FindSimilarItems(const std::function<void()>& on_item);
  // Returns the lines "item TAB other item TAB similarity" of the pairs in which this item has the lower id.
  std::string SimilarityLines(uint32_t item) const;

  void SetFilters(const Filters& filters);
  // Returns the line "user TAB [item:value,...]", or nothing if there is no recommendation.
  std::string RecommendationLine(uint32_t user);

 private:
  struct Estimate {
    double weighted = 0, similarities = 0;
    uint32_t count = 0;
  };

  learning::SparseMatrix SampledByItem() const;
  learning::SparseMatrix MatrixOf(const std::vector<Preference>& pairs) const;

  const JobOptions options_;
  std::vector<int64_t> users_, items_;
  learning::SparseMatrix by_user_, similar_, similar_transposed_, excluded_;
  std::optional<learning::SparseMatrix> allowed_;
  std::vector<bool> is_user_wanted_, is_item_wanted_;
  std::vector<Estimate> estimates_;
};

}  // namespace tusk::sql::mahout
