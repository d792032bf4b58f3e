#include "dfs/hadoop_rpc/block_messages.h"

#include <charconv>
#include "dfs/hadoop_rpc/delimited.h"
#include "dfs/hadoop_rpc/rpc_login.h"
#include "dfs/protocol/block_token.h"

namespace tusk::dfs::hadoop {
namespace {

constexpr size_t kBlockSignatureBytes = 32;

// Without logins the kind and the identifier stay empty, as in HDFS without block tokens.
void FillBlockToken(const std::string& own, proto::Token& out) {
  out.set_identifier("");
  out.set_password(own);
  out.set_kind("");
  out.set_service("");
  if (HadoopLogins() == nullptr) return;
  const auto token = DecodeToken(own);
  if (!token.ok()) return;  // A listing's blocks have none.
  proto::BlockTokenSecret secret;
  secret.set_expiry_date(static_cast<uint64_t>(token->expires_ms));
  secret.set_key_id(token->key);
  secret.set_user_id(token->user);
  secret.set_block_pool_id(std::string(kBlockPool));
  secret.set_block_id(token->block.value());
  secret.set_unsigned_token(own.substr(0, own.size() - kBlockSignatureBytes));
  out.set_identifier(secret.SerializeAsString());
  out.set_kind("HDFS_BLOCK_TOKEN");
}

}  // namespace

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
  // To Hadoop's clients, a node that decodes the block is one more replica.
  for (const auto* nodes : {&block.locations, &block.decoders}) {
    for (const DataNodeInfo& node : *nodes) {
      ToProto(node, *out.add_locs());
      out.add_is_cached(false);
      out.add_storage_types(ToProto(node.storage));
      out.add_storage_ids("DS-" + std::to_string(node.id.value()));
    }
  }
  FillBlockToken(block.token, *out.mutable_block_token());
}

Result<BlockToken> BlockTokenOfIdentifier(std::string_view identifier) {
  proto::BlockTokenSecret secret;
  if (!ParseWhole(identifier, secret)) return login::Denied("the identifier of the block token cannot be read");
  return DecodeToken(secret.unsigned_token() + std::string(kBlockSignatureBytes, '\0'));
}

}  // namespace tusk::dfs::hadoop
