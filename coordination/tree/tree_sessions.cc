// Sessions, and the nodes that end without a client's asking.
// A lock-delay turns the holder's node into one with a time to live, so that those behind it go on waiting, whatever client they
// use.
#include <algorithm>

#include "coordination/tree/tree.h"

namespace tusk::coordination {
namespace {

constexpr size_t kMaxReapedBytes = 1 << 20;  // of paths, which become one entry of the log

}  // namespace

void Tree::OpenSession(Outcome* outcome) {
  const auto [session, is_new] = sessions_.try_emplace(command_.session);
  if (!is_new || command_.session == 0) {
    outcome->error = ZError::kSessionExpired;  // ids are random: this does not happen twice to a client
    return;
  }
  session->second.password = command_.password;
  session->second.timeout_ms = command_.timeout_ms;
  session->second.server = command_.server;
  Count(command_.session, session->second);
  if (!command_.caller.empty()) history_.Attach(command_.session, command_.caller.front().id);
}

void Tree::AttachSession(Outcome* outcome) {
  const auto session = sessions_.find(command_.session);
  if (session == sessions_.end() || session->second.password != command_.password) {
    outcome->error = ZError::kSessionExpired;
    return;
  }
  Uncount(command_.session, session->second);
  session->second.timeout_ms = command_.timeout_ms;
  session->second.server = command_.server;
  Count(command_.session, session->second);
  if (!command_.caller.empty()) history_.Attach(command_.session, command_.caller.front().id);
}

void Tree::CloseSession(Outcome* outcome) {
  const auto session = sessions_.find(command_.session);
  if (session == sessions_.end()) {
    outcome->error = ZError::kSessionExpired;
    return;
  }
  command_.timeout_ms = session->second.timeout_ms;  // for its history
  // In the order of their paths: numbers may differ from server to server.
  std::vector<std::pair<std::string, NodeNumber>> ephemerals;
  for (const NodeNumber number : session->second.ephemerals) ephemerals.emplace_back(nodes_.PathOf(number), number);
  std::sort(ephemerals.begin(), ephemerals.end());
  command_.operations.clear();  // of an earlier command; nothing here can fail
  for (auto& [path, number] : ephemerals) {
    const int32_t delay_ms = command_.reason == CloseReason::kExpired ? nodes_.Rare(number).creates : 0;
    if (delay_ms > 0) {
      BeginLockDelay(number, std::move(path), delay_ms);
    } else {
      Remove(number, std::move(path));
    }
  }
  TakePartialChange(session->second);
  Uncount(command_.session, session->second);
  sessions_.erase(session);
}

// Its client may still be at work on what the lock guards, without knowing that the session is over: nobody else has it yet.
void Tree::BeginLockDelay(NodeNumber number, std::string path, int64_t delay_ms) {
  Touch(number);
  Node& node = nodes_[number];
  RareFields& rare = nodes_.MakeRare(number);
  history_.Add(PastHold{.path = path,
                        .epoch = node.czxid,
                        .session = rare.owner,
                        .address = history_.AddressOf(rare.owner),
                        .created_ms = node.ctime,
                        .ended_ms = time_ms_,
                        .end = HoldEnd::kExpired,
                        .silent_ms = command_.timeout_ms});
  Disown(number, rare.owner);
  rare.owner = static_cast<int64_t>(kTtlOwner) | kLockDelayBit | delay_ms;
  rare.creates = 0;
  Own(number, rare.owner);
  node.mzxid = zxid_;
  node.mtime = time_ms_;
  changes_.push_back({ChangeKind::kDataChanged, std::move(path), node.acl});
}

// The nodes of sessions among those that this command has removed.
void Tree::Remember() {
  size_t next = 0;
  for (const Change& change : changes_) {
    if (change.kind != ChangeKind::kDeleted) continue;
    const NodeNumber number = removed_[next++];
    const int64_t owner = nodes_.Rare(number).owner;
    if (IsInLockDelay(owner)) history_.Free(change.path, nodes_[number].czxid, time_ms_);
    if (!IsSessionOwner(owner)) continue;
    const bool session_ended = command_.kind == CommandKind::kCloseSession;
    const bool expired = session_ended && command_.reason == CloseReason::kExpired;
    history_.Add(PastHold{.path = change.path,
                          .epoch = nodes_[number].czxid,
                          .session = owner,
                          .address = history_.AddressOf(owner),
                          .created_ms = nodes_[number].ctime,
                          .ended_ms = time_ms_,
                          .end = expired                     ? HoldEnd::kExpired
                                 : session_ended             ? HoldEnd::kClosed
                                 : command_.session == owner ? HoldEnd::kReleased
                                                             : HoldEnd::kDeleted,
                          .silent_ms = expired ? command_.timeout_ms : 0,
                          .free_ms = time_ms_});
  }
}

std::vector<std::string> Tree::EncodeAnswers(size_t piece_bytes) const {
  std::vector<std::string> pieces;
  ByteWriter out;
  for (const auto& [id, session] : sessions_) {
    if (session.answers.next() == 1) continue;
    out.Signed(id);
    session.answers.Encode(&out);
    if (out.view().size() >= piece_bytes) pieces.push_back(out.Take());
  }
  if (!out.view().empty()) pieces.push_back(out.Take());
  return pieces;
}

bool Tree::DecodeAnswers(std::string_view bytes) {
  ByteReader in(bytes);
  while (in.ok() && in.left() > 0) {
    const auto session = sessions_.find(in.Signed());
    if (session == sessions_.end() || session->second.answers.next() != 1 || !session->second.answers.Decode(&in)) return false;
  }
  return in.ok();
}

bool Tree::IsReapable(NodeNumber number, int64_t now_ms) const {
  const RareFields& rare = nodes_.Rare(number);
  if (rare.children > 0) return false;
  if (rare.owner == kContainerOwner) return rare.creates > 0;
  return IsTtlOwner(rare.owner) && now_ms - nodes_[number].mtime > (rare.owner & kMaxTtlMillis);
}

std::vector<std::string> Tree::ReapableOf(const std::set<NodeNumber>& nodes, int64_t now_ms, size_t limit) const {
  std::vector<std::string> paths;
  size_t bytes = 0;
  for (const NodeNumber number : nodes) {
    if (paths.size() == limit || bytes > kMaxReapedBytes) break;
    if (IsReapable(number, now_ms)) bytes += paths.emplace_back(nodes_.PathOf(number)).size();
  }
  return paths;
}

std::vector<std::string> Tree::Reapable(int64_t now_ms, size_t limit) const {
  return ReapableOf(containers_and_ttl_nodes_, now_ms, limit);
}
std::vector<std::string> Tree::ExpiredLockDelays(int64_t now_ms, size_t limit) const {
  return ReapableOf(in_lock_delay_, now_ms, limit);
}

void Tree::Reap() {
  const std::vector<Operation> asked = std::move(command_.operations);
  command_.operations.clear();  // nothing here can fail
  for (const Operation& operation : asked) {
    const NodeNumber number = Find(operation.path);
    if (number != kNoNode && IsReapable(number, time_ms_)) Remove(number, std::string(operation.path));
  }
}

}  // namespace tusk::coordination
