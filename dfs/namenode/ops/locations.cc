// locations: the blocks of a file that intersect a range, with their live replicas, and the block being written; and all blocks
// of further files.
#include <algorithm>
#include <boost/asio/post.hpp>

#include "dfs/namenode/ops/anchor.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kMaxFiles = 1000;
constexpr unsigned kLocatedAtOnce = 50;  // before others have their turn

// A reader takes a block for empty if none of its locations has it. So the dead nodes are named too, and fail the read, unless a
// live one is known to have a replica.
void AddDeadHolders(const Core& core, const BlockRecord& block, LocatedBlock& located) {
  if (block.length > 0 || located.locations.empty()) return;
  const NodeTable& nodes = core.blocks.nodes();
  std::vector<DataNodeId> dead = block.nodes;
  std::erase_if(dead, [&](DataNodeId id) { return nodes.IsLive(id); });
  if (dead.empty()) return;
  const auto view = core.blocks.open_blocks.Describe(block.id, 0);
  const auto has_replica = [&](const auto& holder) {
    return IsReadable(holder.duty) && (!holder.in_pipeline || (holder.replica && view->IsValid(*holder.replica)));
  };
  if (view && std::ranges::any_of(view->holders, has_replica)) return;
  for (const DataNodeId id : dead) {
    // A node that has not registered since this NameNode started has no address. Nothing can listen at port 0.
    const DataNodeInfo unregistered{.id = id, .host = "0.0.0.0", .rack = "/default-rack", .name = "an unregistered DataNode"};
    const auto index = nodes.Find(id);
    located.locations.push_back(index ? nodes[*index].info : unregistered);
  }
}

}  // namespace

Status LocateFile(Core& core, const FileReader& reader, const std::string& path, uint64_t begin, uint64_t length,
                  wire::LocationsReply::Builder reply) {
  TUSK_ASSIGN(const Found found, FindAllowed(core.state->visible(), reader.who, path, {.target = kRead}));
  if (found.inode.is_directory) {
    return Status(Code::kIsADirectory, "cannot locate the blocks of " + path + ": it is a directory; name a file");
  }
  if (begin == 0) TUSK_TRY(core.access_times.Note(core, found.id, found.inode));
  const uint64_t end = length > UINT64_MAX - begin ? UINT64_MAX : begin + length;
  std::vector<LocatedBlock> located;
  uint64_t offset = 0;
  for (const BlockRecord& block : FileBlocks(core.state->visible(), found.id)) {
    if (offset >= end && !block.under_construction) break;
    if (block.under_construction) {  // its replicas may have more than is known here
      located.push_back(LocateOpenForReader(core, found.id, block, offset, reader.host));
      AddDeadHolders(core, block, located.back());
      break;
    }
    if (offset + block.length > begin) located.push_back(core.blocks.locator.Locate(block, offset, reader.host));
    offset += block.length;
  }
  // The leader may know replicas that have not been reported here yet. The length of an open block comes from its
  // replicas, so a reader must get all of those.
  const auto is_unlocated = [](const LocatedBlock& block) { return block.locations.empty() || block.under_construction; };
  if (!core.leads() && std::ranges::any_of(located, is_unlocated)) return core.replication.NotLeader();
  TellStatus(core, found.id, found.inode, path, reply.initStatus());
  const std::string_view user = ToView(reader.caller.getUser());
  for (LocatedBlock& block : located) block.token = ReadToken(core, user, block.block.id);
  auto blocks = reply.initBlocks(static_cast<unsigned>(located.size()));
  for (unsigned i = 0; i < located.size(); ++i) ToWire(located[i], blocks[i]);
  return OkStatus();
}

LocatedBlock LocateOpenForReader(const Core& core, InodeId file, const BlockRecord& block, uint64_t offset,
                                 std::string_view host) {
  LocatedBlock located = core.blocks.locator.LocateOpen(block, offset, host);
  // Its replicas may still have what is cut off, so they must not tell its length.
  if (IsBeingTruncated(core.state->visible(), file)) located.under_construction = false;
  return located;
}

Task<Status> Serve(Core& core, const CallContext& call, Request<kLocations> request, Reply<kLocations> reply) {
  TUSK_CO_ASSIGN(const Identity who, Identify(core, request.getCaller()));
  const FileReader reader{who, HostOf(request.getCaller(), call), request.getCaller()};
  const auto more = request.getMore();
  if (request.getPath().size() > 0 || more.size() == 0) {
    TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
    TUSK_CO_TRY(LocateFile(core, reader, path, request.getOffset(), request.getLength(), reply));
  }
  if (more.size() > kMaxFiles) {
    co_return InvalidArgument("cannot locate " + std::to_string(more.size()) + " files at once; ask for at most " +
                              std::to_string(kMaxFiles));
  }
  auto replies = reply.initMore(more.size());
  for (unsigned i = 0; i < more.size(); ++i) {
    if (i > 0 && i % kLocatedAtOnce == 0) {
      co_await asio::post(core.context, asio::use_awaitable);
      TUSK_CO_TRY(CheckAnchor(core, request.getCaller()));
    }
    const auto further = NormalizePath(ToView(more[i]));
    // An error is told to who asks for this file alone.
    if (further.ok()) (void)LocateFile(core, reader, *further, 0, UINT64_MAX, replies[i]);
  }
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
