// Writer, outbox and backoff together, against a server in memory.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/harness/fake_ingest_service.h"

namespace tusk::sql {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;

struct Writing {
  explicit Writing(uint64_t seed = 1) : server(std::make_shared<testing::FakeIngestService>(seed)) {}
  std::unique_ptr<RowWriter> Writer(WriterOptions options = {.request_bytes = 20}) {
    return client.WriteJson(stream, options).value();
  }
  Duration elapsed() const { return server->Now() - TimePoint(); }

  const std::shared_ptr<testing::FakeIngestService> server;
  const IngestClient client{server, 60s};
  const std::string stream = client.CreateStream("t", WriteStream::Type::kCommitted)->name;
};

Status AddAll(RowWriter& writer, const std::vector<std::string>& rows) {
  for (size_t i = 0; i < rows.size(); ++i) {
    if (const Status added = writer.Add(rows[i], i); !added.ok()) return added;
  }
  return writer.Flush();
}

TEST(RowWriter, WritesEachGoodRowOnceAndTellsOfEachBadOneOnceWhateverFails) {
  for (uint64_t seed = 1; seed <= 300; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Random random(seed);
    Writing writing(seed);
    writing.server->fails_one_in = 4 + random.Below(20);
    std::vector<std::string> all, good;
    std::vector<uint64_t> bad, told;
    for (uint64_t i = 0; i < 100; ++i) {
      all.push_back(random.OneIn(8) ? "bad" : std::to_string(i));
      all.back() == "bad" ? bad.push_back(i) : good.push_back(all.back());
    }
    const auto writer = writing.Writer({.request_bytes = 1 + random.Below(60), .requests_in_flight = 1 + random.Below(6)});
    ASSERT_EQ(AddAll(*writer, all), OkStatus());
    ASSERT_EQ(writer->Finish().value(), writer->next_offset());
    ASSERT_EQ(writing.server->Rows(), good);
    for (const RowError& error : writer->TakeErrors()) told.push_back(error.tag);
    ASSERT_EQ(told, bad);
  }
}

TEST(RowWriter, KeepsAsManyRequestsInFlightAsItIsTold) {
  Writing writing;
  ASSERT_TRUE(AddAll(*writing.Writer({.request_bytes = 1, .requests_in_flight = 3}), std::vector<std::string>(9, "a")).ok());
  EXPECT_EQ(writing.server->max_in_flight, 3u);
  EXPECT_EQ(writing.server->rows_sent, 9u);
}

TEST(RowWriter, WaitsAsLongAsTheServerSays) {
  Writing writing;
  writing.server->answers = {{ResourceExhausted("quota"), 90s}};
  ASSERT_TRUE(AddAll(*writing.Writer(), {"a"}).ok());
  EXPECT_GE(writing.elapsed(), 90s);
  EXPECT_THAT(writing.server->Rows(), ElementsAre("a"));
}

TEST(RowWriter, GivesUpWhenNothingHasSucceededForItsTimeout) {
  Writing writing;
  const auto writer = writing.Writer();
  writing.server->fails_one_in = 1;
  EXPECT_EQ(AddAll(*writer, {"a"}).code(), Code::kUnavailable);
  EXPECT_GT(writing.elapsed(), 60s);
  EXPECT_LT(writing.elapsed(), 65s);
  writing.server->fails_one_in = 0;
  EXPECT_EQ(writer->Add("b").code(), Code::kUnavailable);
}

TEST(RowWriter, DoesNotWaitForWhatCannotPass) {
  Writing writing;
  const auto writer = writing.Writer();
  writing.server->streams[0].expired = true;
  EXPECT_EQ(AddAll(*writer, {"a"}).code(), Code::kNotFound);
  EXPECT_LT(writing.elapsed(), 1ms);
}

TEST(RowWriter, PassesOverRepeatedRowsAlsoIfTheyArriveLate) {
  Writing writing;
  writing.server->streams[0].rows = {"a"};
  const auto writer = writing.Writer({.request_bytes = 1, .requests_in_flight = 1, .from = 0});
  writing.server->streams[0].rows = {"a", "b", "c", "d", "e"};
  ASSERT_TRUE(AddAll(*writer, {"a", "b", "c", "d", "e", "f"}).ok());
  EXPECT_THAT(writing.server->Rows(), ElementsAre("a", "b", "c", "d", "e", "f"));
}

TEST(RowWriter, NoticesAnotherWriterOfItsStream) {
  Writing writing;
  const auto writer = writing.Writer();
  writing.server->streams[0].rows = {"x", "y"};
  EXPECT_EQ(AddAll(*writer, {"a"}).code(), Code::kFailedPrecondition);
}

TEST(RowWriter, DoesNotLeaveOutARowThatTheStreamHasAlready) {
  Writing writing;
  const auto writer = writing.Writer({.from = 0});
  writing.server->streams[0].rows = {"bad by now"};
  ASSERT_TRUE(AddAll(*writer, {"bad by now", "b"}).ok());
  EXPECT_THAT(writing.server->Rows(), ElementsAre("bad by now", "b"));
  EXPECT_TRUE(writer->TakeErrors().empty());
}

TEST(RowWriter, WritesNothingBehindABadRowIfItsOwnerObjects) {
  Writing writing;
  const auto writer =
      writing.Writer({.request_bytes = 1, .on_refused = [](const auto& errors) { return Cancelled(errors[0].row); }});
  EXPECT_EQ(AddAll(*writer, {"a", "bad", "c"}), Cancelled("bad"));
  EXPECT_THAT(writing.server->Rows(), ElementsAre("a"));
}

TEST(RowWriter, GoesOnBehindARowThatIsTooLong) {
  Writing writing;
  const auto writer = writing.Writer();
  EXPECT_EQ(writer->Add(std::string(kMaxRowBytes + 1, 'x')).code(), Code::kInvalidArgument);
  EXPECT_TRUE(AddAll(*writer, {"a"}).ok());
}

TEST(PathOfTable, TakesPublicForASchemaThatIsNotNamed) {
  EXPECT_EQ(PathOfTable("t").value(), "projects/tusk/datasets/public/tables/t");
  EXPECT_EQ(PathOfTable("s.t").value(), "projects/tusk/datasets/s/tables/t");
  for (const char* name : {"", "s.", ".t", "a/b", "\xFF"}) EXPECT_FALSE(PathOfTable(name).ok()) << name;
}

}  // namespace
}  // namespace tusk::sql
