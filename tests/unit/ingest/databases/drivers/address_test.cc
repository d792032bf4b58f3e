#include "ingest/databases/drivers/address.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tusk::databases {
namespace {

using testing::HasSubstr;
using testing::Not;

bool IsAllowed(std::string_view address, std::string_view list) { return RestrictAddress(*ParseAddress(address), list).ok(); }

TEST(Address, HasTheSamePartsInEverySpelling) {
  for (const char* text : {"jdbc:postgresql://db:5433/my%20shop?user=ann&password=a'b%40&sslmode=require",
                           "postgres://ann:a'b@@db:5433/my%20shop?sslmode=require",
                           "host = db port=5433 dbname='my shop' user=ann password='a\\'b@' sslmode=require",
                           "jdbc:mysql://ann:a'b%40@db:5433/my%20shop?useSSL=true&characterEncoding=UTF-8"}) {
    const auto address = ParseAddress(text);
    ASSERT_TRUE(address.ok()) << text << address.status();
    EXPECT_THAT(DisplayName(*address), testing::EndsWith("://db:5433/my shop"));
    EXPECT_EQ(address->user + " " + address->password + " " + address->options.at("sslmode"), "ann a'b@ require");
  }
  EXPECT_EQ(DisplayName(*ParseAddress("mariadb://[::1]")), "mysql://[::1]:3306/");
  EXPECT_EQ(ParseAddress("jdbc:mysql://db/d?verifyServerCertificate=true&useSSL=true")->options.at("sslmode"), "verify-full");
}

TEST(Address, HasTheTimeLimitOfJdbcInTheUnitOfItsDriver) {
  EXPECT_EQ(ParseAddress("jdbc:postgresql://db/d?connectTimeout=10&tcpKeepAlive=true")->options.at("connect_timeout"), "10");
  EXPECT_EQ(ParseAddress("jdbc:mysql://db/d?connectTimeout=1500")->options.at("connect_timeout"), "2");
}

TEST(Address, OfOdbcHasBraces) {
  const auto address = ParseAddress("jdbc:odbc:dsn=shop;UID=ann;PWD={a;}}b};Fetch=10;");
  ASSERT_TRUE(address.ok()) << address.status();
  EXPECT_EQ(address->host + " " + address->user + " " + address->password + " " + address->options.at("FETCH"),
            "shop ann a;}b 10");
}

TEST(Address, ThatIsMalformedIsRefusedWithoutItsPassword) {
  for (const char* text :
       {"", "secret", "jdbc:oracle:thin:ann/secret@db", "postgresql://ann:1/secret@db/d", "postgresql://ann:a?secret@db",
        "postgresql://db:secret/d", "postgresql://db:65536", "postgresql://a,b/d", "postgresql://db/%zz", "postgresql://db/a%00b",
        "password=a secret=b", "password='secret", "host=@secret", "odbc:PWD={secret", "odbc:PWD=a;secret", "service=other",
        "mysql://db/d?allowLoadLocalInfile=true", "mysql://db/d?connect_timeout=x"}) {
    const Status status = ParseAddress(text).status();
    EXPECT_EQ(status.code(), Code::kInvalidArgument) << text;
    EXPECT_THAT(status.message(), Not(HasSubstr("secret")));
  }
}

TEST(AllowedHosts, AreComparedByNameAndPort) {
  const std::string_view list = "db, other:3306, *.shop.example:5432, [::1]:5432, odbc:erp";
  for (const char* address :
       {"postgresql://DB:1", "mysql://other", "host=a.shop.example", "postgresql://[::1]", "odbc:DSN=erp;UID=a"})
    EXPECT_TRUE(IsAllowed(address, list)) << address;
  for (const char* address :
       {"postgresql://other", "host=db2", "host=myshop.example", "host=shop.example", "mysql://a.shop.example", "mysql://[::1]",
        "odbc:db", "host=erp", "postgresql://db?host=elsewhere", "postgresql://db@elsewhere"})
    EXPECT_FALSE(IsAllowed(address, list)) << address;
  EXPECT_FALSE(IsAllowed("host=db", ""));
  EXPECT_TRUE(RestrictAddress(*ParseAddress("host=db"), list)->is_restricted);
}

TEST(AllowedHosts, NeverIncludeSocketsFilesOrOtherDrivers) {
  for (const char* address : {"dbname=d", "host=/run", "postgresql://%2Frun", "host=db hostaddr=192.0.2.1", "host=db passfile=/f",
                              "host=db sslkey=/f", "mysql://db?sslrootcert=/f", "odbc:DSN=erp;Server=x", "odbc:Driver=/lib/x.so"})
    EXPECT_FALSE(IsAllowed(address, "db,/run,odbc:erp,odbc:,,")) << address;
}

}  // namespace
}  // namespace tusk::databases
