// All that a model consists of, and its bytes (docs/developing/formats/models.md).
//
// Errors: ReadStoredModel returns kCorruption unless every size and index is such that prediction stays within the arrays.
// Thread: values.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/learning/model.h"
#include "sqlgateway/learning/preprocessing.h"
#include "sqlgateway/learning/sparse_matrix.h"

namespace tusk::sql::learning {

// A row goes to `below` if its feature, as a 32-bit float, is less than `value`. A leaf has no children, and `value` is its score.
struct TreeNode {
  uint32_t feature = 0;
  // These count from the tree's root, and are larger than the node's own index. `absent` is for a category that the row lacks.
  uint32_t below = 0, above = 0, absent = 0;
  double value = 0;
};

inline float ToTreeFloat(double value) { return static_cast<float>(std::clamp(value, -1e37, 1e37)); }

struct StoredModel {
  Preprocessing preprocessing;
  std::vector<Iteration> iterations;
  // Linear, logistic, naive Bayes, PCA: for each group, a weight for each encoded feature, and then the intercept.
  // k-means: the centroids. Trees: the first score of each group.
  // Matrix factorization: for each user and then each item, the factors and then the intercept.
  std::vector<double> weights;
  // PCA: the eigenvalues of the components, and then the sum of all eigenvalues.
  // Naive Bayes: the variance of each number in each class, whose mean stands in the place of its weight.
  std::vector<double> variances;
  // Tree t adds to the score of group t modulo the number of groups.
  std::vector<std::vector<TreeNode>> trees;
  // Item similarity has these two.
  SparseMatrix ratings, similarities;
};

// Returns how many scores a model with a label computes for a row. Two classes need only one, except in naive Bayes.
size_t ScoreCount(const Preprocessing& preprocessing);

// Combines the rows of a user and an item in the weights of matrix factorization.
inline double PredictRating(const double* user, const double* item, size_t factors) {
  double rating = user[factors] + item[factors];
  for (size_t i = 0; i < factors; ++i) rating += user[i] * item[i];
  return rating;
}

std::string WriteStoredModel(const StoredModel& model);
Result<StoredModel> ReadStoredModel(std::string_view bytes);

}  // namespace tusk::sql::learning
