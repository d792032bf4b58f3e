#include "dfs/client/namenode_link.h"

#include <glog/logging.h>

#include <algorithm>
#include <array>
#include <thread>

#include "common/base/random.h"
#include "common/rpc/leader_method.h"
#include "dfs/client/anchor.h"
#include "dfs/client/on_behalf_of.h"
#include "dfs/client/watch_session.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs {
namespace {

constexpr std::chrono::seconds kGiveUpWithin{2};
constexpr std::chrono::seconds kSignOfLifeWithin{1};
constexpr std::chrono::milliseconds kBlockReportPause{100}, kBlockReportPatience{5000};
// A client whose reads were sent on to the leader returns to a standby after this long.
constexpr std::chrono::seconds kReaderKeptFor{10};
constexpr std::array kStandbyMethods{kStat.id,   kList.id,      kLocations.id,     kContentSummary.id, kCheckAccess.id,
                                     kGetAcl.id, kGetXattrs.id, kListSnapshots.id, kSnapshotDiff.id,   kUserQuotas.id};

}  // namespace

NameNodeLink::NameNodeLink(ClientOptions options) : options_(std::move(options)), ids_(SecureRandom64(), SecureRandom64()) {}

NameNodeLink::~NameNodeLink() {
  if (watches_) watches_->Stop();
  if (client_) client_->Stop();
  reader_.reset();
  leader_.reset();
  client_.reset();
  if (loop_) loop_->Stop();
}

const rpc::LeaderClient& NameNodeLink::Started() {
  std::call_once(start_, [this] {
    loop_ = std::make_unique<LoopThread>("dfs-client");
    rpc::Client::Options rpc_options;
    rpc_options.name = "dfs-client";
    client_ = std::make_unique<rpc::Client>(*loop_, std::move(rpc_options));
    leader_.emplace(*client_, options_.NameNodes());
    watches_ = std::make_shared<WatchSession>(*loop_, *client_, *leader_, options_.user);
  });
  return *leader_;
}

rpc::LeaderClient NameNodeLink::ClientFor(uint16_t method) {
  const rpc::LeaderClient& leader = Started();
  if (!options_.standby_reads || std::ranges::find(kStandbyMethods, method) == kStandbyMethods.end()) return leader;
  const auto now = std::chrono::steady_clock::now();
  std::lock_guard lock(reader_mutex_);
  if (!reader_ || now >= choose_reader_at_) {
    std::vector<net::Endpoint> namenodes = options_.NameNodes();
    std::swap(namenodes.front(), namenodes[SecureRandom64() % namenodes.size()]);
    reader_.emplace(*client_, std::move(namenodes));
    choose_reader_at_ = now + kReaderKeptFor;
  }
  return *reader_;
}

std::string NameNodeLink::Addresses() const { return rpc::AddressListText(options_.NameNodes()); }

LoopThread& NameNodeLink::loop() {
  Started();
  return *loop_;
}

rpc::CallOptions NameNodeLink::CallOptionsNow(SafeMode safe_mode) const {
  rpc::CallOptions call;
  call.deadline = options_.timeout;
  if (!answered_.load(std::memory_order_relaxed) && options_.first_contact.count() > 0) {
    call.deadline = std::min(options_.timeout, options_.first_contact);
  }
  call.wait_until_ready = safe_mode == SafeMode::kWait || (safe_mode == SafeMode::kAsConfigured && options_.wait_out_safe_mode);
  return call;
}

bool NameNodeLink::AwaitBlockReports(const Status& failure, std::chrono::steady_clock::time_point begun) const {
  const auto waited = std::chrono::steady_clock::now() - begun;
  if (failure.reason() != Reason::kAwaitingBlockReports ||
      waited + kBlockReportPause >= std::min(options_.timeout, kBlockReportPatience))
    return false;
  std::this_thread::sleep_for(kBlockReportPause);
  return true;
}

