#include "sqlgateway/server/gateway/protocol_state.h"

#include <algorithm>
#include <utility>

#include "sqlgateway/server/gateway/messages.h"

namespace tusk::sql::gateway {

void ProtocolState::OnRequest(char type) {
  switch (type) {
    case 'Q':
    case 'F': pending_ += 'Q'; break;
    case 'S':
      if (!copying_) pending_ += 'S';
      break;
    case 'c':
    case 'f':
      if (!std::exchange(copying_, false) && !pending_.empty()) pending_ += 'c';
      break;
    case 'd':
    case 'H': break;
    default:
      if (pending_.empty() || pending_.back() != 'x') pending_ += 'x';
  }
}

void ProtocolState::OnResponse(char type, char transaction) {
  if (type == 'E') copying_ = false;
  if (type == 'Z') {
    pending_.erase(0, std::min(pending_.find_first_of("QS"), pending_.size() - 1) + 1);
    copying_ = false;
    transaction_ = transaction;
  }
  if (type == 'G' && !pending_.empty()) {
    // The Syncs between the statement and the end of its data are ignored.
    const size_t end = std::min(pending_.find('c'), pending_.size());
    copying_ = end == pending_.size();
    if (!copying_) pending_.erase(end, 1);
    pending_.erase(
        std::remove(pending_.begin() + 1, pending_.begin() + static_cast<std::ptrdiff_t>(std::max<size_t>(end, 1)), 'S'),
        pending_.begin() + static_cast<std::ptrdiff_t>(std::max<size_t>(end, 1)));
  }
}

std::string ProtocolState::Fail(std::string_view error) {
  if (transaction_ != 'I') transaction_ = 'E';
  std::string out;
  for (const char mark : std::exchange(pending_, {})) {
    if (mark == 'c') continue;
    if (mark == 'S') {
      out += EndSkipping();
    } else if (!skipping_) {
      out += error;
      if (mark == 'Q') {
        out += ReadyMessage(transaction_);
      } else {
        skipping_ = true;
      }
    }
  }
  copying_ = false;
  return out;
}

std::string ProtocolState::EndSkipping() {
  skipping_ = false;
  return ReadyMessage(transaction_);
}

}  // namespace tusk::sql::gateway
