// In the list of revoked tokens, a cancelled delegation token has its expiry and, in place of a name, # and a hash.
//
// Thread: pure functions.
#pragma once

#include <string>

#include "common/net/token_state.h"

namespace tusk::net {

inline constexpr size_t kCancellationDigits = 32;

inline bool IsCancellation(const Identity& id) { return id.user.starts_with('#') && id.user.size() == 1 + kCancellationDigits; }

// A cancellation stays for an hour after the token's end, because clocks differ and open connections must still notice it.
inline void DropExpiredCancellations(TokenState& state, int64_t now_s) {
  constexpr int64_t kMarginSeconds = 3600;
  std::erase_if(state.revoked, [&](const std::string& text) {
    const auto id = ParseIdentity(text);
    if (!id.ok() || !IsCancellation(*id)) return false;
    if (IsJobToken(*id)) return id->expires_s <= state.jobs.newest && !state.jobs.serials.contains(id->expires_s);
    return id->expires_s < now_s - kMarginSeconds;
  });
}

}  // namespace tusk::net