bool NameNodeLink::ExtendFirstContact(const Status& failure, std::chrono::steady_clock::time_point begun,
                                      rpc::CallOptions* call) {
  if (failure.code() != Code::kUnavailable && failure.code() != Code::kDeadlineExceeded) return false;
  // A call gives up shortly before its deadline if another attempt would not fit.
  const auto waited = std::chrono::ceil<std::chrono::milliseconds>(std::chrono::steady_clock::now() - begun);
  if (call->deadline != options_.first_contact || call->deadline >= options_.timeout) return false;
  if (waited < call->deadline * 9 / 10 || waited >= options_.timeout) return false;
  rpc::CallOptions probe;
  probe.deadline = std::min<std::chrono::milliseconds>(call->deadline, kSignOfLifeWithin);
  probe.retry = false;
  if (!Started()
           .CallBlocking(
               rpc::kFindLeader, [](rpc::wire::FindLeaderRequest::Builder) {}, probe)
           .ok())
    return false;
  answered_.store(true, std::memory_order_relaxed);
  call->deadline = options_.timeout - waited;
  LOG(WARNING) << failure.message() << "; waiting until dfs.client_timeout has passed";
  return true;
}

void NameNodeLink::GiveUp(InodeId file) {
  rpc::CallOptions call = CallOptionsNow(SafeMode::kAsConfigured);
  call.deadline = std::min<std::chrono::milliseconds>(call.deadline, kGiveUpWithin);
  const RequestIds::Ticket ticket = ids_.Begin();
  const auto reply = Started().CallBlocking(
      kRecoverLease,
      [&](auto request) {
        FillCaller(request.initCaller(), ticket);
        request.setInode(file.value());
      },
      call);
  ids_.End(ticket.sequence);
  if (!reply.ok()) LOG(WARNING) << "file " << file << " stays open until the lease of this client ends: " << reply.status();
}

Status NameNodeLink::Explained(Status status) const {
  // Callers know kUnavailable as the error after which a change may or may not have happened.
  if (status.code() == Code::kNotLeader) {
    return Unavailable("no NameNode of " + Addresses() + " leads (" + status.message() +
                       "); `tusk haadmin -getAllServiceState` shows which of them run");
  }
  const bool silent = status.code() == Code::kUnavailable || status.code() == Code::kDeadlineExceeded;
  if (!silent || answered_.load(std::memory_order_relaxed)) return status;
  return Unavailable("the NameNode at " + Addresses() + " cannot be reached (" + status.message() +
                     "); check that the cluster runs and that dfs.namenode_address is right");
}

void NameNodeLink::FillPlace(wire::CallerId::Builder caller) const {
  caller.setClientHigh(ids_.client_high());
  caller.setClientLow(ids_.client_low());
  caller.setUser(options_.user);
  caller.setHost(options_.host);
  if (const std::string& origin = OnBehalfOf::Address(); !origin.empty()) caller.setOrigin(origin);
  if (const Anchor* const anchor = AnchorScope::Current()) {
    auto sent = caller.initAnchor();
    sent.setPath(anchor->path);
    sent.setInode(anchor->inode.value());
  }
}

void NameNodeLink::FillCaller(wire::CallerId::Builder caller, const RequestIds::Ticket& ticket) const {
  FillPlace(caller);
  caller.setSequence(ticket.sequence);
  caller.setAckedUpTo(ticket.acked_up_to);
}

Task<Result<std::vector<PipelineRepair>>> NameNodeLink::RenewLease(std::vector<BlockId> open_blocks) {
  rpc::CallOptions call;
  call.deadline = options_.lease_renewal;
  auto fill = [this, &open_blocks](wire::RenewLeaseRequest::Builder request) {
    FillPlace(request.initCaller());
    auto ids = request.initOpenBlocks(static_cast<unsigned>(open_blocks.size()));
    for (unsigned i = 0; i < ids.size(); ++i) ids.set(i, open_blocks[i].value());
  };
  auto reply = co_await leader_->Call(kRenewLease, fill, call);
  if (!reply.ok()) co_return std::move(reply).status();
  std::vector<PipelineRepair> repairs;
  try {
    for (const auto told : (*reply)->getRepairs()) {
      repairs.push_back({.block = FromWire(told.getBlock()), .additions = told.getAdditions()});
      for (const uint64_t node : told.getFailed()) repairs.back().failed.emplace_back(node);
      for (const uint64_t node : told.getLeaving()) repairs.back().leaving.emplace_back(node);
    }
  } catch (const std::exception& error) {
    co_return Corruption(std::string("the NameNode's reply cannot be decoded: ") + error.what());
  }
  co_return repairs;
}

}  // namespace tusk::dfs
