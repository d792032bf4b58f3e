#include "dfs/protocol/convert.h"

#include <algorithm>
#include <cstring>

#include "dfs/protocol/path.h"

namespace tusk::dfs {
namespace {

// Names need not be UTF-8 and Text is bytes: nothing here looks at them.
std::string String(capnp::Text::Reader text) { return std::string(text.cStr(), text.size()); }

}  // namespace

void ToWire(const Block& from, wire::Block::Builder to) {
  to.setId(from.id.value());
  to.setGeneration(from.generation.value());
  to.setLength(from.length);
}

Block FromWire(wire::Block::Reader from) {
  return Block{.id = BlockId(from.getId()), .generation = Generation(from.getGeneration()), .length = from.getLength()};
}

void ToWire(const DataNodeInfo& from, wire::DataNode::Builder to) {
  to.setId(from.id.value());
  to.setHost(from.host);
  to.setDataPort(from.data_port);
  to.setHttpPort(from.http_port);
  to.setRack(from.rack);
  to.setName(from.name);
  to.setLocalSocket(from.local_socket);
  to.setStorage(static_cast<uint8_t>(from.storage));
}

DataNodeInfo FromWire(wire::DataNode::Reader from) {
  DataNodeInfo info;
  info.id = DataNodeId(from.getId());
  info.host = String(from.getHost());
  info.data_port = from.getDataPort();
  info.http_port = from.getHttpPort();
  info.rack = String(from.getRack());
  info.name = String(from.getName());
  info.local_socket = String(from.getLocalSocket());
  info.storage = StorageTypeOf(from.getStorage());
  return info;
}

void ToWire(ErasureCode from, wire::ErasureCode::Builder to) {
  to.setData(from.data);
  to.setParity(from.parity);
}

ErasureCode FromWire(wire::ErasureCode::Reader from) { return {from.getData(), from.getParity()}; }

void ToWire(const StripeStatus& from, wire::StripeStatus::Builder to) {
  to.setId(from.id);
  ToWire(from.code, to.initCode());
  to.setMargin(from.margin);
  to.setDissolving(from.is_dissolving);
}

StripeStatus FromWire(wire::StripeStatus::Reader from) {
  return {from.getId(), FromWire(from.getCode()), from.getMargin(), from.getDissolving()};
}

void ToWire(const LocatedBlock& from, wire::LocatedBlock::Builder to) {
  ToWire(from.block, to.initBlock());
  to.setOffset(from.offset);
  auto locations = to.initLocations(static_cast<unsigned>(from.locations.size() + from.decoders.size()));
  unsigned at = 0;
  for (const DataNodeInfo& node : from.locations) ToWire(node, locations[at++]);
  for (const DataNodeInfo& node : from.decoders) ToWire(node, locations[at++]);
  to.setDecoders(static_cast<uint8_t>(from.decoders.size()));
  if (from.stripe.id != 0) ToWire(from.stripe, to.initStripe());
  to.setCorrupt(from.corrupt);
  to.setUnderConstruction(from.under_construction);
  to.setToken(AsData(from.token));
}

LocatedBlock FromWire(wire::LocatedBlock::Reader from) {
  LocatedBlock block;
  block.block = FromWire(from.getBlock());
  block.offset = from.getOffset();
  const auto locations = from.getLocations();
  const unsigned replicas = locations.size() - std::min<unsigned>(from.getDecoders(), locations.size());
  block.locations.reserve(replicas);
  for (unsigned i = 0; i < locations.size(); ++i)
    (i < replicas ? block.locations : block.decoders).push_back(FromWire(locations[i]));
  if (from.hasStripe()) block.stripe = FromWire(from.getStripe());
  block.corrupt = from.getCorrupt();
  block.under_construction = from.getUnderConstruction();
  block.token = AsView(from.getToken());
  return block;
}

void ToWire(const FileStatus& from, std::string_view name, wire::FileStatus::Builder to) {
  StatusToWire(from.inode, from, name, to);
}

FileStatus FromWire(wire::FileStatus::Reader from, std::string_view directory) {
  FileStatus status;
  const auto name = from.getName();
  const std::string_view shown(name.cStr(), name.size());
  status.path = shown.starts_with('/') ? std::string(shown) : JoinDfsPath(directory, shown);
  status.inode = InodeId(from.getInode());
  status.is_directory = from.getKind() == wire::FileStatus::Kind::DIRECTORY;
  status.length = from.getLength();
  status.block_size = from.getBlockSize();
  status.replication = from.getReplication();
  status.modified_ms = from.getModifiedMs();
  status.accessed_ms = from.getAccessedMs();
  status.owner = String(from.getOwner());
  status.group = String(from.getGroup());
  status.mode = from.getMode();
  status.children = from.getChildren();
  status.under_construction = from.getUnderConstruction();
  status.has_acl = from.getHasAcl();
  status.storage_policy = from.getStoragePolicy();
  status.symlink = String(from.getSymlink());
  return status;
}

}  // namespace tusk::dfs
