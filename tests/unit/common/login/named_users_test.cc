#include "common/login/named_users.h"

#include <gtest/gtest.h>

#include <map>

#include "common/login/settings.h"

namespace tusk::login {
namespace {

using LoginSettings = std::map<std::string, std::string>;

const LoginSettings kWithKerberos{
    {"login.kerberos_principal", "nn/_HOST@HOME.ORG"},
    {"login.kerberos_rules", "RULE:[2:$1](etl)s/.*/bob/ RULE:[1:$1@$0](.*@AD.ORG)s/@.*///L DEFAULT"}};
const LoginSettings kWithLdap{{"login.ldap_url", "ldaps://directory"}};

std::string UsersOrRefusal(const LoginSettings& settings, const std::string& name) {
  config::Config config = config::Config::Defaults({kLoginSettings});
  for (const auto& [setting, value] : settings) EXPECT_TRUE(config.Set(setting, value).ok());
  const auto users = UsersNamed(config, name);
  if (!users.ok()) return users.status().message();
  std::string text;
  for (const std::string& user : *users) text += (text.empty() ? "" : " ") + user;
  return text;
}

TEST(UsersNamed, TakesANameAsItIsWhereNoLoginChangesNames) {
  for (const char* name : {"bob", "Bob", "bob@HOME.ORG", "a/b"}) EXPECT_EQ(UsersOrRefusal({}, name), name);
  EXPECT_NE(UsersOrRefusal({}, "a b").find("no blank"), std::string::npos);
}

TEST(UsersNamed, MapsAPrincipalByTheRules) {
  for (const std::string& name :
       std::vector<std::string>{"bob", "bob@HOME.ORG", "BOB@AD.ORG", "etl/host", "etl/" + std::string(70, 'h')})
    EXPECT_EQ(UsersOrRefusal(kWithKerberos, name), "bob") << name;
  EXPECT_EQ(UsersOrRefusal(kWithKerberos, "Bob"), "Bob") << "DEFAULT keeps the case";
}

TEST(UsersNamed, RefusesWhatOnlyResemblesAPrincipal) {
  EXPECT_NE(UsersOrRefusal(kWithKerberos, "bob@home.org").find("as the user bob;"), std::string::npos);
  for (const char* name : {"bob@OTHER.ORG", "bob/admin", "HOME\\bob", "bob@"})
    EXPECT_NE(UsersOrRefusal(kWithKerberos, name).find("to no user"), std::string::npos) << name;
  LoginSettings lowering = kWithKerberos;
  lowering["login.kerberos_rules"] = "RULE:[1:$1]/L";
  EXPECT_NE(UsersOrRefusal(lowering, "Bob").find("as the user bob;"), std::string::npos);
}

TEST(UsersNamed, RefusesOtherSpellingsOfAnAccountOfTheDirectory) {
  EXPECT_EQ(UsersOrRefusal(kWithLdap, "bob"), "bob");
  for (const char* name : {"Bob", "HOME\\Bob", "bob@home.org"})
    EXPECT_NE(UsersOrRefusal(kWithLdap, name).find("as the user bob;"), std::string::npos) << name;
}

TEST(UsersNamed, AnAddressCanBeTheUserOfAJwtToo) {
  LoginSettings both = kWithKerberos;
  both["login.jwt_issuer"] = "https://issuer";
  EXPECT_EQ(UsersOrRefusal(both, "bob@HOME.ORG"), "bob bob@HOME.ORG");
  EXPECT_EQ(UsersOrRefusal(both, "bob@mail.org"), "bob@mail.org");
  EXPECT_EQ(UsersOrRefusal(both, "etl/host"), "bob");
}

}  // namespace
}  // namespace tusk::login
