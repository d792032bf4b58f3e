#include "dfs/datanode/namenode_links.h"

#include <glog/logging.h>

#include <algorithm>

namespace tusk::dfs::datanode {
namespace {

// Far more than a group has, with the members that are being replaced.
constexpr size_t kMaxNameNodes = 32;

}  // namespace

void NameNodeLinks::Start(const NameNodeLink::Parts& parts, NameNodeLink::Options options,
                          const std::vector<net::Endpoint>& configured) {
  parts_.emplace(parts);
  options_ = std::move(options);
  configured_ = configured;
  tasks_.emplace(parts.loop);
  parts.loop.CallBlocking([this] {
    for (const net::Endpoint& namenode : configured_) Add(namenode);
  });
}

void NameNodeLinks::Stop() {
  {
    std::lock_guard lock(mutex_);
    stopped_ = true;
    for (NameNodeLink* link : active_) link->Stop();
  }
  if (tasks_) tasks_->CancelAndWait();
}

void NameNodeLinks::Add(const net::Endpoint& namenode) {
  std::lock_guard lock(mutex_);
  if (stopped_ || active_.size() >= kMaxNameNodes) return;
  NameNodeLink::Group& group = *this;
  NameNodeLink& link = *all_.emplace_back(std::make_unique<NameNodeLink>(*parts_, group, namenode, options_));
  active_.push_back(&link);
  tasks_->Spawn(link.Run());
  tasks_->Spawn(link.WatchOrders());
}

void NameNodeLinks::Retire(NameNodeLink& link) {
  std::lock_guard lock(mutex_);
  std::erase(active_, &link);
  link.Stop();
  link.events().Supersede({}, {});
}

std::vector<NameNodeLink*> NameNodeLinks::Active() const {
  std::lock_guard lock(mutex_);
  return active_;
}

NameNodeLink* NameNodeLinks::Leader() const {
  for (NameNodeLink* link : Active()) {
    const NameNodeLink::State state = link->state();
    if (state.status.ok() && state.epoch != 0 && state.epoch >= parts_->store.identity().epoch()) return link;
  }
  return nullptr;
}

// Two conversations with one NameNode would number their messages independently, and it would pass over some as late.
bool NameNodeLinks::Claim(NameNodeLink& link) {
  const std::vector<NameNodeLink*> active = Active();
  if (std::ranges::find(active, &link) == active.end()) return false;
  for (NameNodeLink* other : active) {
    if (other == &link || !other->has_registered() || other->address() != link.address()) continue;
    LOG(INFO) << link.endpoint().ToString() << " is another address of the NameNode " << other->endpoint().ToString();
    Retire(link);
    other->RegisterAgain();
    return false;
  }
  return true;
}

// A standby's list may be out of date, so it only helps to find the leader.
void NameNodeLinks::TakeMembers(const NameNodeLink& from, bool from_leader, const std::vector<std::string>& addresses) {
  if (!from_leader && Leader() != nullptr) return;
  const std::vector<NameNodeLink*> active = Active();
  for (const std::string& address : addresses) {
    const auto is_it = [&](const NameNodeLink* link) {
      return link->address() == address || link->endpoint().ToString() == address;
    };
    const auto endpoint = net::ParseEndpoint(address);
    if (!endpoint.ok() || std::ranges::any_of(active, is_it)) continue;
    LOG(INFO) << "the NameNode " << from.address() << " names another member of its group, " << address;
    Add(*endpoint);
  }
  if (!from_leader) return;
  for (NameNodeLink* link : active) {
    if (link == &from || std::ranges::find(configured_, link->endpoint()) != configured_.end() ||
        std::ranges::find(addresses, link->address()) != addresses.end()) {
      continue;
    }
    LOG(INFO) << "the NameNode " << link->address() << " has left the group";
    Retire(*link);
  }
}

bool NameNodeLinks::HasStartedLeader() const {
  const NameNodeLink* leader = Leader();
  return leader != nullptr && leader->state().started;
}

void NameNodeLinks::AddEvent(const BlockEvent& event) {
  std::lock_guard lock(mutex_);
  if (stopped_) return;
  for (NameNodeLink* link : active_) link->events().Add(event);
}

void NameNodeLinks::CopyFailed(const Block& block) {
  std::lock_guard lock(mutex_);
  if (stopped_) return;
  for (NameNodeLink* link : active_) link->CopyFailed(block);
}

Status NameNodeLinks::ready() const {
  if (Leader() != nullptr) return OkStatus();
  const std::vector<NameNodeLink*> active = Active();
  if (active.empty()) return Unavailable("starting");
  Status reason = Unavailable("no NameNode leads; `tusk haadmin -getAllServiceState` shows which of them run");
  // A refusal says more than silence does.
  for (auto link = active.rbegin(); link != active.rend(); ++link) {
    Status status = (*link)->state().status;
    if (status.code() == Code::kFailedPrecondition) return status;
    if (!status.ok()) reason = std::move(status);
  }
  return reason;
}

std::vector<net::Endpoint> NameNodeLinks::Endpoints() const {
  const NameNodeLink* leader = Leader();
  std::vector<net::Endpoint> endpoints;
  for (const NameNodeLink* link : Active())
    endpoints.insert(link == leader ? endpoints.begin() : endpoints.end(), link->endpoint());
  return endpoints;
}

size_t NameNodeLinks::undelivered_events() const {
  size_t most = 0;
  for (NameNodeLink* link : Active()) most = std::max(most, link->events().size());
  return most;
}

void NameNodeLinks::ToJson(JsonWriter& json) const {
  const NameNodeLink* leader = Leader();
  json.Array("namenodes", Active(), [&](NameNodeLink* link) {
    const Status status = link->state().status;
    json.Object("address", link->endpoint().ToString(), "leads", link == leader, "undelivered_events", link->events().size(),
                "contact", status.ok() ? "ok" : status.message());
  });
}

}  // namespace tusk::dfs::datanode
