#include "cluster/doctor/health.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <set>

#include "cluster/doctor/probes.h"
#include "cluster/net/ask.h"
#include "common/base/json_writer.h"
#include "common/base/units.h"
#include "common/cli/command_line.h"
#include "common/cli/duration_flag.h"

namespace tusk::cluster {
namespace {

// "ping 0.21 ms" of ping_ms, "used 1.5 G" of used_bytes.
std::string MeasurementText(std::string name, const Probe::Value& value) {
  std::ranges::replace(name, '_', ' ');
  if (const auto* const text = std::get_if<std::string>(&value)) return name + " " + *text;
  const std::string without_unit = name.substr(0, name.rfind(' ') + 1);
  if (const auto* const ms = std::get_if<double>(&value)) {
    std::array<char, 32> number{};
    std::snprintf(number.data(), number.size(), "%.2f ms", *ms);
    return without_unit + number.data();
  }
  const int64_t whole = std::get<int64_t>(value);
  return name.ends_with(" bytes") ? without_unit + FormatBytes(static_cast<uint64_t>(whole)) : name + " " + std::to_string(whole);
}

void PrintProbe(const Probe& probe) {
  std::string text;
  for (const auto& [name, value] : probe.measurements) text += (text.empty() ? "" : ", ") + MeasurementText(name, value);
  if (!probe.status.ok()) text += (text.empty() ? "" : "; ") + probe.status.message();
  std::printf("%-13s %-7s %s\n", probe.service.c_str(), probe.status.ok() ? "ok" : "FAILED", text.c_str());
}

std::string ProbesJson(const std::vector<Probe>& probes) {
  return JsonObject([&](JsonWriter& json) {
    for (const Probe& probe : probes) {
      json.Object(probe.service, [&] {
        json.Add("healthy", probe.status.ok(), "error", probe.status.message());
        for (const auto& figure : probe.measurements)
          std::visit([&](const auto& value) { json.Add(figure.first, value); }, figure.second);
      });
    }
  });
}

// Returns one master of each service. Of several NameNodes or JobTrackers that is the active one, or else the first. Of the
// tablet servers it is one that answers, or else the first.
std::vector<Member> FindMastersToProbe(const config::Config& config) {
  std::map<std::string, boost::json::value> statuses;
  std::vector<Member> members = FindMembers(config, kAnswerTimeout, &statuses);
  std::set<std::string> active;
  for (const std::string role : {"namenode", "jobtracker"}) {
    const std::string name = ActiveMaster(role, members, statuses);
    active.insert(name.empty() ? role + "1" : name);
  }
  const auto is_tablet_server = [](const Member& member) { return member.role == "tabletserver"; };
  auto tablet_server =
      std::ranges::find_if(members, [&](const Member& one) { return is_tablet_server(one) && statuses.contains(one.name); });
  if (tablet_server == members.end()) tablet_server = std::ranges::find_if(members, is_tablet_server);
  if (tablet_server != members.end()) active.insert(tablet_server->name);
  std::erase_if(members, [&](const Member& member) {
    return member.role == "scheduler" || member.role == "console" ||
           (member.name != member.role && !active.contains(member.name));
  });
  return members;
}

}  // namespace

int RunHealth(const std::vector<std::string>& arguments, const config::Config& config) {
  bool wants_json = false;
  int patience_ms = 5'000;
  CLI::App app(
      "Uses each service as a client does: writes, reads and deletes a file and a znode, and runs SELECT 1. Says what that took, "
      "and how full each is.\n\nExit code: 0 all work, 4 one does not, 3 none does.",
      "tusk health");
  app.add_flag("--json", wants_json, "An object for each service");
  cli::AddDuration(app, "--patience", patience_ms, cli::kInMilliseconds, "How long to wait for a service's reply")
      ->capture_default_str()
      ->check(CLI::Range(10, 60'000));
  app.footer("Examples:\n  tusk health\n  tusk health --json | jq .sql.select_1_ms");
  if (const auto code = cli::Parse(app, arguments)) return *code;
  // The shell would prefer these to the cluster's gateway.
  for (const char* name : {"PGHOST", "PGHOSTADDR", "PGPORT", "PGSERVICE"}) ::unsetenv(name);
  const std::vector<Member> masters = FindMastersToProbe(config);
  std::vector<Probe> probes(masters.size());
  ParallelFor(masters.size(),
              [&](size_t i) { probes[i] = ProbeService(masters[i], config, std::chrono::milliseconds(patience_ms)); });
  if (wants_json) {
    std::printf("%s\n", ProbesJson(probes).c_str());
  } else {
    std::ranges::for_each(probes, PrintProbe);
  }
  const auto works = [](const Probe& probe) { return probe.status.ok(); };
  if (std::ranges::all_of(probes, works)) return cli::kExitOk;
  return std::ranges::any_of(probes, works) ? cli::kExitFindings : cli::kExitUnreachable;
}

}  // namespace tusk::cluster
