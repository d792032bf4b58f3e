// The operations of the NameNode, one file each: the live half, Serve, takes the wire request, and either reads the state or
// proposes an entry; Apply in the same file (apply.h) is what the entry does.
//
// Errors: documented at each request in dfs/protocol/namenode.capnp. Thread: namespace loop.
// Lifetime: request and reply belong to the caller and stay valid until the task ends.
#pragma once

#include <capnp/message.h>

#include <string>
#include <string_view>
#include <type_traits>

#include "common/base/try.h"
#include "common/rpc/server.h"
#include "dfs/namenode/core.h"
#include "dfs/namenode/ops/apply.h"
#include "dfs/protocol/methods.h"

namespace tusk::dfs::namenode {

using rpc::CallContext;

template <const auto& method>
using Reply = typename std::remove_cvref_t<decltype(method)>::Reply::Builder;

// A request of this method. Naming it declares its operation, so that each method of NameNodeMethods must have one:
//   Task<Status> Serve(Core& core, const CallContext& call, Request<kMkdirs> request, Reply<kMkdirs> reply);
template <const auto& method>
struct Request : std::remove_cvref_t<decltype(method)>::Request::Reader {
  using Reader = typename std::remove_cvref_t<decltype(method)>::Request::Reader;
  explicit Request(Reader reader) : Reader(reader) {}
  friend Task<Status> Serve(Core& core, const CallContext& call, Request request, Reply<method> reply);
};

inline std::string_view ToView(capnp::Text::Reader text) { return {text.begin(), text.size()}; }
inline ClientId ClientOf(wire::CallerId::Reader caller) { return {caller.getClientHigh(), caller.getClientLow()}; }
inline Block FromRequest(wire::Block::Reader block) {
  return {BlockId(block.getId()), Generation(block.getGeneration()), block.getLength()};
}
inline void SetEditBlock(const Block& block, edit::Block::Builder out) {
  out.setId(block.id.value());
  out.setGeneration(block.generation.value());
  out.setLength(block.length);
}

// A change that frees blocks is admitted even if the metadata disk is nearly full, because a DataNode may share that disk.
enum class SpaceEffect { kAny, kFrees };

// What a mutation needs before it is proposed: the right to go on, or for a repeated request the kept answer. kSafeMode,
// kNotLeader, kAborted, kInvalidArgument (a caller with a name beyond reason: it is kept with leases).
Status Admit(Core& core, wire::CallerId::Reader caller, std::optional<Answer>& kept, SpaceEffect effect = SpaceEffect::kAny);
// Who asks. Reason::kGroupLookup: the user's groups are being looked up; AwaitGroups returns when they are known.
Result<Identity> Identify(Core& core, wire::CallerId::Reader caller);
Task<Status> AwaitGroups(Core& core, const CallContext& call, std::string user);
// Before a writer is disturbed for the caller's sake: whether the caller may write what is at the path. kPermissionDenied.
Status CheckMayWrite(Core& core, wire::CallerId::Reader caller, std::string_view path);
// kPermissionDenied unless it is the superuser.
Status CheckAdmin(Core& core, wire::CallerId::Reader caller, std::string_view what);
// A writer needs an identity of its own: the lowest ones mean that the NameNode itself holds the lease. kInvalidArgument.
Status CheckWriter(wire::CallerId::Reader caller);
// Of a path of which some is about to be made: what is new of it against the limits of this file system, and its names against
// the rule for names (new_name.h), but for `kept`, which comes from elsewhere, and in a trash, where all keep theirs.
// kInvalidArgument.
Status CheckNewPath(const Core& core, std::string_view path, std::string_view kept = {});
// `what`: "an owner"; of a user or group. kInvalidArgument.
Status CheckOwnerName(std::string_view what, std::string_view name);
// Keeps an attribute that cannot be set out of the log. kInvalidArgument: it is too large. kUnimplemented: HDFS would obey it.
Status CheckSettableXattr(std::string_view path, std::string_view name, size_t value_bytes);
// `what`: "space quota"; a limit as it is given. kInvalidArgument.
Status CheckQuotaLimit(int64_t given, std::string_view what);
// "/user/ann/.Trash". kFailedPrecondition: the user's name is no name of a directory.
Result<std::string> TrashOfCaller(wire::CallerId::Reader caller);
Status StampEdit(Core& core, wire::CallerId::Reader caller, edit::Edit::Builder edit);

// Builds the entry and proposes it. Not a coroutine: the message is gone before anything waits.
template <class Fill>
Status AppendEdit(Core& core, wire::CallerId::Reader caller, Fill& fill) {
  capnp::MallocMessageBuilder message(core.proposals.scratch());
  auto edit = message.initRoot<edit::Edit>();
  edit.setVersion(kEditVersion);
  TUSK_TRY(StampEdit(core, caller, edit));
  TUSK_TRY(fill(edit));
  return core.proposals.Append(message);
}

// Proposes one mutation: `fill` checks what can be checked early and fills the entry; it is not called for a repeated request.
// To be awaited at once; gives the answer of Apply (Answered: until the next co_await), and its status when that is not ok. Not a
// coroutine: a frame of its own, with the answer handed through it, would cost as much as the entry.
template <class Fill>
auto Mutate(Core& core, wire::CallerId::Reader caller, Fill fill, SpaceEffect effect = SpaceEffect::kAny) {
  return asio::async_initiate<const asio::deferred_t, void(Answered)>(
      [&core, caller, effect, fill = std::move(fill)]<class Handler>(Handler&& handler) mutable {
        std::optional<Answer> kept;
        Status status;
        // This runs outside the handler's coroutine, so the server would not catch what reading the request throws.
        try {
          status = Admit(core, caller, kept, effect);
          if (status.ok() && !kept) status = AppendEdit(core, caller, fill);
        } catch (const kj::Exception& error) {
          status = InvalidArgument(std::string("malformed request: ") + error.getDescription().cStr());
        }
        if (kept) return Proposals::CompleteLater(std::forward<Handler>(handler), std::move(*kept));
        if (!status.ok()) return Proposals::CompleteLater(std::forward<Handler>(handler), AnswerOf(std::move(status)));
        core.proposals.Await(std::forward<Handler>(handler));
      },
      asio::deferred);
}

// Proposes a mutation that the NameNode itself wants: with every right, and no answer is kept.
template <class Fill>
Task<Result<Answer>> ProposeOwn(Core& core, Fill fill) {
  capnp::MallocMessageBuilder message;
  auto edit = message.initRoot<edit::Edit>();
  edit.setTimeMs(core.clock.WallMillis());
  fill(edit);
  co_return co_await core.proposals.Propose(message);
}

// The right of this caller to write the block (and to read it, and to let DataNodes copy it).
std::string WriteToken(Core& core, wire::CallerId::Reader caller, BlockId block);
std::string ReadToken(Core& core, std::string_view user, BlockId block);
// A block that an entry is to allocate, and the one that it has allocated (add_block.cc). kUnavailable: none of its DataNodes is
// known now; the request is to be repeated.
void SetTargets(const std::vector<DataNodeId>& nodes, capnp::List<uint64_t>::Builder out);
Status TellAllocated(Core& core, wire::CallerId::Reader caller, InodeId file, const Answer& answer,
                     wire::LocatedBlock::Builder out);
// The policy an inode goes by, without a look where nobody has ever set one.
uint8_t PolicyOf(const Core& core, InodeId inode);
// An inode's status with the policy it goes by.
void TellStatus(const Core& core, InodeId id, const Inode& inode, std::string_view name, wire::FileStatus::Builder out);
std::string_view HostOf(wire::CallerId::Reader caller, const CallContext& call);
// Tells the block manager the orders for nodes that the state holds.
void LoadNodeOrders(Core& core);
// Tells the block manager which generation stamps the state has issued.
void LoadGenerationHistory(Core& core);
// Logs the skip of block ids and generation stamps that must precede the first change of a run, unless that is done.
Status SkipStampsOnce(Core& core);
// Gives up what DataNodes know of a newer copy of the NameNode's directory. Ids and stamps continue past all that were seen.
Task<Status> ConfirmDirectory(Core& core);
// The orders for a node, as they go out with each of its replies.
void FillCommands(Core& core, const std::vector<NodeCommand>& commands, capnp::List<wire::Command>::Builder out);
// Adds the tokens: to read each member or, `to_encode`, to write the parity.
void FillStripeLayout(Core& core, StripeLayout layout, bool to_encode, wire::StripeLayout::Builder out);
// kFailedPrecondition: another NameNode could not apply the entries of erasure coding.
Status CheckPeersKnowErasureCoding(const Core& core);
// A DataNode by name, host:port or id. kNotFound names those there are; kInvalidArgument: several are called so.
Result<DataNodeId> FindNode(const Core& core, std::string_view asked);
// Locates the file's last block, which is under construction.
LocatedBlock LocateOpenForReader(const Core& core, InodeId file, const BlockRecord& block, uint64_t offset,
                                 std::string_view host);
// Returns the file's last block if it is under construction.
std::optional<BlockRecord> FindOpenBlock(const View& view, InodeId file);
// kResourceExhausted: the target would have more than dfs.max_blocks_per_file.
Status CheckConcatBlocks(Core& core, const std::string& target, std::span<const std::string> sources);

struct FileReader {
  const Identity& who;
  std::string_view host;
  wire::CallerId::Reader caller;
};
// Fills in the file's status, and those of its blocks that intersect the range or are being written.
Status LocateFile(Core& core, const FileReader& reader, const std::string& path, uint64_t begin, uint64_t length,
                  wire::LocationsReply::Builder reply);
// Logs how many bytes of the open files below the directory are synced, so that a snapshot has them. kFailedPrecondition: no
// DataNode of such a file is alive. kUnavailable: none has answered yet.
Task<Status> NoteSyncedLengths(Core& core, InodeId directory, TimePoint deadline);
// Charges some more inodes to their owners, after the first quota of a user. True: there are more.
Task<bool> CountSomeOwners(Core& core);

}  // namespace tusk::dfs::namenode
