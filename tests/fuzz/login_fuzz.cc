// Everything that is parsed before a login. No input may log in, because none has the secret.
#include <glog/logging.h>

#include "common/base/byte_codec.h"
#include "common/login/jwt.h"
#include "common/login/settings.h"
#include "common/text/base64_url.h"
#include "dfs/hadoop_rpc/block_messages.h"
#include "dfs/hadoop_rpc/delimited.h"
#include "dfs/hadoop_rpc/rpc_session.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

namespace hadoop = dfs::hadoop;

// The key of RFC 7515, appendix A.3.
constexpr const char* kPublishedKeys =
    R"({"keys":[{"kty":"EC","crv":"P-256","x":"f83OJ3D2xF1Bg8vub9tLe1gHMzV76e8Tus9uPHvRVEU",)"
    R"("y":"x_FEzRu9m36HLN_tue659LNpXW6pCyStikYjKIWI5a0"},{"kty":"RSA","n":"AQAB","e":"AQAB"}]})";

const login::Logins& FuzzedLogins() {
  static const SimulatedClock clock;
  static const auto logins = [] {
    config::Config config = config::Config::Defaults({login::kLoginSettings});
    CHECK(config.Set(login::kHadoopProtection.name, "privacy,authentication").ok());
    return login::Logins::Make(config, {.secret = net::WireKey{}, .clock = &clock}).value();
  }();
  return *logins;
}

std::string SaslFrame(hadoop::proto::RpcSasl::State state, const std::string& token) {
  hadoop::proto::RpcRequestHeader header;
  header.set_call_id(-33);
  header.set_client_id("");
  hadoop::proto::RpcSasl message;
  message.set_state(state);
  message.set_token(token);
  message.add_auths()->set_method("TOKEN");
  message.mutable_auths(0)->set_mechanism("DIGEST-MD5");
  std::string body, frame;
  hadoop::AppendDelimited(header, body);
  hadoop::AppendDelimited(message, body);
  AppendBigEndian32(static_cast<uint32_t>(body.size()), &frame);
  return frame + body;
}

void CheckNoSession(const std::string& frames) {
  const auto find = [](std::string_view identifier) { return hadoop::FindDelegationToken(FuzzedLogins(), identifier); };
  hadoop::RpcSession session(hadoop::RpcLogin::Options{.logins = FuzzedLogins(), .find_token = find, .nonce = "n"});
  session.Feed(std::string("hrpc\x09\0\xdf", 7) + frames);
  std::string out;
  CHECK(!session.Next(out));
  CHECK(session.login() == nullptr);
}

void CheckLoginParsers(const std::string& text) {
  CheckNoSession(text);
  CheckNoSession(SaslFrame(hadoop::proto::RpcSasl::INITIATE, text));
  if (const auto id = login::DecodeDelegationId(text); id.ok()) CHECK(login::Encode(*id) == text);
  if (const auto token = login::ParseUrlToken(text); token.ok()) CHECK(!FuzzedLogins().WithDelegation(*token).ok());
  if (const auto tokens = login::ParseTokenFile(text); tokens.ok())
    CHECK(*login::ParseTokenFile(login::ToTokenFile(*tokens)) == *tokens);
  if (const auto key = hadoop::ReadDataKeyName(FuzzedLogins(), text); key.ok()) CHECK_EQ(key->password.size(), 32u);
  if (const auto token = hadoop::BlockTokenOfIdentifier(text); token.ok()) CHECK_LT(token->user.size(), text.size());
  if (const auto keys = login::ParseJwtKeys(text); keys.ok()) CHECK_LT(keys->size(), text.size());
  static const auto keys = login::ParseJwtKeys(kPublishedKeys).value();
  CHECK_EQ(keys.size(), 1u);
  CHECK(!login::VerifyJwt(text, keys, {"i", "a", "sub"}, 0).ok());
  static const auto rules = login::PrincipalRules::Parse("RULE:[2:$1@$0](.*@A)s/@.*// DEFAULT", "A").value();
  if (const auto user = rules.UserOf(text); user.ok()) CHECK(text.starts_with(*user));
  if (const auto proxies = login::ProxyUsers::Parse(text, {}); proxies.ok()) CHECK(!proxies->Check("", "ann", "10.0.0.1").ok());
  for (const auto cipher : {login::DigestCipher::kNone, login::DigestCipher::kRc4, login::DigestCipher::kTripleDes})
    CHECK(!login::DigestLayer("key", login::DigestLayer::Direction::kToServer, cipher).Unwrap(text).ok());
}

}  // namespace

std::vector<std::string> Seeds() {
  const net::Token forged{{"ann", 1'800'000'000}};
  const login::HadoopToken token = login::DeriveDelegationToken(forged, "yarn", 0, 1);
  const std::string response = "username=\"" + text::ToBase64(token.identifier) +
                               R"(",realm="default",nonce="n",nc=00000001,cnonce="c",qop=auth-conf,cipher=3des,response=00)";
  return {
      token.identifier,
      login::ToUrlText(token),
      login::ToTokenFile({token}),
      response,
      SaslFrame(hadoop::proto::RpcSasl::NEGOTIATE, "") + SaslFrame(hadoop::proto::RpcSasl::INITIATE, response),
      "1 BP-tusk " + text::ToBase64(hadoop::MakeDataKey(FuzzedLogins(), {forged.identity}, 1).nonce()),
      text::ToBase64Url(R"({"alg":"ES256"})") + "." + text::ToBase64Url(R"({"iss":"i","aud":"a","sub":"ann","exp":9})") + ".AQAB",
      login::DigestLayer("other", login::DigestLayer::Direction::kToServer, login::DigestCipher::kTripleDes).Wrap("call"),
      kPublishedKeys,
      "ann/admin@A",
      "hue for ann from 10.0.0.0/8"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  tusk::fuzz::CheckLoginParsers({reinterpret_cast<const char*>(data), size});
  return 0;
}
