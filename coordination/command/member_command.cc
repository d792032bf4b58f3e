#include "coordination/command/member_command.h"

#include <cstdio>
#include <iostream>
#include <memory>
#include <sstream>
#include <thread>
#include <utility>

#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/rpc/client.h"
#include "common/text/delimited.h"
#include "coordination/group/member_methods.h"
#include "coordination/server/membership.h"
#include "coordination/tree/path.h"

namespace tusk::coordination {
namespace {

using MembersReply = rpc::Message<wire::ChangeMembersReply>;

constexpr std::chrono::milliseconds kLookAgain{200};
constexpr std::chrono::seconds kSayWhatIsWaitedFor{3};

// The coordinators themselves are asked, one after the other until one leads: their answers are sentences, not ZooKeeper's codes.
Result<MembersReply> AskMembers(Client& client, const std::string& secret, const std::string& joining,
                                const std::string& leaving) {
  TUSK_ASSIGN(const auto coordinators, FindCoordinators(client));
  LoopThread loop("members");
  rpc::Client calls(loop, {});
  Status last;
  for (const net::Endpoint& peer : coordinators) {
    auto reply = calls.CallBlocking(peer, kChangeMembers,
                                    [&](wire::ChangeMembersRequest::Builder request) {
                                      request.setSecret(secret);
                                      if (!joining.empty()) request.initJoining(1).set(0, joining);
                                      if (!leaving.empty()) request.initLeaving(1).set(0, leaving);
                                    },
                                    {.deadline = std::chrono::milliseconds(20'000), .retry = false});
    if (reply.ok()) return reply;
    last = reply.status();
    if (last.code() != Code::kNotLeader && last.code() != Code::kUnavailable) break;
  }
  return last;
}

Result<int> List(Client& client, bool wants_json) {
  TUSK_ASSIGN(const MembersReply reply, AskMembers(client, {}, {}, {}));
  JsonLines json(wants_json ? &std::cout : nullptr);
  if (!json) std::printf("%-7s %-22s %-22s %-9s %s\n", "number", "address", "clients", "role", "id");
  for (const auto member : reply->getMembers()) {
    const char* const role = member.getLeads() ? "leader" : member.getVotes() ? "voter" : "learner";
    if (json) {
      json.Next().Object("number", member.getNumber(), "address", member.getAddress().cStr(), "client_address",
                         member.getClientAddress().cStr(), "role", role, "id",
                         (std::ostringstream() << std::hex << member.getId()).str(), "answers", member.getAnswers());
      continue;
    }
    std::printf("%-7llu %-22s %-22s %-9s %llx%s\n", static_cast<unsigned long long>(member.getNumber()),
                member.getAddress().cStr(), member.getClientAddress().cStr(), role,
                static_cast<unsigned long long>(member.getId()), member.getAnswers() ? "" : "  does not answer");
  }
  return 0;
}

Result<int> Add(Client& client, const std::string& secret, const std::string& address) {
  TUSK_TRY(AskMembers(client, secret, address, {}).status());
  // A large state takes a while to get there.
  const auto say_at = std::chrono::steady_clock::now() + kSayWhatIsWaitedFor;
  for (bool said = false;; std::this_thread::sleep_for(kLookAgain)) {
    TUSK_ASSIGN(const MembersReply reply, AskMembers(client, {}, {}, {}));
    bool there = false, votes = false;
    for (const auto member : reply->getMembers()) {
      if (address != std::string(member.getAddress())) continue;
      there = true;
      votes = member.getVotes();
    }
    if (!there) return Aborted("somebody removed " + address + " again");
    if (votes) break;
    if (!said && std::chrono::steady_clock::now() > say_at) {
      said = true;
      std::printf("%s catches up; it will vote then, whether this command waits or not\n", address.c_str());
      std::fflush(stdout);
    }
  }
  return List(client, false);
}

Result<int> Remove(Client& client, const std::string& secret, const std::string& name) {
  TUSK_TRY(AskMembers(client, secret, {}, name).status());
  std::printf("%s is no member any more; stop it, and empty its folder before it joins another group\n", name.c_str());
  return 0;
}

}  // namespace

Result<std::vector<net::Endpoint>> FindCoordinators(Client& client) {
  if (IsZooKeeper(client.servers())) return Status(Code::kUnimplemented, "only coordinators can do this, not a ZooKeeper");
  TUSK_ASSIGN(const Znode node, client.Get(kConfigPath));
  std::vector<net::Endpoint> found;
  for (const std::string_view line : text::Split(node.data, '\n')) {
    const auto server = ParseServer(line);
    if (!server) continue;
    TUSK_ASSIGN(net::Endpoint peer, net::ParseEndpoint(server->address));
    found.push_back(std::move(peer));
  }
  if (!found.empty()) return found;
  return FailedPrecondition(
      "the server names no coordinators in /zookeeper/config; is it a ZooKeeper? Then name it zookeeper://HOST:PORT");
}

void AddMemberCommands(CLI::App& app, const std::string& secret, const std::function<void(CoordAction)>& choose) {
  CLI::App* const members = app.add_subcommand("member", "The coordinators of the group: list, add, remove");
  members->require_subcommand(1);
  CLI::App* const list = members->add_subcommand("list", "Lists the members, and whether each responds");
  const auto wants_json = std::make_shared<bool>();
  list->add_flag("--json", *wants_json, "For programs");
  list->callback([choose, wants_json] { choose([wants_json](Client& client) { return List(client, *wants_json); }); });
  const auto name = std::make_shared<std::string>();
  CLI::App* const add =
      members->add_subcommand("add", "Adds a running coordinator, whose coordination.members names a member of the group");
  add->add_option("ADDRESS", *name, "Its coordination.address")->required();
  add->callback([choose, secret, name] { choose([secret, name](Client& client) { return Add(client, secret, *name); }); });
  CLI::App* const remove = members->add_subcommand("remove", "Removes a coordinator from the group");
  remove->add_option("MEMBER", *name, "Its address, number or id")->required();
  remove->callback([choose, secret, name] { choose([secret, name](Client& client) { return Remove(client, secret, *name); }); });
}

}  // namespace tusk::coordination
