// The command lines of `mahout itemsimilarity` and `mahout recommenditembased`, in the spelling of Mahout 0.13.
//
// Errors: kInvalidArgument, with the flag's name.
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "common/cli/command_tree.h"
#include "sqlgateway/learning/options.h"

namespace tusk::sql::mahout {

enum class Job { kItemSimilarity, kRecommendItemBased };

struct JobOptions {
  // A path that was not given is empty.
  std::string input, output, similarity_output, users_file, items_file, filter_file, user_item_file;
  learning::Similarity similarity = learning::Similarity::kLogLikelihood;
  bool boolean_data = false;
  double threshold = 0;
  int64_t seed = 0;
  uint32_t max_similarities = 100, max_preferences = 500, min_preferences_per_user = 1;
  uint32_t recommendations = 10, max_preferences_per_user = 10;
  // These were given, but concern only Hadoop's jobs.
  std::vector<std::string> without_effect;
};

Result<JobOptions> ParseJobFlags(Job job, std::span<const std::string> words);
std::string JobFlagHelp(Job job);
cli::CommandTree DescribeJob(Job job);

}  // namespace tusk::sql::mahout
