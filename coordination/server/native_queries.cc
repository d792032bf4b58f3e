// The native API's reads: a node, its children in pages, and who holds it.
#include <algorithm>
#include <cstring>

#include "coordination/server/native_service.h"
#include "coordination/tree/path.h"
#include "coordination/tree/why.h"

namespace tusk::coordination {
namespace {

constexpr size_t kMaxNames = 10'000;
constexpr size_t kMaxChildNameBytes = 1 << 20, kMaxDataBytes = 1 << 20;

using AnswerBuilder = wire::QueryReply::Answer::Builder;

// The first child behind the one that a page ended with, which may be gone by now.
NodeNumber PageBegin(const NodeStore& nodes, NodeNumber parent, wire::Query::Reader query) {
  const NodeNumber first = nodes.Rare(parent).first_child;
  if (query.getAfterZxid() == 0) return first;
  const std::string_view after(query.getAfter().begin(), query.getAfter().size());
  const NodeNumber last = nodes.Child(parent, after);
  // A page ends with all of one entry, whose order may be another one here.
  NodeNumber next = last != kNoNode && nodes[last].czxid == query.getAfterZxid() ? last : first;
  while (next != kNoNode && nodes[next].czxid <= query.getAfterZxid()) next = nodes[next].next;
  return next;
}

// Children come in the order of their creation. Those of one entry are not torn apart: so a page can go on at any member,
// whatever was created or deleted meanwhile, and whoever was there all the time is there once.
size_t WriteChildren(const NodeStore& nodes, NodeNumber parent, wire::Query::Reader query, AnswerBuilder answer) {
  const size_t limit = query.getLimit() == 0 ? kMaxNames : std::min<size_t>(query.getLimit(), kMaxNames);
  ByteWriter names;
  int64_t last = 0;
  NodeNumber next = PageBegin(nodes, parent, query);
  for (size_t count = 0; next != kNoNode; next = nodes[next].next, ++count) {
    const Node& child = nodes[next];
    if ((count >= limit || names.view().size() >= kMaxChildNameBytes) && child.czxid != last) break;
    names.Text(child.name());
    names.Signed(child.czxid);
    last = child.czxid;
  }
  answer.setMore(next != kNoNode);
  answer.setData(kj::arrayPtr(reinterpret_cast<const kj::byte*>(names.view().data()), names.view().size()));
  return names.view().size();
}

size_t WriteNode(const NodeStore& nodes, NodeNumber number, uint64_t offset, AnswerBuilder answer) {
  ByteWriter stat;
  Encode(nodes.StatOf(number), &stat);
  const std::string_view head = stat.view(), whole = nodes[number].data();
  const std::string_view data = whole.substr(std::min<uint64_t>(offset, whole.size()), kMaxDataBytes);
  answer.setMore(offset + data.size() < whole.size());
  auto bytes = answer.initData(static_cast<unsigned>(head.size() + data.size()));
  std::memcpy(bytes.begin(), head.data(), head.size());
  if (!data.empty()) std::memcpy(bytes.begin() + head.size(), data.data(), data.size());
  return bytes.size();
}

}  // namespace

size_t AnswerQuery(const Tree& tree, std::span<const Identity> caller, wire::Query::Reader query, AnswerBuilder answer) {
  const std::string_view path(query.getPath().begin(), query.getPath().size());
  const auto fail = [&](ZError error) {
    answer.setError(static_cast<int32_t>(error));
    return size_t{0};
  };
  if (!IsValidPath(path)) return fail(ZError::kBadArguments);
  const NodeNumber number = tree.Find(path);
  const bool why = query.getKind() == wire::Query::Kind::WHY;
  if (number == kNoNode && !why) return fail(ZError::kNoNode);
  // Of a node that has gone, who may read what is left above it decides.
  NodeNumber guard = number;
  for (std::string_view above = path; guard == kNoNode;) guard = tree.Find(above = ParentOf(above));
  if (!Allows(tree.AclOf(guard), caller, kRead)) return fail(ZError::kNoAuth);
  switch (query.getKind()) {
    case wire::Query::Kind::DATA: return WriteNode(tree.nodes(), number, query.getOffset(), answer);
    case wire::Query::Kind::CHILDREN: return WriteChildren(tree.nodes(), number, query, answer);
    case wire::Query::Kind::WHY: break;
    default: return fail(ZError::kUnimplemented);
  }
  ByteWriter bytes;
  Encode(Explain(tree, path, caller), &bytes);
  answer.setData(kj::arrayPtr(reinterpret_cast<const kj::byte*>(bytes.view().data()), bytes.view().size()));
  return bytes.view().size();
}

}  // namespace tusk::coordination
