#include "mapreduce/distcp/options.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "mapreduce/distcp/filters.h"
#include "mapreduce/distcp/location.h"
#include "tests/harness/fake_file_system.h"
#include "tests/harness/java_answers/answers.h"

namespace tusk::mr::distcp {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

std::string RefusalOf(std::vector<std::string> flags) {
  flags.insert(flags.end(), {"/a", "/b"});
  return ParseOptions(flags).status().message();
}

TEST(DistCpOptions, TakeFlagsAnywhereWithOneDashOrTwo) {
  const auto options = ParseOptions({"--update", "/a", "-m", "3", "/b", "-bandwidth", "0.5", "/t", "-pug", "-diff", "s1", "."});
  ASSERT_TRUE(options.ok()) << options.status();
  EXPECT_THAT(options->sources, ElementsAre("/a", "/b"));
  EXPECT_EQ(options->target, "/t");
  EXPECT_TRUE(options->update);
  EXPECT_EQ(options->maps, 3U);
  EXPECT_EQ(options->copy.bytes_per_second, 512 * kKiB);
  EXPECT_EQ(options->copy.preserved, "ug");
  EXPECT_EQ(options->diff->to, "");
}

TEST(DistCpOptions, RefuseByNameWhatIsNotObeyed) {
  for (const char* flag : {"-async", "-rdiff", "-log", "-direct", "-xtrack", "-copybuffersize", "-filelimit", "-pe"}) {
    EXPECT_THAT(RefusalOf({flag}), HasSubstr(std::string(flag) + " is not supported"));
  }
  EXPECT_THAT(RefusalOf({"-strategy", "dynamic"}), HasSubstr("dynamic is not supported"));
  EXPECT_THAT(RefusalOf({"-updat"}), HasSubstr("did you mean -update"));
  EXPECT_THAT(RefusalOf({"-pz"}), HasSubstr("unknown letter"));
  EXPECT_THAT(RefusalOf({"-update", "-D", "dfs.replication=1"}), HasSubstr("before all other flags"));
}

TEST(DistCpOptions, RefuseContradictionsAndWrongValues) {
  const std::vector<std::vector<std::string>> wrong{{"-delete"},
                                                    {"-update", "-overwrite"},
                                                    {"-atomic", "-update"},
                                                    {"-append"},
                                                    {"-diff", "a", "b"},
                                                    {"-update", "-delete", "-diff", "a", "b"},
                                                    {"-tmp", "/x"},
                                                    {"-m", "many"},
                                                    {"-update", "-append", "-skipcrccheck"},
                                                    {"-bandwidth", "nan"},
                                                    {"-bandwidth", "0"},
                                                    {"--compare", "-update", "-delete"},
                                                    {"-f", "/list"},
                                                    {"-blocksperchunk", "-1"},
                                                    {"-update", "-diff", "a", "../b"}};
  for (const auto& flags : wrong) EXPECT_NE(RefusalOf(flags), "") << flags.front();
  EXPECT_FALSE(ParseOptions({"/a"}).ok());
  EXPECT_FALSE(ParseOptions({"/a", "/b", "-m"}).ok());
}

TEST(DistCpLocations, NameTheOwnClusterOrAnother) {
  const testing::FakeFileSystem own;
  EXPECT_EQ(*ParseLocation("a/../b/", own), (Location{"", "/user/ann/b"}));
  EXPECT_EQ(*ParseLocation(own.Uri() + "/a", own), (Location{"", "/a"}));
  EXPECT_EQ(*ParseLocation("hdfs://other", own), (Location{"hdfs://other", "/"}));
  EXPECT_EQ(*ParseLocation("webhdfs://a:1,b:2//x/*", own), (Location{"webhdfs://a:1,b:2", "/x/*"}));
  EXPECT_EQ(*ParseLocation("s3a://bucket/a", own), (Location{"s3://bucket", "/a"}));
  for (const char* word :
       {"gs://bucket/a", "s3:///a", "swebhdfs:/a", "file:///tmp", "webhdfs:/a", "webhdfs:///a", "hdfs://a:x/", ""}) {
    EXPECT_EQ(ParseLocation(word, own).status().code(), Code::kInvalidArgument) << word;
  }
}

TEST(DistCpFilters, MatchTheWholeUri) {
  const auto filters = Filters::Parse(".*\\.tmp\r\n\n/a\n");
  EXPECT_TRUE(filters->Excludes("hdfs://h", "/a/b.tmp").value());
  EXPECT_FALSE(filters->Excludes("hdfs://h", "/a/b.tmp/c").value());
  EXPECT_FALSE(filters->Excludes("hdfs://h", "/a").value());
  EXPECT_TRUE(Filters::Parse("\uFEFF.*\\.tmp")->Excludes("hdfs://h", "/a/b.tmp").value());
  EXPECT_THAT(Filters::Parse("(?!x).*").status().message(), HasSubstr("lookaround"));
}

TEST(DistcpFilters, AWordBoundaryFailsOnlyForPathsBeyondAscii) {
  const auto filters = Filters::Parse(R"(.*\btmp\b.*)");
  EXPECT_TRUE(filters->Excludes("hdfs://h", "/a/tmp/b").value());
  EXPECT_FALSE(filters->Excludes("hdfs://h", "/a/tmpx/b").value());
  EXPECT_THAT(filters->Excludes("hdfs://h", "/a/tmpé").status().message(), HasSubstr("/a/tmpé"));
}

TEST(DistcpFilters, MatchAsJavaDoesOrAreRefused) {
  for (const auto& row : java_answers::kRegexes) {
    const auto filters = Filters::Parse(row.pattern);
    const Result<bool> excludes = filters.ok() ? filters->Excludes("", row.text) : filters.status();
    if (row.AllowsRefusal(excludes.status())) continue;
    EXPECT_EQ(excludes.ok() ? java_answers::Answer(*excludes) : "error", row.matches_whole) << row.pattern << " in " << row.text;
  }
}

}  // namespace
}  // namespace tusk::mr::distcp
