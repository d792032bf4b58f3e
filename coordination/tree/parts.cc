// Changes that are too large for one entry of the log: their session keeps the parts, and the last one makes the change. So
// nobody sees half of it, and what a client that dies has sent goes with its session.
//
// A large value is still one znode: chunks as znodes would need somebody to clean up, and a rule for every reader.
#include <utility>

#include "coordination/tree/tree.h"

namespace tusk::coordination {

void Tree::ApplyPart(Session& session, Outcome* outcome) {
  const Operation part = command_.operations[0];
  if (part.epoch == 0) TakeUnmade(session);
  const auto size = static_cast<int64_t>(part.data.size());
  const int64_t here = static_cast<int64_t>(session.unmade.size()) + size;
  // Behind a part that was refused, the next ones do not fit.
  ZError error = ZError::kOk;
  if (part.epoch != here - size || part.ttl > kMostChangeBytes || here > part.ttl) error = ZError::kBadArguments;
  if (unmade_bytes_ + size > kMostUnmadeBytes) error = ZError::kQuotaExceeded;
  if (error == ZError::kOk && here < part.ttl) {
    session.unmade += part.data;
    unmade_bytes_ += size;
    outcome->results.resize(1);
    return;
  }
  whole_ = TakeUnmade(session);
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

std::string Tree::TakeUnmade(Session& session) {
  unmade_bytes_ -= static_cast<int64_t>(session.unmade.size());
  return std::exchange(session.unmade, {});
}

std::vector<std::string> Tree::EncodeUnmade() const {
  std::vector<std::string> all;
  for (const auto& [id, session] : sessions_) {
    if (session.unmade.empty()) continue;
    ByteWriter out;
    out.Signed(id);
    out.Bytes(session.unmade);
    all.push_back(out.Take());
  }
  return all;
}

bool Tree::DecodeUnmade(std::string_view bytes) {
  ByteReader in(bytes);
  const auto session = sessions_.find(in.Signed());
  if (!in.ok() || session == sessions_.end() || !session->second.unmade.empty()) return false;
  session->second.unmade = in.Rest();
  unmade_bytes_ += static_cast<int64_t>(session->second.unmade.size());
  return true;
}

}  // namespace tusk::coordination
