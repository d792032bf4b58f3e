// The whole tree as chunks of bytes, while it goes on changing: a node that is about to change is written first.
//
//   SnapshotWriter writer(tree);
//   while (writer.Next(1 << 20, &chunk)) Write(chunk);   // with commands applied in between
//   SnapshotReader reader(empty_tree);
//   TUSK_TRY(reader.Take(chunk));  ...  TUSK_TRY(reader.Finish());
//
// Format: docs/developing/formats/coordination.md. Each chunk is read alone; what is damaged is kCorruption.
// Thread: the tree's. One writer at a time.
#pragma once

#include <boost/unordered/unordered_flat_set.hpp>
#include <cstddef>
#include <deque>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/byte_codec.h"
#include "common/base/result.h"
#include "coordination/tree/tree.h"

namespace tusk::coordination {

class SnapshotWriter {
 public:
  explicit SnapshotWriter(Tree& tree);  // the state of this moment
  ~SnapshotWriter();
  SnapshotWriter(const SnapshotWriter&) = delete;

  // At least one node, and about `bytes`. False: there was nothing left.
  bool Next(size_t bytes, std::string* chunk);
  // After the last chunk: what was written has the tree's digest. False: the memory was damaged, or is written to by a defect.
  bool digest_matches() const { return written_ == digest_; }

 private:
  friend class Tree;
  void Touch(NodeNumber number);
  void WriteHead();
  void WriteNode(NodeNumber number);

  Tree& tree_;
  const int64_t zxid_;
  const NodeNumber end_;
  const uint64_t digest_;  // of all nodes
  uint64_t written_ = 0;   // of those that were written
  NodeNumber next_ = kRootNode;
  boost::unordered_flat_set<NodeNumber> ahead_;  // written before their turn
  std::string head_;                             // a chunk of its own, until it has left
  std::string out_;                              // nodes
  std::deque<std::string> full_;                 // chunks of them that nobody has taken yet
};

class SnapshotReader {
 public:
  explicit SnapshotReader(Tree& tree) : tree_(tree) {}  // a new one
  Status Take(std::string_view chunk);
  Status Finish();

 private:
  Status TakeHead(ByteReader* in);
  Status TakeNode(ByteReader* in);

  Tree& tree_;
  bool has_head_ = false;
  uint64_t nodes_ = 0, end_ = 0;
  std::optional<uint64_t> digest_;  // of the tree that was written
};

}  // namespace tusk::coordination
