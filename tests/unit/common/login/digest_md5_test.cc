#include "common/login/digest_md5.h"

#include <gtest/gtest.h>

namespace tusk::login {
namespace {

// The first example of RFC 2831, section 4.
constexpr std::string_view kImapResponse =
    R"(charset=utf-8,username="chris",realm="elwood.innosoft.com",nonce="OA6MG9tEQGm2hh",nc=00000001,cnonce="OA6MHXh6VqTrRk",)"
    R"(digest-uri="imap/elwood.innosoft.com",response=d388dad90d4bbd760a152321f2143af7,qop=auth)";

Result<std::string> AnswerToImap(const std::string& nonce, const std::string& password, Protections offered,
                                 const std::string& more = "") {
  DigestMd5Server server("elwood.innosoft.com", nonce, offered, [&](const std::string&) { return password; });
  auto answer = server.Step(std::string(kImapResponse) + more);
  EXPECT_EQ(server.chosen() != 0, answer.ok());
  return answer;
}

TEST(DigestMd5, AnswersAsItsSpecification) {
  EXPECT_EQ(AnswerToImap("OA6MG9tEQGm2hh", "secret", kAuthentication).value(), "rspauth=ea40f60335c427b5527b84dbabcdfffd");
}

TEST(DigestMd5, RefusesAWrongPasswordAReplayAndAWeakerProtection) {
  EXPECT_FALSE(AnswerToImap("OA6MG9tEQGm2hh", "other", kAuthentication).ok());
  EXPECT_FALSE(AnswerToImap("another nonce", "secret", kAuthentication).ok());
  EXPECT_FALSE(AnswerToImap("OA6MG9tEQGm2hh", "secret", kPrivacy).ok());
  EXPECT_FALSE(AnswerToImap("OA6MG9tEQGm2hh", "secret", kAuthentication, ",username=root").ok());
}

TEST(DigestLayer, NoticesEveryChangedByteAndARepeatedMessage) {
  constexpr auto kWay = DigestLayer::Direction::kToServer;
  for (const DigestCipher cipher : {DigestCipher::kNone, DigestCipher::kRc4, DigestCipher::kTripleDes}) {
    const std::string wrapped = DigestLayer("key", kWay, cipher).Wrap("a request");
    for (size_t at = 0; at < wrapped.size(); ++at) {
      std::string changed = wrapped;
      changed[at] ^= 1;
      EXPECT_FALSE(DigestLayer("key", kWay, cipher).Unwrap(changed).ok()) << at;
    }
    DigestLayer receiver("key", kWay, cipher);
    EXPECT_EQ(receiver.Unwrap(wrapped).value(), "a request");
    EXPECT_FALSE(receiver.Unwrap(wrapped).ok());
  }
}

}  // namespace
}  // namespace tusk::login
