#include "sqlgateway/server/gateway/handshake.h"

#include <gtest/gtest.h>

#include "sqlgateway/server/gateway/messages.h"
#include "tests/unit/sqlgateway/server/gateway/start_bytes.h"

namespace tusk::sql::gateway {
namespace {

using Next = Handshake::Next;

const std::string kAskTls = Packet(80877103), kAskGss = Packet(80877104);
const std::string kAnn = Packet(3 << 16, std::string_view("user\0ann\0\0", 10));

struct Client {
  explicit Client(bool has_tls = false, std::shared_ptr<const Users> users = nullptr) : rules{has_tls, std::move(users)} {}
  const Handshake::Rules rules;
  Handshake handshake;
  std::string heard;
  Next Say(std::string_view bytes) {
    heard.clear();
    size_t done = 0;
    const Next next = handshake.Take(rules, bytes, &done, &heard);
    EXPECT_TRUE(next == Next::kEnd || done == bytes.size());
    return next;
  }
};

std::string Accepted() { return EncodeMessage('R', std::string(4, '\0')); }

TEST(Handshake, TrustsWhoeverComes) {
  Client client;
  EXPECT_EQ(client.Say(kAnn), Next::kSession);
  EXPECT_EQ(client.heard, Accepted());
  EXPECT_EQ(client.handshake.packet().user, "ann");
}

TEST(Handshake, AnswersRequestsForEncryption) {
  Client plain;
  EXPECT_EQ(plain.Say(kAskGss), Next::kMore);
  EXPECT_EQ(plain.heard, "N");
  EXPECT_EQ(plain.Say(kAskTls), Next::kMore);
  EXPECT_EQ(plain.heard, "N");
  EXPECT_EQ(plain.Say(kAnn), Next::kSession);

  Client encrypted(true);
  EXPECT_EQ(encrypted.Say(kAskTls), Next::kTls);
  EXPECT_EQ(encrypted.heard, "S");
  EXPECT_EQ(encrypted.Say(kAnn), Next::kSession);
}

TEST(Handshake, RefusesBytesThatCameBeforeTheEncryptionTheyAskFor) {
  Client client(true);
  EXPECT_EQ(client.Say(kAskTls + kAnn), Next::kEnd);
  EXPECT_NE(client.heard.find("08P01"), std::string::npos);
  Client twice;
  EXPECT_EQ(twice.Say(kAskTls), Next::kMore);
  EXPECT_EQ(twice.Say(kAskTls), Next::kEnd);
}

TEST(Handshake, OffersItsVersionToANewerClient) {
  Client client;
  EXPECT_EQ(client.Say(Packet((3 << 16) + 2, std::string_view("user\0ann\0_pq_.x\0y\0\0", 19))), Next::kSession);
  EXPECT_EQ(client.heard, EncodeMessage('v', std::string_view("\0\3\0\0\0\0\0\1_pq_.x\0", 15)) + Accepted());
}

TEST(Handshake, PassesOnARequestToCancel) {
  Client client;
  EXPECT_EQ(client.Say(Packet(80877102, std::string_view("\0\0\0\1\0\0\0\2", 8))), Next::kCancel);
  EXPECT_EQ(client.heard, "");
  EXPECT_EQ(client.handshake.packet().key, 2u);
}

TEST(Handshake, WantsAPasswordByScram) {
  const auto users = Users::Parse("ann:" + ToText(MakeVerifier("secret", "0123456789abcdef")));
  ASSERT_TRUE(users.ok());
  Client client(false, std::make_shared<const Users>(*users));
  EXPECT_EQ(client.Say(kAnn), Next::kMore);
  EXPECT_EQ(client.heard, EncodeMessage('R', std::string_view("\0\0\0\12SCRAM-SHA-256\0\0", 19)));
  const std::string first = "n,,n=,r=abc";
  std::string initial("SCRAM-SHA-256");
  initial += '\0';
  AppendBigEndian32(static_cast<uint32_t>(first.size()), &initial);
  EXPECT_EQ(client.Say(EncodeMessage('p', initial + first)), Next::kMore);
  EXPECT_NE(client.heard.find("r=abc"), std::string::npos);
  const std::string nonce = client.heard.substr(client.heard.find("r="), client.heard.find(",s=") - client.heard.find("r="));
  const std::string no_proof(44, 'A');
  EXPECT_EQ(client.Say(EncodeMessage('p', "c=biws," + nonce + ",p=" + no_proof.substr(0, 43) + "=")), Next::kEnd);
  EXPECT_NE(client.heard.find("28P01"), std::string::npos);

  Client impatient(false, client.rules.users);
  EXPECT_EQ(impatient.Say(kAnn), Next::kMore);
  EXPECT_EQ(impatient.Say(EncodeMessage('Q', "select 1")), Next::kEnd);
}

}  // namespace
}  // namespace tusk::sql::gateway
