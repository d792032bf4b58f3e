#include "common/net/admission_policy.h"

#include <arpa/inet.h>

#include <algorithm>
#include <charconv>

#include "common/base/try.h"
#include "common/text/delimited.h"

namespace tusk::net {
namespace {

constexpr uint32_t kRootUid = 0;
constexpr unsigned kAddressBits = 32;

// A name may have spaces within, as the groups of Active Directory do.
std::vector<std::string_view> TrustedEntries(std::string_view list) {
  std::vector<std::string_view> entries;
  for (const std::string_view part : text::Split(list, ',')) {
    const size_t begin = part.find_first_not_of(' ');
    if (begin != part.npos) entries.push_back(part.substr(begin, part.find_last_not_of(' ') + 1 - begin));
  }
  return entries;
}

Status BadTrustedEntry(std::string_view setting, std::string_view entry, const std::string& why) {
  return InvalidArgument(std::string(setting) + " has \"" + std::string(entry) + "\", " + why);
}

bool MayNameAccount(std::string_view entry) {
  return entry != "@" && std::ranges::none_of(entry, [](unsigned char c) { return c < ' ' || c == ':' || c == '/' || c == '*'; });
}

Status NotServed(const std::string& whom, const std::string& remedy) {
  return {Code::kPermissionDenied, "this port has no authentication, and does not serve " + whom + "; the cluster's owner can " +
                                       remedy + ", or secure the cluster (docs/cluster/security.md)"};
}

Status RefuseUnknownPeer(uint32_t address, const Status& why) {
  const std::string setting(kTrustedNetworksName);
  if (!IsLoopbackAddress(address)) return NotServed("the address " + AddressText(address), "add its network to " + setting);
  return NotServed("an unknown local account (" + why.message() + ")", "admit all local accounts with 127.0.0.0/8 in " + setting);
}

}  // namespace

std::string AddressText(uint32_t address) {
  const auto part = [address](int shift) { return std::to_string(address >> shift & 0xff); };
  return part(24) + "." + part(16) + "." + part(8) + "." + part(0);
}

Result<AdmissionPolicy::Network> AdmissionPolicy::ParseNetwork(std::string_view text) {
  const size_t slash = text.find('/');
  const std::string host(text.substr(0, slash));
  const std::string_view length = slash == text.npos ? "32" : text.substr(slash + 1);
  in_addr parsed{};
  unsigned bits = 0;
  const auto [end, error] = std::from_chars(length.data(), length.data() + length.size(), bits);
  if (host.find('\0') != host.npos || ::inet_pton(AF_INET, host.c_str(), &parsed) != 1 || error != std::errc() ||
      end != length.data() + length.size() || bits > kAddressBits) {
    return BadTrustedEntry(kTrustedNetworksName, text,
                           "which is no IPv4 network or address; write it as 10.0.0.0/24 or 10.0.0.7");
  }
  const Network network{ntohl(parsed.s_addr), bits == 0 ? 0 : ~uint32_t{0} << (kAddressBits - bits)};
  if ((network.first & ~network.mask) == 0) return network;
  return BadTrustedEntry(kTrustedNetworksName, text,
                         "which may mean one address or its network; write " + host + " or " +
                             AddressText(network.first & network.mask) + "/" + std::to_string(bits));
}

Result<AdmissionPolicy> AdmissionPolicy::Parse(std::string_view accounts, std::string_view networks) {
  AdmissionPolicy policy;
  for (const std::string_view entry : TrustedEntries(accounts)) {
    if (!MayNameAccount(entry))
      return BadTrustedEntry(kTrustedAccountsName, entry, "which is no account or group; write them as in \"ann, @tusk\"");
    policy.accounts_.emplace_back(entry);
  }
  for (const std::string_view entry : TrustedEntries(networks)) {
    TUSK_ASSIGN(const Network network, ParseNetwork(entry));
    policy.networks_.push_back(network);
  }
  return policy;
}

bool AdmissionPolicy::TrustsAddress(uint32_t address) const {
  return std::ranges::any_of(networks_, [address](const Network& network) { return (address & network.mask) == network.first; });
}

bool AdmissionPolicy::Lists(const std::string& entry) const { return std::ranges::find(accounts_, entry) != accounts_.end(); }

Status AdmissionPolicy::Admit(const ConnectingPeer& peer, uint32_t own_uid) const {
  if (TrustsAddress(peer.address)) return OkStatus();
  const Result<uint32_t> uid = peer.find_uid();
  if (!uid.ok()) return uid.status().code() == Code::kUnavailable ? uid.status() : RefuseUnknownPeer(peer.address, uid.status());
  if (*uid == own_uid || *uid == kRootUid || Lists(std::to_string(*uid))) return OkStatus();
  const Result<LocalAccount> found = peer.find_account(*uid);
  if (!found.ok() && !accounts_.empty()) return Unavailable(found.status().message() + "; try again");
  const LocalAccount account = found.ok() ? *found : LocalAccount();
  const auto is_listed_group = [this](const std::string& group) { return Lists("@" + group); };
  if (!account.name.starts_with('@') && Lists(account.name)) return OkStatus();
  if (std::ranges::any_of(account.groups, is_listed_group)) return OkStatus();
  std::string remedy = "add it to " + std::string(kTrustedAccountsName);
  const auto group = std::ranges::find_if(accounts_, [](const std::string& entry) { return entry.starts_with('@'); });
  if (group != accounts_.end()) remedy += " or to the group " + group->substr(1);
  return NotServed("the local account " + (account.name.empty() ? std::to_string(*uid) : account.name), remedy);
}

Status AdmissionPolicy::CheckListeningAddress(uint32_t address) const {
  if (IsLoopbackAddress(address) || !networks_.empty()) return OkStatus();
  return InvalidArgument(
      "other machines could reach this port, which has no authentication; either secure the cluster (`tusk security init`), or "
      "list the networks whose machines may read and change everything in " +
      std::string(kTrustedNetworksName) + ", such as \"10.0.0.0/24\"");
}

}  // namespace tusk::net
