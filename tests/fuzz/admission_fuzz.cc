// The settings that say whom a port without authentication serves. No text may admit a peer that it does not name.
#include <glog/logging.h>

#include "common/net/admission_policy.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  return {"10.0.0.0/24, 192.0.2.7", "192.0.2.0/30,0.0.0.0/0", "ann, 1005,@tusk, @domain admins"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk;
  const std::string_view text = fuzz::View(data, size);
  const auto has = [text](std::string_view part) { return text.find(part) != text.npos; };
  constexpr uint32_t kPeerAddress = 0xc0000207;

  const auto of_networks = net::AdmissionPolicy::Parse("", text);
  CHECK(of_networks.ok() || of_networks.status().message().starts_with(net::kTrustedNetworksName));
  if (of_networks.ok() && of_networks->TrustsAddress(kPeerAddress)) {
    bool is_named = false;
    for (int bits = 0; bits <= 32; ++bits) is_named |= has(net::AddressText(static_cast<uint64_t>(kPeerAddress) >> bits << bits));
    CHECK(is_named && (has("/") || has("192.0.2.7"))) << text;
  }

  const auto of_accounts = net::AdmissionPolicy::Parse(text, "");
  CHECK(of_accounts.ok() || of_accounts.status().message().starts_with(net::kTrustedAccountsName));
  const net::ConnectingPeer ann{net::kLoopbackAddress, [] { return Result<uint32_t>(1005); },
                                [](uint32_t) {
                                  return Result<net::LocalAccount>(net::LocalAccount{"ann", {"tusk"}});
                                }};
  if (of_accounts.ok() && of_accounts->Admit(ann, 1000).ok()) CHECK(has("ann") || has("1005") || has("@tusk")) << text;
  return 0;
}
