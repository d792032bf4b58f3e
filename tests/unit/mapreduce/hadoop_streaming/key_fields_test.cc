#include "mapreduce/hadoop_streaming/key_fields.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace tusk::mr {
namespace {

KeyFields Parsed(std::string_view options, std::string separator = "\t") {
  auto fields = KeyFields::Parse(options, std::move(separator));
  EXPECT_TRUE(fields.ok()) << fields.status();
  return std::move(fields).value();
}

// The numbers that KeyFieldBasedPartitioner of Hadoop 3.3 gives for 1,000 reducers.
TEST(KeyFields, PutKeysWhereHadoopPutsThem) {
  const std::vector<std::string> keys = {"a\t1", "b\t10",      "a.b\t-3",      "\t5",        "",
                                         "x\t",  "a\tb\tc\td", "ab\tcde\t007", "\xc3\xa9\t1"};
  const auto parts = [&keys](std::string_view options) {
    const KeyFields fields = Parsed(options);
    std::vector<uint32_t> found;
    for (const std::string& key : keys) found.push_back(fields.Partition(key, 1000));
    return found;
  };
  using Parts = std::vector<uint32_t>;
  EXPECT_EQ(parts("-k1,1"), (Parts{97, 98, 741, 0, 0, 120, 97, 105, 670}));
  EXPECT_EQ(parts("-k2,2"), (Parts{49, 567, 446, 53, 0, 0, 98, 340, 49}));
  EXPECT_EQ(parts("-k2"), (Parts{49, 567, 446, 53, 0, 0, 695, 714, 49}));
  EXPECT_EQ(parts("-k 1.2,1"), (Parts{0, 0, 524, 0, 0, 0, 0, 98, 561}));
  EXPECT_EQ(parts("-k2.2,2.3"), (Parts{0, 48, 51, 0, 0, 0, 378, 201, 0}));
  EXPECT_EQ(parts("-k1,2"), (Parts{545, 734, 578, 332, 0, 729, 594, 516, 118}));
  EXPECT_EQ(parts("-k3"), (Parts{0, 0, 0, 0, 0, 0, 518, 671, 0}));
}

std::string Sorted(std::string_view options, std::vector<std::string> keys, std::string separator = "\t") {
  const KeyFields fields = Parsed(options, std::move(separator));
  std::stable_sort(keys.begin(), keys.end(),
                   [&](const std::string& a, const std::string& b) { return fields.Order(a) < fields.Order(b); });
  std::string all;
  for (const std::string& key : keys) all += key + " ";
  return all;
}

TEST(KeyFields, SortNumbersAsNumbers) {
  const std::vector<std::string> keys = {"a,10", "b,9", "c,-3", "d,0.5", "e,-12.25", "f,100", "g,x", "h,-0", "i,0.25", "j,-12.5"};
  EXPECT_EQ(Sorted("-k2,2n", keys, ","), "j,-12.5 e,-12.25 c,-3 g,x h,-0 i,0.25 d,0.5 b,9 a,10 f,100 ");
  EXPECT_EQ(Sorted("-k2,2nr", keys, ","), "f,100 a,10 b,9 d,0.5 i,0.25 g,x h,-0 c,-3 e,-12.25 j,-12.5 ");
  EXPECT_EQ(Sorted("-k2,2 -nr", keys, ","), Sorted("-k2nr,2", keys, ",")) << "for all fields that do not say it themselves";
  EXPECT_EQ(Sorted("-n", {"10", "9", "010"}), "9 10 010 ");
}

TEST(KeyFields, SortByOneFieldAfterTheOther) {
  EXPECT_EQ(Sorted("-k1,1r -k2,2n", {"a.2", "b.10", "a.1", "b.9", "ab.1"}, "."), "b.9 b.10 ab.1 a.1 a.2 ");
  EXPECT_EQ(Sorted("-k2.2,2.3", {"x.azz", "y.zab", "z.b"}, "."), "z.b y.zab x.azz ") << "a key without such characters is first";
  EXPECT_EQ(Sorted("-k2,2r", {"a", "b.1", "c.2"}, "."), "c.2 b.1 a ") << "and last in reverse";
  EXPECT_EQ(Sorted("-k2,2", {"1||b|", "2||a||c"}, "||"), "2||a||c 1||b| ");
  using namespace std::string_literals;
  EXPECT_LT(Parsed("-k1,1 -k2,2").Order("a\tz"), Parsed("-k1,1 -k2,2").Order("a\0\ta"s));
}

TEST(KeyFields, TellWhatIsNoField) {
  for (const char* options : {"-k", "-k0", "-k1,2g", "-k1.0", "-k1,", "-k99999999999"}) {
    EXPECT_NE(KeyFields::Parse(options, "\t").status().message().find("names no part of a key"), std::string::npos) << options;
  }
  EXPECT_NE(KeyFields::Parse("-k1 -u", "\t").status().message().find("\"-u\" says nothing about keys"), std::string::npos);
  EXPECT_FALSE(KeyFields::Parse("-k1", "").ok());
}

}  // namespace
}  // namespace tusk::mr
