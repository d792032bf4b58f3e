#include "sqlgateway/server/gateway/scram.h"

#include <gtest/gtest.h>

#include "sqlgateway/server/gateway/users.h"
#include "tests/unit/common/text/encoded_samples.h"

namespace tusk::sql::gateway {
namespace {

// The exchange of RFC 7677, section 3.
constexpr char kSalt[] = "\x5b\x6d\x99\x68\x9d\x12\x35\x8e\xec\xa0\x4b\x14\x12\x36\xfa\x81";
constexpr char kServerNonce[] = "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
constexpr char kClientFirst[] = "n,,n=user,r=rOprNGfwEbeRWgbNEkqO";
constexpr char kClientFinal[] =
    "c=biws,r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=";

ScramVerifier Pencil() { return MakeVerifier("pencil", std::string(kSalt, 16)); }

TEST(Scram, PlaysTheExampleOfTheStandard) {
  ScramServer server(Pencil(), true, kServerNonce);
  EXPECT_EQ(*server.First(kClientFirst),
            "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096");
  EXPECT_EQ(*server.Final(kClientFinal), "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
}

TEST(Scram, RefusesAWrongPasswordAndAnUnknownUserAlike) {
  for (const bool known : {true, false}) {
    ScramServer server(known ? MakeVerifier("pen", std::string(kSalt, 16)) : Pencil(), known, kServerNonce);
    ASSERT_TRUE(server.First(kClientFirst).ok());
    EXPECT_EQ(server.Final(kClientFinal).status(), Status(Code::kPermissionDenied, "wrong password"));
  }
}

TEST(Scram, RefusesAnotherNonceOrBinding) {
  ScramServer other_nonce(Pencil(), true, "x");
  ASSERT_TRUE(other_nonce.First(kClientFirst).ok());
  EXPECT_EQ(other_nonce.Final(kClientFinal).status().code(), Code::kInvalidArgument);
  ScramServer other_header(Pencil(), true, kServerNonce);
  ASSERT_TRUE(other_header.First("y,,n=user,r=rOprNGfwEbeRWgbNEkqO").ok());
  EXPECT_EQ(other_header.Final(kClientFinal).status().code(), Code::kInvalidArgument);
  EXPECT_FALSE(ScramServer(Pencil(), true, "x").First("p=tls-unique,,n=,r=a").ok());
}

TEST(ScramVerifier, IsWrittenAsPostgresStoresIt) {
  const std::string text = ToText(Pencil());
  EXPECT_EQ(text,
            "SCRAM-SHA-256$4096:W22ZaJ0SNY7soEsUEjb6gQ==$WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=:"
            "wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=");
  EXPECT_EQ(*ParseVerifier(text), Pencil());
  for (const std::string wrong :
       {"", "md5", "SCRAM-SHA-256$", "SCRAM-SHA-256$0:YQ==$YQ==:YQ==", "SCRAM-SHA-256$4096:YQ==$YQ==:YQ=="}) {
    EXPECT_FALSE(ParseVerifier(wrong).ok()) << wrong;
  }
}

TEST(Users, AreLinesOfNamesAndVerifiers) {
  const std::string verifier = ToText(Pencil());
  const auto users = Users::Parse("# who may come\n\nann:" + verifier + "\r\nco:lon:" + verifier);
  ASSERT_TRUE(users.ok()) << users.status();
  EXPECT_TRUE(users->Find("ann").known);
  EXPECT_EQ(users->Find("co:lon").verifier, Pencil());
  EXPECT_EQ(Users::Parse("ann:secret").status().message(), "line 1: write NAME:SCRAM-SHA-256$...");
  EXPECT_FALSE(Users::Parse("ann:" + verifier + "\nann:" + verifier).ok());
}

TEST(Users, InventOneSaltForEachUnknownName) {
  const auto users = Users::Parse("");
  ASSERT_TRUE(users.ok());
  const auto bob = users->Find("bob");
  EXPECT_FALSE(bob.known);
  EXPECT_EQ(bob.verifier.salt.size(), 16u);
  EXPECT_EQ(users->Find("bob").verifier, bob.verifier) << "else a second try would tell that there is no bob";
  EXPECT_NE(users->Find("eve").verifier.salt, bob.verifier.salt);
}

TEST(ScramSalts, AreEncodedAsRfc4648Says) {
  const std::string key = std::string(43, 'A') + "=";
  const auto with_salt = [&](const std::string& salt) { return "SCRAM-SHA-256$4096:" + salt + "$" + key + ":" + key; };
  for (const auto& [bytes, hex, base64] : text::kEncodedSamples) {
    const auto verifier = ParseVerifier(with_salt(base64));
    ASSERT_EQ(verifier.ok(), !bytes.empty());
    if (bytes.empty()) continue;
    EXPECT_EQ(verifier->salt, bytes);
    EXPECT_EQ(ToText(*verifier), with_salt(base64));
  }
  for (const std::string& bad : text::kMalformedBase64) EXPECT_FALSE(ParseVerifier(with_salt(bad)).ok()) << bad;
}

}  // namespace
}  // namespace tusk::sql::gateway
