// What the numbers of log entries in the answers (zxids) say about a history: they name the order in which the service claims
// that everything happened, so that this order can be held against the clients' clock, over all znodes and in one pass.
//
//   - Each change has a zxid of its own, above all that anybody had seen before it began; a read behind a `sync` is not below
//   them.
//   - Within a session zxids never fall: what a plain read shows may be old, but not older than what its client has seen.
//   - A read shows the znode as the changes up to its zxid left it.
// Source: ZooKeeper's guarantees, docs/zookeeperProgrammers "Consistency Guarantees": sequential consistency, single system
// image. Thread: pure functions.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "tests/faults/linearizability/znode_history.h"

namespace tusk::linearizability {

// The operations that break a rule, and which; nothing when all is well.
std::optional<std::string> FindDisorder(std::span<const Operation> history);

}  // namespace tusk::linearizability
