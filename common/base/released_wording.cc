#include "common/base/released_wording.h"

#include <string_view>
#include <utility>

namespace tusk {
namespace {

constexpr std::string_view kTargetExistsWords = " exists; nothing was renamed";
constexpr std::string_view kFileOnPathWords = "cannot reach ";

struct ReleasedWording {
  Code code;
  std::string_view words;
  Reason reason;
};

// The first that matches counts.
constexpr ReleasedWording kReleasedWordings[] = {
    {Code::kUnavailable, " are being looked up; ask again", Reason::kGroupLookup},
    {Code::kUnavailable, "cannot place a block", Reason::kTooFewDataNodes},
    {Code::kUnavailable, " is being recovered, because its writer ", Reason::kRecoveryInProgress},
    {Code::kLeaseConflict, "which recovers its last block", Reason::kRecoveryInProgress},
    {Code::kPermissionDenied, "has been revoked", Reason::kRevokedToken},
    {Code::kPermissionDenied, "is reserved for snapshots", Reason::kReadOnlySnapshot},
    {Code::kAlreadyExists, kTargetExistsWords, Reason::kTargetExists},
    {Code::kNotADirectory, kFileOnPathWords, Reason::kFileOnPath},
    {Code::kInvalidArgument, "; names may have at most ", Reason::kNameTooLong},
    {Code::kInvalidArgument, "Invalid path name ", Reason::kInvalidName},
    {Code::kNotFound, "The snapshot ", Reason::kNoSuchSnapshot},
    {Code::kNotFound, "Cannot find the snapshot ", Reason::kNoSuchSnapshot},
    {Code::kFailedPrecondition, "already has snapshots", Reason::kHasSnapshots},
    {Code::kFailedPrecondition, "attributes provided was not found", Reason::kNoSuchAttribute},
    {Code::kQuotaExceeded, "The DiskSpace quota of ", Reason::kSpaceQuota},
    {Code::kSafeMode, "it leaves safe mode by itself", Reason::kAwaitingBlockReports},
    {Code::kSafeMode, "an operator turned safe mode on", Reason::kEnteredByOperator},
    {Code::kSafeMode, "-safemode forceExit", Reason::kOlderDirectory},
};

Reason ReasonOfWording(Code code, std::string_view message) {
  for (const ReleasedWording& wording : kReleasedWordings) {
    if (wording.code == code && message.find(wording.words) != std::string_view::npos) return wording.reason;
  }
  return code == Code::kUnavailable && message.ends_with("ask again") ? Reason::kAskAgain : Reason::kNone;
}

std::string_view SubjectOfWording(Reason reason, std::string_view message) {
  if (reason == Reason::kTargetExists) return message.substr(0, message.rfind(kTargetExistsWords));
  if (reason != Reason::kFileOnPath) return {};
  message.remove_prefix(message.find(kFileOnPathWords) + kFileOnPathWords.size());
  return message.substr(0, message.find(": /"));
}

}  // namespace

Status StatusOfReleasedWording(Code code, std::string message) {
  const Reason reason = ReasonOfWording(code, message);
  std::string subject(SubjectOfWording(reason, message));
  return {code, reason, std::move(message), std::move(subject)};
}

}  // namespace tusk
