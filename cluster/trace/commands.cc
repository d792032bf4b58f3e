#include "cluster/trace/commands.h"

#include <algorithm>
#include <cstdio>
#include <iostream>
#include <memory>

#include "cluster/net/ask.h"
#include "cluster/trace/waterfall.h"
#include "common/base/json_writer.h"
#include "common/base/time_text.h"
#include "common/cli/command_line.h"
#include "common/cli/progress.h"
#include "common/trace/trace.h"
#include "mapreduce/client/job_access.h"
#include "mapreduce/client/page_refusal.h"

namespace tusk::cluster {
namespace {

constexpr char kTrace[] = "tusk trace";
constexpr size_t kBarColumns = 40;
constexpr size_t kMaxSlowTraces = 50;

void PrintSlow(std::vector<DaemonSpan> spans) {
  std::ranges::stable_sort(spans, std::greater<>(), [](const DaemonSpan& one) { return one.span.took_us; });
  if (spans.size() > kMaxSlowTraces) spans.resize(kMaxSlowTraces);
  for (const auto& [daemon, span] : spans) {
    std::printf("%8.1f s  %s  %-18s %s%s\n", static_cast<double>(span.took_us) / 1e6, TimeText(span.begin_us / 1000).c_str(),
                daemon.c_str(), span.what.c_str(), span.trace == 0 ? "" : ("  trace " + trace::ShortIdText(span.trace)).c_str());
  }
  if (spans.empty()) std::printf("no request took longer than a second\n");
}

}  // namespace

int RunTrace(const std::vector<std::string>& arguments, const config::Config& config) {
  std::string id;
  bool wants_json = false;
  CLI::App app(
      "Shows the trace of one request through all daemons, as a waterfall. Without an id, lists the slowest recent "
      "requests.\n\nA request has "
      "the id "
      "that it came with: in HTTP's header traceparent, or in the variable TRACEPARENT of a command.",
      kTrace);
  app.add_option("ID", id, "A traceparent, its 32 digits, or the last 8 of them");
  app.add_flag("--json", wants_json, "For programs");
  app.footer(
      "Examples:\n  export TRACEPARENT=00-$(openssl rand -hex 16)-$(openssl rand -hex 8)-01\n  tusk dfs -put notes.txt "
      "/notes.txt\n  tusk "
      "trace $TRACEPARENT\n  tusk trace");
  if (const auto code = cli::Parse(app, arguments)) return *code;
  const auto short_id = id.empty() ? std::optional<uint32_t>(0) : trace::ParseShortId(id);
  if (!short_id) {
    std::fprintf(stderr, "%s: \"%s\" is no id of a request: it has 32 or 8 hexadecimal digits\n", kTrace, id.c_str());
    return cli::kExitUsage;
  }
  const std::vector<Member> members = FindMembers(config, kAnswerTimeout);
  std::vector<Question> questions;
  for (const Member& member : members) {
    questions.push_back({member.PagesEndpoint(), id.empty() ? "/trace.json" : "/trace.json?id=" + trace::ShortIdText(*short_id)});
  }
  const std::vector<Reply> replies = AskAll(questions, kAnswerTimeout);
  std::vector<DaemonSpan> spans;
  for (size_t i = 0; i < members.size(); ++i) {
    if (!replies[i].good()) continue;
    for (trace::Span& span : ParseSpans(replies[i].answer.body)) spans.push_back({members[i].name, std::move(span)});
  }
  if (std::ranges::none_of(replies, &Reply::good)) {
    for (const Reply& reply : replies) {
      if (!reply.status.ok() || reply.answer.status != 403) continue;
      return cli::Fail(kTrace, Status(Code::kPermissionDenied, reply.answer.body.substr(0, reply.answer.body.find('\n'))));
    }
    return cli::Fail(kTrace, Unavailable("no daemon of the cluster answers; `tusk doctor` says why"));
  }
  SortSpans(&spans);
  if (wants_json) {
    JsonLines json(&std::cout);
    for (const auto& [daemon, span] : spans) {
      json.Next().Object("daemon", daemon, "what", span.what, "peer", span.peer, "begin_us", span.begin_us, "took_us",
                         span.took_us, "failure", span.failure, "trace", trace::ShortIdText(span.trace));
    }
  } else if (id.empty()) {
    PrintSlow(std::move(spans));
  } else {
    std::printf("%s", Waterfall(spans, kBarColumns).c_str());
  }
  if (!id.empty() && spans.empty()) {
    return cli::Fail(kTrace,
                     NotFound("no daemon remembers a request " + id + "; each keeps its last 4096 with an id, until it ends"));
  }
  return cli::kExitOk;
}

void AddTracePage(http::HttpServer& server, const config::Config& config) {
  const auto access = std::make_shared<mr::JobAccess>(config);
  server.Route("GET", "/trace.json", [access](const http::Request& request) {
    const Status allowed = access->Check(request.user, "", "read the traces of a daemon");
    if (!allowed.ok()) return mr::PageRefusal(allowed);
    const auto id = request.query.find("id");
    if (id == request.query.end()) return http::Response::Json(ToJson(trace::SlowSpans()));
    const auto short_id = trace::ParseShortId(id->second);
    return short_id ? http::Response::Json(ToJson(trace::SpansOf(*short_id)))
                    : http::Response::Error(400, "id has 32 or 8 hexadecimal digits");
  });
}

}  // namespace tusk::cluster
