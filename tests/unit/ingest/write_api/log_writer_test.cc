#include "ingest/write_api/log_writer.h"

#include <gmock/gmock.h>

#include <atomic>
#include <set>

#include "common/base/random.h"
#include "ingest/write_api/maintenance.h"
#include "sqlgateway/execution/warehouse/rows/row_log.h"
#include "tests/unit/ingest/write_api/samples.h"
#include "tests/unit/ingest/write_api/warehouse.h"

namespace tusk::sql::ingest {
namespace {

class RowLog : public ::testing::Test {
 protected:
  static tables::Metadata Numbers() {
    tables::Metadata table;
    table.fields = {{"n", "long"}};
    return table;
  }
  Append Rows(StreamId stream, std::optional<int64_t> offset, const std::vector<int64_t>& numbers) {
    std::vector<std::string> rows;
    for (const int64_t number : numbers) rows.push_back("{\"n\":" + std::to_string(number) + "}");
    return std::get<Append>(house_.Pack(samples::Json(rows), stream, offset));
  }
  std::string All() { return house_.Select("SELECT * FROM public.t ORDER BY n"); }
  size_t Segments() { return house_.files->List(house_.Log())->size(); }
  tables::Change Altered(const tables::Field& column) {
    tables::Change change{
        .folder = Warehouse::kFolder, .base = house_.Table(), .added = {}, .removed = {}, .metadata = house_.Table()->metadata};
    column.name == "n" ? void(change.metadata->fields[0] = column) : change.metadata->fields.push_back(column);
    return change;
  }
  static std::optional<Refusal::Kind> Refused(LogWriter& writer, const Request& request) {
    const Answer answer = Warehouse::Ask(writer, request);
    return answer.refusal ? std::optional(answer.refusal->kind) : std::nullopt;
  }

