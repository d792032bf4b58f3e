#include "coordination/tree/acl.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <set>
#include <tuple>

#include "common/base/byte_codec.h"

namespace tusk::coordination {
namespace {

const AclEntry kOpen{kAllPermissions, {"world", "anyone"}};

struct AddressRange {
  uint32_t address = 0;
  uint32_t mask = 0;
};

// "10.0.0.0/8"; without bits, one address. Nothing: neither.
std::optional<AddressRange> ParseRange(std::string_view text) {
  uint32_t bits = 32;
  if (const size_t slash = text.find('/'); slash != std::string_view::npos) {
    const auto [end, error] = std::from_chars(text.data() + slash + 1, text.data() + text.size(), bits);
    if (error != std::errc() || end != text.data() + text.size() || bits > 32) return std::nullopt;
    text = text.substr(0, slash);
  }
  uint32_t address = 0;
  const char* at = text.data();
  const char* const end = at + text.size();
  for (int part = 0; part < 4; ++part) {
    uint32_t value = 0;
    if (part > 0 && (at == end || *at++ != '.')) return std::nullopt;
    const auto [next, error] = std::from_chars(at, end, value);
    if (error != std::errc() || value > 255) return std::nullopt;
    address = address << 8 | value;
    at = next;
  }
  if (at != end) return std::nullopt;
  return AddressRange{address, bits == 0 ? 0 : ~uint32_t{0} << (32 - bits)};
}

bool IsValidId(const Identity& who) {
  if (who.scheme == "digest") {
    const size_t colon = who.id.find(':');
    return colon != std::string::npos && colon + 1 < who.id.size() && who.id.find(':', colon + 1) == std::string::npos;
  }
  if (who.scheme == "x509") return !who.id.empty();  // whose certificate it is
  return who.scheme == "ip" && ParseRange(who.id).has_value();
}

bool Matches(const Identity& allowed, const Identity& caller) {
  if (allowed.scheme != caller.scheme) return false;
  if (allowed.scheme != "ip") return allowed.id == caller.id;
  const auto range = ParseRange(allowed.id), address = ParseRange(caller.id);
  return range && address && ((range->address ^ address->address) & range->mask) == 0;
}

}  // namespace

std::string EncodeAcl(const Acl& acl) {
  if (acl.size() == 1 && acl.front() == kOpen) return {};
  ByteWriter out;
  out.Number(acl.size());
  for (const AclEntry& entry : acl) {
    out.Signed(entry.permissions);
    out.Text(entry.who.scheme);
    out.Text(entry.who.id);
  }
  return out.Take();
}

bool DecodeAcl(std::string_view bytes, Acl* acl) {
  acl->clear();
  if (bytes.empty()) {
    acl->push_back(kOpen);
    return true;
  }
  ByteReader in(bytes);
  const uint64_t count = in.Number();
  if (count > bytes.size()) return false;
  for (uint64_t i = 0; i < count && in.ok(); ++i) {
    const int64_t permissions = in.Signed();
    const std::string_view scheme = in.Text(), id = in.Text();
    if (permissions != static_cast<int32_t>(permissions)) return false;
    acl->push_back({static_cast<int32_t>(permissions), {std::string(scheme), std::string(id)}});
  }
  return in.AtEnd() && EncodeAcl(*acl) == bytes;
}

ZError ResolveAcl(std::string_view given, std::span<const Identity> caller, std::string* resolved) {
  resolved->clear();
  if (given.empty()) return ZError::kOk;
  Acl acl, kept;
  if (!DecodeAcl(given, &acl) || acl.empty() || acl.size() > kMaxAclEntries) return ZError::kInvalidAcl;
  std::set<std::tuple<int32_t, std::string_view, std::string_view>> seen;
  const auto keep = [&](int32_t permissions, const Identity& who) {
    if (seen.emplace(permissions, who.scheme, who.id).second) kept.push_back({permissions, who});
  };
  for (const AclEntry& entry : acl) {
    if (entry.who.scheme == "auth") {
      bool known = false;
      for (const Identity& identity : caller) {
        if (identity.scheme == "ip") continue;  // an address proves nobody
        known = true;
        keep(entry.permissions, identity);
      }
      if (!known) return ZError::kInvalidAcl;
    } else if (entry.who == kOpen.who || IsValidId(entry.who)) {
      keep(entry.permissions, entry.who);
    } else {
      return ZError::kInvalidAcl;
    }
    if (kept.size() > kMaxAclEntries) return ZError::kInvalidAcl;
  }
  *resolved = EncodeAcl(kept);
  return ZError::kOk;
}

bool Allows(const Acl& acl, std::span<const Identity> caller, int32_t permissions) {
  for (const AclEntry& entry : acl) {
    if ((entry.permissions & permissions) == 0) continue;
    if (entry.who == kOpen.who) return true;
    if (std::any_of(caller.begin(), caller.end(), [&](const Identity& identity) { return Matches(entry.who, identity); })) {
      return true;
    }
  }
  return std::any_of(caller.begin(), caller.end(), [](const Identity& identity) { return identity.scheme == "super"; });
}

AclTable::AclTable() { rows_.push_back({"", {kOpen}, 1}); }

uint32_t AclTable::Refer(std::string_view encoded) {
  if (encoded.empty()) return 0;
  const auto [found, is_new] = numbers_.try_emplace(std::string(encoded), 0);
  if (is_new) {
    if (free_.empty()) {
      found->second = static_cast<uint32_t>(rows_.size());
      rows_.emplace_back();
    } else {
      found->second = free_.back();
      free_.pop_back();
    }
    Row& row = rows_[found->second];
    row.encoded = encoded;
    DecodeAcl(encoded, &row.acl);
  }
  ++rows_[found->second].references;
  return found->second;
}

void AclTable::Release(uint32_t number) {
  if (number == 0 || --rows_[number].references > 0) return;
  numbers_.erase(rows_[number].encoded);
  rows_[number] = {};
  free_.push_back(number);
}

bool AclTable::Restore(uint32_t number, std::string_view encoded) {
  Acl acl;
  if (number != rows_.size() || !DecodeAcl(encoded, &acl)) return false;
  if (encoded.empty()) {
    rows_.emplace_back();  // a free number
    free_.push_back(number);
    return true;
  }
  rows_.push_back({std::string(encoded), std::move(acl), 0});
  return numbers_.try_emplace(std::string(encoded), number).second;
}

void AclTable::DropUnused() {
  for (uint32_t number = 1; number < rows_.size(); ++number) {
    if (rows_[number].references > 0 || rows_[number].encoded.empty()) continue;
    ++rows_[number].references;
    Release(number);
  }
}

}  // namespace tusk::coordination
