#include "dfs/datanode/hadoop/write_request.h"

#include <algorithm>

#include "common/base/try.h"
#include "dfs/hadoop_rpc/block_messages.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/packet.h"

namespace tusk::dfs::datanode {

Result<std::vector<DataNodeInfo>> TranslateTargets(const google::protobuf::RepeatedPtrField<proto::DatanodeInfo>& nodes,
                                                   const google::protobuf::RepeatedField<int>& storage_types) {
  if (nodes.size() > kMaxReplication) return InvalidArgument("a pipeline of more nodes than replicas are allowed");
  std::vector<DataNodeInfo> targets;
  for (int i = 0; i < nodes.size(); ++i) {
    DataNodeInfo& target = targets.emplace_back(hadoop::FromProto(nodes[i]));
    target.name = target.host + ":" + std::to_string(target.data_port);
    if (target.id.value() == 0) return InvalidArgument("the DataNode " + target.name + " of the pipeline is not one of Tusk's");
    if (i < storage_types.size()) target.storage = hadoop::FromProto(static_cast<proto::StorageType>(storage_types[i]));
  }
  return targets;
}

Result<ClientWrite> TranslateWrite(const proto::OpWriteBlock& request, uint32_t chunk_bytes, wire::WriteBlock::Builder out) {
  using Request = proto::OpWriteBlock;
  ClientWrite write;
  write.checksum = {request.requested_checksum().type(), request.requested_checksum().bytes_per_checksum()};
  if (write.checksum.chunk_bytes == 0 || write.checksum.chunk_bytes > kMaxChunkBytes) {
    return InvalidArgument("cannot write with " + std::to_string(write.checksum.chunk_bytes) +
                           " bytes per checksum; set dfs.bytes-per-checksum to a number from 1 to " +
                           std::to_string(kMaxChunkBytes));
  }
  TUSK_ASSIGN(write.targets, TranslateTargets(request.targets(), request.target_storage_types()));
  Block block = hadoop::FromProto(request.header().base_header().block());
  block.length = 0;  // Clients send the block size here.
  write.closing = request.stage() == Request::PIPELINE_CLOSE_RECOVERY;
  switch (request.stage()) {
    case Request::PIPELINE_SETUP_CREATE:
      out.setStage(wire::WriteBlock::Stage::CREATE);
      out.setChunkBytes(chunk_bytes);
      break;
    case Request::PIPELINE_SETUP_APPEND:
    case Request::PIPELINE_SETUP_APPEND_RECOVERY:
    case Request::PIPELINE_SETUP_STREAMING_RECOVERY:
    case Request::PIPELINE_CLOSE_RECOVERY:
      out.setStage(wire::WriteBlock::Stage::RECOVER);
      out.setOldGeneration(block.generation.value());
      out.setResumeAt(request.min_bytes_rcvd());
      block.generation = std::max(block.generation, Generation(request.latest_generation_stamp()));
      break;
    default:
      return Status(Code::kUnimplemented, "a client cannot begin a write in the stage " + Request::Stage_Name(request.stage()));
  }
  ToWire(block, out.initBlock());
  out.setClient(request.header().client_name());
  out.setStorage(static_cast<uint8_t>(hadoop::FromProto(request.storage_type())));
  auto targets = out.initTargets(static_cast<uint32_t>(write.targets.size()));
  for (uint32_t i = 0; i < targets.size(); ++i) ToWire(write.targets[i], targets[i]);
  return write;
}

}  // namespace tusk::dfs::datanode
