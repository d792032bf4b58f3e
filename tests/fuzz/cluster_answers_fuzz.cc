// What daemons answer to `tusk doctor`, `tusk net` and `tusk logs`, and lines of logs: any bytes are read without harm, and what was
// understood stays the same when it is written again.
#include <glog/logging.h>

#include <cmath>

#include "cluster/doctor/diagnose.h"
#include "cluster/logs/log_reader.h"
#include "cluster/net/balancer_text.h"
#include "cluster/net/reach.h"
#include "cluster/net/socket_groups.h"
#include "cluster/trace/waterfall.h"
#include "common/observe/log_record.h"
#include "common/text/json_fields.h"
#include "coordination/protocol/settings.h"
#include "dfs/protocol/settings.h"
#include "ingest/protocol/settings.h"
#include "mapreduce/protocol/settings.h"
#include "sqlgateway/values/protocol/settings.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
using namespace cluster;  // NOLINT(google-build-using-namespace)

std::vector<std::string> Seeds() {
  Route route{.to = "node2/datanode", .host = "b", .found_role = "datanode", .found_name = "node2"};
  route.ports = {{"data", 9866, {ConnectOutcome::Kind::kRefused, "10.0.0.2", "", 0.25}}};
  TcpSocket socket;
  socket.state = "ESTABLISHED";
  socket.peer = {"10.0.0.2", 9866};
  const observe::LogRecord record{1'772'366'400'123'456,      "ERROR", "datanode", "node3", "a.cc", 41,
                                  "the disk /data/1 is slow", {}};
  return {ToJson(std::vector{route}),
          ToJson(GroupSockets({socket}), 10),
          ToJson(HostFacts{.role = "datanode", .name = "node3"}),
          ToJson(std::vector{LogLine{5, 'W', "datanode", "node3", "a.cc:1", "x"}}),
          ToJson(std::vector{trace::Span{.trace = 7, .what = "create", .begin_us = 5}}),
          "# TYPE tusk_certificate_expiry_timestamp_seconds gauge\ntusk_certificate_expiry_timestamp_seconds{a=\"b\"} 1.5e3\n",
          observe::FormatJsonRecord(record),
          observe::FormatTextRecord(record) + "    @ 0x17 Frame\n",
          R"({"capacity_bytes": 1000, "remaining_bytes": 10, "missing": 1, "nodes": [{"name": "node1", "host": "a", "live": false,
             "http_port": 9864, "data_port": 9866, "failed_folders": [{"path": "/data", "reason": "EIO"}]}]})",
          R"({"jobs": [{"id": "job_1", "state": "FAILED", "finished_ms": 5}], "trackers": [{"name": "node1", "host": "a", "state":
             "aside", "http_port": 50060, "rpc_port": 50050}], "members": [{"address": "c:2888", "client_address": "c:2181"}]})"};
}

const config::Config& Settings() {
  static const auto settings = config::Config::Defaults(
      {dfs::kDfsSettings, mr::kMapReduceSettings, coordination::kCoordinationSettings, sql::kSqlSettings, sql::kIngestSettings});
  return settings;
}

void DiagnoseStatus(std::string_view text) {
  ClusterFacts facts;
  const boost::json::value status = text::ParseJson(text);
  std::vector<Member> members = MastersOf(Settings());
  AddNodes(status, status, status, Settings(), &members);
  for (const Member& member : members) facts.daemons.push_back({.member = member});
  facts.metrics["namenode"] = ParseMetricValues(text);
  for (const auto& [name, value] : facts.metrics["namenode"]) CHECK(std::isfinite(value) && text.find(name) != text.npos);
  facts.statuses["sqlgateway"] = facts.statuses["namenode"] = facts.statuses["jobtracker"] = facts.statuses["ingest"] = status;
  for (const char c : FindingsText(Diagnose(facts), "")) CHECK(c == '\n' || static_cast<unsigned char>(c) >= ' ');
  // A host's name does not bring its own lines.
  for (const std::string& balancer : {HaproxyText(members, {}), NginxText(members, {})}) {
    for (const char c : balancer) CHECK(c == '\n' || (c >= ' ' && c < 0x7f));
  }
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;
  const std::string_view text = View(data, size);
  const std::string routes = ToJson(ParseRoutes(text)), groups = ToJson(ParseSocketGroups(text), 100);
  CHECK(ToJson(ParseRoutes(routes)) == routes);
  CHECK(ToJson(ParseSocketGroups(groups), 100) == groups);
  const std::string states = StatesJson(ParseStates(text));
  CHECK(StatesJson(ParseStates(states)) == states);
  if (const auto facts = ParseHostFacts(text)) CHECK(ToJson(*ParseHostFacts(ToJson(*facts))) == ToJson(*facts));
  std::vector<LogLine> lines = ParseLogLines(text);
  CHECK(ToJson(ParseLogLines(ToJson(lines))) == ToJson(lines));
  for (const LogLine& line : ReadLogText(text, {.most = 100})) {
    CHECK(std::string_view("IWEF").find(line.level) != std::string_view::npos);
    KindOf(line.message);
  }
  const std::string spans = ToJson(ParseSpans(text));
  CHECK(ToJson(ParseSpans(spans)) == spans);
  std::vector<TcpSocket> sockets;
  TakeTcpSockets(Bytes(text), &sockets);
  DiagnoseStatus(text);
  return 0;
}
