// Which correctly signed tokens are no longer accepted: those that were revoked, and those of jobs that have ended.
//
// The NameNode stores this state and every other daemon keeps a copy of it (common/security/token_registry.h).
// Thread: any. The functions at the end share one state per process; all others are pure.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/net/token.h"

namespace tusk::net {

// A job's token has the job's serial number in place of an expiry time. Job binaries of earlier releases therefore accept it, as a
// token that expires in the distant future. Serial numbers grow in the order of submission.
Result<int64_t> JobSerial(std::string_view job_id);
bool IsJobToken(const Identity& identity);

// Jobs with a serial number up to `newest` have ended unless they are listed. Later jobs are not known yet, and count as running.
struct RunningJobs {
  int64_t newest = 0;
  std::set<int64_t> serials;
  bool operator==(const RunningJobs&) const = default;
};

struct TokenState {
  static constexpr size_t kMaxRevoked = 100'000;
  static constexpr size_t kMaxTextBytes = 16 << 20;

  std::set<std::string> revoked;  // token IDs, which are ToText(Identity)
  RunningJobs jobs;
  // Signs the tokens of jobs in a cluster that has certificates but no secret.
  std::optional<WireKey> job_key;
  bool operator==(const TokenState&) const = default;
};

// The form on disk and on the wire (docs/developing/formats/tokens.md). Errors: kCorruption.
std::string ToText(const TokenState& state);
Result<TokenState> ParseTokenState(std::string_view text);

// Returns kPermissionDenied if the token or its user was revoked, or its job has ended. Daemons always pass.
Status CheckNotRevoked(const Identity& identity, const TokenState& state);

// The state of this process. It is empty at first; null means that a daemon has not fetched it yet.
void UseTokenState(std::shared_ptr<const TokenState> state);
std::shared_ptr<const TokenState> TokenStateInUse();
// Checks against the state of this process, and returns kUnavailable while that is null.
Status CheckNotRevoked(const Identity& identity);

}  // namespace tusk::net
