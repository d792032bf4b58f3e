#include "mapreduce/tasktracker/job_trackers.h"

#include <algorithm>

namespace tusk::mr::tasktracker {
namespace {

// The coroutine keeps the reporter of a removed master alive until its last call has ended.
Task<void> RunReporter(std::shared_ptr<Reporter> reporter) { co_await reporter->RunForever(); }

}  // namespace

JobTrackers::JobTrackers(std::vector<net::Endpoint> configured, TaskGroup& tasks, rpc::Client& client)
    : configured_(std::move(configured)), tasks_(tasks), leader_(client, configured_) {}

void JobTrackers::Start(Reporter::Context context) {
  context.learn_masters = [this](const std::vector<net::Endpoint>& members) { Learn(members); };
  context.found_leader = [this](const net::Endpoint& leader) { leader_.Prefer(leader); };
  context.has_leader = [this] { return registered(); };
  context_ = std::make_unique<const Reporter::Context>(std::move(context));
  Learn({});
}

void JobTrackers::Learn(const std::vector<net::Endpoint>& members) {
  std::vector<net::Endpoint> all = configured_;
  for (const net::Endpoint& member : members) {
    if (std::ranges::find(all, member) == all.end()) all.push_back(member);
  }
  if (stopped_) return;
  std::erase_if(reporters_, [&all](const auto& known) {
    const bool is_removed = std::ranges::find(all, known.first) == all.end();
    if (is_removed) known.second->Stop();
    return is_removed;
  });
  for (const net::Endpoint& master : all) {
    std::shared_ptr<Reporter>& reporter = reporters_[master];
    if (reporter != nullptr) continue;
    reporter = std::make_shared<Reporter>(*context_, master);
    tasks_.Spawn(RunReporter(reporter));
    leader_.Learn({master});
  }
}

void JobTrackers::Stop() {
  stopped_ = true;
  for (const auto& [master, reporter] : reporters_) reporter->Stop();
}

void JobTrackers::News() {
  for (const auto& [master, reporter] : reporters_) {
    if (reporter->reports_to_leader()) reporter->ReportNow();
  }
}

void JobTrackers::ReportToAll() {
  for (const auto& [master, reporter] : reporters_) reporter->ReportNow();
}

bool JobTrackers::registered() const {
  return std::ranges::any_of(reporters_, [](const auto& known) { return known.second->reports_to_leader(); });
}

Status JobTrackers::contact() const {
  if (reporters_.empty()) return Unavailable("starting");
  std::string problems;
  for (const auto& [master, reporter] : reporters_) {
    const Status& contact = reporter->contact();
    if (contact.ok() && reporter->reports_to_leader()) return OkStatus();
    problems += (problems.empty() ? "" : "; ") + (reporters_.size() > 1 ? master.ToString() + ": " : std::string()) +
                (contact.ok() ? "it does not lead" : contact.message());
  }
  return Unavailable(problems);
}

}  // namespace tusk::mr::tasktracker
