// `tusk net pools` and `tusk net breakers`: the request channels of all daemons, as they tell of them.
#include <cstdio>
#include <iostream>

#include "cluster/net/commands.h"
#include "cluster/net/probers.h"
#include "common/base/json_writer.h"
#include "common/cli/command_line.h"
#include "common/text/json_fields.h"

namespace tusk::cluster {
namespace {

std::string StateOf(const boost::json::object& peer) {
  if (text::FlagOf(peer, "cut_off")) return "cut off";
  if (text::FlagOf(peer, "connecting")) return "connecting";
  if (!text::FlagOf(peer, "connected")) return "closed";
  return text::WholeOf(peer, "open_calls") > 0 ? "busy" : "idle";
}

void PrintPeer(const std::string& daemon, const boost::json::object& peer) {
  const std::string why = text::TextOf(peer, "last_error");
  std::printf("%-20s %-22s %-11s %5lld %7lld %6lld %5lld %6lld  %s\n", daemon.c_str(), text::TextOf(peer, "peer").c_str(),
              StateOf(peer).c_str(), static_cast<long long>(text::WholeOf(peer, "open_calls")),
              static_cast<long long>(text::WholeOf(peer, "waiting")), static_cast<long long>(text::WholeOf(peer, "opened")),
              static_cast<long long>(text::WholeOf(peer, "closed_idle")),
              static_cast<long long>(text::WholeOf(peer, "closed_broken")), why.c_str());
}

int Pools(const config::Config& config, bool only_cut_off, bool wants_json) {
  const std::vector<Member> members = FindMembers(config, kAnswerTimeout);
  std::vector<Question> questions;
  for (const Member& member : members) questions.push_back({member.PagesEndpoint(), "/network/peers.json"});
  const std::vector<Reply> replies = AskAll(questions, kAnswerTimeout);
  JsonLines json(wants_json ? &std::cout : nullptr);
  size_t answering = 0, cut_off = 0, shown = 0;
  for (size_t i = 0; i < members.size(); ++i) {
    if (!replies[i].good()) continue;
    ++answering;
    const auto document = text::ParseJson(replies[i].answer.body);
    for (const auto& entry : text::ListOf(text::ObjectOf(&document), "peers")) {
      const auto& peer = text::ObjectOf(&entry);
      cut_off += text::FlagOf(peer, "cut_off") ? 1 : 0;
      if (only_cut_off && !text::FlagOf(peer, "cut_off")) continue;
      if (json) {
        json.Next().Object("daemon", members[i].name, "state", StateOf(peer), "channel", RawJson{boost::json::serialize(peer)});
        continue;
      }
      if (shown++ == 0) {
        std::printf("%-20s %-22s %-11s %5s %7s %6s %5s %6s  %s\n", "DAEMON", "PEER", "STATE", "CALLS", "WAITING", "OPENED",
                    "IDLED", "BROKEN", "LAST ERROR");
      }
      PrintPeer(members[i].name, peer);
    }
  }
  if (answering == 0) return cli::Fail("tusk net", Unavailable("no daemon of the cluster answers; `tusk net check` says why"));
  if (only_cut_off && cut_off == 0 && !json) std::printf("no daemon has cut off a peer\n");
  return cut_off > 0 ? cli::kExitFindings : cli::kExitOk;
}

void Add(CLI::App& net, NetCommand* command, const char* name, const char* help, bool only_cut_off) {
  const auto json = std::make_shared<bool>(false);
  CLI::App* const pools = net.add_subcommand(name, help);
  pools->add_flag("--json", *json, "For programs");
  pools->footer(std::string("Exit code 4 if a peer is cut off.\nExample: tusk net ") + name);
  pools->callback([command, json, only_cut_off] {
    command->run = [command, json, only_cut_off] { return Pools(command->config, only_cut_off, *json); };
  });
}

}  // namespace

void AddNetPools(CLI::App& net, NetCommand* command) {
  Add(net, command, "pools", "Connections that daemons keep to each other: busy, idle, waited for, why the last one broke",
      false);
  Add(net, command, "breakers", "Peers that a circuit breaker has cut off after repeated failures, and why", true);
}

}  // namespace tusk::cluster
