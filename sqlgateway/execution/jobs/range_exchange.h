// The range exchange gives each task one range of a sort key, in the order of the tasks. Equal keys go to the same task. The
// bounds come from a sample, which affects only the balance.
//
// Thread: the connection's.
#pragma once

#include <string>

#include "sqlgateway/execution/jobs/fragment_builder.h"

namespace tusk::sql::jobs {

// The query of `rows` runs twice: for the sample, and for the shuffle.
Dataset ShuffleByRange(FragmentBuilder& builder, Dataset rows, const std::string& sort_key);

// SQL for the sum of a count over the preceding tasks, and over all tasks.
struct TaskCounts {
  std::string preceding, total;
};
// `rows` must be the output of a shuffle, and gets the counts as a further input. `count` is an aggregate.
TaskCounts CountAcrossTasks(FragmentBuilder& builder, Dataset& rows, const std::string& count);

// Appends the columns `rows_before`, the number of rows of the group that precede a row, and `group_rows`. Each row stands for
// `weight` rows. `ranges` must be divided by `sort_key`, whose first terms are those of `group_key`.
Dataset AppendGroupPositions(FragmentBuilder& builder, Dataset ranges, const std::string& group_key, const std::string& sort_key,
                             const std::string& weight);

}  // namespace tusk::sql::jobs