  static constexpr StreamId kOne{1};
  Warehouse house_{Numbers()};
};

TEST_F(RowLog, ASecondServerGoesOnWhereTheFirstWasAndTheFirstWhereTheSecond) {
  LogWriter first = house_.NewWriter(), second = house_.NewWriter();
  first.Run(std::vector<Request>{Create{kOne}, Rows(kOne, 0, {1, 2})});
  EXPECT_EQ(Refused(second, Rows(kOne, 0, {1, 2})), Refusal::Kind::kAlreadyExists);
  EXPECT_FALSE(Refused(second, Rows(kOne, 2, {3})));
  EXPECT_EQ(Refused(first, Rows(kOne, 2, {3})), Refusal::Kind::kAlreadyExists);
  EXPECT_EQ(All(), "1|2|3");
}

TEST_F(RowLog, AFrameThatIsCutOffAnywhereIsNotThereAndWhatFollowsIs) {
  const std::string path = rowlog::SegmentPath(house_.Log(), 1);
  LogWriter writer = house_.NewWriter();
  writer.Run(std::vector<Request>{Create{kOne}, Rows(kOne, 0, {1})});
  const size_t whole = house_.files->Get(path).size();
  Warehouse::Ask(writer, Rows(kOne, 1, {2}));
  const std::string bytes = house_.files->Get(path);
  ASSERT_TRUE(house_.files->RecoverLease(path).ok());
  for (size_t length = bytes.size() - 1; length > whole; --length) {
    ASSERT_TRUE(house_.files->Truncate(path, length).ok());
    EXPECT_EQ(All(), "1");
  }
  LogWriter next = house_.NewWriter();
  EXPECT_FALSE(Refused(next, Rows(kOne, 1, {3})));
  EXPECT_EQ(All(), "1|3");
}

TEST_F(RowLog, SegmentsGoOnceTheyAreMovedUnlessAPendingStreamHasRowsInThem) {
  LogWriter writer = house_.NewWriter(1);  // a segment for each group
  writer.Run(std::vector<Request>{Create{kOne, StreamType::kPending}, Rows(kOne, 0, {1})});
  for (const int64_t number : {2, 3, 4}) Warehouse::Ask(writer, Rows({}, {}, {number}));
  ASSERT_TRUE(FlushAndTrim(*house_.warehouse, writer.PlanFlush()).ok());
  EXPECT_EQ(Segments(), 2);
  writer.Run(std::vector<Request>{Finalize{kOne}, Commit{{kOne}}});
  writer.SealLog();
  ASSERT_TRUE(FlushAndTrim(*house_.warehouse, writer.PlanFlush()).ok());
  EXPECT_EQ(Segments(), 1);
  EXPECT_EQ(All(), "1|2|3|4");
}

TEST_F(RowLog, OfTwoThatMoveTheSameRowsOneCommits) {
  LogWriter writer = house_.NewWriter();
  Warehouse::Ask(writer, Rows({}, {}, {1}));
  const auto other = *house_.engines.Borrow(house_.files);
  bool overtaken = false;
  house_.files->SetFault([&](std::string_view operation, const std::string& path) {
    if (operation == "create" && path.find("_delta_log") != path.npos && !std::exchange(overtaken, true))
      return FlushAndTrim(*other, writer.PlanFlush());
    return OkStatus();
  });
  EXPECT_EQ(All(), "1");
  EXPECT_TRUE(overtaken);
  EXPECT_EQ(std::ranges::count_if(house_.files->AllPaths(), [](const std::string& path) { return path.ends_with(".parquet"); }),
            1);
}

TEST_F(RowLog, RowsFromBeforeANewColumnHaveNullInIt) {
  LogWriter writer = house_.NewWriter();
  const Append early = Rows({}, {}, {2});
  Warehouse::Ask(writer, Rows({}, {}, {1}));
  const tables::Change added = Altered({"s", "string"});
  ASSERT_TRUE(warehouse::FenceRowLogForAlter(*house_.files, added).ok() && house_.Commit(added).ok());
  EXPECT_EQ(Warehouse::Ask(writer, early).schema->row.children.size(), 2);
  EXPECT_EQ(All(), "1 NULL|2 NULL");
}

TEST_F(RowLog, AChangeThatOldRowsNeedNotFitWaitsUntilThereAreNoneAndNoneComesAfterIt) {
  const tables::Field required{"n", "long", false};
  LogWriter writer = house_.NewWriter();
  const Append late = Rows({}, {}, {3});
  writer.Run(std::vector<Request>{Rows({}, {}, {1}), Create{kOne, StreamType::kPending}, Rows(kOne, 0, {2})});
  EXPECT_EQ(FromStatus(warehouse::FenceRowLogForAlter(*house_.files, Altered(required))).code, "55006");
  EXPECT_EQ(All(), "1");

  const tables::Change overtaken = Altered(required);
  ASSERT_TRUE(warehouse::FenceRowLogForAlter(*house_.files, overtaken).ok());
  LogWriter next = house_.NewWriter();
  EXPECT_FALSE(Refused(next, Get{kOne}));
  EXPECT_EQ(house_.Commit(overtaken).code(), Code::kAborted);

  ASSERT_TRUE(warehouse::FenceRowLogForAlter(*house_.files, Altered(required)).ok() && house_.Commit(Altered(required)).ok());
  EXPECT_EQ(Refused(next, late), Refusal::Kind::kAborted);
  EXPECT_EQ(Refused(next, Finalize{kOne}), Refusal::Kind::kNotFound);
}

TEST_F(RowLog, RowsForColumnsThatAnotherProgramHasReplacedAreNotReadAsOthers) {
  LogWriter writer = house_.NewWriter();
  Warehouse::Ask(writer, Rows({}, {}, {1}));
  ASSERT_TRUE(house_.Commit(Altered({"n", "date"})).ok());
  EXPECT_THAT(All(), ::testing::HasSubstr("another program has changed"));
  ASSERT_TRUE(house_.files->Delete(house_.Log(), true).ok());
  EXPECT_EQ(All(), "");
  LogWriter next = house_.NewWriter();
  house_.files->SetFault(
      [](std::string_view operation, const std::string&) { return operation == "sync" ? Unavailable("planted") : OkStatus(); });
  EXPECT_EQ(Refused(next, Rows({}, {}, {2})), Refusal::Kind::kUnavailable);
  house_.files->SetFault(nullptr);
  EXPECT_EQ(All(), "");
  EXPECT_FALSE(Refused(next, Rows({}, {}, {1})));
  EXPECT_EQ(All(), "1970-01-02");
}

TEST_F(RowLog, ACommentOnAColumnCostsNoStreamItsRows) {
  LogWriter writer = house_.NewWriter();
  writer.Run(std::vector<Request>{Create{kOne, StreamType::kPending}, Rows(kOne, 0, {1})});
  ASSERT_TRUE(house_.Commit(Altered({"n", "long", true, {{"comment", R"("a number")"}}})).ok());
  writer.Run(std::vector<Request>{Finalize{kOne}, Commit{{kOne}}});
  EXPECT_EQ(All(), "1");
}

TEST_F(RowLog, ACommitOfMoreThanTheEngineHoldsIsMoved) {
  tables::Change wide = Altered({"c", "string"});
  for (int i = 0; i < 400; ++i) wide.metadata->fields.push_back({"c" + std::to_string(i), "string"});
  ASSERT_TRUE(house_.Commit(wide).ok());
  LogWriter writer = house_.NewWriter();
  EXPECT_FALSE(Refused(writer, Rows({}, {}, std::vector<int64_t>(100'000, 1))));
  EXPECT_EQ(house_.Select("SELECT sum(n) FROM public.t"), "100000");
}

TEST_F(RowLog, StreamsExpire) {
  const auto advance = [this](std::chrono::hours time) {
    house_.clock.Advance(time);
    house_.files->SetNow(house_.clock.WallMillis());
  };
  advance(std::chrono::hours(0));
  LogWriter writer = house_.NewWriter();
  Warehouse::Ask(writer, Create{kOne});
  advance(std::chrono::hours(71));
  EXPECT_FALSE(Refused(writer, Get{kOne}));
  advance(std::chrono::hours(2));
  EXPECT_EQ(Refused(writer, Get{kOne}), Refusal::Kind::kNotFound);
}

TEST_F(RowLog, AServerWhoseClockIsAheadExpiresNoStream) {
  house_.files->SetNow(house_.clock.WallMillis());
  LogWriter first = house_.NewWriter(), second = house_.NewWriter();
  Warehouse::Ask(first, Create{kOne});
  house_.clock.Advance(std::chrono::days(30));
  EXPECT_FALSE(Refused(second, Get{kOne}));
}

// Clients repeat a request until it has an answer; the file system fails at any step, and servers come and go.
TEST_F(RowLog, EachRowIsInTheTableOnceFromWhenItsAppendFlushOrCommitIsAnswered) {
  const char* const given = std::getenv("TUSK_SEED");
  const uint64_t seed = given == nullptr ? 1 : std::strtoull(given, nullptr, 10);
  SCOPED_TRACE("TUSK_SEED=" + std::to_string(seed));
  Random random(seed);
  std::optional<LogWriter> writer;
  const auto with_faults = [&](const auto& step) {
    // One operation of every other step, an early or a late one. With a chance for each operation, a step that needs many would never get through.
    std::atomic<int64_t> before = random.Below(2) == 0 ? static_cast<int64_t>(random.Below(uint64_t{2} << random.Below(8))) : -1;
    house_.files->SetFault(
        [&](std::string_view, const std::string&) { return before-- == 0 ? Unavailable("planted") : OkStatus(); });
    step();
    house_.files->SetFault(nullptr);
  };
  const auto insist = [&](const Request& request) {
    for (Answer answer{.refusal = Refusal{Refusal::Kind::kUnavailable, ""}};
         answer.refusal && answer.refusal->ends_connection();) {
      if (!writer || random.Below(25) == 0) writer.emplace(house_.NewWriter(600));
      with_faults([&] { answer = Warehouse::Ask(*writer, request); });
      const bool is_repeated = answer.refusal && answer.refusal->kind == Refusal::Kind::kAlreadyExists;
      EXPECT_TRUE(!answer.refusal || answer.refusal->ends_connection() || is_repeated) << answer.refusal->message;
    }
  };
  struct Client {
    StreamId id;
    std::vector<int64_t> sent{};
    size_t shown = 0;
  };
  std::vector<Client> clients(6);
  std::set<int64_t> expected;
  for (int64_t step = 1, number = 0; step <= 300; ++step) {
    const size_t which = random.Below(clients.size());
    Client& client = clients[which];
    const auto type = static_cast<StreamType>(1 + which % 3);
    const auto show = [&](size_t end) {
      for (; client.shown < end; ++client.shown) expected.insert(client.sent[client.shown]);
    };
    if (client.id == StreamId()) insist(Create{client.id = StreamId(step), type});
    const std::vector<int64_t> numbers{++number, ++number, ++number};
    insist(Rows(client.id, std::ssize(client.sent), numbers));
    client.sent.insert(client.sent.end(), numbers.begin(), numbers.end());
    if (type == StreamType::kCommitted) show(client.sent.size());
    if (const size_t last = random.Below(client.sent.size()); type == StreamType::kBuffered)
      insist(Flush{client.id, static_cast<int64_t>(last)}), show(last + 1);
    if (random.Below(8) == 0) {
      insist(Finalize{client.id});
      if (type == StreamType::kPending) insist(Commit{{client.id}}), show(client.sent.size());
      client = {};
    }
    if (random.Below(40) == 0) writer->SealLog();
    if (random.Below(10) == 0) with_faults([&] { (void)FlushAndTrim(*house_.warehouse, writer->PlanFlush()); });
    if (step % 20 != 0) continue;
    std::string rows;
    for (const int64_t shown : expected) rows += (rows.empty() ? "" : "|") + std::to_string(shown);
    ASSERT_EQ(All(), rows) << "step " << step;
  }
}

}  // namespace
}  // namespace tusk::sql::ingest
