// Serves `tusk backup`: writes an fsimage of everything that is acknowledged, and sends it in chunks.
//
// Errors: kPermissionDenied for anybody but a daemon's credentials or, without security, a superuser. kNoSpace while the metadata
//         disk is full. kNotLeader: only the leader begins a backup.
// Thread: namespace loop; files are read on the pool.
// Owner:  NameNode. All arguments outlive the server.
#pragma once

#include "common/metadata/transfer.h"
#include "common/rpc/server.h"
#include "common/runtime/worker_pool.h"

namespace tusk::dfs::namenode {

class Member;
class StorageFolder;

inline constexpr auto kBackUpNamespace = rpc::ForDaemons(metadata::TransferMethod{90, "backup", rpc::Repeat::kSafe});

void ServeNamespaceBackups(rpc::Server& server, Member& member, const StorageFolder& folder, WorkerPool& pool);

}  // namespace tusk::dfs::namenode
