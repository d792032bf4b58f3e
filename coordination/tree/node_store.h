// The znodes in memory: 72 bytes and one allocation (name and data) each; what most leaves do not need (children, an owner, ACL
// versions) lies apart. A million nodes of 100 bytes take about 210 MB.
//
// Invariants: a linked node is found by its parent and name, and is in its parent's list of children; the root is number 1.
// Thread:     its owner's.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "coordination/tree/child_table.h"
#include "coordination/tree/slab.h"
#include "coordination/tree/types.h"

namespace tusk::coordination {

using NodeNumber = uint32_t;
inline constexpr NodeNumber kNoNode = 0;
inline constexpr NodeNumber kRootNode = 1;

struct Node {
  std::unique_ptr<char[]> bytes;  // the name, then the data
  int64_t czxid = 0, mzxid = 0, ctime = 0, mtime = 0;
  // Siblings in the order of their creation; before the first one comes the last.
  NodeNumber parent = kNoNode, next = kNoNode, previous = kNoNode;
  int32_t version = 0;
  uint32_t rare = 0;  // number of its RareFields; 0: all as in a new leaf
  uint32_t acl = 0;
  uint32_t name_size = 0;
  uint32_t data_size : 29 = 0;
  uint32_t has_data : 1 = 0;
  uint32_t in_use : 1 = 0;
  uint32_t counted : 1 = 0;  // in the tree's digest

  std::string_view name() const { return {bytes.get(), name_size}; }
  std::string_view data() const { return {bytes.get() + name_size, data_size}; }
};

struct RareFields {
  int64_t pzxid = 0;
  int64_t owner = 0;    // as in Stat::ephemeral_owner
  int32_t creates = 0;  // children ever made: numbers sequential ones; of a session's node, which has none: its lock-delay
  int32_t aversion = 0;
  NodeNumber first_child = kNoNode;
  uint32_t children = 0;
};

class NodeStore {
 public:
  NodeStore();
  NodeStore(const NodeStore&) = delete;

  const Node& operator[](NodeNumber number) const { return nodes_[number]; }
  Node& operator[](NodeNumber number) { return nodes_[number]; }
  NodeNumber Find(std::string_view path) const;  // kNoNode: there is none; "" is the root, too
  NodeNumber Child(NodeNumber parent, std::string_view name) const;
  std::string PathOf(NodeNumber number) const;
  // In the order of their creation; those of one entry in any.
  void ForEachChild(NodeNumber parent, const std::function<void(NodeNumber)>& visit) const;
  const RareFields& Rare(NodeNumber number) const { return rare_[nodes_[number].rare]; }  // of a leaf: pzxid is czxid
  RareFields& MakeRare(NodeNumber number);
  Stat StatOf(NodeNumber number) const;
  size_t size() const { return children_.size() + 1; }
  size_t data_bytes() const { return data_bytes_; }

  // A node that is not linked yet, or not any more, is found by its number alone.
  NodeNumber Make(std::string_view name, std::string_view data, bool has_data);
  void Link(NodeNumber number, NodeNumber parent);
  void Unlink(NodeNumber number);
  void Relink(NodeNumber number);  // where it was, with its siblings as Unlink left them
  void Free(NodeNumber number);
  void SetData(NodeNumber number, std::string_view data, bool has_data);

  // For a snapshot: nodes with the numbers they had, in any order, the root among them; Finish links them. False: not a tree.
  NodeNumber end() const { return nodes_.end(); }
  void Clear();                                                                                   // not even a root is left
  Node* Restore(NodeNumber number, std::string_view name, std::string_view data, bool has_data);  // null: there is one
  bool Finish();

 private:
  struct KeyOf {
    const Slab<Node>* nodes;
    ChildKey operator()(NodeNumber number) const { return {(*nodes)[number].parent, (*nodes)[number].name()}; }
  };
  void Fill(Node& node, std::string_view name, std::string_view data, bool has_data);
  void AddToParent(NodeNumber number);
  bool AllReachableFromRoot() const;

  Slab<Node> nodes_;
  Slab<RareFields> rare_;
  ChildTable<KeyOf> children_;  // all but the root
  size_t data_bytes_ = 0;
};

}  // namespace tusk::coordination
