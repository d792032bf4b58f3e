#include "coordination/tree/tree.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include "coordination/tree/path.h"
#include "coordination/tree/snapshot.h"

namespace tusk::coordination {
namespace {

constexpr std::string_view kSpecialPaths[] = {"/", "/zookeeper", "/zookeeper/quota", kConfigPath};

// -1 is what clients write for "any version", so no node has it.
int32_t NextVersion(int32_t version) {
  const auto next = static_cast<int32_t>(static_cast<uint32_t>(version) + 1);
  return next == -1 ? 0 : next;
}

bool IsExpected(int32_t expected, int32_t version) { return expected == -1 || expected == version; }

}  // namespace

Tree::Tree() {
  const NodeNumber service = nodes_.Make("zookeeper", "", true);
  nodes_.Link(service, kRootNode);
  nodes_.Link(nodes_.Make("quota", "", true), service);
  const NodeNumber config = nodes_.Make("config", "", true);
  nodes_[config].acl = acls_.Refer(EncodeAcl({{kRead, {"world", "anyone"}}}));
  nodes_.Link(config, service);
  CountAll();
}

const Session* Tree::FindSession(SessionId id) const {
  const auto found = sessions_.find(id);
  return found == sessions_.end() ? nullptr : &found->second;
}

bool Tree::Apply(LogIndex index, std::string_view entry, Outcome* outcome) {
  if (!whole_.empty()) whole_ = {};
  if (!Decode(entry, &command_)) return false;
  zxid_ = static_cast<int64_t>(index);
  time_ms_ = std::max(time_ms_, command_.time_ms);
  outcome->error = ZError::kOk;
  outcome->results.clear();
  outcome->zxid = zxid_;
  switch (command_.kind) {
    case CommandKind::kChange:
    case CommandKind::kMulti:
      outcome->error = CheckSession();
      if (outcome->error == ZError::kOk) ApplyOnce(outcome);
      break;
    case CommandKind::kOpenSession: OpenSession(outcome); break;
    case CommandKind::kAttachSession: AttachSession(outcome); break;
    case CommandKind::kCloseSession: CloseSession(outcome); break;
    case CommandKind::kReap: Reap(); break;
    case CommandKind::kNoteLeader:
      command_.note.time_ms = time_ms_;
      history_.Add(command_.note);
      break;
    case CommandKind::kNoteState: break;
  }
  Publish();
  const bool closed = command_.kind == CommandKind::kCloseSession && outcome->error == ZError::kOk;
  if (closed) history_.Detach(command_.session);
  if (closed && listener_ != nullptr) listener_->OnSessionClosed(command_.session, command_.reason);
  return true;
}

void Tree::SetMembers(LogIndex index, std::string_view text) {
  zxid_ = static_cast<int64_t>(index);
  const NodeNumber number = Find(kConfigPath);
  Touch(number);
  nodes_.SetData(number, text, true);
  Node& node = nodes_[number];
  node.version = -1;  // always, as in ZooKeeper: the text has a version of its own
  node.mzxid = zxid_;
  node.mtime = time_ms_;
  changes_.push_back({ChangeKind::kDataChanged, std::string(kConfigPath), node.acl});
  Publish();
}

void Tree::RestateMembers(std::string_view text) {
  const NodeNumber number = Find(kConfigPath);
  Touch(number);
  nodes_.SetData(number, text, true);
  CountTouched();
}

// --- Znodes

ZError Tree::CheckSession() const {
  if (command_.session == 0) return ZError::kOk;
  const Session* const session = FindSession(command_.session);
  if (session == nullptr) return ZError::kSessionExpired;
  return session->server == command_.server ? ZError::kOk : ZError::kSessionMoved;
}

void Tree::ApplyOnce(Outcome* outcome) {
  if (command_.number == 0 || command_.session == 0) return ApplyMulti(outcome);
  Session& session = sessions_.find(command_.session)->second;
  ResponseCache& answers = session.answers;
  answers.Acknowledge(command_.acknowledged);
  if (const Outcome* const answered = answers.Find(command_.number)) {
    *outcome = *answered;
  } else if (answers.Takes(command_.number)) {
    const bool is_part = command_.operations.size() == 1 && command_.operations[0].kind == OperationKind::kPart;
    if (is_part) {
      ApplyPart(session, outcome);
    } else {
      ApplyMulti(outcome);
    }
    answers.Add(*outcome);
  } else {
    outcome->error = ZError::kOutOfTurn;
  }
}

void Tree::ApplyMulti(Outcome* outcome) {
  auto& results = outcome->results;
  results.resize(command_.operations.size());
  for (size_t i = 0; i < results.size(); ++i) {
    const ZError error = ApplyOperation(command_.operations[i], &results[i]);
    if (error == ZError::kOk) continue;
    RollBack();
    outcome->error = error;
    for (size_t j = 0; j < results.size(); ++j) {
      results[j] = {.error = j < i ? ZError::kOk : j == i ? error : ZError::kRuntimeInconsistency, .path = {}};
    }
    return;
  }
}

ZError Tree::ApplyOperation(const Operation& operation, OperationResult* result) {
  switch (operation.kind) {
    case OperationKind::kCreate: return Create(operation, result);
    case OperationKind::kDelete: return Delete(operation);
    case OperationKind::kSetData: return SetData(operation, result);
    case OperationKind::kSetAcl: return SetAcl(operation, result);
    case OperationKind::kCheck: return Check(operation);
    case OperationKind::kFence: return Fence(operation);
    case OperationKind::kPart: return ZError::kBadArguments;  // it is a change of its own
  }
  return ZError::kUnimplemented;
}

ZError Tree::Create(const Operation& operation, OperationResult* result) {
  if (operation.mode < 0 || operation.mode > static_cast<int32_t>(CreateMode::kTtlSequential)) return ZError::kBadArguments;
  const auto mode = static_cast<CreateMode>(operation.mode);
  if (IsTtl(mode) && (operation.ttl <= 0 || operation.ttl > kMaxTtlMillis)) return ZError::kBadArguments;
  if (IsEphemeral(mode) && command_.session == 0) return ZError::kSessionExpired;
  const bool may_linger = IsEphemeral(mode) && operation.ttl > 0;
  if (may_linger && operation.ttl > kMaxLockDelayMillis) return ZError::kBadArguments;
  const size_t slash = operation.path.rfind('/');
  if (slash == std::string_view::npos || operation.path.find('\0') != std::string_view::npos) return ZError::kBadArguments;
  std::string acl;
  if (const ZError error = ResolveAcl(operation.acl, command_.caller, &acl); error != ZError::kOk) return error;
  const NodeNumber parent = slash == 0 ? kRootNode : Find(operation.path.substr(0, slash));
  if (parent == kNoNode) return ZError::kNoNode;
  if (!Permits(parent, kCreate)) return ZError::kNoAuth;
  std::string path(operation.path);
  if (IsSequential(mode)) {
    std::array<char, 16> number{};
    const int length = std::snprintf(number.data(), number.size(), "%010d", nodes_.Rare(parent).creates);
    path.append(number.data(), static_cast<size_t>(length));
  }
  if (!IsValidPath(path)) return ZError::kBadArguments;
  const std::string_view name = std::string_view(path).substr(slash + 1);
  if (name.empty() || nodes_.Child(parent, name) != kNoNode) return ZError::kNodeExists;
  if (IsSessionOwner(nodes_.Rare(parent).owner)) return ZError::kNoChildrenForEphemerals;
  if (const ZError error = Charge(path, 1, static_cast<int64_t>(operation.data.size())); error != ZError::kOk) return error;

  Touch(parent);
  const NodeNumber number = nodes_.Make(name, operation.data, operation.has_data);
  uncounted_.push_back(number);
  Node& node = nodes_[number];
  node.czxid = node.mzxid = zxid_;
  node.ctime = node.mtime = time_ms_;
  node.acl = acls_.Refer(acl);
  const int64_t owner = IsEphemeral(mode)                ? command_.session
                        : mode == CreateMode::kContainer ? kContainerOwner
                        : IsTtl(mode)                    ? static_cast<int64_t>(kTtlOwner | static_cast<uint64_t>(operation.ttl))
                                                         : 0;
  if (owner != 0) nodes_.MakeRare(number).owner = owner;
  if (may_linger) nodes_.MakeRare(number).creates = static_cast<int32_t>(operation.ttl);
  RareFields& family = nodes_.MakeRare(parent);
  OnFailure([this, number, parent, owner, pzxid = family.pzxid] {
    Disown(number, owner);
    nodes_.Unlink(number);
    acls_.Release(nodes_[number].acl);
    nodes_.Free(number);
    nodes_.MakeRare(parent).pzxid = pzxid;
    --nodes_.MakeRare(parent).creates;
  });
  family.pzxid = zxid_;
  family.creates = static_cast<int32_t>(static_cast<uint32_t>(family.creates) + 1);
  nodes_.Link(number, parent);
  Own(number, owner);
  result->stat = nodes_.StatOf(number);
  result->path = path;
  changes_.push_back({ChangeKind::kCreated, std::move(path), node.acl, nodes_[parent].acl});
  return ZError::kOk;
}

ZError Tree::Delete(const Operation& operation) {
  const std::string_view path = operation.path;
  const size_t slash = path.rfind('/');
  if (slash == std::string_view::npos || path.find('\0') != std::string_view::npos) return ZError::kBadArguments;
  if (std::find(std::begin(kSpecialPaths), std::end(kSpecialPaths), path) != std::end(kSpecialPaths))
    return ZError::kBadArguments;
  const NodeNumber parent = slash == 0 ? kRootNode : Find(path.substr(0, slash));
  if (parent == kNoNode) return ZError::kNoNode;
  if (!Permits(parent, kDelete)) return ZError::kNoAuth;
  const bool is_other = slash == 1;  // "//a" must not be taken for "/a"
  const NodeNumber number = is_other ? kNoNode : nodes_.Child(parent, path.substr(slash + 1));
  if (number == kNoNode) return ZError::kNoNode;
  if (!IsExpected(operation.version, nodes_[number].version)) return ZError::kBadVersion;
  if (nodes_.Rare(number).children > 0) return ZError::kNotEmpty;
  Remove(number, std::string(path));
  return ZError::kOk;
}

void Tree::Remove(NodeNumber number, std::string path) {
  const NodeNumber parent = nodes_[number].parent;
  Charge(path, -1, -static_cast<int64_t>(nodes_[number].data_size));
  Touch(parent);
  Touch(number);
  RareFields& family = nodes_.MakeRare(parent);
  const int64_t owner = nodes_.Rare(number).owner;
  OnFailure([this, number, parent, owner, pzxid = family.pzxid] {
    nodes_.Relink(number);
    Own(number, owner);
    nodes_.MakeRare(parent).pzxid = pzxid;
  });
  Disown(number, owner);
  nodes_.Unlink(number);
  family.pzxid = zxid_;
  removed_.push_back(number);
  changes_.push_back({ChangeKind::kDeleted, std::move(path), nodes_[number].acl, nodes_[parent].acl});
}

ZError Tree::SetData(const Operation& operation, OperationResult* result) {
  if (!IsValidPath(operation.path)) return ZError::kBadArguments;
  const NodeNumber number = Find(operation.path);
  if (number == kNoNode) return ZError::kNoNode;
  const bool is_config = operation.path == kConfigPath;  // SetMembers alone; who may write it may use reconfig
  if (is_config || !Permits(number, kWrite)) return ZError::kNoAuth;
  Node& node = nodes_[number];
  if (!IsExpected(operation.version, node.version)) return ZError::kBadVersion;
  const auto more = static_cast<int64_t>(operation.data.size()) - static_cast<int64_t>(node.data_size);
  if (const ZError error = Charge(operation.path, 0, more); error != ZError::kOk) return error;
  Touch(number);
  if (command_.operations.size() > 1) {
    OnFailure([this, number, data = std::string(node.data()), has_data = node.has_data == 1, version = node.version,
               mzxid = node.mzxid, mtime = node.mtime] {
      nodes_.SetData(number, data, has_data);
      nodes_[number].version = version;
      nodes_[number].mzxid = mzxid;
      nodes_[number].mtime = mtime;
    });
  }
  nodes_.SetData(number, operation.data, operation.has_data);
  node.version = NextVersion(node.version);
  node.mzxid = zxid_;
  node.mtime = time_ms_;
  result->stat = nodes_.StatOf(number);
  changes_.push_back({ChangeKind::kDataChanged, std::string(operation.path), node.acl});
  return ZError::kOk;
}

ZError Tree::SetAcl(const Operation& operation, OperationResult* result) {
  if (!IsValidPath(operation.path)) return ZError::kBadArguments;
  std::string acl;
  if (const ZError error = ResolveAcl(operation.acl, command_.caller, &acl); error != ZError::kOk) return error;
  const NodeNumber number = Find(operation.path);
  if (number == kNoNode) return ZError::kNoNode;
  if (!Permits(number, kAdmin)) return ZError::kNoAuth;
  if (!IsExpected(operation.version, nodes_.Rare(number).aversion)) return ZError::kBadVersion;
  Touch(number);
  RareFields& rare = nodes_.MakeRare(number);
  const uint32_t before = std::exchange(nodes_[number].acl, acls_.Refer(acl));
  OnFailure([this, number, before, version = rare.aversion] {
    acls_.Release(std::exchange(nodes_[number].acl, before));
    nodes_.MakeRare(number).aversion = version;
  });
  replaced_acls_.push_back(before);
  rare.aversion = NextVersion(rare.aversion);
  result->stat = nodes_.StatOf(number);
  return ZError::kOk;
}

ZError Tree::Check(const Operation& operation) {
  if (!IsValidPath(operation.path)) return ZError::kBadArguments;
  const NodeNumber number = Find(operation.path);
  if (number == kNoNode) return ZError::kNoNode;
  if (!Permits(number, kRead)) return ZError::kNoAuth;
  return IsExpected(operation.version, nodes_[number].version) ? ZError::kOk : ZError::kBadVersion;
}

ZError Tree::Fence(const Operation& operation) {
  if (!IsValidPath(operation.path)) return ZError::kBadArguments;
  const NodeNumber number = Find(operation.path);
  if (number == kNoNode) return ZError::kNoNode;
  if (!Permits(number, kRead)) return ZError::kNoAuth;
  // A lock is a node of a session, or the oldest child of one. What lingers after its session is held by nobody.
  const auto is_held = [&](NodeNumber holder) {
    return nodes_[holder].czxid == operation.epoch && IsSessionOwner(nodes_.Rare(holder).owner);
  };
  const NodeNumber oldest = nodes_.Rare(number).first_child;
  bool held = oldest == kNoNode && is_held(number);
  // Children that one command has made have no order that all servers share.
  for (NodeNumber child = oldest; child != kNoNode && nodes_[child].czxid == nodes_[oldest].czxid; child = nodes_[child].next) {
    held |= is_held(child);
  }
  return held ? ZError::kOk : ZError::kBadVersion;
}

void Tree::RollBack() {
  while (!undo_.empty()) {
    undo_.back()();
    undo_.pop_back();
  }
  changes_.clear();
  removed_.clear();
  replaced_acls_.clear();
}

void Tree::Publish() {
  undo_.clear();
  if (!removed_.empty()) Remember();
  if (!changes_.empty()) {
    const bool quota_changes =
        std::any_of(changes_.begin(), changes_.end(), [](const Change& c) { return QuotaNodeOf(c.path).has_value(); });
    if (quota_changes || !quotas_.empty()) UpdateQuotas();
    for (const Change& change : changes_) {
      if (listener_ == nullptr) break;
      listener_->OnChange(change.kind, change.path, acls_.Of(change.acl));
      if (change.kind == ChangeKind::kDataChanged) continue;
      listener_->OnChange(ChangeKind::kChildrenChanged, ParentOf(change.path), acls_.Of(change.parent_acl));
    }
    changes_.clear();
  }
  for (const NodeNumber number : removed_) {
    acls_.Release(nodes_[number].acl);
    nodes_.Free(number);
  }
  removed_.clear();
  for (const uint32_t acl : replaced_acls_) acls_.Release(acl);
  replaced_acls_.clear();
  CountTouched();
}

// --- Who owns nodes

void Tree::Own(NodeNumber number, int64_t owner) {
  if (owner == 0) return;
  if (!IsSessionOwner(owner)) {
    containers_and_ttl_nodes_.insert(number);
    if (IsInLockDelay(owner)) in_lock_delay_.insert(number);
  } else if (const auto session = sessions_.find(owner); session != sessions_.end()) {
    ephemerals_ += session->second.ephemerals.insert(number).second ? 1 : 0;
  }
}

void Tree::Disown(NodeNumber number, int64_t owner) {
  if (owner == 0) return;
  if (!IsSessionOwner(owner)) {
    containers_and_ttl_nodes_.erase(number);
    if (IsInLockDelay(owner)) in_lock_delay_.erase(number);
  } else if (const auto session = sessions_.find(owner); session != sessions_.end()) {
    ephemerals_ -= session->second.ephemerals.erase(number);
  }
}

}  // namespace tusk::coordination
