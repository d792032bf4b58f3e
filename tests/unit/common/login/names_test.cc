#include <gtest/gtest.h>

#include "common/login/ldap_directory.h"
#include "common/login/principal_rules.h"
#include "common/login/proxy_users.h"

namespace tusk::login {
namespace {

std::string Mapped(std::string_view rules, const std::string& principal) {
  const auto user = PrincipalRules::Parse(rules, "HOME.ORG").value().UserOf(principal);
  return user.ok() ? *user : "refused";
}

TEST(PrincipalRules, DefaultTakesOnlyOneComponentOfTheOwnRealm) {
  EXPECT_EQ(Mapped("DEFAULT", "ann@HOME.ORG"), "ann");
  for (const char* other : {"ann@OTHER.REALM", "ann/admin@HOME.ORG", "ann/@HOME.ORG", "ann\\@HOME.ORG@X", "@HOME.ORG", "ann"})
    EXPECT_EQ(Mapped("DEFAULT", other), "refused") << other;
}

TEST(PrincipalRules, TheFirstRuleThatMatchesWholeDecides) {
  constexpr std::string_view kRules = R"(RULE:[2:$1@$0]([nd]n@HOME\.ORG)s/.*/hdfs/
      RULE:[1:$1@$0](.*@\QAD.ORG\E$)s/@.*///L  RULE:[2:$2.$1](admin\..*)s/(\w+)\.(\w+)/$2_$1/ RULE:[1:$1@$0](.*@KEPT))";
  EXPECT_EQ(Mapped(kRules, "dn/host@HOME.ORG"), "hdfs");
  EXPECT_EQ(Mapped(kRules, "Ann@AD.ORG"), "ann");
  EXPECT_EQ(Mapped(kRules, "ann/admin@HOME.ORG"), "ann_admin");
  for (const char* other : {"ann/host@HOME.ORG", "ann@ADxORG", "ann@KEPT", "ann@HOME.ORG"})
    EXPECT_EQ(Mapped(kRules, other), "refused") << other;
  for (const char* wrong : {"RULE:[1:$2]", "RULE:[1:$]", "RULE:[1:$1]([)", "default", "RULE:[1:$1](\\p{L})"})
    EXPECT_FALSE(PrincipalRules::Parse(wrong, "A").ok()) << wrong;
}

TEST(ProxyUsers, ActOnlyForListedUsersFromListedAddresses) {
  const ProxyUsers proxies = ProxyUsers::Parse("hue for ann, bob from 10.0.0.0/24,10.1.1.1; livy for * from *", {"tusk"}).value();
  EXPECT_TRUE(proxies.Check("hue", "bob", "10.0.0.255").ok());
  EXPECT_TRUE(proxies.Check("hue", "ann", "10.1.1.1").ok());
  EXPECT_TRUE(proxies.Check("livy", "cat", "192.0.2.1").ok());
  EXPECT_FALSE(proxies.Check("hue", "bob", "10.0.1.0").ok());
  EXPECT_FALSE(proxies.Check("hue", "cat", "10.0.0.1").ok());
  EXPECT_FALSE(proxies.Check("ann", "bob", "10.0.0.1").ok());
  EXPECT_FALSE(proxies.Check("livy", "tusk", "10.0.0.1").ok());
  for (const char* wrong : {"hue", "hue for ann", "hue for from *", "hue for ann from host", "hue for * from 10.0.0.0/33"})
    EXPECT_FALSE(ProxyUsers::Parse(wrong, {}).ok()) << wrong;
}

TEST(BindName, EscapesWhatWouldChangeTheName) {
  EXPECT_EQ(BindNameOf("uid={user},o=a", "x,ou=b+\"").value(), R"(uid=x\,ou\=b\+\",o=a)");
  for (const char* user : {"", "Ann", "ann ", "ann@other", "\xef\xbd\x81nn"})
    EXPECT_FALSE(BindNameOf("{user}", user).ok()) << user;
}

}  // namespace
}  // namespace tusk::login
