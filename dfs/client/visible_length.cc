#include "dfs/client/visible_length.h"

#include <algorithm>
#include <thread>

#include "common/base/try.h"
#include "common/net/message_stream.h"
#include "common/net/socket.h"
#include "dfs/client/input_stream.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/data_transfer.capnp.h"
#include "dfs/protocol/left_over_length.h"

namespace tusk::dfs {
namespace {

constexpr std::chrono::milliseconds kPatience{3'000};

struct VisibleReplica : Block {
  // A former process of the DataNode wrote it. Damage to its files shows in a shorter length, and in `integrity`.
  bool is_left_over = false;
  ReplicaIntegrity integrity = ReplicaIntegrity::kSound;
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
                          reply.getState() == wire::ReplicaState::WAITING,
                          IntegrityFromWire(reply.getIntegrity())};
  } catch (const std::exception& e) {
    return Corruption(std::string("a DataNode's reply cannot be decoded: ") + e.what());
  }
}

// By its pipeline.
bool IsLeftBehind(const Block& replica, const LocatedBlock& block) {
  return replica.generation < block.block.generation || replica.length < block.block.length;
}

// What the DataNodes of an open block say of it.
struct ReplicaSurvey {
  std::optional<Block> shortest_running;
  // The longest replica that is left over, if its length is proven.
  std::optional<Block> left_over;
  // No DataNode has heard of the block: its first packet is on its way.
  bool is_unwritten = false;
  std::string findings;
};

enum class SurveyExtent { kUntilOneRuns, kAllNodes };

ReplicaSurvey SurveyReplicas(const ClientContext& context, const LocatedFile& file, SurveyExtent extent) {
  const LocatedBlock& block = file.blocks.back();
  ReplicaSurvey survey;
  std::vector<LeftOverReplica> left_over;
  size_t answers = 0, without_replica = 0;
  for (const DataNodeInfo& node : block.locations) {
    const auto seen = Look(node, block, std::min(context.options().data_timeout, kPatience));
    without_replica += seen.status().code() == Code::kNotFound ? 1 : 0;
    answers += seen.ok() || seen.status().code() == Code::kNotFound || seen.status().code() == Code::kCorruption ? 1 : 0;
    survey.findings += (survey.findings.empty() ? "" : "; ") + node.name + ": ";
    if (!seen.ok() || IsLeftBehind(*seen, block)) {
      survey.findings += seen.ok() ? "its replica is out of date" : seen.status().message();
    } else if (seen->is_left_over) {
      survey.findings += "its replica is torn or damaged after " + std::to_string(seen->length) + " bytes";
      left_over.push_back({seen->length, seen->integrity});
      if (!survey.left_over || seen->length > survey.left_over->length) survey.left_over = Block(*seen);
    } else {
      if (!survey.shortest_running || seen->length < survey.shortest_running->length) survey.shortest_running = Block(*seen);
      if (extent == SurveyExtent::kUntilOneRuns) break;
    }
  }
  // The locations leave dead nodes out.
  const bool is_any_absent = answers < std::max<size_t>(block.locations.size(), file.status.replication);
  if (!ProvenLength(left_over, is_any_absent)) survey.left_over.reset();
  survey.is_unwritten = block.block.length == 0 && without_replica > 0 && without_replica == block.locations.size();
  if (block.locations.empty()) survey.findings = "no live DataNode has an intact replica of it";
  return survey;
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
  const ReplicaSurvey survey = SurveyReplicas(context, *file, SurveyExtent::kUntilOneRuns);
  // As in a lease recovery, a running process decides.
  const std::optional<Block> chosen = survey.shortest_running ? survey.shortest_running : survey.left_over;
  if (!chosen) return Status(survey.is_unwritten ? Code::kNotFound : Code::kUnavailable, survey.findings);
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
                         learned.message() + "); start the DataNodes that are down, or see `tusk debug recoverLease --help`");
    }
    const bool seems_empty = learned.code() == Code::kNotFound;
    if (!seems_empty) std::this_thread::sleep_for(kReplicaPauses[attempt]);
    const Block asked = file->blocks.back().block;
    TUSK_TRY(RelocateEnd(context, path, file));
    if (seems_empty && EndsInOpenBlock(*file) && file->blocks.back().block == asked) return OkStatus();
  }
}

std::optional<uint64_t> LeastVisibleLength(const ClientContext& context, const LocatedFile& file) {
  const ReplicaSurvey survey = SurveyReplicas(context, file, SurveyExtent::kAllNodes);
  if (survey.is_unwritten) return 0;
  const std::optional<Block> chosen = survey.shortest_running ? survey.shortest_running : survey.left_over;
  return chosen ? std::optional(chosen->length) : std::nullopt;
}

}  // namespace tusk::dfs
