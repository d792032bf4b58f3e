#include "sqlgateway/tools/mahout/recommender.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "common/java/float_text.h"
#include "sqlgateway/learning/dictionary.h"
#include "sqlgateway/learning/similarity.h"

namespace tusk::sql::mahout {
namespace {

using learning::Cell;
using learning::SparseMatrix;

std::optional<uint32_t> IndexOfId(const std::vector<int64_t>& ids, int64_t id) {
  const auto found = std::ranges::lower_bound(ids, id);
  return found != ids.end() && *found == id ? std::optional(static_cast<uint32_t>(found - ids.begin())) : std::nullopt;
}

std::vector<bool> WantedIds(const std::vector<int64_t>& ids, const std::optional<std::vector<Preference>>& lines) {
  std::vector<bool> wanted(ids.size(), !lines);
  for (size_t i = 0; lines && i < lines->size(); ++i) {
    if (const auto index = IndexOfId(ids, (*lines)[i].user)) wanted[*index] = true;
  }
  return wanted;
}

}  // namespace

Recommender::Recommender(std::vector<Preference> preferences, JobOptions options) : options_(std::move(options)) {
  std::ranges::stable_sort(preferences, {}, [](const Preference& p) { return std::pair(p.user, p.item); });
  size_t kept = 0;
  for (size_t i = 0, first_of_user = 0; i < preferences.size(); ++i) {
    const Preference preference = preferences[i];
    const bool ends_user = i + 1 == preferences.size() || preferences[i + 1].user != preference.user;
    if ((ends_user || preferences[i + 1].item != preference.item) && preference.value != 0) preferences[kept++] = preference;
    if (!ends_user) continue;
    if (kept - first_of_user < options_.min_preferences_per_user) kept = first_of_user;
    if (kept > first_of_user) users_.push_back(preference.user);
    first_of_user = kept;
  }
  preferences.resize(kept);
  for (const Preference& preference : preferences) items_.push_back(preference.item);
  std::ranges::sort(items_);
  items_.erase(std::unique(items_.begin(), items_.end()), items_.end());
  items_.shrink_to_fit();
  by_user_ = MatrixOf(preferences);
  estimates_.resize(items_.size());
  SetFilters({});
}

SparseMatrix Recommender::MatrixOf(const std::vector<Preference>& pairs) const {
  std::vector<Cell> cells;
  cells.reserve(pairs.size());
  for (const Preference& pair : pairs) {
    const auto user = IndexOfId(users_, pair.user), item = IndexOfId(items_, pair.item);
    if (user && item) cells.push_back({*user, *item, pair.value});
  }
  return {std::move(cells), users_.size()};
}

SparseMatrix Recommender::SampledByItem() const {
  std::vector<size_t> item_counts(items_.size());
  for (const Cell& cell : by_user_.cells()) ++item_counts[cell.column];
  std::vector<Cell> cells;
  cells.reserve(by_user_.cells().size());
  for (const Cell& cell : by_user_.cells()) {
    const uint64_t hash =
        learning::MixHash(learning::MixHash(learning::MixHash(0, options_.seed), users_[cell.row]), items_[cell.column]);
    if (hash % std::max(by_user_.row(cell.row).size(), item_counts[cell.column]) < options_.max_preferences)
      cells.push_back({cell.column, cell.row, cell.value});
  }
  return {std::move(cells), items_.size()};
}

void Recommender::FindSimilarItems(const std::function<void()>& on_item) {
  learning::ItemSimilarities similarities(SampledByItem(), users_.size(), options_.similarity);
  std::vector<Cell> kept;
  for (uint32_t item = 0; item < items_.size(); ++item) {
    std::vector<Cell> similar = similarities.Of(item);
    if (options_.similarity == learning::Similarity::kLogLikelihood) {
      for (Cell& cell : similar) cell.value = 1 - 1 / (1 + cell.value);
    }
    std::erase_if(similar, [&](const Cell& cell) { return cell.value <= 0 || cell.value < options_.threshold; });
    learning::KeepLargest(similar, options_.max_similarities);
    kept.insert(kept.end(), similar.begin(), similar.end());
    on_item();
  }
  similar_ = SparseMatrix(std::move(kept), items_.size());
  similar_transposed_ = similar_.Transposed(items_.size());
}

std::string Recommender::SimilarityLines(uint32_t item) const {
  std::map<uint32_t, double> pairs;
  for (const SparseMatrix* const matrix : {&similar_, &similar_transposed_}) {
    for (const Cell& cell : matrix->row(item)) {
      if (cell.column > item) pairs.emplace(cell.column, cell.value);
    }
  }
  std::string lines;
  for (const auto& [other, value] : pairs)
    lines += std::to_string(items_[item]) + "\t" + std::to_string(items_[other]) + "\t" + java::FloatText(value) + "\n";
  return lines;
}

void Recommender::SetFilters(const Filters& filters) {
  is_user_wanted_ = WantedIds(users_, filters.users);
  is_item_wanted_ = WantedIds(items_, filters.items);
  excluded_ = filters.excluded ? MatrixOf(*filters.excluded) : MatrixOf({});
  if (filters.allowed) allowed_ = MatrixOf(*filters.allowed);
}

std::string Recommender::RecommendationLine(uint32_t user) {
  if (!is_user_wanted_[user]) return "";
  std::vector<Cell> strongest(by_user_.row(user).begin(), by_user_.row(user).end());
  for (Cell& cell : strongest) cell.value = std::abs(cell.value);
  learning::KeepLargest(strongest, options_.max_preferences_per_user);

  std::vector<Cell> candidates;
  for (const Cell& preference : by_user_.row(user)) {
    if (std::abs(preference.value) < strongest.back().value) continue;
    for (const Cell& similar : similar_.row(preference.column)) {
      Estimate& estimate = estimates_[similar.column];
      if (estimate.count++ == 0) candidates.push_back({user, similar.column, 0});
      estimate.weighted += preference.value * similar.value;
      estimate.similarities += similar.value;
    }
  }
  for (Cell& candidate : candidates) {
    const uint32_t item = candidate.column;
    const Estimate estimate = std::exchange(estimates_[item], {});
    if (!is_item_wanted_[item] || by_user_.Find(user, item) || excluded_.Find(user, item) ||
        (allowed_ && !allowed_->Find(user, item)))
      continue;
    if (options_.boolean_data || estimate.count > 1) {
      candidate.value =
          static_cast<float>(options_.boolean_data ? estimate.similarities : estimate.weighted / estimate.similarities);
    }
  }
  std::erase_if(candidates, [](const Cell& candidate) { return !(candidate.value > 0); });
  learning::KeepLargest(candidates, options_.recommendations);
  std::string line;
  for (const Cell& candidate : candidates) {
    line += (line.empty() ? std::to_string(users_[user]) + "\t[" : ",") + std::to_string(items_[candidate.column]) + ":" +
            java::FloatText(static_cast<float>(candidate.value));
  }
  return line.empty() ? line : line + "]\n";
}

}  // namespace tusk::sql::mahout
