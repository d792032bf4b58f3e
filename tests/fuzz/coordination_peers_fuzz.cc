// What the members of a coordination group send each other and say about each other: Raft messages, the members of the group as
// entries and snapshots carry them, and as settings and ZooKeeper's reconfig write them.
//
// What is taken is written again as the same: a message with as many entries, members with the same bytes.
#include <glog/logging.h>

#include "common/net/endpoint.h"
#include "common/text/delimited.h"
#include "coordination/group/rpc_transport.h"
#include "coordination/server/membership.h"
#include "coordination/server/reconfig.h"
#include "tests/fuzz/capnp_input.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

using namespace coordination;  // NOLINT(google-build-using-namespace)

constexpr char kMessageOrder = 'M', kConfigurationOrder = 'C', kTextOrder = 'T';

const raft::Configuration kGroup{
    {3, 5, 7}, {9}, {{3, "10.0.0.3:2888;10.0.0.3:2181;1"}, {5, "10.0.0.5:2888;;2"}, {7, "10.0.0.7:2888"}}};

std::string Wire(const raft::Message& message) {
  return WriteMessage<wire::StepRequest>([&](wire::StepRequest::Builder request) {
    request.setCluster(77);
    request.setGroup("coordination");
    request.setAddress("10.0.0.5:2888");
    ToWire(message, request.initMessage());
  });
}

void TakeMessage(std::string_view bytes) {
  ReadMessage<wire::StepRequest>(bytes, [&](wire::StepRequest::Reader request) {
    const auto message = FromWire(request.getMessage());
    if (!message.ok()) {
      CHECK(message.status().code() == Code::kInvalidArgument) << message.status();
      return;
    }
    const std::string sent = Wire(*message);
    ReadMessage<wire::StepRequest>(sent, [&](wire::StepRequest::Reader again) {
      const auto same = FromWire(again.getMessage());
      CHECK(same.ok()) << same.status();
      CHECK(Wire(*same) == sent);
      CHECK_EQ(same->entries.size(), message->entries.size());
    });
  });
}

void TakeConfiguration(std::string_view bytes) {
  const auto configuration = raft::DecodeConfiguration(Bytes(bytes));
  if (!configuration) return;
  CHECK(!configuration->voters.empty());
  CHECK(Text(raft::Encode(*configuration)) == bytes) << "members have one form";
  const std::string shown = ClientConfiguration(*configuration, 0x10);
  CHECK(shown.ends_with("version=10"));
  const uint64_t number = FreeNumber(*configuration, 1);
  for (const auto& [id, text] : configuration->addresses) {
    const MemberInfo info = MemberInfoOf(text);
    CHECK_NE(info.number, number);
    CHECK(info.address.empty() || FindMember(*configuration, info.address)) << text;
    const MemberInfo again = MemberInfoOf(ToText(info));
    CHECK(again.address == info.address && again.client_address == info.client_address && again.number == info.number);
  }
}

// Three texts of a reconfig, one a line.
void TakeText(std::string_view text) {
  const auto lines = text::Split(text, '\n');
  const auto line = [&](size_t i) { return i < lines.size() ? std::string(lines[i]) : std::string(); };
  const auto change = ToMemberChange({.joining = line(0), .leaving = line(1), .all = line(2), .version = -1}, kGroup);
  if (change) {
    for (const MemberInfo& info : change->joining) {
      const auto endpoint = net::ParseEndpoint(info.address);
      CHECK(endpoint.ok() && endpoint->ToString() == info.address) << info.address;
    }
    for (const std::string& name : change->leaving) CHECK(FindMember(kGroup, name)) << name;
  }
  const auto members = ParseMembers(line(0), "10.0.0.3:2888");
  if (!members.ok()) return;
  CHECK(std::find(members->begin(), members->end(), "10.0.0.3:2888") != members->end());
  CHECK(std::adjacent_find(members->begin(), members->end(), std::greater_equal<>()) == members->end());
}

}  // namespace

std::vector<std::string> Seeds() {
  std::vector<std::string> seeds;
  const std::vector<std::byte> members = raft::Encode(kGroup);
  for (int kind = 0; kind <= static_cast<int>(raft::MessageKind::kReadReply); ++kind) {
    raft::Message message{
        .kind = static_cast<raft::MessageKind>(kind), .from = 5, .to = 3, .term = 4, .index = 10, .index_term = 3, .entries = {}};
    if (message.kind == raft::MessageKind::kAppend) {
      const auto payload = [](std::vector<std::byte> bytes) {
        return std::make_shared<const std::vector<std::byte>>(std::move(bytes));
      };
      message.commit = 9;
      message.entries = {{.index = 11, .term = 3, .type = EntryType::kData, .payload = payload({std::byte{1}, std::byte{2}})},
                         {.index = 12, .term = 4, .type = EntryType::kNoop},
                         {.index = 13, .term = 4, .type = EntryType::kConfiguration, .payload = payload(members)}};
    }
    seeds.push_back(kMessageOrder + Wire(message));
  }
  seeds.push_back(kConfigurationOrder + Text(members));
  seeds.push_back(kConfigurationOrder + Text(raft::Encode({{1}, {}, {}})));
  seeds.push_back(kTextOrder +
                  std::string("server.4=10.0.0.4:2888:3888:participant;2181,server.5=node-5:2888\n1,5,10.0.0.7:2888\n"));
  seeds.push_back(kTextOrder + std::string("\n\nserver.1=10.0.0.3:2888:2888;10.0.0.3:2181,server.9=[::1]:2888"));
  seeds.push_back(kTextOrder + std::string("10.0.0.3:2888, 10.0.0.5:2888,node-7:2888\n7\n"));
  return seeds;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view bytes = tusk::fuzz::View(data, size);
  if (bytes.starts_with(tusk::fuzz::kMessageOrder)) tusk::fuzz::TakeMessage(bytes.substr(1));
  if (bytes.starts_with(tusk::fuzz::kConfigurationOrder)) tusk::fuzz::TakeConfiguration(bytes.substr(1));
  if (bytes.starts_with(tusk::fuzz::kTextOrder)) tusk::fuzz::TakeText(bytes.substr(1));
  return 0;
}
