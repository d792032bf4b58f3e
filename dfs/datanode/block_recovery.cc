#include "dfs/datanode/block_recovery.h"

#include <glog/logging.h>
#include <kj/exception.h>

#include <algorithm>
#include <numeric>

#include "common/base/try.h"
#include "common/net/message_stream.h"
#include "dfs/datanode/pipeline/peer_repair.h"
#include "dfs/datanode/pipeline/replica_query.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::datanode {
namespace {

using Action = wire::ReplicaQuery::Action;

constexpr std::chrono::milliseconds kConnectTimeout{2000};
// How long a recovery waits for all other nodes together. It is long, because a replica is read to its end before it takes part,
// but shorter than the 15 s after which the NameNode begins anew (namenode/file_recovery.cc).
constexpr std::chrono::milliseconds kAllAnswersTimeout{10'000};
constexpr int kTellTries = 3;

std::chrono::milliseconds AnswerTimeout(const RecoveryOrder& order) {
  const int64_t others = std::ssize(order.nodes) - std::ssize(order.dead) - 1;
  return std::max(kConnectTimeout, kAllAnswersTimeout / std::max<int64_t>(others, 1));
}

}  // namespace

// What the node answers. Any failure to get an answer is kUnavailable: only the node's own words count as its answer.
Result<BlockStore::Participant> BlockRecovery::Query(const RecoveryOrder& order, const DataNodeInfo& node, Action action,
                                                     uint64_t length, std::chrono::milliseconds timeout) {
  const auto away = [&](const Status& status) {
    return Unavailable("DataNode " + node.name + " at " + node.host + ":" + std::to_string(node.data_port) + ": " +
                       status.message());
  };
  if (std::find(order.dead.begin(), order.dead.end(), node.id) != order.dead.end()) return away(Unavailable("it is dead"));
  if (IsSuperseded(order)) return away(Aborted("a later recovery has begun"));
  auto socket = net::Socket::Connect({node.host, node.data_port}, std::min(kConnectTimeout, timeout), context_.socket);
  if (!socket.ok()) return away(socket.status());
  const OpenSockets::Entry entry(context_.sockets, *socket);
  if (Status set = socket->SetTimeout(timeout); !set.ok()) return away(set);
  capnp::MallocMessageBuilder message;
  auto request = message.initRoot<wire::DataRequest>();
  request.setToken(AsData(order.token));
  auto query = request.initReplica();
  query.setAction(action);
  ToWire(Block{order.block.id, order.new_generation, length}, query.initBlock());
  query.setOldGeneration(order.block.generation.value());
  if (Status sent = net::WriteMessage(*socket, message); !sent.ok()) return away(sent);
  if (!WaitOn(order, &*socket)) return away(Aborted("a later recovery has begun"));
  auto received = net::ReadMessage(*socket);
  WaitOn(order, nullptr);
  if (!received.ok()) return away(received.status());
  try {
    const auto reply = received->As<wire::DataReply>();
    if (reply.getCode() != 0) return Status(static_cast<Code>(reply.getCode()), reply.getMessage().cStr());
    BlockStore::Participant answer;
    answer.generation = Generation(reply.getGeneration());
    answer.length = reply.getBlockLength();
    answer.integrity = IntegrityFromWire(reply.getIntegrity());
    switch (reply.getState()) {
      case wire::ReplicaState::FINALIZED: answer.state = ReplicaState::kFinalized; return answer;
      case wire::ReplicaState::BEING_WRITTEN: answer.state = ReplicaState::kBeingWritten; return answer;
      case wire::ReplicaState::WAITING: answer.state = ReplicaState::kWaiting; return answer;
      case wire::ReplicaState::NONE: break;
    }
    return Unavailable("DataNode " + node.name + " answers with an unknown state");
  } catch (const kj::Exception& error) {
    return away(Corruption(error.getDescription().cStr()));
  }
}

BlockRecovery::BlockRecovery(PipelineContext& context, Commit commit)
    : context_(context), commit_(std::move(commit)), pool_({.name = "dn-recover", .threads = 2, .queue_limit = 1000}) {}

void BlockRecovery::Submit(RecoveryOrder order) {
  const Generation id = order.new_generation;
  const BlockId block = order.block.id;
  {
    std::lock_guard lock(mutex_);
    UnderWay& latest = under_way_[block];
    if (latest.generation >= id) return;
    if (latest.socket != nullptr) latest.socket->Shutdown();
    latest = {id, nullptr};
  }
  const bool queued = pool_.TrySubmit([this, id, order = std::move(order)] {
    const Status done = context_.sockets.stopped() ? Cancelled("stopping") : Run(order);
    if (!done.ok() && !context_.sockets.stopped()) {
      LOG(WARNING) << "recovery " << id << " of block " << order.block.id << " was not completed: " << done.message();
    }
    Forget(order.block.id, id);
  });
  if (queued) return;
  LOG(WARNING) << "too many recoveries are waiting; recovery " << id << " is dropped";
  Forget(block, id);
}

bool BlockRecovery::WaitOn(const RecoveryOrder& order, net::Socket* socket) {
  std::lock_guard lock(mutex_);
  const auto latest = under_way_.find(order.block.id);
  if (latest == under_way_.end() || latest->second.generation != order.new_generation) return false;
  latest->second.socket = socket;
  return true;
}

void BlockRecovery::Forget(BlockId block, Generation generation) {
  std::lock_guard lock(mutex_);
  const auto latest = under_way_.find(block);
  if (latest != under_way_.end() && latest->second.generation == generation) under_way_.erase(latest);
}

// This node is asked first. Once a replica is known to have all acknowledged bytes, the others only add copies, and a node that
// hangs is left out as soon as a writer would leave it out.
Result<std::vector<RecoveryAnswer>> BlockRecovery::AskAll(const RecoveryOrder& order) {
  std::vector<size_t> turns(order.nodes.size());
  std::iota(turns.begin(), turns.end(), 0);
  std::stable_partition(turns.begin(), turns.end(), [&](size_t i) { return order.nodes[i].id == context_.self; });
  std::vector<RecoveryAnswer> answers(order.nodes.size());
  std::chrono::milliseconds timeout = AnswerTimeout(order);
  for (const size_t i : turns) {
    TUSK_ASSIGN(answers[i], Ask(order, order.nodes[i], timeout));
    if (IsOfRunningPipeline(answers[i], order.block)) timeout = std::min(timeout, context_.silence);
  }
  return answers;
}

Result<RecoveryAnswer> BlockRecovery::Ask(const RecoveryOrder& order, const DataNodeInfo& node,
                                          std::chrono::milliseconds timeout) {
  const Block wanted{order.block.id, order.new_generation, 0};
  const auto answer =
      node.id == context_.self ? context_.store.PrepareRecovery(wanted) : Query(order, node, Action::PREPARE, 0, timeout);
  if (answer.status().code() == Code::kStaleEpoch) return answer.status();
  RecoveryAnswer result;
  if (!answer.ok()) {
    LOG(INFO) << "recovery " << order.new_generation << " of block " << order.block.id << ": " << node.name
              << " does not take part: " << answer.status().message();
    result.kind = answer.status().code() == Code::kNotFound ? RecoveryAnswer::Kind::kNone : RecoveryAnswer::Kind::kAway;
    return result;
  }
  result.generation = answer->generation;
  result.length = answer->length;
  result.integrity = answer->integrity;
  switch (answer->state) {
    case ReplicaState::kFinalized: result.kind = RecoveryAnswer::Kind::kFinished; break;
    case ReplicaState::kBeingWritten: result.kind = RecoveryAnswer::Kind::kBeingWritten; break;
    case ReplicaState::kWaiting: result.kind = RecoveryAnswer::Kind::kFormerProcess; break;
    case ReplicaState::kDeleting: break;
  }
  return result;
}

Status BlockRecovery::CommitAt(const RecoveryOrder& order, const DataNodeInfo& node, uint64_t length) {
  if (node.id == context_.self) {
    return CommitReplica(context_, {order.block.id, order.new_generation, length}, order.block.generation);
  }
  return Query(order, node, Action::COMMIT, length, AnswerTimeout(order)).status();
}

// Each replica ends at its first bad chunk, so a longer one has that chunk. The NameNode tries each node as the primary in turn.
bool BlockRecovery::RepairOwnReplica(const RecoveryOrder& order, RecoveryQuestion question) {
  question.is_forced = false;
  if (DecideRecovery(question).step != RecoveryDecision::Step::kWait) return false;
  const auto self = std::ranges::find(order.nodes, context_.self, &DataNodeInfo::id);
  if (self == order.nodes.end()) return false;
  const auto donor = ChooseDonor(question.answers, static_cast<size_t>(self - order.nodes.begin()));
  if (!donor) return false;
  const Block longer{order.block.id, question.answers[*donor].generation, question.answers[*donor].length};
  const Status repaired = RepairFromPeers(context_, longer, ReplicaState::kWaiting, {order.nodes[*donor]}, order.token);
  LOG_IF(WARNING, !repaired.ok()) << "recovery " << order.new_generation << ": " << repaired.message();
  return repaired.ok();
}

Status BlockRecovery::Run(const RecoveryOrder& order) {
  RecoveryQuestion question{order.block, order.truncate_to, {}, order.give_up_absent, order.is_forced};
  const auto check_epoch = [&]() -> Status {
    if (order.epoch >= context_.store.identity().epoch()) return OkStatus();
    return Status(Code::kStaleEpoch, "another NameNode has taken over since it was ordered");
  };
  TUSK_TRY(check_epoch());
  TUSK_ASSIGN(question.answers, AskAll(order));
  if (RepairOwnReplica(order, question)) {
    TUSK_ASSIGN(question.answers, AskAll(order));
  }
  TUSK_TRY(check_epoch());
  if (IsSuperseded(order)) return Aborted("a later recovery has begun");
  const RecoveryDecision decision = DecideRecovery(question);
  LOG(INFO) << "recovery " << order.new_generation << " of block " << order.block.id << ": " << decision.reason;
  if (decision.step == RecoveryDecision::Step::kWait) return Unavailable(decision.reason);
  RecoveryResult result{{order.block.id, order.new_generation, 0}, order.block.generation, {}};
  if (decision.step == RecoveryDecision::Step::kGiveUp) result.block.length = decision.length;
  if (decision.step == RecoveryDecision::Step::kCommit) {
    result.block.length = decision.length;
    Status last;
    for (const size_t i : decision.participants) {
      const Status committed = CommitAt(order, order.nodes[i], decision.length);
      if (committed.code() == Code::kStaleEpoch) return committed;
      if (committed.ok()) {
        result.nodes.push_back(order.nodes[i].id);
      } else {
        last = committed;
        LOG(WARNING) << "recovery " << order.new_generation << " of block " << order.block.id << " at " << order.nodes[i].name
                     << ": " << committed.message();
      }
    }
    if (result.nodes.empty()) return last;
  }
  Status told;
  for (int i = 0; i < kTellTries; ++i) {
    told = commit_(result);
    if (told.ok() || told.code() == Code::kAborted || context_.sockets.stopped()) break;  // aborted: it is over
  }
  return told.code() == Code::kAborted ? OkStatus() : told;
}

}  // namespace tusk::dfs::datanode
