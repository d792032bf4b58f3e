#include "sqlgateway/values/protocol/hidden_passwords.h"

#include <gtest/gtest.h>

namespace tusk::sql {
namespace {

TEST(HidePasswords, KeepsTheWordsBeforeTheFirstValue) {
  EXPECT_EQ(HidePasswords("CREATE SUBSCRIPTION s CONNECTION 'password=x' PUBLICATION p"),
            "CREATE SUBSCRIPTION s CONNECTION <hidden>");
  EXPECT_EQ(HidePasswords("SELECT 'a'; alter user mapping for u server s options (password 'x')"),
            "SELECT 'a'; alter user mapping for u server s options <hidden>");
}

TEST(HidePasswords, HidesThemHoweverTheyAreWritten) {
  for (const char* const text :
       {"create/* a /* b */ */-- c\nSubscription s connection $x$secret$x$", "ALTER SUBSCRIPTION s CONECTION E'secret",
        "CREATE SUBSCRIPTION s CONNECTION \"password=secret\"", "CREATE SUBSCRIPTION s CONNECTION mysql://u:secret@h",
        "CREATE SERVER s FOREIGN DATA WRAPPER w OPTIONS (password secret)",
        "CREATE SUBSCRIBTION s CONNECTION 'host=h password=secret'", "CRATE SUBSCRIPTION s CONNECTION 'mysql://u:secret@h'",
        "SELECT '--'; CREATE USER MAPPING OPTIONS('secret')"}) {
    EXPECT_TRUE(MayHavePassword(text)) << text;
    EXPECT_EQ(HidePasswords(text).find("secret"), std::string::npos) << text;
  }
}

TEST(HidePasswords, HidesTheValuesOfKeysInJsonAndYaml) {
  EXPECT_EQ(HidePasswords(R"(SELECT '{"password": "x"}')"), R"(SELECT '{"password <hidden>)");
  for (const char* const text :
       {R"('{"Password" : "hunter2"}')", "'password: hunter2'", R"('{"client_secret":"hunter2"}')", R"('{"token": "hunter2"}')",
        R"('{"a": "{\"refreshToken\": \"hunter2\"}"}')", "'{''token'': ''hunter2''}'", "'Authorization: Bearer hunter2'",
        "'X-Api-Key: hunter2'", R"('{"SecretAccessKey": "hunter2"}')"}) {
    EXPECT_TRUE(MayHavePassword(text)) << text;
    EXPECT_EQ(HidePasswords(text).find("hunter2"), std::string::npos) << text;
  }
  EXPECT_FALSE(MayHavePassword(R"(SELECT password::text, "token"::text FROM t WHERE token = 'a')"));
}

TEST(HidePasswords, LeavesOtherStatementsAlone) {
  for (const char* const text :
       {"", "CREATE", "CREATE /*", "ALTER SUBSCRIPTION s DISABLE", "SELECT * FROM subscription WHERE server = 'a'",
        "CREATE TABLE subscription (server text DEFAULT 'a')"}) {
    EXPECT_FALSE(MayHavePassword(text)) << text;
    EXPECT_EQ(HidePasswords(text), text);
  }
}

}  // namespace
}  // namespace tusk::sql
