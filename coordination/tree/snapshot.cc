#include "coordination/tree/snapshot.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"

namespace tusk::coordination {
namespace {

constexpr char kHeadChunk = 1;
constexpr char kNodesChunk = 2;
constexpr size_t kMaxChunkBytes = 8 << 20;  // and one node; a reader takes no block of more than 1 GiB
constexpr uint64_t kHasData = 1, kIsRare = 2;

Status Damaged(const std::string& what) { return Corruption("the snapshot of the coordination tree " + what); }

}  // namespace

SnapshotWriter::SnapshotWriter(Tree& tree)
    : tree_(tree), zxid_(tree.zxid_), end_(tree.nodes_.end()), digest_(tree.digest_ - tree.DigestOfSessions()) {
  tree_.snapshot_ = this;
  WriteHead();
}
SnapshotWriter::~SnapshotWriter() { tree_.snapshot_ = nullptr; }

void SnapshotWriter::WriteHead() {
  ByteWriter out;
  out.Bytes({&kHeadChunk, 1});
  out.Signed(tree_.zxid_);
  out.Signed(tree_.time_ms_);
  out.Number(end_);
  out.Number(tree_.acls_.size());
  for (uint32_t number = 1; number < tree_.acls_.size(); ++number) out.Text(tree_.acls_.Encoded(number));
  std::vector<SessionId> ids;
  for (const auto& [id, session] : tree_.sessions_) ids.push_back(id);
  std::sort(ids.begin(), ids.end());
  out.Number(ids.size());
  for (const SessionId id : ids) {
    const Session& session = tree_.sessions_.at(id);
    out.Signed(id);
    out.Bytes({session.password.data(), session.password.size()});
    out.Signed(session.timeout_ms);
    out.Number(session.server);
  }
  out.Number(tree_.digest_);
  head_ = out.Take();
}

void SnapshotWriter::Touch(NodeNumber number) {
  // Made since, written already, or both.
  if (number < next_ || number >= end_ || tree_.nodes_[number].czxid > zxid_ || !ahead_.insert(number).second) return;
  WriteNode(number);
}

void SnapshotWriter::WriteNode(NodeNumber number) {
  written_ += tree_.DigestOf(number);
  const Node& node = tree_.nodes_[number];
  ByteWriter out;
  out.Number(number);
  out.Number(node.parent);
  out.Number((node.has_data ? kHasData : 0) | (node.rare != 0 ? kIsRare : 0));
  out.Signed(node.czxid);
  out.Signed(node.mzxid);
  out.Signed(node.ctime);
  out.Signed(node.mtime);
  out.Signed(node.version);
  out.Number(node.acl);
  if (node.rare != 0) {
    const RareFields& rare = tree_.nodes_.Rare(number);
    out.Signed(rare.pzxid);
    out.Signed(rare.owner);
    out.Signed(rare.creates);
    out.Signed(rare.aversion);
  }
  out.Text(node.name());
  out.Text(node.data());
  if (out_.empty()) out_.push_back(kNodesChunk);
  out_.append(out.view());
  if (out_.size() >= kMaxChunkBytes) full_.push_back(std::exchange(out_, {}));
}

bool SnapshotWriter::Next(size_t bytes, std::string* chunk) {
  if (!head_.empty()) {
    *chunk = std::exchange(head_, {});
    return true;
  }
  for (; full_.empty() && next_ < end_ && out_.size() < bytes; ++next_) {
    const Node& node = tree_.nodes_[next_];
    if (node.in_use && node.czxid <= zxid_ && !ahead_.contains(next_)) WriteNode(next_);
  }
  if (full_.empty()) {
    *chunk = std::exchange(out_, {});
    return !chunk->empty();
  }
  *chunk = std::move(full_.front());
  full_.pop_front();
  return true;
}

Status SnapshotReader::Take(std::string_view chunk) {
  if (chunk.empty() || (chunk.front() == kHeadChunk) == has_head_) return Damaged("has its parts in a wrong order");
  ByteReader in(chunk.substr(1));
  if (chunk.front() == kHeadChunk) return TakeHead(&in);
  if (chunk.front() != kNodesChunk) return Damaged("has a part of an unknown kind");
  while (in.ok() && in.left() > 0) TUSK_TRY(TakeNode(&in));
  return OkStatus();
}

Status SnapshotReader::TakeHead(ByteReader* in) {
  has_head_ = true;
  tree_.zxid_ = in->Signed();
  tree_.time_ms_ = in->Signed();
  end_ = in->Number();
  const uint64_t acls = in->Number();
  tree_.acls_ = AclTable();
  for (uint64_t number = 1; number < acls; ++number) {
    const std::string_view encoded = in->Text();
    if (!in->ok() || !tree_.acls_.Restore(static_cast<uint32_t>(number), encoded)) return Damaged("has a malformed ACL");
  }
  const uint64_t sessions = in->Number();
  for (uint64_t i = 0; i < sessions && in->ok(); ++i) {
    const auto [session, is_new] = tree_.sessions_.try_emplace(in->Signed());
    const std::string_view password = in->Rest().substr(0, session->second.password.size());
    if (!is_new || !in->Skip(session->second.password.size())) return Damaged("has a malformed session");
    std::copy(password.begin(), password.end(), session->second.password.begin());
    session->second.timeout_ms = static_cast<int32_t>(in->Signed());
    session->second.server = in->Number();
  }
  if (in->left() > 0) digest_ = in->Number();  // older ones have none
  return in->AtEnd() ? OkStatus() : Damaged("has a malformed head");
}

Status SnapshotReader::TakeNode(ByteReader* in) {
  const uint64_t number = in->Number(), parent = in->Number(), flags = in->Number();
  Node fields;
  fields.czxid = in->Signed();
  fields.mzxid = in->Signed();
  fields.ctime = in->Signed();
  fields.mtime = in->Signed();
  fields.version = static_cast<int32_t>(in->Signed());
  const uint64_t acl = in->Number();
  RareFields rare;
  if ((flags & kIsRare) != 0) {
    rare.pzxid = in->Signed();
    rare.owner = in->Signed();
    rare.creates = static_cast<int32_t>(in->Signed());
    rare.aversion = static_cast<int32_t>(in->Signed());
  }
  const std::string_view name = in->Text(), data = in->Text();
  const bool in_range = number < end_ && parent < end_ && acl <= UINT32_MAX && fields.czxid <= tree_.zxid_;
  if (!in->ok() || !in_range || !tree_.acls_.Has(static_cast<uint32_t>(acl))) {
    return Damaged("has a malformed node");
  }
  if (nodes_++ == 0) tree_.nodes_.Clear();
  Node* const node = tree_.nodes_.Restore(static_cast<NodeNumber>(number), name, data, (flags & kHasData) != 0);
  if (node == nullptr) return Damaged("has a node twice");
  node->czxid = fields.czxid;
  node->mzxid = fields.mzxid;
  node->ctime = fields.ctime;
  node->mtime = fields.mtime;
  node->version = fields.version;
  node->acl = static_cast<uint32_t>(acl);
  node->parent = static_cast<NodeNumber>(parent);
  tree_.acls_.Refer(node->acl);
  if ((flags & kIsRare) != 0) tree_.nodes_.MakeRare(static_cast<NodeNumber>(number)) = rare;
  return OkStatus();
}

Status SnapshotReader::Finish() {
  if (!has_head_ || nodes_ == 0 || !tree_.nodes_.Finish()) return Damaged("is not a tree");
  tree_.acls_.DropUnused();
  for (NodeNumber number = kRootNode; number < tree_.nodes_.end(); ++number) {
    if (tree_.nodes_[number].in_use && tree_.nodes_[number].rare != 0) tree_.Own(number, tree_.nodes_.Rare(number).owner);
  }
  tree_.FindQuotas();
  tree_.CountAll();
  return digest_.value_or(tree_.digest_) == tree_.digest_ ? OkStatus() : Damaged("is not the one that was written");
}

}  // namespace tusk::coordination
