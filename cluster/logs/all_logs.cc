#include "cluster/logs/all_logs.h"

#include <algorithm>

#include "cluster/launcher/control_client.h"
#include "cluster/net/ask.h"
#include "cluster/net/daemon_facts.h"
#include "common/http/url.h"

namespace tusk::cluster {
namespace {

constexpr std::chrono::milliseconds kLogTimeout{5'000};

}  // namespace

std::vector<DaemonLog> ReadLogs(const std::vector<Member>& members, const LogQuery& query, const std::vector<int64_t>& after) {
  const auto after_of = [&](size_t i) { return after.empty() ? query.after_micros : after[i]; };
  std::vector<Question> questions;
  for (size_t i = 0; i < members.size(); ++i) {
    questions.push_back({members[i].PagesEndpoint(), "/log.json?after_us=" + std::to_string(after_of(i)) +
                                                         "&level=" + query.level + "&most=" + std::to_string(query.most) +
                                                         "&request=" + http::PercentEncode(query.request, "")});
  }
  const std::vector<Reply> replies = AskAll(questions, kLogTimeout);
  const bool all = std::ranges::all_of(replies, [](const Reply& reply) { return reply.status.ok(); });
  const std::string local = all ? "" : LocalCluster();
  const auto processes =
      local.empty() ? Result<std::vector<ProcessStatus>>(NotFound("")) : AskSupervisor(local, Control::kStatus, "", kLogTimeout);
  std::vector<DaemonLog> logs;
  for (size_t i = 0; i < members.size(); ++i) {
    DaemonLog log{members[i].name, {}, {}};
    if (replies[i].good()) {
      log.lines = ParseLogLines(replies[i].answer.body);
    } else if (replies[i].status.ok()) {
      log.failure = replies[i].answer.body.substr(0, 500);
    } else {
      log.failure = replies[i].status.message();
      for (const ProcessStatus& process : processes.ok() ? *processes : std::vector<ProcessStatus>()) {
        if (process.name != members[i].name) continue;
        LogQuery own = query;
        own.after_micros = after_of(i);
        log.lines = ReadLog(process.log, own);
        log.failure.clear();
      }
    }
    logs.push_back(std::move(log));
  }
  return logs;
}

}  // namespace tusk::cluster
