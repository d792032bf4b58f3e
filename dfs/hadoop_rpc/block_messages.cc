#include "dfs/hadoop_rpc/block_messages.h"

#include <charconv>

namespace tusk::dfs::hadoop {

Block FromProto(const proto::ExtendedBlock& block) {
  return {BlockId(block.block_id()), Generation(block.generation_stamp()), block.num_bytes()};
}

void ToProto(const Block& block, proto::ExtendedBlock& out) {
  out.set_pool_id(std::string(kBlockPool));
  out.set_block_id(block.id.value());
  out.set_generation_stamp(block.generation.value());
  out.set_num_bytes(block.length);
}

DataNodeId IdOf(const proto::DatanodeID& node) {
  const std::string& uuid = node.datanode_uuid();
  uint64_t id = 0;
  const auto [end, error] = std::from_chars(uuid.data(), uuid.data() + uuid.size(), id);
  return DataNodeId(error == std::errc() && end == uuid.data() + uuid.size() ? id : 0);
}

DataNodeInfo FromProto(const proto::DatanodeInfo& node) {
  DataNodeInfo info;
  info.id = IdOf(node.id());
  info.host = node.id().ip_addr();
  info.data_port = static_cast<uint16_t>(node.id().xfer_port());
  info.http_port = static_cast<uint16_t>(node.id().info_port());
  info.rack = node.location();
  return info;
}

void ToProto(const DataNodeInfo& node, proto::DatanodeInfo& out) {
  proto::DatanodeID& id = *out.mutable_id();
  id.set_ip_addr(node.host);
  id.set_host_name(node.host);
  id.set_datanode_uuid(std::to_string(node.id.value()));
  id.set_xfer_port(node.data_port);
  id.set_info_port(node.http_port);
  id.set_ipc_port(node.data_port);
  out.set_location(node.rack);
}

// Hadoop numbers the four common types in the same order, but from 1.
StorageType FromProto(proto::StorageType type) { return static_cast<StorageType>(type <= proto::RAM_DISK ? type - 1 : 0); }
proto::StorageType ToProto(StorageType type) { return static_cast<proto::StorageType>(static_cast<int>(type) + 1); }

void ToProto(const LocatedBlock& block, proto::LocatedBlock& out) {
  ToProto(block.block, *out.mutable_b());
  out.set_offset(block.offset);
  out.set_corrupt(block.corrupt);
  for (const DataNodeInfo& node : block.locations) {
    ToProto(node, *out.add_locs());
    out.add_is_cached(false);
    out.add_storage_types(ToProto(node.storage));
    out.add_storage_ids("DS-" + std::to_string(node.id.value()));
  }
  // Java decodes the identifier of a token whose kind it knows, so the kind stays empty, as in HDFS without block tokens.
  proto::Token& token = *out.mutable_block_token();
  token.set_identifier("");
  token.set_password(block.token);
  token.set_kind("");
  token.set_service("");
}

}  // namespace tusk::dfs::hadoop
