#include "dfs/client/visible_length.h"

#include <algorithm>
#include <thread>

#include "common/base/try.h"
#include "common/net/message_stream.h"
#include "common/net/socket.h"
#include "dfs/client/input_stream.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/data_transfer.capnp.h"

namespace tusk::dfs {
namespace {

constexpr std::chrono::milliseconds kPatience{3'000};

struct VisibleReplica : Block {
  // A former process of the DataNode wrote it. Damage to its files only shows in a shorter length.
  bool is_left_over = false;
};

Result<VisibleReplica> Look(const DataNodeInfo& node, const LocatedBlock& block, std::chrono::milliseconds timeout) {
  TUSK_ASSIGN(auto socket, net::Socket::Connect({node.host, node.data_port}, timeout));
  TUSK_TRY(socket.SetTimeout(timeout));
  capnp::MallocMessageBuilder message;
  auto request = message.initRoot<wire::DataRequest>();
  request.setToken(AsData(block.token));
  auto query = request.initReplica();
  query.setAction(wire::ReplicaQuery::Action::LOOK);
  ToWire(block.block, query.initBlock());
  TUSK_TRY(net::WriteMessage(socket, message));
  TUSK_ASSIGN(auto received, net::ReadMessage(socket));
  try {
    const auto reply = received.As<wire::DataReply>();
    if (reply.getCode() != 0) return Status(static_cast<Code>(reply.getCode()), std::string(reply.getMessage().cStr()));
    return VisibleReplica{{block.block.id, Generation(reply.getGeneration()), reply.getBlockLength()},
                          reply.getState() == wire::ReplicaState::WAITING};
  } catch (const std::exception& e) {
    return Corruption(std::string("a DataNode's reply cannot be decoded: ") + e.what());
  }
}

// By its pipeline.
bool IsLeftBehind(const Block& replica, const LocatedBlock& block) {
  return replica.generation < block.block.generation || replica.length < block.block.length;
}

bool EndsInOpenBlock(const LocatedFile& file) { return !file.blocks.empty() && file.blocks.back().under_construction; }

// Fetches the status again, and the blocks after those that were finished.
Status RelocateEnd(ClientContext& context, const std::string& path, LocatedFile* file) {
  const uint64_t offset = EndsInOpenBlock(*file) ? file->blocks.back().offset : file->status.length;
  TUSK_ASSIGN(LocatedFile end, FetchLocations(context.namenode(), path, offset, UINT64_MAX));
  if (end.status.inode != file->status.inode) {
    TUSK_ASSIGN(*file, FetchLocations(context.namenode(), path, 0, UINT64_MAX));
    return OkStatus();
  }
  const uint64_t kept = end.blocks.empty() ? offset : end.blocks.front().offset;
  std::erase_if(file->blocks, [&](const LocatedBlock& block) { return block.offset >= kept; });
  file->blocks.insert(file->blocks.end(), end.blocks.begin(), end.blocks.end());
  end.status.path = file->status.path;
  file->status = std::move(end.status);
  return OkStatus();
}

}  // namespace

Status LearnVisibleLength(const ClientContext& context, LocatedFile* file) {
  if (!EndsInOpenBlock(*file)) return OkStatus();
  LocatedBlock& last = file->blocks.back();
  const auto timeout = std::min(context.options().data_timeout, kPatience);
  std::string why = "no DataNode that holds it is alive";
  std::optional<Block> chosen;
  bool is_unwritten = last.block.length == 0 && !last.locations.empty();
  for (const DataNodeInfo& node : last.locations) {
    const auto seen = Look(node, last, timeout);
    if (seen.ok() && !IsLeftBehind(*seen, last)) {
      // As in a lease recovery, a running process decides, and without one the longest replica.
      if (!seen->is_left_over || !chosen || seen->length > chosen->length) chosen = Block(*seen);
      if (!seen->is_left_over) break;
      continue;
    }
    is_unwritten = is_unwritten && seen.status().code() == Code::kNotFound;
    why = node.name + ": " + (seen.ok() ? "its replica is out of date" : seen.status().message());
  }
  if (!chosen) return Status(is_unwritten ? Code::kNotFound : Code::kUnavailable, why);
  last.block = *chosen;
  file->status.length = std::max(file->status.length, last.offset + last.block.length);
  return OkStatus();
}

Status LearnFileLength(ClientContext& context, const std::string& path, LocatedFile* file) {
  if (!file->status.under_construction) return OkStatus();
  if (!EndsInOpenBlock(*file)) TUSK_TRY(RelocateEnd(context, path, file));
  for (size_t attempt = 0;; ++attempt) {
    const Status learned = LearnVisibleLength(context, file);
    if (learned.ok()) return OkStatus();
    if (attempt == kReplicaPauses.size()) {
      return Unavailable("cannot read " + path + ": it is being written, and no replica tells the length of its last block (" +
                         learned.message() + "); see `tusk fsck " + path + " -files -blocks -locations`");
    }
    const bool seems_empty = learned.code() == Code::kNotFound;
    if (!seems_empty) std::this_thread::sleep_for(kReplicaPauses[attempt]);
    const Block asked = file->blocks.back().block;
    TUSK_TRY(RelocateEnd(context, path, file));
    if (seems_empty && EndsInOpenBlock(*file) && file->blocks.back().block == asked) return OkStatus();
  }
}

std::optional<uint64_t> LeastVisibleLength(const ClientContext& context, const LocatedBlock& block) {
  std::optional<uint64_t> least, longest_left_over;
  size_t without = 0;
  for (const DataNodeInfo& node : block.locations) {
    const auto seen = Look(node, block, std::min(context.options().data_timeout, kPatience));
    without += seen.status().code() == Code::kNotFound;
    if (!seen.ok() || IsLeftBehind(*seen, block)) continue;
    if (seen->is_left_over) {
      longest_left_over = std::max(longest_left_over.value_or(0), seen->length);
    } else {
      least = std::min(least.value_or(UINT64_MAX), seen->length);
    }
  }
  const bool is_new =
      without > 0 && without == block.locations.size() && block.block.length == 0;  // its first packet is on its way
  if (is_new) return 0;
  return least ? least : longest_left_over;
}

}  // namespace tusk::dfs
