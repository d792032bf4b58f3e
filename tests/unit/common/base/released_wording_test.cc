#include "common/base/released_wording.h"

#include <gtest/gtest.h>

namespace tusk {
namespace {

struct ReleasedFailure {
  Code code;
  const char* message;
  Reason reason;
  const char* subject = "";
};

// The messages are those of e6dcc41b.
constexpr ReleasedFailure kReleasedFailures[] = {
    {Code::kUnavailable, "the NameNode is starting or stopping; ask again", Reason::kAskAgain},
    {Code::kUnavailable, "the groups of user ann are being looked up; ask again", Reason::kGroupLookup},
    {Code::kUnavailable, "a snapshot is being written; ask again when it is done", Reason::kNone},
    {Code::kUnavailable, "cannot place a block of 512 bytes: 0 DataNodes are registered and 0 of the 1 needed can take it",
     Reason::kTooFewDataNodes},
    {Code::kNoSpace, "cannot place a block of 512 bytes: 3 are full", Reason::kNone},
    {Code::kUnavailable, "the last block of /f is being recovered, because its writer ann is gone; try again in a moment",
     Reason::kRecoveryInProgress},
    {Code::kLeaseConflict, "cannot append to /f: the NameNode, which recovers its last block, is writing it",
     Reason::kRecoveryInProgress},
    {Code::kLeaseConflict, "cannot append to /f: ann@host (client 01) is writing it", Reason::kNone},
    {Code::kPermissionDenied, "the token ann:7 has been revoked; ask an administrator for a new one", Reason::kRevokedToken},
    {Code::kPermissionDenied, "all tokens and certificates of ann have been revoked", Reason::kNone},
    {Code::kPermissionDenied, "cannot change /d/.snapshot/s: the name .snapshot is reserved for snapshots, which are read-only",
     Reason::kReadOnlySnapshot},
    {Code::kAlreadyExists, "/w/it exists exists; nothing was renamed", Reason::kTargetExists, "/w/it exists"},
    {Code::kAlreadyExists, "cannot create /f: the file exists; choose another path, or overwrite it", Reason::kNone},
    {Code::kNotADirectory, "cannot reach /f/a b: /f is a file, not a directory; check the path", Reason::kFileOnPath, "/f/a b"},
    {Code::kNotADirectory, "/f is a file; delete it first", Reason::kNone},
    {Code::kInvalidArgument, "'/a' has a name of 300 bytes ('a...'); names may have at most 255, choose a shorter one",
     Reason::kNameTooLong},
    {Code::kInvalidArgument, "Invalid path name /a:b: names may not have a colon, as in HDFS", Reason::kInvalidName},
    {Code::kNotFound, "The snapshot s does not exist for directory /d", Reason::kNoSuchSnapshot},
    {Code::kNotFound, "Cannot find the snapshot of directory /d with name s", Reason::kNoSuchSnapshot},
    {Code::kFailedPrecondition, "The directory /d cannot be deleted since /d is snapshottable and already has snapshots",
     Reason::kHasSnapshots},
    {Code::kFailedPrecondition, "At least one of the attributes provided was not found: user.a", Reason::kNoSuchAttribute},
    {Code::kQuotaExceeded, "The DiskSpace quota of /d is exceeded: quota = 1 B", Reason::kSpaceQuota},
    {Code::kQuotaExceeded, "The NameSpace quota (directories and files) of directory /d is exceeded", Reason::kNone},
    {Code::kSafeMode,
     "in safe mode: the NameNode has started and 0 of 3 blocks are reported by DataNodes, 3 are needed; it leaves safe mode by "
     "itself",
     Reason::kAwaitingBlockReports},
    {Code::kSafeMode, "in safe mode: an operator turned safe mode on; `tusk dfsadmin -safemode leave` ends it",
     Reason::kEnteredByOperator},
    {Code::kSafeMode, "the NameNode's directory is older than the cluster: or run `tusk dfsadmin -safemode forceExit`",
     Reason::kOlderDirectory},
    {Code::kNotFound, "/has been revoked does not exist; ask again", Reason::kNone},
};

TEST(ReleasedWording, GivesTheReasonAndSubjectThatTodaysSenderWouldState) {
  for (const ReleasedFailure& failure : kReleasedFailures) {
    const Status status = StatusOfReleasedWording(failure.code, failure.message);
    EXPECT_EQ(status, Status(failure.code, failure.message));
    EXPECT_EQ(status.reason(), failure.reason) << status;
    EXPECT_EQ(status.subject(), failure.subject) << status;
  }
}

}  // namespace
}  // namespace tusk
