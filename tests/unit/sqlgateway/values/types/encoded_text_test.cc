#include <gtest/gtest.h>

#include "common/text/json_record.h"
#include "sqlgateway/values/strings/binary_strings.h"
#include "sqlgateway/values/strings/json_document.h"
#include "tests/unit/common/text/encoded_samples.h"

namespace tusk::sql::strings {
namespace {

TEST(EncodeAndDecode, FollowRfc4648) {
  for (const auto& [bytes, hex, base64] : text::kEncodedSamples) {
    EXPECT_EQ(Encode(bytes, "hex").value(), hex);
    EXPECT_EQ(Encode(bytes, "base64").value(), base64);
    EXPECT_EQ(Decode(hex, "hex").value(), bytes);
    EXPECT_EQ(Decode(base64, "base64").value(), bytes);
  }
  for (const std::string& bad : text::kMalformedHex) EXPECT_FALSE(Decode(bad, "hex").ok()) << bad;
}

TEST(EncodeAndDecode, EndOnlyFullLinesOfBase64) {
  EXPECT_EQ(Encode(std::string(56, '\0'), "base64").value(), std::string(75, 'A') + "=");
  EXPECT_EQ(Encode(std::string(57, '\0'), "base64").value(), std::string(76, 'A') + "\n");
  EXPECT_EQ(Encode(std::string(58, '\0'), "base64").value(), std::string(76, 'A') + "\nAA==");
}

std::optional<std::string> ContentOfJsonRecord(std::string_view json) {
  const auto value = text::ParseJsonValue(json);
  if (!value.ok()) return std::nullopt;
  std::string buffer;
  const auto content = text::JsonContent(*value, &buffer);
  if (!content.ok()) return std::nullopt;
  return std::string(*content);
}

// Source: RFC 8259, sections 6 and 7.
TEST(JsonTokens, AreTheSameInFilesAndInSql) {
  const std::pair<std::string, std::string> valid[] = {{"-0.10E+2", "-0.10E+2"},
                                                       {R"("\uD834\uDD1E")", "\U0001D11E"},
                                                       {R"("a\u005Cb")", "a\\b"},
                                                       {R"("\"\\\/\b\f\n\r\t")", "\"\\/\b\f\n\r\t"},
                                                       {"[ true,\nnull ]", "[ true,\nnull ]"}};
  for (const auto& [json, content] : valid) {
    EXPECT_EQ(ContentOfJsonRecord(json), content);
    EXPECT_EQ(JsonDocument::Parse(json).value().root().Content(), content);
  }
  for (const char* json : {"", "-", "1.", ".5", "1e", "+1", "[01]", "[1,]", "tru", "\"a", "\"\t\"", R"("\x")", R"("\u12")",
                           R"("\uD834")", R"("\uDD1E")", R"("\uD834\u0041")"}) {
    EXPECT_FALSE(ContentOfJsonRecord(json)) << json;
    EXPECT_FALSE(JsonDocument::Parse(json).ok()) << json;
  }
}

}  // namespace
}  // namespace tusk::sql::strings
