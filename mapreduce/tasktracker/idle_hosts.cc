#include "mapreduce/tasktracker/idle_hosts.h"

#include <utility>

namespace tusk::mr::tasktracker {

void IdleHosts::Add(std::string key, std::shared_ptr<TaskHost> host, TimePoint now) {
  TaskHost::Listener listener;
  listener.started = [](const AttemptId&, pid_t) {};
  listener.exited = [](const AttemptId&, const std::string&) {};
  listener.ended = [this](const std::string&) {
    std::erase_if(entries_, [](const Entry& entry) { return entry.host->ended(); });
  };
  host->Reassign(std::move(listener), "");
  entries_.push_back({std::move(key), std::move(host), now + kMaxIdleTime});
  for (size_t i = 0; i + kMaxHosts < entries_.size(); ++i) entries_[i].host->Destroy("there are too many idle task hosts");
}

std::shared_ptr<TaskHost> IdleHosts::Take(const std::string& key) {
  for (size_t i = entries_.size(); i-- > 0;) {
    if (entries_[i].key != key || entries_[i].host->destroyed()) continue;
    std::shared_ptr<TaskHost> host = std::move(entries_[i].host);
    entries_.erase(entries_.begin() + static_cast<std::ptrdiff_t>(i));
    return host;
  }
  return nullptr;
}

void IdleHosts::Sweep(TimePoint now) {
  for (const Entry& entry : entries_) {
    if (entry.deadline <= now) entry.host->Destroy("the task host has been idle for too long");
  }
}

std::vector<std::shared_ptr<TaskHost>> IdleHosts::hosts() const {
  std::vector<std::shared_ptr<TaskHost>> hosts;
  hosts.reserve(entries_.size());
  for (const Entry& entry : entries_) hosts.push_back(entry.host);
  return hosts;
}

}  // namespace tusk::mr::tasktracker
