#include "cluster/console/web/caller.h"

#include <gtest/gtest.h>
#include <openssl/evp.h>

namespace tusk::console {
namespace {

constexpr int64_t kNowSeconds = 1'800'000'000;
const LoginRules kTrusting{.secret = {}, .default_user = "dr.who", .own_user = "tusk"};
const LoginRules kSecured{.secret = net::WireKey{std::byte{7}}, .default_user = "dr.who", .own_user = "tusk"};

http::Request RequestWith(const std::string& user, std::map<std::string, std::string> headers) {
  return {"GET", "/", {}, std::move(headers), "", "", user};
}

std::string TokenOf(const std::string& user) {
  const net::Identity identity{user, kNowSeconds + 86'400};
  return net::ToText(net::Token{identity, net::KeyOf(*kSecured.secret, identity)});
}

std::string BasicLogin(const std::string& user) {
  const std::string plain = user + ":" + TokenOf(user);
  std::string text(2 * plain.size(), '\0');
  text.resize(
      static_cast<size_t>(EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()),
                                          reinterpret_cast<const unsigned char*>(plain.data()), static_cast<int>(plain.size()))));
  return "Basic " + text;
}

TEST(Caller, IsNamedByTheCookieWithoutSecurity) {
  EXPECT_EQ(IdentifyCaller(RequestWith("", {}), kTrusting, kNowSeconds)->user, "dr.who");
  const auto caller =
      IdentifyCaller(RequestWith("", {{"cookie", "x_tusk_user=eve; tusk_user=zo%C3%AB; a=b"}}), kTrusting, kNowSeconds);
  EXPECT_EQ(caller->user, "zo\xC3\xAB");
  EXPECT_EQ(caller->token, "");
}

TEST(Caller, IsRefusedIfTheCookieHasNoValidName) {
  for (const char* cookie : {"tusk_user=a%0Ab", "tusk_user=%zz", "tusk_user=a%20b"})
    EXPECT_FALSE(IdentifyCaller(RequestWith("", {{"cookie", cookie}}), kTrusting, kNowSeconds).ok()) << cookie;
}

TEST(Caller, KeepsTheTokenOfTheLoginAndIgnoresTheCookie) {
  const auto caller = IdentifyCaller(RequestWith("ann", {{"authorization", BasicLogin("ann")}, {"cookie", "tusk_user=bob"}}),
                                     kSecured, kNowSeconds);
  EXPECT_EQ(caller->user, "ann");
  EXPECT_EQ(caller->token, TokenOf("ann"));
  EXPECT_FALSE(caller->is_daemon);
}

TEST(Caller, WithACertificateGetsAShortTokenOfTheCertificatesUser) {
  const auto caller = IdentifyCaller(RequestWith("ann", {{"authorization", BasicLogin("bob")}}), kSecured, kNowSeconds);
  const auto token = net::ParseToken(caller->token);
  EXPECT_EQ(token->identity.user, "ann");
  EXPECT_TRUE(net::Holds(*token, *kSecured.secret, kNowSeconds + 3599));
  EXPECT_FALSE(net::Holds(*token, *kSecured.secret, kNowSeconds + 7201));
}

}  // namespace
}  // namespace tusk::console
