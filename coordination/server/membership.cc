// A member's id is made with its folder, not from its address: who has lost the folder has forgotten whom it voted for, and must
// be somebody else.
#include "coordination/server/membership.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <map>

#include "common/base/byte_codec.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/net/endpoint.h"
#include "common/text/delimited.h"
#include "coordination/group/configuration_codec.h"

namespace tusk::coordination {
namespace {

constexpr std::string_view kIdentityFile = "identity";
constexpr uint64_t kIdentityVersion = 2;

// Version 1 had ids that followed from the addresses; they go on as they are.
std::optional<MemberIdentity> ReadIdentity(std::string_view bytes) {
  ByteReader in(bytes);
  const uint64_t version = in.Number();
  MemberIdentity identity;
  if (version == 1) {
    identity.cluster = identity.log_cluster = in.Number();
    identity.self = in.Number();
  } else if (version == kIdentityVersion) {
    identity.self = in.Number();
    identity.cluster = in.Number();
    auto first = DecodeConfigurationField(in.Text());
    if (!first) return std::nullopt;
    identity.first = std::move(*first);
  }
  if (!in.AtEnd() || identity.self == raft::kNobody) return std::nullopt;
  return identity;
}

// ZooKeeper has a port of its own for elections, and its clients refuse a line that names one port twice. Nobody connects to it.
int ElectionPort(int port) { return port + 1000 <= UINT16_MAX ? port + 1000 : port - 1000; }

bool IsLoopback(std::string_view address) { return address.starts_with("127.") || address.starts_with("localhost:"); }

}  // namespace

Result<MemberIdentity> OpenIdentity(storage::Disk& disk, const std::string& directory) {
  TUSK_TRY(disk.CreateDirectories(directory));
  const std::string path = storage::JoinPath(directory, kIdentityFile);
  const auto bytes = storage::ReadFile(disk, path);
  if (bytes.status().code() == Code::kNotFound) {
    // Another group's state would pass for the beginning of this one's.
    if (disk.Stat(storage::JoinPath(directory, "snapshots")).ok() || disk.Stat(storage::JoinPath(directory, "log/meta")).ok()) {
      return FailedPrecondition(directory +
                                " holds a coordinator's state, but not whose: its restoring was cut short, or the file " +
                                std::string(kIdentityFile) + " is lost; empty the folder and begin again");
    }
    const MemberIdentity made{.self = SecureRandom64() | 1};
    TUSK_TRY(SaveIdentity(disk, directory, made));
    return made;
  }
  TUSK_TRY(bytes.status());
  auto identity = ReadIdentity(*bytes);
  if (!identity) {
    return Corruption(path +
                      " is damaged, or a later version's; empty the folder, and the coordinator comes back as a new member");
  }
  if (identity->cluster != 0 && disk.Stat(storage::JoinPath(directory, "log/meta")).status().code() == Code::kNotFound) {
    return FailedPrecondition(directory + " has lost its log, and with it what this member had promised to the others; " +
                              "empty the whole folder, and the coordinator comes back as a new member");
  }
  return std::move(*identity);
}

Status SaveIdentity(storage::Disk& disk, const std::string& directory, const MemberIdentity& identity) {
  ByteWriter out;
  out.Number(kIdentityVersion);
  out.Number(identity.self);
  out.Number(identity.cluster);
  out.Text(EncodeConfigurationField(identity.first));
  return storage::WriteFileAtomically(disk, storage::JoinPath(directory, kIdentityFile), out.view());
}

Log::Options LogOptionsOf(const MemberIdentity& identity, const std::string& directory) {
  Log::Options options;
  options.directory = storage::JoinPath(directory, "log");
  options.cluster_id = identity.log_cluster;
  options.node_id = identity.self;
  options.group = kCoordinationGroup;
  return options;
}

Result<std::vector<std::string>> ParseMembers(const std::string& members, const std::string& address) {
  std::vector<std::string> all;
  for (std::string_view one : text::Split(members.empty() ? std::string_view(address) : members, ',')) {
    while (one.starts_with(' ')) one.remove_prefix(1);
    while (one.ends_with(' ')) one.remove_suffix(1);
    TUSK_ASSIGN(const net::Endpoint endpoint, net::ParseEndpoint(one));
    all.push_back(endpoint.ToString());
  }
  std::sort(all.begin(), all.end());
  if (std::adjacent_find(all.begin(), all.end()) != all.end()) {
    return InvalidArgument("coordination.members names an address twice: " + members);
  }
  if (std::find(all.begin(), all.end(), address) == all.end()) {
    return InvalidArgument("coordination.members (" + members + ") lacks this coordinator's own coordination.address, " +
                           address);
  }
  return all;
}

// --- As ZooKeeper writes them

std::string ClientConfiguration(const raft::Configuration& configuration, LogIndex version) {
  std::map<uint64_t, std::string> lines;
  for (const auto& [id, text] : configuration.addresses) {
    const MemberInfo info = MemberInfoOf(text);
    const auto member = net::ParseEndpoint(info.address);
    if (!member.ok()) continue;  // of a restored group, until it says where it is
    std::string line = info.address + ":" + std::to_string(ElectionPort(member->port)) +
                       (configuration.IsVoter(id) ? ":participant" : ":observer");
    // Curator replaces the addresses that it was given with these, wherever it runs.
    const bool is_for_others = !IsLoopback(info.client_address) || IsLoopback(info.address);
    if (!info.client_address.empty() && is_for_others) line += ";" + info.client_address;
    lines[info.number != 0 ? info.number : id] = std::move(line);
  }
  std::string all;
  for (const auto& [number, line] : lines) all += "server." + std::to_string(number) + "=" + line + "\n";
  std::array<char, 24> hex{};
  std::snprintf(hex.data(), hex.size(), "%llx", static_cast<unsigned long long>(version));
  return all + "version=" + hex.data();
}

std::optional<MemberInfo> ParseServer(std::string_view text) {
  const size_t equals = text.find('=');
  if (equals == std::string_view::npos || !text.starts_with("server.")) return std::nullopt;
  const auto number = NumberIn(text.substr(7, equals - 7));
  const auto parts = text::Split(text.substr(equals + 1, text.find(';') - equals - 1), ':');
  if (!number || parts.size() < 2 || parts.size() > 4 || (parts.size() == 4 && parts[3] != "participant")) return std::nullopt;
  const auto endpoint = net::ParseEndpoint(std::string(parts[0]) + ":" + std::string(parts[1]));
  if (!endpoint.ok()) return std::nullopt;
  return MemberInfo{.address = endpoint->ToString(), .client_address = {}, .number = *number};
}

}  // namespace tusk::coordination
