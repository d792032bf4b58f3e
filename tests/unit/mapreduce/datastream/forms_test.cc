#include <gmock/gmock.h>

#include "common/seqfile/sequence_parser.h"
#include "mapreduce/datastream/connectors/sinks.h"
#include "mapreduce/datastream/record_files.h"
#include "mapreduce/datastream/runtime/local_group.h"
#include "tests/unit/mapreduce/datastream/simulated_files.h"
#include "tests/unit/mapreduce/datastream/stream_run.h"

namespace tusk::stream {
namespace {

using testing::ElementsAre;

template <class Form, class T>
std::string Formed(const Form& form, const T& value) {
  std::string text;
  form(value, &text);
  return text;
}

TEST(Forms, OfRecordsNameTheirNumbersAndStrings) {
  const WindowResult<std::string_view, double> result{"a,\"b\"", {-10, 20}, 1.5};
  EXPECT_EQ(Formed(AsText{}, result), "a,\"b\"\t-10\t20\t1.5\n");
  EXPECT_EQ(Formed(AsCsv{}, result), "\"a,\"\"b\"\"\",-10,20,1.5\n");
  EXPECT_EQ((AsCsv{"user", "from, to"}.Head<std::pair<int, int>>()), "user,\"from, to\"\n");
  EXPECT_EQ(Formed(AsJson{"user", "from", "to", "mean"}, result), R"({"user":"a,\"b\"","from":-10,"to":20,"mean":1.5})"
                                                                  "\n");
  EXPECT_EQ(Formed(AsJson{"is", "not"}, std::pair(true, std::numeric_limits<double>::quiet_NaN())),
            "{\"is\":true,\"not\":null}\n");
}

// What a stream of (key, value) leaves in its folder's files.
template <class Form>
std::vector<std::string> FilesOf(uint64_t batch, const OutputSpec& output, const Form& form, bool restarts = false) {
  SimulatedFiles files(1);
  const auto source =
      std::make_shared<Events>(std::vector<Events::Item>{At(0, 1, "ann"), At(0, 2, "bob"), At(0, 3, "eve"), At(0, 4, "joe")});
  const auto group = LocalGroup::Make([&](Environment& environment) { environment.From(source).To(output, form); }, 1,
                                      NoArguments(), &files, nullptr);
  auto driver = Driver::Begin(&files, group->get(), {.folder = "/stream"}, 1000);
  for (Time clock = 1000; !(*driver)->Run(clock, {.records = batch}).value().ended; clock += 10) {
    if (restarts) driver = Driver::Begin(&files, group->get(), {.folder = "/stream"}, clock);
  }
  EXPECT_EQ((*driver)->Close(), OkStatus());
  std::vector<std::string> contents;
  const auto names = files.Names("/out");
  for (const std::string& name : *names) contents.push_back(files.Content("/out/" + name));
  return contents;
}

TEST(OutputFiles, BeginWithTheirHeadAndEndWhereTheyAreTold) {
  const AsCsv form{"user", "count"};
  EXPECT_THAT(FilesOf(1, TextFiles("/out"), form), ElementsAre("user,count\nann,1\nbob,2\neve,3\njoe,4\n"));
  EXPECT_THAT(FilesOf(1, TextFiles("/out", {.bytes = 20}), form),
              ElementsAre("user,count\nann,1\nbob,2\n", "user,count\neve,3\njoe,4\n"));
  EXPECT_THAT(FilesOf(1, TextFiles("/out", {.interval = milliseconds(30)}), form),
              ElementsAre("user,count\nann,1\nbob,2\neve,3\n", "user,count\njoe,4\n"));
}

TEST(OutputFiles, AreNotContinuedAfterARestart) {
  EXPECT_THAT(FilesOf(2, TextFiles("/out"), AsCsv{"user", "count"}, true),
              ElementsAre("user,count\nann,1\nbob,2\n", "user,count\neve,3\njoe,4\n"));
}

TEST(OutputFiles, OfRecordsAreThoseThatJobsRead) {
  for (const uint64_t batch : {1, 3, 1000}) {
    const auto files = FilesOf(batch, TextFiles("/out"), AsRecords{});
    ASSERT_EQ(files.size(), 1u);
    seqfile::SequenceParser parser;
    parser.Append(std::as_bytes(std::span(files[0])));
    parser.End();
    Lines records;
    while (true) {
      const auto next = parser.Next();
      ASSERT_TRUE(next.ok()) << next.status();
      if (!*next) break;
      int64_t value = 0;
      mr::DecodeScratch scratch;
      EXPECT_TRUE(mr::Decode<mr::ValueCodec>(parser.value(), scratch, &value));
      records.push_back(std::string(parser.key()) + " " + std::to_string(value));
    }
    EXPECT_TRUE(parser.done());
    EXPECT_EQ(parser.head()->key_class, "tusk.Key:s");
    EXPECT_EQ(parser.head()->value_class, "tusk.Value:i8");
    EXPECT_THAT(records, ElementsAre("ann 1", "bob 2", "eve 3", "joe 4"));
  }
}

}  // namespace
}  // namespace tusk::stream
