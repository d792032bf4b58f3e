// The calls of a writer: opening, blocks, pipeline recovery, leases and closing.
#include <algorithm>
#include <chrono>

#include "common/runtime/loop_thread.h"
#include "dfs/hadoop_rpc/block_messages.h"
#include "dfs/hadoop_rpc/namenode/file_status.h"
#include "dfs/hadoop_rpc/namenode/handlers.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/placement_hints.h"
#include "dfs/protocol/storage_policy.h"

namespace tusk::dfs::hadoop {
namespace {

constexpr uint32_t kCreateFlag = 1;
constexpr uint32_t kOverwriteFlag = 2;
constexpr uint32_t kLazyPersistFlag = 0x10;
constexpr int kNoLocalWriteFlag = 1, kNoLocalRackFlag = 3;
constexpr std::chrono::milliseconds kTruncationPoll{10}, kTruncationPatience{30'000};

Task<Status> RunCreate(Call& call, const proto::CreateRequest& request, unsigned step) {
  auto create = call.BeginOnce(kCreate, step);
  create.setPath(call.Path(request.src()));
  create.setOverwrite((request.create_flag() & kOverwriteFlag) != 0);
  create.setCreateParents(request.create_parent());
  create.setReplication(static_cast<uint16_t>(std::min<uint32_t>(request.replication(), UINT16_MAX)));
  create.setBlockSize(request.block_size());
  create.setMode(ModeOf(request.masked()));
  create.setUnmasked(ModeOf(request.unmasked()));
  return call.Run();
}

// HDFS overwrites a file even while another client writes it, and restarted tasks rely on that.
Task<Status> ReplaceOpenFile(Call& call, const proto::CreateRequest& request) {
  auto removal = call.BeginOnce(kDelete, 1);
  removal.setPath(call.Path(request.src()));
  removal.setSkipTrash(true);
  TUSK_CO_TRY(co_await call.Run());
  co_return co_await RunCreate(call, request, 2);
}

Task<Status> Create(Call& call, const proto::CreateRequest& request, proto::FileStatusResponse& response) {
  if (!request.ec_policy_name().empty()) {
    co_return Status(Code::kUnimplemented, "cannot create " + request.src() + " with the erasure coding policy " +
                                               request.ec_policy_name() + ": Tusk only replicates; leave the policy out");
  }
  const bool is_lazy = (request.create_flag() & kLazyPersistFlag) != 0;
  const StoragePolicy* const policy = FindStoragePolicy(is_lazy ? "LAZY_PERSIST" : request.storage_policy());
  if (!request.storage_policy().empty() && policy == nullptr)
    co_return InvalidArgument("cannot create " + request.src() + " with the unknown storage policy " + request.storage_policy());
  if ((request.create_flag() & kCreateFlag) == 0) {
    TUSK_CO_TRY(co_await call.LookUp(request.src()));
  }
  if (request.create_parent()) {
    TUSK_CO_TRY(co_await MakeMissingParents(call, request.src()));
  }
  call.ActAs(request.client_name());
  Status created = co_await RunCreate(call, request, 0);
  if (created.code() == Code::kLeaseConflict && (request.create_flag() & kOverwriteFlag) != 0) {
    created = co_await ReplaceOpenFile(call, request);
  }
  TUSK_CO_TRY(created);
  FillStatus(call, call.Reply(kCreate).getStatus(), "", *response.mutable_fs());
  if (policy == nullptr) co_return OkStatus();
  auto set = call.Begin(kSetStoragePolicy);
  set.setPath(call.Path(request.src()));
  set.setPolicy(policy->id);
  response.mutable_fs()->set_storage_policy(policy->id);
  co_return co_await call.Run();
}

// The last block is returned with its old generation stamp, because these clients ask for a new one themselves. One that wants a
// new block instead (NEW_BLOCK) names the last one in addBlock or complete, which finishes it again unchanged.
Task<Status> Append(Call& call, const proto::AppendRequest& request, proto::AppendResponse& response) {
  call.ActAs(request.client_name());
  auto append = call.BeginOnce(kAppend);
  append.setPath(call.Path(request.src()));
  // Java's writer derives the room in the last block from the file's length.
  append.setAlignedOnly(true);
  const Status opened = co_await call.Run();
  if (!opened.ok()) co_return opened.code() == Code::kIsADirectory ? AlreadyExists(opened.message()) : opened;
  const auto reply = call.Reply(kAppend);
  call.synced_lengths.Forget(InodeId(reply.getStatus().getInode()));
  FillStatus(call, reply.getStatus(), "", *response.mutable_stat());
  if (reply.getLast().getBlock().getId() != 0) ToProto(FromWire(reply.getLast()), *response.mutable_block());
  co_return OkStatus();
}

// Clients take a truncation for finished once the file has its new length, which Tusk shows at once. So the reply waits until
// the DataNodes have cut the last block.
Task<Status> AwaitTruncation(Call& call, InodeId file) {
  const auto begun = call.backend.TailOf(file);
  for (std::chrono::milliseconds waited{0}; begun && begun->writer && waited < kTruncationPatience; waited += kTruncationPoll) {
    TUSK_CO_TRY(co_await SleepFor(kTruncationPoll));
    const auto tail = call.backend.TailOf(file);
    if (!tail || tail->writer != begun->writer) break;
  }
  co_return OkStatus();
}

Task<Status> Truncate(Call& call, const proto::TruncateRequest& request, proto::BoolResponse& response) {
  call.ActAs(request.client_name());
  auto truncate = call.BeginOnce(kTruncate);
  truncate.setPath(call.Path(request.src()));
  truncate.setLength(request.new_length());
  TUSK_CO_TRY(co_await call.Run());
  response.set_result(call.Reply(kTruncate).getDone());
  if (response.result()) co_return OkStatus();
  const InodeId file = call.backend.InodeAt(StringOf(call.Path(request.src())));
  co_return co_await AwaitTruncation(call, file);
}

// Older clients name their open file by its path alone.
Task<Result<InodeId>> FindWritten(Call& call, uint64_t file_id, const std::string& path) {
  if (file_id != 0) co_return InodeId(file_id);
  TUSK_CO_TRY(co_await call.LookUp(path));
  co_return InodeId(call.Reply(kStat).getStatus().getInode());
}

void SetNodeIds(const google::protobuf::RepeatedPtrField<proto::DatanodeInfo>& nodes, capnp::List<uint64_t>::Builder out) {
  for (unsigned i = 0; i < out.size(); ++i) out.set(i, IdOf(nodes[static_cast<int>(i)].id()).value());
}

Task<Status> AddBlock(Call& call, const proto::AddBlockRequest& request, proto::LocatedBlockResponse& response) {
  if (std::ranges::count(request.flags(), kNoLocalRackFlag) > 0)
    co_return Status(Code::kUnimplemented, "cannot write " + request.src() + " with the flag NO_LOCAL_RACK; use NO_LOCAL_WRITE");
  TUSK_CO_ASSIGN(const InodeId file, co_await FindWritten(call, request.file_id(), request.src()));
  call.ActAs(request.client_name());
  auto add = call.BeginOnce(kAddBlock);
  add.setInode(file.value());
  ToWire(FromProto(request.previous()), add.initPrevious());
  SetNodeIds(request.exclude_nodes(), add.initExclude(static_cast<unsigned>(request.exclude_nodes_size())));
  if (request.favored_nodes_size() > 0) {
    const std::string host = request.favored_nodes(0).substr(0, request.favored_nodes(0).rfind(':'));
    add.getCaller().setHost(TextOf(host));
  } else if (request.flags_size() > 0) {
    add.getCaller().setHost(std::ranges::count(request.flags(), kNoLocalWriteFlag) > 0 ? kAvoidWritersHost : kPreferNoHost);
  }
  TUSK_CO_TRY(co_await call.Run());
  ToProto(FromWire(call.Reply(kAddBlock).getLocated()), *response.mutable_block());
  co_return OkStatus();
}

Task<Status> AbandonBlock(Call& call, const proto::AbandonBlockRequest& request, proto::Empty&) {
  TUSK_CO_ASSIGN(const InodeId file, co_await FindWritten(call, request.file_id(), request.src()));
  call.ActAs(request.holder());
  auto abandon = call.BeginOnce(kAbandonBlock);
  abandon.setInode(file.value());
  ToWire(FromProto(request.b()), abandon.initBlock());
  co_return co_await call.Run();
}

// The operation waits until the DataNodes have reported the blocks, so clients hardly ever see false.
Task<Status> Complete(Call& call, const proto::CompleteRequest& request, proto::BoolResponse& response) {
  TUSK_CO_ASSIGN(const InodeId file, co_await FindWritten(call, request.file_id(), request.src()));
  call.ActAs(request.client_name());
  const Block last = FromProto(request.last());
  auto complete = call.Begin(kComplete);
  complete.setInode(file.value());
  ToWire(last, complete.initLast());
  const Status closed = co_await call.Run();
  response.set_result(closed.code() != Code::kUnavailable);
  if (closed.ok()) call.synced_lengths.Forget(file);
  if (closed.code() == Code::kUnavailable && call.backend.role() == Backend::Role::kActive) co_return OkStatus();
  if (closed.code() != Code::kLeaseConflict) co_return closed;
  // A file that is closed with exactly this end was closed by an earlier attempt of this call.
  const auto tail = call.backend.TailOf(file);
  co_return tail && !tail->writer && (tail->last == last || last.id == BlockId()) ? OkStatus() : closed;
}

// The file's blocks are in the log already, so this only checks the lease and notes the length.
Task<Status> Fsync(Call& call, const proto::FsyncRequest& request, proto::Empty&) {
  TUSK_CO_ASSIGN(const InodeId file, co_await FindWritten(call, request.file_id(), request.src()));
  call.ActAs(request.client());
  call.Begin(kRenewLease);
  TUSK_CO_TRY(co_await call.Run(Backend::Audit::kNo));
  const auto tail = call.backend.TailOf(file);
  if (!tail) co_return NotFound("cannot sync " + request.src() + ": it was deleted while it was written");
  if (tail->writer != call.client()) {
    co_return Status(Code::kLeaseConflict, "cannot sync " + request.src() + ": this client no longer holds its lease");
  }
  if (request.last_block_length() > 0 && tail->last_is_open) {
    call.synced_lengths.Note(file, {tail->last.id, tail->last.generation, static_cast<uint64_t>(request.last_block_length())});
  }
  co_return OkStatus();
}

Task<Status> UpdateBlockForPipeline(Call& call, const proto::UpdateBlockForPipelineRequest& request,
                                    proto::LocatedBlockResponse& response) {
  call.ActAs(request.client_name());
  LocatedBlock located;
  located.block = FromProto(request.block());
  auto bump = call.Begin(kBumpGeneration);
  bump.setInode(call.backend.FileOf(located.block.id).value());
  ToWire(located.block, bump.initBlock());
  TUSK_CO_TRY(co_await call.Run());
  located.block.generation = Generation(call.Reply(kBumpGeneration).getGeneration());
  located.token = AsView(call.Reply(kBumpGeneration).getToken());
  ToProto(located, *response.mutable_block());
  co_return OkStatus();
}

Task<Status> UpdatePipeline(Call& call, const proto::UpdatePipelineRequest& request, proto::Empty&) {
  if (request.new_nodes_size() == 0 || request.new_nodes_size() > kMaxReplication) {
    co_return InvalidArgument("a pipeline has 1 to " + std::to_string(kMaxReplication) + " DataNodes, not " +
                              std::to_string(request.new_nodes_size()));
  }
  call.ActAs(request.client_name());
  const Block block = FromProto(request.new_block());
  const InodeId file = call.backend.FileOf(block.id);
  auto update = call.BeginOnce(kUpdatePipeline);
  update.setInode(file.value());
  ToWire(block, update.initBlock());
  auto nodes = update.initNodes(static_cast<unsigned>(request.new_nodes_size()));
  for (unsigned i = 0; i < nodes.size(); ++i) nodes.set(i, IdOf(request.new_nodes(static_cast<int>(i))).value());
  TUSK_CO_TRY(co_await call.Run());
  call.synced_lengths.Restamp(file, block);
  co_return OkStatus();
}

// The response is the old pipeline followed by the new DataNodes. If there are none, the client's policy decides what happens.
Task<Status> GetAdditionalDatanode(Call& call, const proto::GetAdditionalDatanodeRequest& request,
                                   proto::LocatedBlockResponse& response) {
  call.ActAs(request.client_name());
  LocatedBlock located;
  located.block = FromProto(request.blk());
  for (const proto::DatanodeInfo& node : request.existings()) located.locations.push_back(FromProto(node));
  for (uint32_t added = 0; added < request.num_additional_nodes() && located.locations.size() < kMaxReplication; ++added) {
    auto additional = call.Begin(kAdditionalNode);
    additional.setInode(call.backend.FileOf(located.block.id).value());
    ToWire(located.block, additional.initBlock());
    auto existing = additional.initExisting(static_cast<unsigned>(located.locations.size()));
    for (unsigned i = 0; i < existing.size(); ++i) existing.set(i, located.locations[i].id.value());
    SetNodeIds(request.excludes(), additional.initExclude(static_cast<unsigned>(request.excludes_size())));
    const Status chosen = co_await call.Run();
    if (chosen.code() == Code::kNoSpace) break;
    TUSK_CO_TRY(chosen);
    located.locations.push_back(FromWire(call.Reply(kAdditionalNode).getNode()));
    located.token = AsView(call.Reply(kAdditionalNode).getToken());
  }
  ToProto(located, *response.mutable_block());
  co_return OkStatus();
}

Task<Status> RenewLease(Call& call, const proto::TextMessage& request, proto::Empty&) {
  call.ActAs(request.text());
  call.Begin(kRenewLease);
  return call.Run();
}

Task<Status> RecoverLease(Call& call, const proto::TextMessage& request, proto::BoolResponse& response) {
  auto recover = call.Begin(kRecoverLease);
  recover.setPath(call.Path(request.text()));
  const Status begun = co_await call.Run();
  TUSK_CO_TRY(WithHdfsWording(begun, request.text()));
  response.set_result(call.Reply(kRecoverLease).getClosed());
  co_return OkStatus();
}

Task<Status> ReportBadBlocks(Call& call, const proto::ReportBadBlocksRequest& request, proto::Empty&) {
  for (const proto::LocatedBlock& block : request.blocks()) {
    for (const proto::DatanodeInfo& node : block.locs()) {
      auto report = call.Begin(kReportBadReplica);
      ToWire(FromProto(block.b()), report.initBlock());
      report.setNode(IdOf(node.id()).value());
      TUSK_CO_TRY(co_await call.Run());
    }
  }
  co_return OkStatus();
}

}  // namespace

Handlers WriteHandlers() {
  return {{"create", Handle<Create>(CallKind::kCreate)},
          {"append", Handle<Append>()},
          {"truncate", Handle<Truncate>()},
          {"addBlock", Handle<AddBlock>(CallKind::kAddBlock)},
          {"abandonBlock", Handle<AbandonBlock>(CallKind::kWriter)},
          {"complete", Handle<Complete>(CallKind::kWriter)},
          {"fsync", Handle<Fsync>(CallKind::kWriter)},
          {"updateBlockForPipeline", Handle<UpdateBlockForPipeline>(CallKind::kWriter)},
          {"updatePipeline", Handle<UpdatePipeline>(CallKind::kWriter)},
          {"getAdditionalDatanode", Handle<GetAdditionalDatanode>(CallKind::kWriter)},
          {"renewLease", Handle<RenewLease>()},
          {"recoverLease", Handle<RecoverLease>()},
          {"reportBadBlocks", Handle<ReportBadBlocks>()}};
}

}  // namespace tusk::dfs::hadoop
