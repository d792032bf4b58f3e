#include "cluster/net/ask.h"

#include <atomic>
#include <thread>

#include "common/base/clock.h"
#include "common/text/json_fields.h"

namespace tusk::cluster {
namespace {

constexpr size_t kThreads = 32;  // they wait, mostly

// Adds those of `candidates` that exist to `members`, and their /status.json to `statuses`.
void AddWithStatuses(std::vector<Member> candidates, std::chrono::milliseconds timeout, std::vector<Member>* members,
                     std::map<std::string, boost::json::value>* statuses) {
  std::vector<Question> questions;
  for (const Member& candidate : candidates) questions.push_back({candidate.PagesEndpoint(), "/status.json"});
  const std::vector<Reply> replies = AskAll(questions, timeout);
  for (size_t i = 0; i < replies.size(); ++i) {
    boost::json::value status = replies[i].good() ? text::ParseJson(replies[i].answer.body) : boost::json::value();
    if (status.is_object()) (*statuses)[candidates[i].name] = std::move(status);
    // A daemon that hangs or refuses the credentials exists, even if the configuration does not mention it.
    const Code code = replies[i].status.code();
    const bool exists = code == Code::kOk || code == Code::kPermissionDenied || code == Code::kDeadlineExceeded;
    // HBase's region servers have their pages at the same port as tablet servers.
    const bool is_foreign = candidates[i].role == "tabletserver" && replies[i].answer.status == 404;
    if (!candidates[i].optional || (exists && !is_foreign)) members->push_back(std::move(candidates[i]));
  }
}

}  // namespace

Status Reply::Failure() const {
  constexpr size_t kMaxQuotedBytes = 200;
  if (!status.ok() || good()) return status;
  if (answer.status == 307) {
    return Status(Code::kPermissionDenied,
                  "the cluster is secured, and this process has no credentials; set security.token_file");
  }
  const bool refused = answer.status == 401 || answer.status == 403;
  return Status(refused ? Code::kPermissionDenied : Code::kUnavailable,
                "HTTP status " + std::to_string(answer.status) + ": " +
                    answer.body.substr(0, std::min(answer.body.find('\n'), kMaxQuotedBytes)));
}

void ParallelFor(size_t count, const std::function<void(size_t)>& work) {
  std::atomic<size_t> next = 0;
  std::vector<std::jthread> threads;
  for (size_t i = 0; i < std::min(count, kThreads); ++i) {
    threads.emplace_back([&] {
      for (size_t mine; (mine = next++) < count;) work(mine);
    });
  }
}

std::vector<Reply> AskAll(const std::vector<Question>& questions, std::chrono::milliseconds timeout) {
  std::vector<Reply> replies(questions.size());
  ParallelFor(questions.size(), [&](size_t i) {
    const TimePoint begin = Clock::System().Now();
    const int64_t wall_begin = Clock::System().WallMillis();
    auto answer = HttpAsk(questions[i].server, questions[i].path, timeout);
    replies[i].took_ms = std::chrono::duration<double, std::milli>(Clock::System().Now() - begin).count();
    replies[i].middle_ms = wall_begin + static_cast<int64_t>(replies[i].took_ms / 2);
    replies[i].status = answer.status();
    if (answer.ok()) replies[i].answer = *std::move(answer);
  });
  return replies;
}

std::vector<Member> FindMembers(const config::Config& config, std::chrono::milliseconds timeout,
                                std::map<std::string, boost::json::value>* statuses) {
  std::vector<Member> members;
  std::map<std::string, boost::json::value> found;
  AddWithStatuses(MastersOf(config), timeout, &members, &found);
  for (const std::string role : {"namenode", "jobtracker", "scheduler"}) {
    if (const std::string active = ActiveMaster(role, members, found); !active.empty() && active != role)
      found[role] = found[active];
  }
  // Nodes report to standbys too, so any master knows them while none is active.
  const auto status_of = [&](const std::string& role) {
    const auto status = found.lower_bound(role);
    return status == found.end() || !status->first.starts_with(role) ? boost::json::value() : status->second;
  };
  AddNodes(status_of("namenode"), status_of("jobtracker"), status_of("coordinator"), config, &members);
  AddWithStatuses(ConfiguredTabletServers(config, members), timeout, &members, &found);
  const auto answering =
      std::ranges::find_if(members, [&](const Member& one) { return one.role == "tabletserver" && found.contains(one.name); });
  if (answering != members.end())
    AddWithStatuses(FurtherTabletServers(found[answering->name], config, members), timeout, &members, &found);
  if (statuses != nullptr) *statuses = std::move(found);
  return members;
}

}  // namespace tusk::cluster
