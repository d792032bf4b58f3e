#include "common/login/logins.h"

#include <gtest/gtest.h>

#include "common/login/digests.h"
#include "common/login/settings.h"
#include "common/net/cancelled_token.h"

namespace tusk::login {
namespace {

class DelegationTokens : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(config.Set(kProxyUsers.name, "hue for * from *").ok());
    logins =
        Logins::Make(config, {net::WireKey{}, {"tusk"}, [this](const net::Identity& id) { return Revoke(id); }, &clock}).value();
  }
  void TearDown() override { net::UseTokenState(std::make_shared<net::TokenState>()); }

  Status Revoke(const net::Identity& id) {
    state.revoked.insert(net::ToText(id));
    net::UseTokenState(std::make_shared<net::TokenState>(state));
    return OkStatus();
  }
  net::Token TokenOf(const net::Identity& id) const { return {id, net::KeyOf(logins->secret(), id)}; }
  bool IsValid(const HadoopToken& token) const { return logins->WithDelegation(token).ok(); }

  config::Config config = config::Config::Defaults({kLoginSettings});
  SimulatedClock clock;
  net::TokenState state;
  std::shared_ptr<const Logins> logins;
};

TEST_F(DelegationTokens, EndWithTheTokenThatTheyFollowFrom) {
  const net::Identity brief{"ann", logins->now_s() + 10}, revoked{"ann", logins->now_s() + 99},
      job{"ann", *net::JobSerial("job_1_1")};
  std::vector<HadoopToken> tokens;
  for (const net::Identity& id : {brief, revoked, job}) {
    tokens.push_back(DeriveDelegationToken(TokenOf(id), "", 0, 1));
    EXPECT_TRUE(IsValid(tokens.back()));
  }
  clock.Advance(std::chrono::seconds(10));
  state.jobs.newest = job.expires_s;
  ASSERT_TRUE(Revoke(revoked).ok());
  for (const HadoopToken& token : tokens) EXPECT_FALSE(IsValid(token));
}

TEST_F(DelegationTokens, CannotBeDerivedForAnotherUserALaterEndOrAProxy) {
  const net::Token own = TokenOf({"ann", logins->now_s() + 10});
  const auto is_accepted = [&](const Login& claim) {
    const std::string identifier = Encode(NewDelegationId(claim, "", 0, 1));
    return IsValid({identifier, Sign(own.key, "tusk delegation 1 ", identifier)});
  };
  EXPECT_TRUE(is_accepted({own.identity}));
  EXPECT_FALSE(is_accepted({{"bob", own.identity.expires_s}}));
  EXPECT_FALSE(is_accepted({{"ann", own.identity.expires_s + 1}}));
  EXPECT_FALSE(is_accepted({own.identity, "hue"}));
}

TEST_F(DelegationTokens, OfAProxyUserEndWithItsToken) {
  const Login hue = logins->Admit("hue").value();
  const HadoopToken token = logins->Issue(logins->ActingAs(hue, "ann", "10.0.0.1").value(), "").value();
  EXPECT_EQ(logins->WithDelegation(token).value().real_user, "hue");
  ASSERT_TRUE(Revoke(hue.token).ok());
  EXPECT_FALSE(IsValid(token));
}

TEST_F(DelegationTokens, AreCancelledSinglyAndLeaveTheListAfterTheirEnd) {
  const Login ann = logins->Admit("ann").value();
  const HadoopToken first = logins->Issue(ann, "").value(), second = logins->Issue(ann, "").value();
  ASSERT_TRUE(logins->Cancel(ann, first).ok());
  EXPECT_FALSE(IsValid(first));
  EXPECT_TRUE(IsValid(second));
  ASSERT_TRUE(Revoke({"bob", 1}).ok());
  net::DropExpiredCancellations(state, ann.token.expires_s);
  EXPECT_EQ(state.revoked.size(), 2u);
  net::DropExpiredCancellations(state, ann.token.expires_s + 7200);
  EXPECT_EQ(state.revoked, std::set<std::string>{"tusk:user:1:bob"});
}

TEST(LoginSettings, AreRefusedIfIncompleteOrWithoutASecret) {
  config::Config config = config::Config::Defaults({kLoginSettings});
  EXPECT_EQ(Logins::Make(config, {}).value(), nullptr);
  ASSERT_TRUE(config.Set(kHadoopProtection.name, "privacy").ok());
  EXPECT_FALSE(Logins::Make(config, {}).ok());
  ASSERT_TRUE(config.Set(kJwtIssuer.name, "https://a").ok());
  EXPECT_FALSE(Logins::Make(config, {net::WireKey{}}).ok());
}

}  // namespace
}  // namespace tusk::login
