#include "common/security/client_credentials.h"

#include <gtest/gtest.h>

#include <string>
#include <thread>
#include <vector>

#include "common/base/login_name.h"
#include "common/net/token.h"
#include "common/net/wire_security.h"
#include "common/security/use_security.h"
#include "tests/harness/temporary_folder.h"

namespace tusk::security {
namespace {

class ClientCredentials : public ::testing::Test {
 protected:
  ~ClientCredentials() override {
    net::WireSecurity::Use(nullptr);
    SetLoginName("");
  }

  // The schema does not name the settings of security.
  static config::Config WithTokenFile(const std::string& file) {
    return config::Config::Load(
               {}, {.flags = {{"security.token_file", file}}, .use_environment = false, .allow_unknown_sections = true})
        .value();
  }

  config::Config WithTokenOf(const std::string& user) const {
    const net::Identity identity{user, net::SecondsNow() + 3600};
    const std::string file = scratch_.path() + "/" + user;
    EXPECT_EQ(WriteSecretFile(file, net::ToText(net::Token{identity, net::KeyOf(net::WireKey{}, identity)})), OkStatus());
    return WithTokenFile(file);
  }

 private:
  const testing::TemporaryFolder scratch_;
};

TEST_F(ClientCredentials, ManyThreadsTakeThemOnce) {
  const config::Config config = WithTokenOf("ann");
  std::vector<const net::WireSecurity*> seen(8);
  {
    std::vector<std::jthread> threads;
    for (const net::WireSecurity*& own : seen) {
      threads.emplace_back([&config, &own] {
        static_cast<void>(LoginName());
        EXPECT_EQ(UseClientCredentials(config), OkStatus());
        EXPECT_EQ(LoginName(), "ann");
        own = net::WireSecurity::InUse();
      });
    }
  }
  ASSERT_NE(seen[0], nullptr);
  EXPECT_EQ(seen, std::vector(seen.size(), seen[0]));
}

TEST_F(ClientCredentials, ASecondIdentityIsRefused) {
  ASSERT_EQ(UseClientCredentials(WithTokenOf("ann")), OkStatus());
  EXPECT_EQ(UseClientCredentials(WithTokenOf("bob")).code(), Code::kFailedPrecondition);
  EXPECT_EQ(net::WireSecurity::InUse()->self().user, "ann");
}

TEST_F(ClientCredentials, ThoseThatTheProgramHasChosenStay) {
  ASSERT_EQ(Use(WithTokenOf("ann")), OkStatus());
  EXPECT_EQ(UseClientCredentials(WithTokenOf("bob")), OkStatus());
  EXPECT_EQ(net::WireSecurity::InUse()->self().user, "ann");
}

TEST_F(ClientCredentials, AMissingFileIsAnErrorAndNotAPlainConnection) {
  EXPECT_EQ(UseClientCredentials(WithTokenFile("/nonexistent/token")).code(), Code::kIoError);
  EXPECT_EQ(UseClientCredentials(WithTokenFile("")), OkStatus());
  EXPECT_EQ(net::WireSecurity::InUse(), nullptr);
}

}  // namespace
}  // namespace tusk::security
