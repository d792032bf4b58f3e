// Sends a range of a replica to a reader: checksums from memory, bytes from the file by sendfile (ReadBlock of
// data_transfer.capnp). The reader verifies.
//
// A data or checksum file that is missing or too short is reported as corrupt.
// Thread: the connection's own; blocks.
#pragma once

#include "dfs/datanode/pipeline/pipeline_context.h"
#include "dfs/protocol/data_transfer.capnp.h"
#include "dfs/protocol/md5_checksum.h"

namespace tusk::dfs::datanode {

// Ok: the connection is ready for the next request.
Status SendBlock(PipelineContext& context, net::Socket& socket, wire::ReadBlock::Reader request, std::string_view token);
// BlockChecksum: the crc32c of the whole block, from the stored checksums; the MD5 of its crcs, from its data.
Status SendChecksum(PipelineContext& context, net::Socket& socket, wire::BlockChecksum::Reader request, std::string_view token);

// The parts that Hadoop's protocol shares. Each reports the damage that it finds.

// Opens a replica of the block's generation or, as HDFS does, of a later one: the client may have located the block before an
// append or a pipeline recovery.
Result<ReplicaReader> OpenForClient(PipelineContext& context, const Block& block);
// Does the same for a reader. If this node has no whole replica and the token, which was checked, allows it, the block is decoded from
// its stripe. The reader needs its bytes up to `end`.
Result<ReplicaReader> OpenOrDecode(PipelineContext& context, const Block& block, std::string_view token, uint64_t end);
// Lets the kernel read further ahead of sendfile.
void AdviseSequential(const ReplicaReader& replica, uint64_t begin, uint64_t end);
Status ReadStoredChecksums(PipelineContext& context, ReplicaReader& replica, uint64_t first_chunk, std::span<std::byte> out);
Status ReadStoredData(PipelineContext& context, ReplicaReader& replica, uint64_t offset, std::span<std::byte> out);
// Sends `prefix`, and then at most kMaxPacketBytes of the replica.
Status SendReplicaBytes(PipelineContext& context, net::Socket& socket, ReplicaReader& replica, std::span<std::byte> prefix,
                        uint64_t offset, uint64_t length);
// The crc32c of the replica's first `length` bytes, from the stored checksums, and the MD5 of their crcs, from the data.
Result<uint32_t> CrcOf(PipelineContext& context, ReplicaReader& replica, uint64_t length);
Result<Md5Sum> Md5Of(PipelineContext& context, ReplicaReader& replica, uint64_t length, uint32_t bytes_per_crc);

}  // namespace tusk::dfs::datanode
