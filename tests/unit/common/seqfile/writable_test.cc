#include "common/seqfile/writable.h"

#include <gtest/gtest.h>
#include "tests/harness/java_answers/answers.h"

namespace tusk::seqfile {
namespace {

using namespace std::string_literals;

std::string Encoded(int64_t value) {
  std::string bytes;
  AppendVariable(value, &bytes);
  return bytes;
}

// As WritableUtils.writeVLong.
TEST(VariableNumber, HasTheLayoutOfHadoop) {
  EXPECT_EQ(Encoded(0), "\0"s);
  EXPECT_EQ(Encoded(127), "\x7F");
  EXPECT_EQ(Encoded(-112), "\x90");
  EXPECT_EQ(Encoded(128), "\x8F\x80");
  EXPECT_EQ(Encoded(-113), "\x87\x70");
  EXPECT_EQ(Encoded(0x1234), "\x8E\x12\x34");
  EXPECT_EQ(Encoded(INT64_MAX), "\x88\x7F\xFF\xFF\xFF\xFF\xFF\xFF\xFF");
  EXPECT_EQ(Encoded(INT64_MIN), "\x80\x7F\xFF\xFF\xFF\xFF\xFF\xFF\xFF");
}

TEST(VariableNumber, ComesBackAndIsNotTakenInPart) {
  for (int shift = 0; shift < 64; ++shift) {
    for (const int64_t near : {-1, 0, 1}) {
      for (const uint64_t bits : {uint64_t{1} << shift, ~(uint64_t{1} << shift)}) {
        const auto value = static_cast<int64_t>(bits + static_cast<uint64_t>(near));
        const std::string bytes = Encoded(value);
        std::string_view rest = bytes;
        EXPECT_EQ(TakeVariable(rest), value);
        EXPECT_TRUE(rest.empty());
        std::string_view part = std::string_view(bytes).substr(0, bytes.size() - 1);
        EXPECT_EQ(TakeVariable(part), std::nullopt);
        EXPECT_EQ(part.size(), bytes.size() - 1);
      }
    }
  }
}

TEST(TextOfWritable, IsWhatJavaPrints) {
  const auto text = [](const std::string& name, const std::string& bytes) {
    return TextOfWritable("org.apache.hadoop.io." + name)(bytes).value_or("<none>");
  };
  EXPECT_EQ(text("Text", "\x02hi"), "hi");
  EXPECT_EQ(text("Text", "\x03hi"), "<none>");
  EXPECT_EQ(text("BytesWritable", "\0\0\0\x02\x0A\xFF"s), "0a ff");
  EXPECT_EQ(text("IntWritable", "\xFF\xFF\xFF\xFE"), "-2");
  EXPECT_EQ(text("LongWritable", "\0\0\0\0\0\0\x01\0"s), "256");
  EXPECT_EQ(text("LongWritable", "\0"s), "<none>");
  EXPECT_EQ(text("VLongWritable", "\x8F\x80"), "128");
  EXPECT_EQ(text("BooleanWritable", "\x01"), "true");
  EXPECT_EQ(text("NullWritable", ""), "(null)");
  EXPECT_EQ(text("ByteWritable", "\xFF"), "-1");
  EXPECT_EQ(text("FloatWritable", "\x3F\x80\0\0"s), "1.0");
  EXPECT_EQ(TextOfWritable("org.apache.hadoop.io.MapWritable"), nullptr);
  EXPECT_EQ(TextOfWritable("com.example.Text"), nullptr);
}

TEST(FractionText, IsWhatJavaPrints) {
  EXPECT_EQ(FractionText(100.0F), "100.0");
  EXPECT_EQ(FractionText(0.0), "0.0");
  EXPECT_EQ(FractionText(16.666666F), "16.666666");
  EXPECT_EQ(FractionText(1e7), "1.0E7");
  EXPECT_EQ(FractionText(1.5e-5), "1.5E-5");
  EXPECT_EQ(FractionText(-1.25e100), "-1.25E100");
}

TEST(WritableFractions, AreWrittenAsInJava) {
  for (const auto& row : java_answers::kNumbers) {
    EXPECT_EQ(FractionText(std::strtod(row.of_double, nullptr)), row.of_double);
    EXPECT_EQ(FractionText(std::strtof(row.of_float, nullptr)), row.of_float);
  }
}

}  // namespace
}  // namespace tusk::seqfile
