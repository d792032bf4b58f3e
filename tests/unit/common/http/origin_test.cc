#include "common/http/origin.h"

#include <gtest/gtest.h>

namespace tusk::http {
namespace {

bool Foreign(std::map<std::string, std::string> headers) {
  Request request;
  request.headers = std::move(headers);
  request.headers.emplace("host", "node1:9870");
  return FromOtherSite(request);
}

TEST(FromOtherSite, ProgramsThatAreNoBrowsersSayNothingAndAreLetIn) { EXPECT_FALSE(Foreign({})); }

TEST(FromOtherSite, BelievesWhatTheBrowserSaysOfTheSite) {
  EXPECT_FALSE(Foreign({{"sec-fetch-site", "same-origin"}}));
  EXPECT_FALSE(Foreign({{"sec-fetch-site", "none"}}));
  EXPECT_TRUE(Foreign({{"sec-fetch-site", "cross-site"}}));
  EXPECT_TRUE(Foreign({{"sec-fetch-site", "same-site"}})) << "another port of this host";
  EXPECT_FALSE(Foreign({{"sec-fetch-site", "same-origin"}, {"origin", "https://front.example"}}))
      << "a proxy has changed the host";
}

TEST(FromOtherSite, ElseTheOriginMustNameTheHostAndPort) {
  EXPECT_FALSE(Foreign({{"origin", "http://node1:9870"}}));
  EXPECT_FALSE(Foreign({{"origin", "http://NODE1:9870"}}));
  EXPECT_TRUE(Foreign({{"origin", "http://node1"}}));
  EXPECT_TRUE(Foreign({{"origin", "http://node1:9870.evil.example"}}));
  EXPECT_TRUE(Foreign({{"origin", "null"}})) << "a page without an origin, as in a sandbox";
}

TEST(FromOtherSite, ElseTheReferer) {
  EXPECT_FALSE(Foreign({{"referer", "http://node1:9870/explorer/a?b"}}));
  EXPECT_TRUE(Foreign({{"referer", "http://evil.example/http://node1:9870/"}}));
  EXPECT_TRUE(Foreign({{"referer", "http://evil.example/"}, {"origin", "http://evil.example"}}));
}

bool Reached(const std::string& host, const std::string& sign = "accept-language") {
  OwnNames names;
  names.Add("data.example.com, files.example.com, *.s3.example.com");
  Request request;
  request.headers = {{"host", host}};
  if (!sign.empty()) request.headers.emplace(sign, "en");
  return names.Reached(request);
}

TEST(OwnNames, NoStrangerCanHaveAnAddressOrANameWithoutADotLeadHere) {
  for (const char* host : {"10.0.0.1:9870", "[::1]:9870", "localhost:9870", "namenode"}) EXPECT_TRUE(Reached(host)) << host;
}

// RFC 6761, section 6.3.
TEST(OwnNames, LocalhostAndTheNamesBelowItAreThisMachine) {
  for (const char* host : {"localhost.", "localhost.:9870", "foo.localhost:9870", "a.b.LocalHost."})
    EXPECT_TRUE(Reached(host)) << host;
  for (const char* host : {"localhost.example.com", "foo.notlocalhost", "notlocalhost.", "localhost..", "."})
    EXPECT_FALSE(Reached(host)) << host;
}

TEST(OwnNames, OtherNamesMustBeKnownWhereABrowserUsesThem) {
  EXPECT_TRUE(Reached("files.example.com:9870"));
  EXPECT_TRUE(Reached("Files.Example.com"));
  EXPECT_FALSE(Reached("evil.example:9870"));
  EXPECT_FALSE(Reached("files.example.com.evil.example"));
  for (const char* sign : {"origin", "referer", "sec-fetch-site"}) EXPECT_FALSE(Reached("evil.example", sign)) << sign;
  EXPECT_TRUE(Reached("evil.example", "")) << "a program is nobody's page";
}

TEST(OwnNames, AStarStandsForAllNamesBelowADomain) {
  EXPECT_TRUE(Reached("logs.s3.example.com:9000"));
  EXPECT_TRUE(Reached("my.logs.S3.example.com"));
  EXPECT_FALSE(Reached("s3.example.com"));
  EXPECT_FALSE(Reached("evils3.example.com"));
}

// What fetch of Node 20 sends, and a page that would look like it.
TEST(OwnNames, NodesFetchIsNoPage) {
  const OwnNames names;
  Request request;
  request.headers = {{"host", "files.example.com:9870"},
                     {"accept", "*/*"},
                     {"accept-language", "*"},
                     {"sec-fetch-mode", "cors"},
                     {"user-agent", "node"}};
  EXPECT_TRUE(names.Reached(request));
  EXPECT_FALSE(FromOtherSite(request));
  request.headers.emplace("sec-fetch-site", "cross-site");
  EXPECT_FALSE(names.Reached(request)) << "a browser adds the site to what a script sets";
  EXPECT_TRUE(FromOtherSite(request));
  request.headers.erase("sec-fetch-site");
  request.headers.erase("sec-fetch-mode");
  EXPECT_FALSE(names.Reached(request)) << "any page can ask for the language *";
}

}  // namespace
}  // namespace tusk::http
