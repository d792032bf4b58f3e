// Children are kept in the order of their creation. So a fence looks at one node, the oldest, and locks of ZooKeeper's recipes
// can be fenced too.
#include "coordination/tree/node_store.h"

#include <algorithm>
#include <cstring>
#include <utility>
#include <vector>

namespace tusk::coordination {

NodeStore::NodeStore() : children_(KeyOf{&nodes_}) {
  rare_.Place(0);  // what leaves share
  Make("", "", true);
}

NodeNumber NodeStore::Child(NodeNumber parent, std::string_view name) const { return children_.Find({parent, name}); }

NodeNumber NodeStore::Find(std::string_view path) const {
  if (path == "/" || path.empty()) return kRootNode;
  if (path.front() != '/') return kNoNode;
  NodeNumber number = kRootNode;
  for (size_t begin = 1;;) {
    const size_t end = std::min(path.find('/', begin), path.size());
    number = Child(number, path.substr(begin, end - begin));
    if (number == kNoNode || end == path.size()) return number;
    begin = end + 1;
  }
}

std::string NodeStore::PathOf(NodeNumber number) const {
  if (number == kRootNode) return "/";
  std::vector<std::string_view> names;
  for (; number != kRootNode && number != kNoNode; number = nodes_[number].parent) names.push_back(nodes_[number].name());
  std::string path;
  for (auto name = names.rbegin(); name != names.rend(); ++name) (path += '/') += *name;
  return path;
}

void NodeStore::ForEachChild(NodeNumber parent, const std::function<void(NodeNumber)>& visit) const {
  for (NodeNumber child = Rare(parent).first_child; child != kNoNode; child = nodes_[child].next) visit(child);
}

RareFields& NodeStore::MakeRare(NodeNumber number) {
  Node& node = nodes_[number];
  if (node.rare == 0) {
    node.rare = rare_.Allocate();
    rare_[node.rare].pzxid = node.czxid;
  }
  return rare_[node.rare];
}

Stat NodeStore::StatOf(NodeNumber number) const {
  const Node& node = nodes_[number];
  const RareFields& rare = rare_[node.rare];
  const auto creates = static_cast<uint32_t>(IsSessionOwner(rare.owner) ? 0 : rare.creates);
  return {.czxid = node.czxid,
          .mzxid = node.mzxid,
          .ctime = node.ctime,
          .mtime = node.mtime,
          .version = node.version,
          // Clients see every creation and every deletion of a child.
          .cversion = static_cast<int32_t>(2 * creates - rare.children),
          .aversion = rare.aversion,
          .ephemeral_owner = rare.owner,
          .data_length = static_cast<int32_t>(node.data_size),
          .children = static_cast<int32_t>(rare.children),
          .pzxid = node.rare == 0 ? node.czxid : rare.pzxid};
}

void NodeStore::Fill(Node& node, std::string_view name, std::string_view data, bool has_data) {
  node.bytes = std::make_unique_for_overwrite<char[]>(name.size() + data.size());
  std::copy(name.begin(), name.end(), node.bytes.get());
  std::copy(data.begin(), data.end(), node.bytes.get() + name.size());
  node.name_size = static_cast<uint32_t>(name.size());
  node.data_size = data.size() & 0x1FFF'FFFF;
  node.has_data = has_data;
  node.in_use = true;
  data_bytes_ += name.size() + data.size();
}

NodeNumber NodeStore::Make(std::string_view name, std::string_view data, bool has_data) {
  const NodeNumber number = nodes_.Allocate();
  Fill(nodes_[number], name, data, has_data);
  return number;
}

void NodeStore::AddToParent(NodeNumber number) {
  Node& node = nodes_[number];
  RareFields& family = MakeRare(node.parent);
  node.next = kNoNode;
  if (family.first_child == kNoNode) {
    node.previous = family.first_child = number;
  } else {
    Node& first = nodes_[family.first_child];
    node.previous = std::exchange(first.previous, number);
    nodes_[node.previous].next = number;
  }
  ++family.children;
}

void NodeStore::Link(NodeNumber number, NodeNumber parent) {
  nodes_[number].parent = parent;
  AddToParent(number);
  children_.Insert(number);
}

void NodeStore::Unlink(NodeNumber number) {
  children_.Erase(number);
  const Node& node = nodes_[number];
  RareFields& family = MakeRare(node.parent);
  const bool is_first = family.first_child == number;
  if (!is_first) nodes_[node.previous].next = node.next;
  if (node.next != kNoNode) {
    nodes_[node.next].previous = node.previous;
  } else if (!is_first) {
    nodes_[family.first_child].previous = node.previous;
  }
  if (is_first) family.first_child = node.next;
  --family.children;
}

void NodeStore::Relink(NodeNumber number) {
  const Node& node = nodes_[number];
  RareFields& family = MakeRare(node.parent);
  const bool was_first = family.first_child == node.next;
  if (!was_first) nodes_[node.previous].next = number;
  if (node.next != kNoNode) {
    nodes_[node.next].previous = number;
  } else if (!was_first) {
    nodes_[family.first_child].previous = number;
  }
  if (was_first) family.first_child = number;
  ++family.children;
  children_.Insert(number);
}

void NodeStore::Free(NodeNumber number) {
  const Node& node = nodes_[number];
  data_bytes_ -= node.name_size + node.data_size;
  if (node.rare != 0) rare_.Release(node.rare);
  nodes_.Release(number);
}

void NodeStore::SetData(NodeNumber number, std::string_view data, bool has_data) {
  Node& node = nodes_[number];
  data_bytes_ -= node.name_size + node.data_size;
  const std::unique_ptr<char[]> before = std::move(node.bytes);
  Fill(node, {before.get(), node.name_size}, data, has_data);
}

void NodeStore::Clear() {
  children_.Clear();
  nodes_ = {};
  rare_ = {};
  rare_.Place(0);
  data_bytes_ = 0;
}

Node* NodeStore::Restore(NodeNumber number, std::string_view name, std::string_view data, bool has_data) {
  if (number == kNoNode || (nodes_.Exists(number) && nodes_[number].in_use)) return nullptr;
  Node& node = nodes_.Place(number);
  Fill(node, name, data, has_data);
  return &node;
}

bool NodeStore::Finish() {
  if (!nodes_.Exists(kRootNode) || !nodes_[kRootNode].in_use || nodes_[kRootNode].parent != kNoNode) return false;
  nodes_.CollectFree([](const Node& node) { return !node.in_use; });
  std::vector<std::pair<int64_t, NodeNumber>> by_age;
  for (NodeNumber number = kRootNode + 1; number < nodes_.end(); ++number) {
    if (nodes_[number].in_use) by_age.emplace_back(nodes_[number].czxid, number);
  }
  std::sort(by_age.begin(), by_age.end());
  children_.Reserve(by_age.size() + by_age.size() / 4);  // the log will bring more
  bool after_parents = true;
  for (const auto& [czxid, number] : by_age) {
    const Node& node = nodes_[number];
    const bool has_parent = node.parent != kNoNode && node.parent < nodes_.end() && nodes_[node.parent].in_use;
    if (!has_parent || node.name_size == 0 || !children_.Insert(number)) return false;
    AddToParent(number);
    after_parents &= node.parent == kRootNode || std::pair(nodes_[node.parent].czxid, node.parent) < std::pair(czxid, number);
  }
  // The way from each node to earlier and earlier ones ends at the root. Those that were made together may have taken free
  // numbers in any order.
  return after_parents || AllReachableFromRoot();
}

// As many nodes are reached from there as there are.
bool NodeStore::AllReachableFromRoot() const {
  size_t reached = 0;
  for (std::vector<NodeNumber> open = {kRootNode}; !open.empty(); ++reached) {
    const NodeNumber number = open.back();
    open.pop_back();
    ForEachChild(number, [&](NodeNumber child) { open.push_back(child); });
  }
  return reached == size();
}

}  // namespace tusk::coordination
