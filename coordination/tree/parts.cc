// Changes that are too large for one entry of the log: their session keeps the parts, and the last one makes the change. So
// nobody sees half of it, and what a client that dies has sent goes with its session.
//
// A large value is still one znode: chunks as znodes would need somebody to clean up, and a rule for every reader.
#include <utility>

#include "coordination/tree/tree.h"

namespace tusk::coordination {

void Tree::ApplyPart(Session& session, Outcome* outcome) {
  const Operation part = command_.operations[0];
  if (part.epoch == 0) TakePartialChange(session);
  const auto size = static_cast<int64_t>(part.data.size());
  const int64_t here = static_cast<int64_t>(session.partial_change.size()) + size;
  // Behind a part that was refused, the next ones do not fit.
  ZError error = ZError::kOk;
  if (part.epoch != here - size || part.ttl > kMaxChangeBytes || here > part.ttl) error = ZError::kBadArguments;
  if (partial_change_bytes_ + size > kMaxPartialChangeBytes) error = ZError::kQuotaExceeded;
  if (error == ZError::kOk && here < part.ttl) {
    session.partial_change += part.data;
    partial_change_bytes_ += size;
    outcome->results.resize(1);
    return;
  }
  whole_ = TakePartialChange(session);
  if (error == ZError::kOk) {
    whole_ += part.data;
    ByteReader in(whole_);
    if (Decode(&in, &command_.operations) && in.AtEnd()) return ApplyMulti(outcome);
    error = ZError::kMarshalling;
  }
  command_.operations.clear();
  outcome->error = error;
  outcome->results = {{.error = error, .path = {}}};
}

std::string Tree::TakePartialChange(Session& session) {
  partial_change_bytes_ -= static_cast<int64_t>(session.partial_change.size());
  return std::exchange(session.partial_change, {});
}

std::vector<std::string> Tree::EncodePartialChanges() const {
  std::vector<std::string> all;
  for (const auto& [id, session] : sessions_) {
    if (session.partial_change.empty()) continue;
    ByteWriter out;
    out.Signed(id);
    out.Bytes(session.partial_change);
    all.push_back(out.Take());
  }
  return all;
}

bool Tree::DecodePartialChanges(std::string_view bytes) {
  ByteReader in(bytes);
  const auto session = sessions_.find(in.Signed());
  if (!in.ok() || session == sessions_.end() || !session->second.partial_change.empty()) return false;
  session->second.partial_change = in.Rest();
  partial_change_bytes_ += static_cast<int64_t>(session->second.partial_change.size());
  return true;
}

}  // namespace tusk::coordination
