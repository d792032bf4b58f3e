// Copies the state of a running master into a local file (transfer.capnp).
//
// Durability: the file is synced on return; its name is not.
// Errors:     the master's own; kUnavailable if it cannot be reached.
// Thread:     any; blocks.
#pragma once

#include <cstdint>
#include <string>

#include "common/metadata/directory.h"
#include "common/metadata/transfer.capnp.h"
#include "common/net/endpoint.h"
#include "common/rpc/method.h"
#include "common/storage/disk.h"

namespace tusk::metadata {

using TransferMethod = rpc::Method<wire::ChunkRequest, wire::ChunkReply>;
inline constexpr uint64_t kChunkBytes = 1 << 20;

struct Downloaded {
  uint64_t index = 0;
  SmallFiles small_files;
};
// Downloads from whichever of `masters` answers, and starts again if another one takes over meanwhile.
Result<Downloaded> Download(const std::vector<net::Endpoint>& masters, TransferMethod method, const std::string& user,
                            storage::Disk& disk, const std::string& path);

}  // namespace tusk::metadata
