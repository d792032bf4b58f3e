#include <gtest/gtest.h>

#include "common/s3/replies.h"

namespace tusk::s3 {
namespace {

// The keys and signatures are the examples of Amazon's "Signature Calculations for the Authorization Header".
TEST(Signature, IsThatOfTheSpecification) {
  const Account account{
      "https://s3.amazonaws.com", "us-east-1", "key", "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY", "", "", false};
  const auto signature = [&](const Request& request) {
    const std::string header = Sign(account, "examplebucket", request, 1'369'353'600'000).headers["authorization"];
    return header.substr(header.rfind('=') + 1);
  };
  EXPECT_EQ(signature({"GET", "test.txt", {}, {{"range", "bytes=0-9"}}}),
            "f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41");
  EXPECT_EQ(signature({"GET", "", {{"prefix", "J"}, {"max-keys", "2"}}}),
            "34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7");
}

// The digests are those of RFC 1321, appendix A.5, in base64.
TEST(ContentMd5, IsThatOfTheSpecification) {
  EXPECT_EQ(ContentMd5(""), "1B2M2Y8AsgTpgAmY7PhCfg==");
  EXPECT_EQ(ContentMd5("abc"), "kAFQmDzST7DWlj99KOF/cg==");
}

TEST(Reply, ExpiredKeysAreToldFromAMissingPermission) {
  const Reply expired{400, {}, "<Error><Code>ExpiredToken</Code></Error>"};
  EXPECT_TRUE(RefusesKeys(expired));
  EXPECT_EQ(StatusOf(expired).code(), Code::kPermissionDenied);
  EXPECT_FALSE(RefusesKeys({403, {}, "<Error><Code>AccessDenied</Code></Error>"}));
  EXPECT_FALSE(RefusesKeys({400, {}, ""}));
}

TEST(Listing, KeysAreDecodedOnlyIfTheServerHasEncodedThem) {
  const std::string page =
      "<ListBucketResult><IsTruncated>false</IsTruncated><CommonPrefixes><Prefix>a+%2B/</Prefix></CommonPrefixes>";
  EXPECT_EQ(ParseListing(page + "</ListBucketResult>")->prefixes.at(0), "a+%2B/");
  EXPECT_EQ(ParseListing(page + "<EncodingType>url</EncodingType></ListBucketResult>")->prefixes.at(0), "a +/");
  for (const std::string& other : {page, std::string(), std::string("<html/>")}) EXPECT_FALSE(ParseListing(other).ok());
}

TEST(Reply, OnlyAMissingKeyIsNotFound) {
  EXPECT_EQ(StatusOf({404, {}, "<Error><Code>NoSuchKey</Code></Error>"}).code(), Code::kNotFound);
  EXPECT_EQ(StatusOf({404, {}, "<Error><Code>NoSuchBucket</Code></Error>"}).code(), Code::kFailedPrecondition);
  EXPECT_EQ(StatusOf({404, {}, "<html>a proxy</html>"}).code(), Code::kFailedPrecondition);
}

TEST(Credentials, ComeFromTheirOwnSection) {
  const char* const text = "\xEF\xBB\xBF[a]\r\nAWS_ACCESS_KEY_ID = 1\r\naws_secret_access_key=x=\r\n[b]\naws_access_key_id=2";
  EXPECT_EQ(ParseCredentials(text, "a")->access_key, "1");
  EXPECT_EQ(ParseCredentials(text, "a")->secret_key, "x=");
  EXPECT_FALSE(ParseCredentials(text, "b").ok());
}

}  // namespace
}  // namespace tusk::s3
