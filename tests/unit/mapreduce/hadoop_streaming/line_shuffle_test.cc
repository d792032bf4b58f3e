#include "mapreduce/hadoop_streaming/line_shuffle.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "mapreduce/hadoop_streaming/streaming_program.h"

namespace tusk::mr {
namespace {

// The lines as reducers get them, partition by partition: "0: a 1|a 2| 1: b 3|".
std::string Shuffled(std::vector<std::pair<std::string, std::string>> options, const std::vector<std::string>& lines) {
  Context::Task task;
  task.reducers = 3;
  const Context context(task, options);
  auto shuffle = LineShuffle::Of(context);
  EXPECT_TRUE(shuffle.ok()) << shuffle.status();
  std::multimap<std::string, std::string> records;
  for (const std::string& line : lines) {
    const LineShuffle::Record record = shuffle->FromMapper(line);
    records.emplace(record.key, record.value);
  }
  std::string all;
  for (const auto& [key, value] : records) {
    const auto line = shuffle->ForReducer(key, value);
    all += std::string(line[0]).append(line[1]) + "|";
  }
  return all;
}

TEST(LineShuffle, KeepsLinesAndOrdersThemByKey) {
  EXPECT_EQ(Shuffled({}, {"b\t2", "a\t1\tx", "c", "a\t", "b"}), "a\t1\tx|a\t|b\t2|b|c|");
}

TEST(LineShuffle, HasATabBehindTheKeyForReducers) {
  const std::string separator(streaming::kSeparator), fields(streaming::kKeyFields), reducer(streaming::kReducerSeparator);
  EXPECT_EQ(Shuffled({{separator, ","}}, {"b,2", "a,1,x", "c"}), "a\t1,x|b\t2|c|");
  EXPECT_EQ(Shuffled({{separator, ","}, {fields, "2"}}, {"b,2", "a,1,x"}), "a,1\tx|b,2|");
  EXPECT_EQ(Shuffled({{separator, "||"}, {reducer, ";"}}, {"a||1||x"}), "a;1||x|");
}

TEST(LineShuffle, OrdersByPartitionAndComparatorWithoutChangingLines) {
  const std::string fields(streaming::kKeyFields), partitioner(streaming::kPartitioner), comparator(streaming::kComparator);
  // 'a' is in partition 1 of 3, 'b' in 2, 'c' in 0.
  EXPECT_EQ(Shuffled({{fields, "2"}, {partitioner, "-k1,1"}}, {"a\t2", "b\t1\tx", "a\t1\ty", "c\t9"}),
            "c\t9|a\t1\ty|a\t2|b\t1\tx|");
  EXPECT_EQ(Shuffled({{fields, "2"}, {partitioner, "-k1,1"}, {comparator, "-k2,2nr"}}, {"a\t9", "b\t1", "a\t10\ty", "a"}),
            "a\t10\ty|a\t9|a|b\t1|");
}

}  // namespace
}  // namespace tusk::mr
