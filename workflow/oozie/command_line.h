// The words of `oozie job`, `oozie jobs` and `oozie validate`.
//
// Thread: values and pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/cli/command_tree.h"
#include "workflow/model/run.h"

namespace tusk::flow::oozie {

extern const std::string_view kOozieUsage;
cli::CommandTree DescribeOozie();

struct OozieCall {
  // One of job's flags, such as "run" or "info", or else "jobs" or "validate".
  std::string verb{};
  // The job's id, or the file to validate.
  std::string subject{};
  // The other flags, without their hyphens.
  Properties flags{};
  Properties definitions{};  // Of -D.
};

// Errors: kInvalidArgument, which names a flag that is unknown or does not go with the verb.
Result<OozieCall> ParseOozieCall(const std::vector<std::string>& words);

// Whether a list such as 1,3-5 has the run's number, or one such as TIME,TIME::TIME has its nominal time.
Result<bool> IsRunInList(const Run& run, const std::string& list, bool by_date);

}  // namespace tusk::flow::oozie
