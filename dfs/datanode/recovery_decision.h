// Which bytes a block keeps whose writer is gone.
//
// Valid is a replica of the generation that the NameNode knows, or of a later one, that is not shorter than what the NameNode
// knows to be in the block. The first row that fits decides:
//
//   some valid replica ...       the block gets ...
//   is finished                  its length (of the newest generation): the writer had ended the block
//   is held by a running node    the shortest length of these: all of them have every byte that was acknowledged
//   is left by a former process  the longest length, if that is proven (left_over_length.h)
//   is damaged, of a running node the shortest length of these, if no node is away
//   (none is valid)              no length, and is dropped, if every node said that it has nothing, and nothing is known to be
//                                in it; else nothing is done: a node that is away may have bytes that were synced
//
// A finished replica with bad chunks counts only if the others decide nothing and no node is away, or the recovery is forced.
// In all other cases recovery waits, unless an operator forces it to take the longest valid replica, or none.
// If it is forced, and all nodes say that they lack known bytes, the block is given up: it keeps its length, and has no replica.
// A length of 0 drops the block, unless only replicas of former processes say so while a node is away that is not given up yet.
// To truncate, every valid replica that is long enough is cut.
// Thread: pure function.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "dfs/protocol/left_over_length.h"
#include "dfs/protocol/types.h"

namespace tusk::dfs::datanode {

struct RecoveryAnswer {
  enum class Kind { kAway, kNone, kFormerProcess, kBeingWritten, kFinished };
  Kind kind = Kind::kAway;
  Generation generation;
  uint64_t length = 0;
  ReplicaIntegrity integrity = ReplicaIntegrity::kSound;
};

struct RecoveryQuestion {
  Block block;  // as the NameNode knows it: its generation is the oldest valid one, its length is known to be in it
  std::optional<uint64_t> truncate_to;
  std::vector<RecoveryAnswer> answers;
  bool give_up_absent = false;  // nodes that are away were waited for long enough
  bool is_forced = false;
};

struct RecoveryDecision {
  enum class Step { kCommit, kDrop, kWait, kGiveUp };
  Step step = Step::kWait;
  uint64_t length = 0;               // kCommit and kGiveUp
  std::vector<size_t> participants;  // kCommit: indices of the answers whose replicas are cut to it
  std::string reason;
};

// If the replica answers[own] is left over and ends at a bad chunk: the answer of the node from which to repair it.
std::optional<size_t> ChooseDonor(const std::vector<RecoveryAnswer>& answers, size_t own);

RecoveryDecision DecideRecovery(const RecoveryQuestion& question);

// Whether this is a valid, unfinished replica of a node that has run since it was written. It has every acknowledged byte, and the
// writer can get no further acknowledgement without it.
bool IsOfRunningPipeline(const RecoveryAnswer& answer, const Block& block);

}  // namespace tusk::dfs::datanode
