#include "tests/bench/simulated_datanodes.h"

#include <glog/logging.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/post.hpp>

#include "dfs/protocol/convert.h"

namespace tusk::dfs::namenode {
namespace {

constexpr uint64_t kSimulatedClusterId = 42;
constexpr uint64_t kSimulatedBlockBytes = 128 << 20;
constexpr uint64_t kSimulatedCapacity = uint64_t{1} << 50;
constexpr std::chrono::milliseconds kSimulatedTick{500};
// About as many steps of background work as the daemon takes between two ticks.
constexpr int kStepsPerTick = 100;

std::string SimulatedPath(uint64_t file) { return "/data/part" + std::to_string(file / 1000) + "/file-" + std::to_string(file); }

}  // namespace

class SimulatedDataNodes::InstantLog final : public ReplicatedLog {
 public:
  explicit InstantLog(SimulatedDataNodes& owner) : owner_(owner) {}

  Result<coordination::LogIndex> Append(std::vector<std::byte> payload) override {
    const coordination::LogIndex index = last_ = std::max(last_, owner_.core_->state->applied()) + 1;
    asio::post(owner_.context_, [this, index, bytes = std::move(payload)] {
      const Status applied = owner_.core_->Apply({index, owner_.epoch_, coordination::EntryType::kData, bytes});
      CHECK(applied.ok()) << applied;
    });
    return index;
  }
  Task<Status> CatchUp() override { co_return OkStatus(); }
  Task<Status> RaiseTerm(coordination::Term) override { co_return NotLeader(); }
  Status NotLeader() const override { return {Code::kNotLeader, "this NameNode does not lead"}; }
  bool has_peers() const override { return false; }
  std::vector<std::string> addresses() const override { return {own_address()}; }
  std::string own_address() const override { return "namenode:8020"; }

