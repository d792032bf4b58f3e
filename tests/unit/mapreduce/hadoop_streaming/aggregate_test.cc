#include "mapreduce/hadoop_streaming/aggregate.h"

#include <gtest/gtest.h>

namespace tusk::mr {
namespace {

std::string ReportOf(std::string_view key, const std::vector<std::string>& values, uint64_t most = UINT64_MAX) {
  // As with a combiner in between, which must change nothing.
  auto combiner = Aggregate::Of(key, most), alone = Aggregate::Of(key, most), reducer = Aggregate::Of(key, most);
  if (!alone.ok()) return std::string(alone.status().message());
  for (const std::string& value : values) {
    if (const Status added = (*alone)->Add(value); !added.ok()) return std::string(added.message());
    EXPECT_TRUE((*combiner)->Add(value).ok());
  }
  for (const std::string& value : (*combiner)->Combined()) EXPECT_TRUE((*reducer)->Add(value).ok()) << value;
  EXPECT_EQ((*reducer)->Report(), (*alone)->Report()) << key;
  return (*alone)->Report();
}

// What Hadoop 3.3 answers for the same values.
TEST(Aggregate, AnswersAsHadoopDoes) {
  EXPECT_EQ(ReportOf("LongValueSum:a", {"1", "41"}), "42");
  EXPECT_EQ(ReportOf("longvaluesum:a", {"9223372036854775807", "1"}), "-9223372036854775808");
  EXPECT_EQ(ReportOf("DoubleValueSum:a", {"1.5", "2"}), "3.5");
  EXPECT_EQ(ReportOf("DoubleValueSum:a", {"12345678901"}), "1.2345678901E10");
  EXPECT_EQ(ReportOf("LongValueMax:a", {"3", "-7"}), "3");
  EXPECT_EQ(ReportOf("LongValueMin:a", {"3", "-7"}), "-7");
  EXPECT_EQ(ReportOf("StringValueMax:a", {"pear", "apple"}), "pear");
  EXPECT_EQ(ReportOf("StringValueMin:a", {"pear", "apple"}), "apple");
  EXPECT_EQ(ReportOf("UniqValueCount:a", {"p", "q", "p"}), "2");
  EXPECT_EQ(ReportOf("ValueHistogram:a", {"p", "p", "q", "r\t5"}), "3\t1\t2\t5\t2.6666666666666665\t1.699673171197595");
  EXPECT_EQ(Aggregate::NameOf("LongValueSum:a:b"), "a:b");
}

TEST(Aggregate, TellsWhatItCannotAggregate) {
  EXPECT_NE(ReportOf("word", {}).find("the key \"word\" names no aggregate; the mapper writes LongValueSum:KEY"),
            std::string::npos);
  EXPECT_NE(ReportOf("Average:word", {}).find("names no aggregate"), std::string::npos);
  EXPECT_EQ(ReportOf("LongValueSum:a", {"1.5"}), "the value \"1.5\" is no whole number of 64 bits");
  EXPECT_EQ(ReportOf("DoubleValueSum:a", {"x"}), "the value \"x\" is no number");
}

}  // namespace
}  // namespace tusk::mr
