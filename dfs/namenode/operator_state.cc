#include "dfs/namenode/operator_state.h"

#include <glog/logging.h>

#include <bit>
#include <utility>

#include "common/base/byte_codec.h"
#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {
namespace {

constexpr std::string_view kEnterOrder = "enter";

void FillOperatorState(const std::string& name, const std::string& text, edit::Edit::Builder edit) {
  auto part = edit.initSetOperatorState();
  part.setName(DataOf(name));
  part.setText(DataOf(text));
}

}  // namespace

Status Apply(Transaction& tx, const EditContext&, EditOf<EditKind::SET_OPERATOR_STATE> entry, Answer&) {
  const auto edit = entry.getSetOperatorState();
  tx.Put(OperatorKey(BytesOf(edit.getName())), BytesOf(edit.getText()));
  return OkStatus();
}

OperatorState::OperatorState(Core& core) : core_(core) {
  Add(kSafeModePart,
      {[this] { return safe_mode_order_; }, [this](const std::string& order, bool is_news) { TakeSafeMode(order, is_news); }});
  Add(kBalancerPart, {[this] { return balancer_order_; }, [this](const std::string& order, bool) { TakeBalancer(order); }});
  Add(kHostsPart, {[this] { return EncodeHostLists(core_.hosts); },
                   [this](const std::string& text, bool) {
                     if (text != EncodeHostLists(core_.hosts)) core_.SetHostLists(DecodeHostLists(text));
                   }});
}

// An old order to leave must not end the safe mode in which a member waits for the DataNodes' reports after its start.
void OperatorState::TakeSafeMode(const std::string& order, bool is_news) {
  const std::string before = std::exchange(safe_mode_order_, order);
  if (order == kEnterOrder) {
    core_.safe_mode.Enter();
  } else if (before == kEnterOrder || (is_news && !order.empty())) {
    core_.safe_mode.Leave();
  }
}

Task<Status> OperatorState::PublishSafeMode(bool on) {
  TakeSafeMode(std::string(on ? kEnterOrder : "leave"), true);
  return Publish(kSafeModePart, core_.options.epoch);
}

void OperatorState::TakeBalancer(const std::string& order) {
  if (std::exchange(balancer_order_, order) == order) return;
  ByteReader in(order);
  const bool running = in.Number() != 0;
  const uint64_t bandwidth = in.Number();
  const auto threshold = std::bit_cast<double>(in.Number());
  if (order.empty() || !in.AtEnd()) return;
  Balancer& balancer = core_.blocks.balancer;
  balancer.running = running;
  balancer.bandwidth = bandwidth;
  balancer.threshold = threshold;
}

Task<Status> OperatorState::PublishBalancer() {
  const Balancer& balancer = core_.blocks.balancer;
  ByteWriter out;
  out.Number(balancer.running ? 1 : 0);
  out.Number(balancer.bandwidth);
  out.Number(std::bit_cast<uint64_t>(balancer.threshold));
  balancer_order_ = out.Take();
  return Publish(kBalancerPart, core_.options.epoch);
}

Task<Status> OperatorState::Publish(std::string name, coordination::Term term) {
  if (!core_.leads() || core_.options.epoch != term) co_return core_.replication.NotLeader();
  const auto part = parts_.find(name);
  if (part == parts_.end()) co_return OkStatus();
  const std::string text = part->second.text();
  const auto published = co_await ProposeOwn(core_, [&](edit::Edit::Builder edit) { FillOperatorState(name, text, edit); });
  co_return published.status();
}

Status OperatorState::Append(const std::string& name, const std::string& text) {
  capnp::MallocMessageBuilder message;
  auto edit = message.initRoot<edit::Edit>();
  edit.setVersion(kEditVersion);
  edit.setTimeMs(core_.clock.WallMillis());
  FillOperatorState(name, text, edit);
  return core_.proposals.Append(message);
}

void OperatorState::Recovered() {
  follows_log_ = core_.replication.has_peers();
  if (follows_log_) TakePublished();
}

void OperatorState::TakePublished() {
  for (const auto& [name, part] : parts_) {
    if (const auto text = core_.state->view().Find(OperatorKey(name))) part.take(*text, false);
  }
}

void OperatorState::Applied(std::string_view name) {
  const auto part = parts_.find(name);
  if (!follows_log_ || core_.leads() || part == parts_.end()) return;
  if (const auto text = core_.state->view().Find(OperatorKey(name))) part->second.take(*text, true);
}

void OperatorState::BecomeLeader() {
  for (const auto& [name, part] : parts_) {
    const auto published = core_.state->view().Find(OperatorKey(name));
    if (published && follows_log_) continue;
    const std::string text = part.text();
    if (text == published.value_or("")) continue;
    const Status appended = Append(name, text);
    LOG_IF(WARNING, !appended.ok()) << "cannot tell the other NameNodes of this one's " << name << ": " << appended;
  }
  follows_log_ = true;
}

}  // namespace tusk::dfs::namenode