 private:
  SimulatedDataNodes& owner_;
  coordination::LogIndex last_ = 0;
};

template <const auto& method, class Fill, class Take>
void SimulatedDataNodes::Call(Fill fill, Take take) {
  using Method = std::remove_cvref_t<decltype(method)>;
  capnp::MallocMessageBuilder request, reply;
  auto in = request.initRoot<typename Method::Request>();
  auto out = reply.initRoot<typename Method::Reply>();
  fill(in);
  call_.deadline = clock_.Now() + std::chrono::minutes(1);
  std::optional<Status> served;
  asio::co_spawn(context_, Serve(*core_, call_, Request<method>(in.asReader()), out),
                 [&served](const std::exception_ptr& error, Status status) {
                   if (error) std::rethrow_exception(error);
                   served = std::move(status);
                 });
  while (!served) CHECK(context_.poll_one() > 0) << method.name << " waits for something that does not come";
  CHECK(served->ok()) << method.name << ": " << *served;
  take(out.asReader());
}

SimulatedDataNodes::SimulatedDataNodes(Options options)
    : options_(std::move(options)), random_(options_.seed), log_(std::make_unique<InstantLog>(*this)), nodes_(options_.nodes) {
  for (uint32_t i = 0; i < options_.nodes; ++i) {
    const std::string name = "node" + std::to_string(i + 1);
    nodes_[i].info = {DataNodeId(i + 1), name, 9866, 9864, "/rack" + std::to_string(i % options_.racks), name};
  }
  StartNameNode();
  RegisterAll();
}

SimulatedDataNodes::~SimulatedDataNodes() {
  if (core_) StopNameNode();
}

void SimulatedDataNodes::StartNameNode() {
  storage::KeyValueStore::Options on_disk;
  on_disk.block_cache_bytes = options_.cache_bytes / 2;
  auto store = storage::KeyValueStore::Open(options_.directory, on_disk);
  CHECK(store.ok()) << store.status();
  Namespace::Options cached;
  cached.cache_bytes = options_.cache_bytes / 2;
  auto state = Namespace::Open(std::move(*store), std::move(cached));
  CHECK(state.ok()) << state.status();
  CoreOptions settings;
  settings.cluster_id = kSimulatedClusterId;
  settings.block_size = kSimulatedBlockBytes;
  settings.access_time_precision = std::chrono::milliseconds(0);
  settings.blocks.seed = options_.seed;
  core_ = std::make_unique<Core>(context_, clock_, settings, std::move(*state), *log_);
  const Status loaded = core_->Load();
  CHECK(loaded.ok()) << loaded;
  core_->FinishRecovery();
  core_->BecomeLeader(++epoch_);
}

void SimulatedDataNodes::StopNameNode() {
  core_->Stop();
  context_.poll();
  core_->state->store().FlushAndWait();
  core_.reset();
}

void SimulatedDataNodes::RegisterAll() {
  for (FakeNode& node : nodes_) {
    if (!node.up) continue;
    ++node.instance;
    Call<kRegister>(
        [&](wire::RegisterRequest::Builder request) {
          ToWire(node.info, request.initNode());
          request.setClusterId(kSimulatedClusterId);
          request.setInstance(node.instance);
          request.setReportsToAll(true);
          auto digest = request.initDigest(kInventoryBuckets);
          for (unsigned i = 0; i < digest.size(); ++i) digest.set(i, node.digest.buckets()[i]);
        },
        [&](wire::RegisterReply::Reader reply) {
          CHECK(!reply.getReportAll() && reply.getReportBuckets().size() == 0)
              << "the NameNode has forgotten replicas of " << node.info.name;
        });
    Beat(node);
    asio::co_spawn(context_, AwaitOrders(&node), asio::detached);
  }
}

Task<void> SimulatedDataNodes::AwaitOrders(FakeNode* node) {
  for (uint64_t seen = 0; node->up;) {
    capnp::MallocMessageBuilder request(16), reply(16);
    auto in = request.initRoot<wire::AwaitOrdersRequest>();
    in.setNode(node->info.id.value());
    in.setSeen(seen);
    const Request<kAwaitOrders> asked(in.asReader());
    auto out = reply.initRoot<wire::AwaitOrdersReply>();
    const Status served = co_await Serve(*core_, call_, asked, out);
    if (!served.ok()) co_return;  // The NameNode stops.
    node->summoned = node->summoned || out.getGiven() != seen;
    seen = out.getGiven();
  }
}

void SimulatedDataNodes::Beat(FakeNode& node) {
  node.summoned = false;
  Call<kHeartbeat>(
      [&](wire::HeartbeatRequest::Builder request) {
        const uint64_t used = node.replicas.size() * kSimulatedBlockBytes;
        request.setNode(node.info.id.value());
        request.setInstance(node.instance);
        request.setCapacity(kSimulatedCapacity);
        request.setUsed(used);
        request.setRemaining(kSimulatedCapacity - used);
        request.setBlocks(node.replicas.size());
        request.setNewestKey(core_->tokens.newest());
        request.setSettledEpoch(epoch_);
      },
      [&](wire::HeartbeatReply::Reader reply) { TakeOrders(node, reply.getCommands()); });
}

void SimulatedDataNodes::TakeOrders(const FakeNode& node, capnp::List<wire::Command>::Reader commands) {
  for (const auto command : commands) {
    CHECK(!command.isRegister()) << "the NameNode takes " << node.info.name << " for dead";
    if (command.isTransfer()) {
      const Block block = FromWire(command.getTransfer().getBlock());
      for (const auto target : command.getTransfer().getTargets()) {
        orders_.push_back({FromWire(target).id, block, false});
        ++copies_;
      }
    } else if (command.isInvalidate()) {
      for (const auto block : command.getInvalidate()) orders_.push_back({node.info.id, FromWire(block), true});
    }
  }
}

void SimulatedDataNodes::CarryOut(const Order& order) {
  using Kind = wire::BlockEventsRequest::Event::Kind;
  FakeNode& node = NodeOf(order.node);
  if (!node.up) return;
  const std::pair replica(order.block.id, order.block.generation);
  if (order.is_deletion) {
    if (std::erase(node.replicas, replica) == 0) return;
    node.digest.Remove(order.block);
  } else {
    node.replicas.push_back(replica);
    node.digest.Add(order.block);
  }
  Call<kBlockEvents>(
      [&](wire::BlockEventsRequest::Builder request) {
        request.setNode(node.info.id.value());
        request.setInstance(node.instance);
        auto event = request.initEvents(1)[0];
        event.setKind(order.is_deletion ? Kind::DELETED : Kind::RECEIVED);
        ToWire(order.block, event.initBlock());
      },
      [&](wire::BlockEventsReply::Reader reply) { TakeOrders(node, reply.getCommands()); });
}

void SimulatedDataNodes::ReportAll() {
  for (const FakeNode& node : nodes_) {
    if (!node.up) continue;
    Call<kBlockReport>(
        [&](wire::BlockReportRequest::Builder request) {
          request.setNode(node.info.id.value());
          request.setInstance(node.instance);
          request.setReportId(1);
          request.setLastPage(true);
          auto list = request.initReplicas(static_cast<unsigned>(node.replicas.size()));
          for (unsigned i = 0; i < list.size(); ++i) {
            ToWire(Block{node.replicas[i].first, node.replicas[i].second, kSimulatedBlockBytes}, list[i]);
          }
        },
        [&](wire::BlockReportReply::Reader reply) { TakeOrders(node, reply.getCommands()); });
  }
}

bool SimulatedDataNodes::PassSecond() {
  bool busy = false;
  for (const bool all_beat : {false, true}) {
    clock_.Advance(kSimulatedTick);
    const std::vector<Order> due = std::exchange(orders_, {});
    for (const Order& order : due) CarryOut(order);
    core_->Tick();
    int steps = 0;
    while (steps < kStepsPerTick && core_->blocks.Work()) ++steps;
    busy = steps == kStepsPerTick;
    context_.poll();
    for (FakeNode& node : nodes_) {
      if (node.up && (all_beat || node.summoned)) Beat(node);
    }
  }
  return busy || !orders_.empty();
}

void SimulatedDataNodes::FillCaller(wire::CallerId::Builder caller, const FakeNode& host) {
  caller.setClientHigh(7);
  caller.setClientLow(1);
  caller.setAckedUpTo(sequence_);
  caller.setSequence(++sequence_);
  caller.setUser("bench");
  caller.setHost(host.info.host);
}

void SimulatedDataNodes::WriteFile() {
  const FakeNode& host = AnyNode();
  uint64_t inode = 0;
  Call<kCreate>(
      [&](wire::CreateRequest::Builder request) {
        FillCaller(request.initCaller(), host);
        request.setPath(SimulatedPath(files_));
      },
      [&](wire::CreateReply::Reader reply) { inode = reply.getStatus().getInode(); });
  LocatedBlock last;
  for (uint64_t i = 0; i < kBlocksPerFile; ++i) {
    Call<kAddBlock>(
        [&](wire::AddBlockRequest::Builder request) {
          FillCaller(request.initCaller(), host);
          request.setInode(inode);
          ToWire(last.block, request.initPrevious());
        },
        [&](wire::AddBlockReply::Reader reply) { last = FromWire(reply.getLocated()); });
    last.block.length = kSimulatedBlockBytes;
    for (const DataNodeInfo& target : last.locations) CarryOut({target.id, last.block, false});
  }
  Call<kComplete>(
      [&](wire::CompleteRequest::Builder request) {
        FillCaller(request.initCaller(), host);
        request.setInode(inode);
        ToWire(last.block, request.initLast());
      },
      [](wire::CompleteReply::Reader) {});
  ++files_;
}

void SimulatedDataNodes::LocateFile() {
  Call<kLocations>(
      [&](wire::LocationsRequest::Builder request) {
        auto caller = request.initCaller();
        caller.setUser("bench");
        caller.setHost(AnyNode().info.host);
        request.setPath(SimulatedPath(random_.Below(files_)));
        request.setLength(UINT64_MAX);
      },
      [](wire::LocationsReply::Reader reply) { CHECK(reply.getBlocks().size() == kBlocksPerFile); });
}

uint32_t SimulatedDataNodes::LoseRack() {
  const std::string rack = AnyNode().info.rack;
  uint32_t lost = 0;
  for (FakeNode& node : nodes_) {
    if (node.info.rack != rack) continue;
    node.up = false;
    ++lost;
  }
  return lost;
}

uint64_t SimulatedDataNodes::ListedBytes() const {
  uint64_t bytes = 0;
  for (const FakeNode& node : nodes_) bytes += sizeof(node) + node.replicas.size() * sizeof(node.replicas[0]);
  return bytes;
}

}  // namespace tusk::dfs::namenode
