// The expected texts and SQLSTATEs are the answers of PostgreSQL 15.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/types/number_pattern.h"
#include "sqlgateway/values/types/number_text.h"
#include "sqlgateway/values/types/numeric_bytes.h"
#include "sqlgateway/values/types/numeric_math.h"

namespace tusk::sql::types {
namespace {

Numeric NumberOf(std::string_view text) { return *ParseNumeric(text); }
std::string TextOrCode(const Result<Numeric>& value) {
  return value.ok() ? NumericToText(*value) : FromStatus(value.status()).code;
}

// The words are the number of digits, the weight, the sign, the scale, and the digits of base 10,000.
std::string ReceivedWords(const std::vector<int>& words) {
  std::string bytes;
  for (const int word : words) bytes.append({static_cast<char>(word >> 8), static_cast<char>(word)});
  return TextOrCode(ReceiveNumeric(bytes));
}

TEST(NumericBinary, IsReadOnBothSidesOfWhatAWordHolds) {
  EXPECT_EQ(ReceivedWords({0, 0, 0, 2}), "0.00");
  EXPECT_EQ(ReceivedWords({3, 1, 0x4000, 2, 1, 2345, 6700}), "-12345.67");
  EXPECT_EQ(ReceivedWords({1, -2, 0, 9, 12}), "0.000000120");
  EXPECT_EQ(ReceivedWords({2, 0, 0, 1, 1, 9999}), "1.9");
  EXPECT_EQ(ReceivedWords({4, -3, 0x4000, 2, 1, 2, 3, 4}), "0.00");
  EXPECT_EQ(ReceivedWords({4, 8, 0, 2, 9999, 9999, 9999, 9999}), std::string(16, '9') + std::string(20, '0') + ".00");
  EXPECT_EQ(ReceivedWords({4, 8, 0, 3, 9999, 9999, 9999, 9999}), std::string(16, '9') + std::string(20, '0') + ".000");
  EXPECT_EQ(ReceivedWords({5, 4, 0, 0, 9999, 9999, 9999, 9999, 9999}), std::string(20, '9'));
  EXPECT_EQ(ReceivedWords({1, 0, 0, 0, 10000}), "22P03");
}

template <class Float>
std::string RewrittenFloat(std::string_view text) {
  const Result<Float> value = ParseFloat<Float>(text);
  if (!value.ok()) return FromStatus(value.status()).code;
  std::string written;
  AppendFloatText(*value, 1, &written);
  return written;
}

std::string FormattedNumber(std::string_view number, std::string_view pattern) {
  return *FormatNumeric(NumberOf(number), *ParseNumberPattern(pattern));
}

TEST(Numbers, NumericKeepsTheScaleOfItsText) {
  EXPECT_EQ(TextOrCode(ParseNumeric(" 1.50 ")), "1.50");
  EXPECT_EQ(TextOrCode(ParseNumeric("-.5e-3")), "-0.0005");
  EXPECT_EQ(TextOrCode(ParseNumeric("12e3")), "12000");
  EXPECT_EQ(TextOrCode(ParseNumeric("-0.00")), "0.00");
  EXPECT_EQ(TextOrCode(ParseNumeric("-inf")), "-Infinity");
  EXPECT_EQ(TextOrCode(ParseNumeric("1e131072")), "22003");
  EXPECT_EQ(TextOrCode(ParseNumeric("1e")), "22P02");
  EXPECT_EQ(TextOrCode(ParseNumeric("1.2.3")), "22P02");
}

TEST(Numbers, QuotientsHaveAtLeastSixteenSignificantDigits) {
  EXPECT_EQ(TextOrCode(Divide(NumberOf("1"), NumberOf("3"))), "0.33333333333333333333");
  EXPECT_EQ(TextOrCode(Divide(NumberOf("10"), NumberOf("4"))), "2.5000000000000000");
  EXPECT_EQ(TextOrCode(Divide(NumberOf("-2"), NumberOf("30000"))), "-0.000066666666666666666667");
  EXPECT_EQ(TextOrCode(Divide(NumberOf("1e40"), NumberOf("7"))), "1428571428571428571428571428571428571429");
  EXPECT_EQ(TextOrCode(Divide(NumberOf("1"), NumberOf("0"))), "22012");
  EXPECT_EQ(TextOrCode(Divide(NumberOf("1"), NumberOf("inf"))), "0");
  EXPECT_EQ(TextOrCode(Remainder(NumberOf("-7.5"), NumberOf("2"))), "-1.5");
}

TEST(Numbers, RootsLogarithmsAndPowersAreRoundedOnce) {
  EXPECT_EQ(TextOrCode(SquareRoot(NumberOf("2"))), "1.414213562373095");
  EXPECT_EQ(TextOrCode(SquareRoot(NumberOf("-1"))), "2201F");
  EXPECT_EQ(TextOrCode(Exponential(NumberOf("-20.5"))), "0.000000001250152866386743");
  EXPECT_EQ(TextOrCode(NaturalLogarithm(NumberOf("1.0000001"))), "0.00000009999999500000033");
  EXPECT_EQ(TextOrCode(Logarithm(NumberOf("2"), NumberOf("1e30"))), "99.657842846620870");
  EXPECT_EQ(TextOrCode(Power(NumberOf("1.000000000123"), NumberOf("-2147483648"))), "0.7678656556403084");
  EXPECT_EQ(TextOrCode(Power(NumberOf("12.3"), NumberOf("4.5"))), "80273.648320456536");
  EXPECT_EQ(TextOrCode(Power(NumberOf("0"), NumberOf("-1"))), "2201F");
}

TEST(Numbers, AModifierRoundsHalvesAwayFromZero) {
  EXPECT_EQ(TextOrCode(FitNumeric(NumberOf("-2.345"), 4, 2)), "-2.35");
  EXPECT_EQ(TextOrCode(FitNumeric(NumberOf("99.995"), 4, 2)), "22003");
  EXPECT_EQ(TextOrCode(FitNumeric(NumberOf("1250"), 3, -2)), "1300");
  EXPECT_EQ(TextOrCode(FitNumeric(NumberOf("inf"), 4, 2)), "22003");
}

TEST(Numbers, FloatsHaveTheShortestUnambiguousText) {
  EXPECT_EQ(RewrittenFloat<double>("0.1"), "0.1");
  EXPECT_EQ(RewrittenFloat<double>("1e15"), "1e+15");
  EXPECT_EQ(RewrittenFloat<double>("123456789012345"), "123456789012345");
  EXPECT_EQ(RewrittenFloat<double>("1e23"), "9.999999999999999e+22");
  EXPECT_EQ(RewrittenFloat<double>("-0"), "-0");
  EXPECT_EQ(RewrittenFloat<double>("5e-324"), "5e-324");
  EXPECT_EQ(RewrittenFloat<double>("1e-400"), "22003");
  EXPECT_EQ(RewrittenFloat<double>("+1.5e-5"), "1.5e-05");
  EXPECT_EQ(RewrittenFloat<float>("1e6"), "1e+06");
  EXPECT_EQ(RewrittenFloat<float>("33554450"), "3.3554448e+07");
  EXPECT_EQ(RewrittenFloat<float>("1e39"), "22003");
}

TEST(Numbers, FloatsBecomeNumericWithTheirGuaranteedDigits) {
  EXPECT_EQ(TextOrCode(FloatToNumeric(0.1F)), "0.1");
  EXPECT_EQ(TextOrCode(FloatToNumeric(2e14)), "200000000000000");
  EXPECT_EQ(TextOrCode(FloatToNumeric(1.0 / 3)), "0.333333333333333");
}

TEST(Numbers, PatternsPlaceDigitsAndSigns) {
  EXPECT_EQ(FormattedNumber("-1234.567", "99,999.99"), " -1,234.57");
  EXPECT_EQ(FormattedNumber("0.5", "FM990.00"), "0.50");
  EXPECT_EQ(FormattedNumber("-12", "999PR"), " <12>");
  EXPECT_EQ(FormattedNumber("12", "S0999"), "+0012");
  EXPECT_EQ(FormattedNumber("1000", "99.9"), " ##.#");
  EXPECT_EQ(FormattedNumber("22", "99th"), " 22nd");
  EXPECT_EQ(FormattedNumber("1994", "FMRN"), "MCMXCIV");
  EXPECT_EQ(FormattedNumber("0.00123", "9.9EEEE"), " 1.2e-03");
}

TEST(Numbers, PackedValuesSortByValue) {
  const std::vector<std::string> ascending = {
      "-Infinity", "-1e100", "-1.0000000000000000000000001", "-1", "-1e-70", "0.00",     "1e-70",
      "0.5",       "1",      "1.0000000000000000000000001",  "10", "1e100",  "Infinity", "NaN"};
  std::string previous;
  for (const std::string& text : ascending) {
    const std::string packed = PackNumeric(NumberOf(text));
    EXPECT_LT(previous, packed) << text;
    EXPECT_EQ(NumericToText(UnpackNumeric(packed).value()), NumericToText(NumberOf(text)));
    previous = packed;
  }
}

TEST(Numbers, EqualValuesHaveEqualKeysWhateverTheirScales) {
  const auto key = [](std::string_view text) {
    const std::string packed = PackNumeric(NumberOf(text));
    return packed.substr(0, packed.size() - kNumericScaleBytes);
  };
  EXPECT_EQ(key("-1.5"), key("-1.5" + std::string(60, '0')));
  EXPECT_EQ(key("0"), key("0.000"));
}

}  // namespace
}  // namespace tusk::sql::types
