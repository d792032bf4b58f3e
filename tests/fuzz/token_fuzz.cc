// What proves a user's name: tokens, the identities that peers send, a browser's login, and the list of revoked tokens.
#include <glog/logging.h>

#include "common/http/login.h"
#include "common/net/token.h"
#include "common/net/token_state.h"
#include "common/text/base64.h"
#include "common/text/hex.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  const net::WireKey secret{};
  const net::Identity ann{"ann", 1'800'000'000};
  return {"tusk:daemon",
          net::ToText(ann),
          net::ToText(net::Token{ann, net::KeyOf(secret, ann)}),
          "Basic YW5uOnNlY3JldA==",
          "basic dHVzazpkYWVtb24=",
          "job_1764000000_0001",
          net::ToText(net::TokenState{{net::ToText(ann)}, {7, {5, 6}}, secret})};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk;  // NOLINT(google-build-using-namespace)
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  if (const auto identity = net::ParseIdentity(text); identity.ok()) {
    CHECK(*net::ParseIdentity(net::ToText(*identity)) == *identity);
    CHECK_LE(identity->user.size(), 64u);
  }
  if (const auto token = net::ParseToken(text); token.ok()) {
    CHECK(!token->identity.daemon());
    CHECK(*net::ParseToken(net::ToText(*token)) == *token);
  }
  if (const auto state = net::ParseTokenState(text); state.ok()) CHECK(*net::ParseTokenState(net::ToText(*state)) == *state);
  if (const auto serial = net::JobSerial(text); serial.ok()) CHECK(net::IsJobToken({"ann", *serial}));
  if (const auto login = http::ParseBasic(text)) {
    CHECK_LT(login->name.size() + login->password.size(), size);
    CHECK(login->name.find(':') == std::string::npos);
  }
  CHECK(text::FromHex(text::ToHex(text)) == text);
  CHECK(text::FromBase64(text::ToBase64(text)) == text);
  if (const auto bytes = text::FromHex(text)) CHECK_EQ(text::ToHex(*bytes), text::ToLower(text));
  if (const auto bytes = text::FromBase64(text)) CHECK_EQ(text::ToBase64(*bytes).size(), size);
  return 0;
}
