// Decides whom a port without authentication serves: its process's own account, root, and those that the operator trusts.
//
// Thread: pure functions and values.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::net {

inline constexpr std::string_view kTrustedAccountsName = "access.trusted_accounts";
inline constexpr std::string_view kTrustedNetworksName = "access.trusted_networks";
inline constexpr std::string_view kHostNamesName = "access.host_names";

// Addresses are IPv4, in the host's byte order.
inline constexpr uint32_t kLoopbackAddress = 0x7f000001;
constexpr bool IsLoopbackAddress(uint32_t address) { return address >> 24 == 127; }
std::string AddressText(uint32_t address);

// What the system's databases say about an account. The name is empty if they do not have it.
struct LocalAccount {
  std::string name = {};
  std::vector<std::string> groups = {};
};

// The two questions cost something, so they are asked only if the decision needs them.
struct ConnectingPeer {
  uint32_t address = 0;
  // kNotFound: no process of this machine holds the other end.
  std::function<Result<uint32_t>()> find_uid;
  std::function<Result<LocalAccount>(uint32_t uid)> find_account;
};

class AdmissionPolicy {
 public:
  // Both are lists with commas: "ann, 1005, @tusk" and "10.0.0.0/24, 10.0.1.7". kInvalidArgument names the setting.
  static Result<AdmissionPolicy> Parse(std::string_view accounts, std::string_view networks);

  // kPermissionDenied says how the peer can be admitted. kUnavailable: it cannot be decided just now.
  Status Admit(const ConnectingPeer& peer, uint32_t own_uid) const;
  bool TrustsAddress(uint32_t address) const;
  // kInvalidArgument: other machines could reach the address, and no network is trusted.
  Status CheckListeningAddress(uint32_t address) const;
  bool operator==(const AdmissionPolicy&) const = default;

 private:
  struct Network {
    uint32_t first = 0, mask = 0;
    bool operator==(const Network&) const = default;
  };
  static Result<Network> ParseNetwork(std::string_view text);
  bool Lists(const std::string& entry) const;

  std::vector<std::string> accounts_;
  std::vector<Network> networks_;
};

}  // namespace tusk::net
