#include "common/text/encoding.h"

#include <gtest/gtest.h>

#include "common/text/base64.h"
#include "common/text/hex.h"
#include "tests/unit/common/text/encoded_samples.h"

namespace tusk::text {
namespace {

// Byte after byte, and at once: it has to make no difference.
std::string Decode(std::string_view encoding, const std::string& bytes) {
  std::string results[2];
  for (const size_t piece : {size_t{1}, std::max<size_t>(bytes.size(), 1)}) {
    auto decoder = TextDecoder::Make(encoding);
    if (!decoder.ok()) return decoder.status().message();
    std::string& text = results[piece == 1 ? 0 : 1];
    for (size_t at = 0; at <= bytes.size(); at += piece) {
      const Status decoded = decoder->Decode(std::string_view(bytes).substr(at, piece), at + piece > bytes.size(), &text);
      if (!decoded.ok()) return decoded.message();
    }
  }
  EXPECT_EQ(results[0], results[1]);
  return results[1];
}

std::string Wide(const std::string& ascii, bool little) {
  std::string wide;
  for (const char c : ascii) wide += little ? std::string{c, '\0'} : std::string{'\0', c};
  return wide;
}

TEST(Encoding, IsFoundOut) {
  EXPECT_EQ(Decode("", "M\u00FCller"), "M\u00FCller");
  EXPECT_EQ(Decode("", "\xEF\xBB\xBFx"), "x");
  EXPECT_EQ(Decode("", "M\xFCller, \x80 5, \x93quoted\x94"), "M\u00FCller, \u20AC 5, \u201Cquoted\u201D");
  EXPECT_EQ(Decode("", "\xFF\xFE" + Wide("id,name", true) + "\xFC" + std::string(1, '\0')), "id,name\u00FC");
  EXPECT_EQ(Decode("", "\xFE\xFF" + Wide("id,name", false)), "id,name");
  EXPECT_EQ(Decode("", Wide("id,name\n1,x\n", true)), "id,name\n1,x\n");
  EXPECT_EQ(Decode("", ""), "");
}

TEST(Encoding, OfAFileWithBothFormsHasToBeSaid) {
  const std::string both = "M\u00FCller, M\xFCller";
  EXPECT_EQ(Decode("", both), "the text is UTF-8, but not at byte 10; if it is of several encodings, say encoding = 'latin-1'");
  EXPECT_EQ(Decode("latin-1", both), "M\u00FCller, M\u00FCller");
}

TEST(Encoding, IsNotTakenForWesternIfThatMakesNoSense) {
  // Tokyo, Osaka and "test" in Shift JIS, Moscow and Ufa in Windows-1251, and Beijing in GBK.
  for (const std::string word : {"\x93\x8C\x8B\x9E", "\x91\xE5\x8D\xE3", "\x83\x65\x83\x58\x83\x67", "\xCC\xEE\xF1\xEA\xE2\xE0",
                                 "\xD3\xF4\xE0", "\xB1\xB1\xBE\xA9"}) {
    EXPECT_NE(Decode("", "1,M\xFCller\n2," + word + "\n").find("name its encoding"), std::string::npos) << word;
    EXPECT_TRUE(Decode("windows-1252", "1," + word).starts_with("1,")) << word;
  }
  EXPECT_EQ(Decode("shift_jis", "\x93\x8C\x8B\x9E"), "\u6771\u4EAC");
  for (const std::string western :
       {"a\xE7\xE3o", "\xFE\xFD\xF0ing", "\xAB\xA0\xE9t\xE9 cr\xE9\xE9\xA0\xBB", "\xA3\xA3\xA3", "Gr\xF6\xDF"})
    EXPECT_EQ(Decode("", "1," + western), RepairUtf8("1," + western));
}

TEST(Encoding, RefusesInvalidUtf16WithItsOffset) {
  const std::string high("\x3D\xD8", 2), low("\x18\xDC", 2);
  EXPECT_EQ(Decode("", "\xFF\xFE" + high + low), "\U0001F418");
  for (const std::string& invalid : {high, low, high + Wide("b", true), std::string("b")})
    EXPECT_TRUE(Decode("", "\xFF\xFE" + Wide("a", true) + invalid).starts_with("the text is not UTF-16LE at byte 4"));
}

TEST(RepairUtf8, ReadsInvalidBytesAsWindows1252) {
  EXPECT_EQ(RepairUtf8("\u00FC \xFC \x80 \x81"), "\u00FC \u00FC \u20AC \xC2\x81");
}

TEST(Encoding, CalledLatinDoesNotGarbleUtf8) { EXPECT_EQ(Decode("ISO-8859-1", "M\u00FCller"), "M\u00FCller"); }

TEST(Encoding, MayBeAnyThatIconvKnows) {
  EXPECT_EQ(Decode("utf-16le", Wide("abc", true)), "abc");
  EXPECT_EQ(Decode("no-such", "x"), "there is no encoding \"no-such\"; utf-8, utf-16, latin-1 and those of iconv -l are known");
  EXPECT_NE(Decode("utf-16le", "abc").find("the text is not utf-16le at byte 2"), std::string::npos);
}

TEST(ByteEncodings, FollowRfc4648) {
  for (const auto& [bytes, hex, base64] : kEncodedSamples) {
    EXPECT_EQ(ToHex(bytes), hex);
    EXPECT_EQ(FromHex(hex), bytes);
    EXPECT_EQ(FromHex(ToUpper(hex)), bytes);
    EXPECT_EQ(ToBase64(bytes), base64);
    EXPECT_EQ(FromBase64(base64), bytes);
  }
  for (const std::string& bad : kMalformedBase64) EXPECT_FALSE(FromBase64(bad)) << bad;
  for (const std::string& bad : kMalformedHex) EXPECT_FALSE(FromHex(bad)) << bad;
}

// The UUID is the example of RFC 4122.
TEST(ByteEncodings, WriteEscapesNumbersAndUuids) {
  std::string escapes;
  AppendHexEscape("\\x", 0x0A, &escapes);
  AppendUpperHexEscape("%", 0xEF, &escapes);
  EXPECT_EQ(escapes, "\\x0a%EF");
  EXPECT_EQ(FixedWidthHex(0x1AB, 8), "000001ab");
  EXPECT_EQ(UuidText(FromHex("f81d4fae7dec11d0a76500a0c91e6bf6").value()), "f81d4fae-7dec-11d0-a765-00a0c91e6bf6");
}

TEST(InvalidUtf8, IsReplacedAsJavaDoes) {
  for (const auto& [bytes, decoded] : kInvalidUtf8Samples) EXPECT_EQ(ReplaceInvalidUtf8(bytes), decoded) << ToHex(bytes);
}

}  // namespace
}  // namespace tusk::text
