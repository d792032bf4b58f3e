#include "common/text/ascii.h"

#include <cctype>

#include <gtest/gtest.h>

namespace tusk::text {
namespace {

TEST(Ascii, AgreesWithTheCLocaleOnEveryByte) {
  for (int byte = 0; byte < 256; ++byte) {
    const char c = static_cast<char>(byte);
    EXPECT_EQ(ToLower(c), static_cast<char>(std::tolower(byte)));
    EXPECT_EQ(ToUpper(c), static_cast<char>(std::toupper(byte)));
    EXPECT_EQ(IsDigit(c), std::isdigit(byte) != 0);
    EXPECT_EQ(HexDigitValue(c), std::isxdigit(byte) != 0 ? std::stoi(std::string(1, c), nullptr, 16) : -1);
    EXPECT_EQ(Trim({&c, 1}).empty(), std::isspace(byte) != 0);
  }
}

TEST(Ascii, ComparesWithoutCase) {
  EXPECT_TRUE(EqualsIgnoreCase("Null", "nULL"));
  EXPECT_FALSE(EqualsIgnoreCase("null", "nul"));
  EXPECT_TRUE(StartsWithIgnoreCase("Basic x", "basic "));
  EXPECT_FALSE(StartsWithIgnoreCase("Bas", "basic "));
  EXPECT_TRUE(EndsWithIgnoreCase("a.CSV", ".csv"));
  EXPECT_FALSE(EndsWithIgnoreCase("sv", ".csv"));
  EXPECT_EQ(ToLower("M\u00DCLLER"), "m\u00DCller");
}

TEST(Ascii, TrimsBothEnds) {
  EXPECT_EQ(Trim("\r\n a b\t"), "a b");
  EXPECT_EQ(TrimSpaces(" \ta "), "\ta");
  EXPECT_EQ(TrimSpaces("  "), "");
}

}  // namespace
}  // namespace tusk::text
