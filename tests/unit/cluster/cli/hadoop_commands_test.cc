#include "cluster/cli/hadoop_commands.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tusk::cluster {
namespace {

using ::testing::HasSubstr;
using Words = std::vector<std::string>;

Words InOurs(std::string_view program, Words arguments) {
  const auto call = TranslateHadoopCommand(program, std::move(arguments), "/opt/bin");
  return call.ok() ? call->words : Words{"refused: " + call.status().message()};
}

TEST(HadoopCommands, TranslateToTheEquivalentTuskCommand) {
  EXPECT_EQ(InOurs("hadoop", {"fs", "-Ddfs.replication=1", "-ls", "/"}), (Words{"fs", "-Ddfs.replication=1", "-ls", "/"}));
  EXPECT_EQ(InOurs("hdfs", {"dfsadmin", "-report"}), (Words{"dfsadmin", "-report"}));
  EXPECT_EQ(InOurs("mapred", {"job", "-kill", "job_1_0001"}), (Words{"job", "-kill", "job_1_0001"}));
  EXPECT_EQ(InOurs("hadoop", {}), Words{});
}

TEST(HadoopCommands, OptionsOfTheShellStandBeforeTheCommand) {
  const auto call =
      TranslateHadoopCommand("hdfs", {"--config", "/etc/hadoop", "--loglevel", "WARN", "--debug", "dfs", "--config"}, "");
  ASSERT_TRUE(call.ok()) << call.status();
  EXPECT_EQ(call->configuration, "/etc/hadoop");
  EXPECT_EQ(call->words, (Words{"dfs", "--config"}));
  EXPECT_THAT(InOurs("hdfs", {"--config"})[0], HasSubstr("refused: --config wants a value"));
}

TEST(HadoopCommands, AJarOfStreamingIsStreamingWhereverItLies) {
  const Words job{"job", "streaming", "--like-hadoop", "-input", "/a"};
  for (const auto* jar : {"hadoop-streaming.jar", "/usr/lib/hadoop-mapreduce/hadoop-streaming-2.10.1.jar",
                          "/opt/contrib/streaming/hadoop-0.20.2-cdh3u6-streaming.jar", "lib/hadoop-streaming-*.jar"}) {
    EXPECT_EQ(InOurs("hadoop", {"jar", jar, "-input", "/a"}), job) << jar;
  }
  EXPECT_EQ(InOurs("hadoop", {"jar", "hadoop-streaming.jar", "org.apache.hadoop.streaming.HadoopStreaming", "-input", "/a"}),
            job);
  EXPECT_EQ(InOurs("mapred", {"streaming", "-input", "/a"}), job);
}

TEST(HadoopCommands, ExamplesOfHadoopAreOurExamplesWithTheirPropertiesAsFlags) {
  EXPECT_EQ(InOurs("hadoop", {"jar", "/x/hadoop-mapreduce-examples-3.4.1.jar", "terasort", "-Dmapreduce.job.reduces=4",
                              "-Ddfs.replication=1", "/in", "/out"}),
            (Words{"-D", "dfs.replication=1", "job", "submit", "/opt/bin/terasort", "/in", "/out", "--reduces", "4"}));
  EXPECT_EQ(InOurs("hadoop", {"jar", "hadoop-examples.jar", "teragen", "-Dmapred.map.tasks=4", "100", "/out"}),
            (Words{"job", "submit", "/opt/bin/teragen", "100", "/out", "--maps", "4"}));
  EXPECT_THAT(InOurs("hadoop", {"jar", "hadoop-examples.jar", "sudoku"}),
              testing::ElementsAre("java", "org.apache.hadoop.util.RunJar", "hadoop-examples.jar", "sudoku"));
}

TEST(HadoopCommands, WhatIsNotThereIsRefusedWithWhatToUse) {
  EXPECT_THAT(InOurs("hadoop", {"jar", "my-job.jar", "com.example.Job"}),
              testing::ElementsAre("java", "org.apache.hadoop.util.RunJar", "my-job.jar", "com.example.Job"));
  EXPECT_THAT(InOurs("hadoop", {"jar", "spark-streaming.jar"})[0], "java");
  EXPECT_THAT(InOurs("hadoop", {"jar"})[0], HasSubstr("wants a file"));
  EXPECT_EQ(InOurs("hadoop", {"distcp", "/a", "/b"}), (Words{"distcp", "/a", "/b"}));
  EXPECT_THAT(InOurs("hdfs", {"namenode", "-format"})[0], HasSubstr("nothing has to be formatted"));
  EXPECT_EQ(InOurs("hdfs", {"namenode"}), Words{"namenode"});
  EXPECT_THAT(InOurs("hdfs", {"crypto", "-listZones"})[0], HasSubstr("no `hdfs crypto`"));
  EXPECT_EQ(InOurs("hdfs", {"ec", "-listPolicies"}), (Words{"ec", "-listPolicies"}));
}

}  // namespace
}  // namespace tusk::cluster
