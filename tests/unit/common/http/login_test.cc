#include "common/http/login.h"

#include <gtest/gtest.h>

#include "tests/unit/common/text/encoded_samples.h"

namespace tusk::http {
namespace {

TEST(BasicLogin, IsReadWhateverItsPadding) {
  const auto one = ParseBasic("Basic YW5uOnNlY3JldA==");
  ASSERT_TRUE(one);
  EXPECT_EQ(one->name, "ann");
  EXPECT_EQ(one->password, "secret");
  EXPECT_EQ(ParseBasic("basic  YW5uOnNlY3JldHM=")->password, "secrets");
  EXPECT_EQ(ParseBasic("BASIC YW5uOnRvOmtlbjEy")->password, "to:ken12");
}

TEST(BasicLogin, OfAnotherKindIsNone) {
  for (const std::string text :
       {"", "Basic", "Basic ", "Bearer YW5uOnNlY3JldA==", "Basic YW5u", "Basic !!!!", "Basic YW5uOnNl="}) {
    EXPECT_FALSE(ParseBasic(text)) << text;
  }
  EXPECT_FALSE(ParseBasic("Basic " + std::string(4096, 'A')));
  EXPECT_FALSE(ParseBasic("Basic YWw6" + std::string(48 << 10, 'A')));
}

TEST(Login, TakesATokenOfThatUserAlone) {
  net::WireKey secret{};
  const net::Identity ann{"ann", net::SecondsNow() + 3600};
  const std::string token = net::ToText(net::Token{ann, net::KeyOf(secret, ann)});
  EXPECT_TRUE(net::IsTokenOf("ann", token, secret));
  EXPECT_FALSE(net::IsTokenOf("bob", token, secret));
  EXPECT_FALSE(ValidTokenOf(Request{}, secret));
}

TEST(RequestInPlain, IsSentToTheSameAddressWithHttps) {
  Request request;
  request.headers["host"] = "node1:9870";
  const Response response = SendToHttps(request, "/webhdfs/v1/a%20b?op=OPEN");
  EXPECT_EQ(response.status, 307);
  EXPECT_EQ(response.headers.at("Location"), "https://node1:9870/webhdfs/v1/a%20b?op=OPEN");
  EXPECT_EQ(SendToHttps(Request{}, "/").status, 400);
}

// YWw6 is "al:".
TEST(BasicPasswords, AreDecodedAsRfc4648Says) {
  for (const auto& [bytes, hex, base64] : text::kEncodedSamples)
    EXPECT_EQ(ParseBasic("Basic YWw6" + base64).value().password, bytes);
  for (const std::string& bad : text::kMalformedBase64) EXPECT_FALSE(ParseBasic("Basic YWw6" + bad)) << bad;
}

}  // namespace
}  // namespace tusk::http
