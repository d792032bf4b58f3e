// How commands end: their exit codes, and the sentence for what went wrong.
//
// Exit codes (docs/cluster/reference.md): 0 done; 1 the operation failed; 2 the command line or configuration is wrong; 3 the
// cluster cannot be reached; 4 a check found something wrong (fsck, -checksum --compare). Hadoop's shell verbs keep Hadoop's:
// -test answers 1 for "no".
// Thread: any.
#pragma once

#include <string_view>

#include "common/base/status.h"

namespace tusk::cli {

enum ExitCode : int { kExitOk = 0, kExitFailed = 1, kExitUsage = 2, kExitUnreachable = 3, kExitFindings = 4 };

// kExitUnreachable for kUnavailable and kDeadlineExceeded, kExitOk for success, else kExitFailed.
ExitCode ExitCodeFor(const Status& status);

// "PROGRAM: MESSAGE" to standard error, and the exit code for it; kExitUsage never.
int Fail(std::string_view program, const Status& status);

}  // namespace tusk::cli
