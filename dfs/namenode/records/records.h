// What the namespace keeps in its key-value store: keys and records, each kind with its codec in a file of its own here. Byte by
// byte in docs/developing/formats/namespace.md.
//
//   D | be64(parent) | name                   -> Dirent
//   I | be64(inode)                           -> Inode
//   B | be64(inode) | be32(index in the file) -> BlockRecord
//   L | be64(inode)                           -> Lease: who writes this file
//   Q | be64(inode)                           -> QuotaRecord: of a directory (quota.h)
//   X | be64(inode)                           -> extended attributes (xattrs.h)
//   Z | be64(high) | be64(low) | be64(seq)    -> RetryRecord: the answer to a mutation (retry_answers.h)
//   G | be64(inode)                           -> Garbage: what a deleted tree has left behind, to be removed in steps
//   J | job                                   -> highest epoch that has published this job
//   S | be64(directory)                       -> nothing: snapshots of it are allowed
//   S | be64(directory) | be64(snapshot)      -> SnapshotRecord
//   H | key | 0 | be64(snapshot)              -> version: what the key (D, I, B, X) was; empty: it was not there (history.h)
//   V | be64(snapshot) | key                  -> nothing: this snapshot has such a version
//   K | be64(block)                           -> KeptBlock: of a block that versions speak of
//   A | be64(DataNode)                        -> NodeAdminRecord: a node in decommission or maintenance
//   P | be64(inode)                           -> nothing: below it replicas are to move where policies want them
//   O | name                                  -> text: a part of what operators have said (operator_state.h)
//   W, C, F                                   -> stripes, erasure coding policies, and their totals (stripe.h)
//   T                                         -> LeaderRecord: the term of the last entry
//   M                                         -> Meta: counters and the applied index
//
// Thread: pure functions and values. Decode answers nullopt for bytes that break the format.
#pragma once

#include "dfs/namenode/records/answer.h"
#include "dfs/namenode/records/block.h"
#include "dfs/namenode/records/client.h"
#include "dfs/namenode/records/dirent.h"
#include "dfs/namenode/records/garbage.h"
#include "dfs/namenode/records/inode.h"
#include "dfs/namenode/records/key.h"
#include "dfs/namenode/records/leader.h"
#include "dfs/namenode/records/lease.h"
#include "dfs/namenode/records/meta.h"
#include "dfs/namenode/records/node_order.h"
#include "dfs/namenode/records/quota.h"
#include "dfs/namenode/records/snapshot.h"
#include "dfs/namenode/records/stripe.h"

namespace tusk::dfs::namenode {

inline std::string FenceKey(std::string_view job) { return std::string("J").append(job); }
inline std::string OperatorKey(std::string_view name) { return std::string("O").append(name); }

inline constexpr std::string_view kSatisfyPrefix = "P";
inline std::string SatisfyKey(InodeId inode) { return NumberKey('P', inode.value()); }
inline InodeId SatisfyKeyInode(std::string_view key) { return InodeId(BigEndian(key.substr(1, 8))); }

}  // namespace tusk::dfs::namenode
