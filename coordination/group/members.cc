#include "coordination/group/members.h"

#include <openssl/crypto.h>

#include <algorithm>
#include <charconv>

#include "common/text/delimited.h"

namespace tusk::coordination {

std::optional<uint64_t> NumberIn(std::string_view text, int base) {
  uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return number;
}

Status CheckSecret(std::string_view given, std::string_view secret) {
  const bool same = given.size() == secret.size() && CRYPTO_memcmp(given.data(), secret.data(), secret.size()) == 0;
  if (secret.empty() || same) return OkStatus();
  return {Code::kPermissionDenied, "this coordinator has another coordination.secret; set the same one"};
}

std::string ToText(const MemberInfo& info) {
  return info.address + ";" + info.client_address + ";" + std::to_string(info.number);
}

MemberInfo MemberInfoOf(std::string_view text) {
  const auto parts = text::Split(text, ';');
  MemberInfo info{.address = std::string(parts[0]), .client_address = {}};
  if (parts.size() > 1) info.client_address = parts[1];
  if (parts.size() > 2) info.number = NumberIn(parts[2]).value_or(0);
  return info;
}

MemberInfo MemberInfoOf(const raft::Configuration& configuration, raft::NodeId node) {
  const auto found = configuration.addresses.find(node);
  return MemberInfoOf(found == configuration.addresses.end() ? std::string_view() : found->second);
}

uint64_t FreeNumber(const raft::Configuration& configuration, uint64_t wanted) {
  std::vector<uint64_t> taken = {0};
  for (const auto& [id, text] : configuration.addresses) taken.push_back(MemberInfoOf(text).number);
  const auto is_taken = [&](uint64_t number) { return std::find(taken.begin(), taken.end(), number) != taken.end(); };
  if (!is_taken(wanted)) return wanted;
  uint64_t number = 1;
  while (is_taken(number)) ++number;
  return number;
}

std::optional<raft::NodeId> FindMember(const raft::Configuration& configuration, std::string_view name) {
  const auto number = NumberIn(name);
  for (const auto& [id, text] : configuration.addresses) {
    const MemberInfo info = MemberInfoOf(text);
    if (info.address == name || (number && *number == info.number && info.number != 0)) return id;
  }
  const auto id = NumberIn(name, 16);
  return id && configuration.IsMember(*id) ? id : std::nullopt;
}

}  // namespace tusk::coordination
