#include "common/text/lenient_decoder.h"

#include <gtest/gtest.h>

namespace tusk::text {
namespace {

std::string DecodeIn(std::string_view bytes, size_t piece) {
  LenientDecoder decoder;
  std::string text;
  for (; !bytes.empty(); bytes.remove_prefix(std::min(piece, bytes.size()))) decoder.Add(bytes.substr(0, piece), &text);
  decoder.Finish(&text);
  return text;
}

std::string Utf16(std::u16string_view text, bool little) {
  std::string bytes;
  for (const char16_t unit : text) {
    const char low = static_cast<char>(unit & 0xFF), high = static_cast<char>(unit >> 8);
    bytes += little ? low : high;
    bytes += little ? high : low;
  }
  return bytes;
}

TEST(LenientDecoder, ReadsWhatWindowsToolsSaveLikeACleanFile) {
  const std::string clean = "select 'ä日🐘';";
  for (const size_t piece : {1, 2, 3, 100}) {
    EXPECT_EQ(DecodeIn(clean, piece), clean);
    EXPECT_EQ(DecodeIn("\xEF\xBB\xBF" + clean, piece), clean);
    for (const bool little : {false, true}) {
      EXPECT_EQ(DecodeIn(Utf16(u"\uFEFFselect 'ä日🐘';", little), piece), clean);
      EXPECT_EQ(DecodeIn(Utf16(u"select 'ä日🐘';", little), piece), clean) << "without a mark";
    }
  }
}

TEST(LenientDecoder, LosesNothingOfShortAndDamagedFiles) {
  EXPECT_EQ(DecodeIn("", 1), "");
  EXPECT_EQ(DecodeIn(";", 1), ";");
  EXPECT_EQ(DecodeIn("\xEF\xBB", 1), "\xEF\xBB");
  EXPECT_EQ(DecodeIn("\xEF", 1), "\xEF");
  EXPECT_EQ(DecodeIn(Utf16(u"\uFEFFa\xD800z\xDC00", true) + "x", 3), "a\uFFFDz\uFFFD\uFFFD");
}

}  // namespace
}  // namespace tusk::text
