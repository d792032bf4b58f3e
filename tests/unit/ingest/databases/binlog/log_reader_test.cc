#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/try.h"
#include "tests/unit/ingest/databases/binlog/recorded.h"

namespace tusk::databases::binlog {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

// The expected values are the literals of recorded.sql.
class RecordedBinlog : public testing::TestWithParam<Flavor> {
 protected:
  Status Read(const std::string& position) {
    TUSK_ASSIGN(LogPosition start, LogPosition::Parse(GetParam(), position));
    LogReader reader(start, changes_);
    sink_ = {};
    // The server leaves out the transactions before the start.
    bool is_sent = true;
    for (const std::string& bytes : events_) {
      bool has_checksum = true;
      TUSK_ASSIGN(const Event event, ParseEvent(bytes, has_checksum));
      if (event.type == EventType::kGtid || event.type == EventType::kTaggedGtid || event.type == EventType::kMariaDbGtid)
        is_sent = !start.start().Contains(ParseGtidEvent(event)->gtid);
      if (is_sent) TUSK_TRY(reader.Take(bytes, sink_));
    }
    return OkStatus();
  }

  std::vector<std::string> Changes() const {
    std::vector<std::string> changes;
    for (const auto& transaction : sink_.committed)
      if (!transaction.changes.empty()) changes.push_back(transaction.changes);
    return changes;
  }

  std::string Uuid() const { return "6ffa9452-0279-11f2-b0dd-02fc00000001"; }
  std::string First() const { return (GetParam() == Flavor::kMariaDb ? "0-1-2" : Uuid() + ":1-2") + " server=1 time=0"; }

  std::vector<std::string> events_ = SplitEvents(RecordedLog(GetParam()));
  RecordedCatalog catalog_{GetParam()};
  TableChanges changes_{GetParam(), catalog_};
  WritingSink sink_;
};

TEST_P(RecordedBinlog, GivesTheValuesThatWereInserted) {
  ASSERT_EQ(Read(First()), OkStatus());
  EXPECT_EQ(Changes()[0],
            "insert numbers 1|0|-128|-8388608|18446744073709551615|1027|16777216|-2.5|-1.50|"
            "-12345678901234567890123456789012345.000000000100000000020000000003|0.500000000; "
            "insert numbers 2|2155|NULL|NULL|NULL|NULL|0.1|NULL|0.00|NULL|NULL");
  EXPECT_EQ(
      Changes()[1],
      "insert times 1|9999-12-31|-838:59:59|-00:00:00.01|-01:02:03.000004|1000-01-01 23:59:59.999|2038-01-19 03:14:07.000001+00; "
      "insert times 2|NULL|00:00:00|838:00:00.5|NULL|NULL|NULL");
  EXPECT_EQ(
      Changes()[2],
      R"(insert strings 1|NULL|\x61000000|🐘|5 €|größer|a,c|\x00ff|{"a": [1, -70000, 1.5, 1e20, true, null, "x\n"], "bb": {}}; )"
      R"(insert strings 2|NULL|\x00000000|||||\x|NULL)");
}

TEST_P(RecordedBinlog, FollowsCascadesCompressionXaAndStatements) {
  ASSERT_EQ(Read(First()), OkStatus());
  const auto changes = Changes();
  EXPECT_THAT(std::vector(changes.begin() + 3, changes.end()),
              ElementsAre("insert parent 1|a; update parent 1|NULL to 1|b", "update parent 1|b to 2|b; copy child",
                          "delete parent 2|b; copy child", "insert parent 3|" + std::string(300, 'z'), "truncate child",
                          "insert child 2|3", "insert child 3|3", "copy child",
                          "copy child; copy numbers; copy parent; copy strings; copy times"));
  EXPECT_THAT(changes_.ListTables()->at(1).warning, HasSubstr("a write was logged as a statement"));
  const std::string last = GetParam() == Flavor::kMariaDb ? "0-1-22" : Uuid() + ":1-20," + Uuid() + ":tagged:1-2";
  EXPECT_THAT(sink_.committed.back().position, testing::StartsWith(last + " server=1 time="));
}

TEST_P(RecordedBinlog, GivesCommitTimesOfTheRecording) {
  ASSERT_EQ(Read(First()), OkStatus());
  const auto file_time_s = static_cast<int64_t>(Cursor(events_[0]).Little(4));
  for (const auto& transaction : sink_.committed) {
    if (transaction.changes.empty()) continue;
    EXPECT_LE(std::abs(transaction.commit_time_us / 1'000'000 - file_time_s), 10) << transaction.position;
  }
}

TEST_P(RecordedBinlog, ContinuesFromEveryPositionWithTheSameTransactions) {
  ASSERT_EQ(Read(First()), OkStatus());
  const auto all = sink_.committed;
  for (size_t done = 0; done < all.size(); ++done) {
    ASSERT_EQ(Read(all[done].position), OkStatus());
    ASSERT_EQ(sink_.committed.size(), all.size() - done - 1);
    for (size_t i = 0; i < sink_.committed.size(); ++i) {
      EXPECT_EQ(sink_.committed[i].changes, all[done + 1 + i].changes) << all[done].position;
      EXPECT_EQ(sink_.committed[i].position, all[done + 1 + i].position);
    }
  }
}

TEST_P(RecordedBinlog, CopiesAllTablesForAnXaCommitWhoseRowsWereNotSeen) {
  ASSERT_EQ(Read((GetParam() == Flavor::kMariaDb ? "0-1-18" : Uuid() + ":1-16:tagged:1-2") + " server=2 time=0"), OkStatus());
  EXPECT_EQ(Changes()[0], "copy child; copy numbers; copy parent; copy strings; copy times");
}

TEST_P(RecordedBinlog, IgnoresOtherDatabases) {
  catalog_.database = "other";
  ASSERT_EQ(Read(First()), OkStatus());
  EXPECT_THAT(Changes(), IsEmpty());
  EXPECT_EQ(sink_.committed.size(), 20U);
}

TEST_P(RecordedBinlog, CopiesATableWhoseColumnsDifferFromTheLog) {
  catalog_.tables["numbers"].columns[1].name = "renamed";
  catalog_.tables["times"].columns[1] = {"day", "text", "text"};
  ASSERT_EQ(Read(First()), OkStatus());
  EXPECT_EQ(Changes()[0], "copy numbers");
  EXPECT_EQ(Changes()[1], "copy times");
}

TEST_P(RecordedBinlog, GivesWholeOldRowsOfATableWithoutAKey) {
  catalog_.tables["parent"].key.clear();
  ASSERT_EQ(Read(First()), OkStatus());
  EXPECT_THAT(Changes(), Contains("insert parent 1|a; update parent 1|a to 1|b"));
}

TEST_P(RecordedBinlog, StopsATableWhoseKeyIsAZeroDate) {
  catalog_.tables["times"].key = {"day"};
  ASSERT_EQ(Read(First()), OkStatus());
  EXPECT_THAT(Changes()[1], HasSubstr("fail times: the key column day has a date with a zero month or day"));
}

TEST_P(RecordedBinlog, RefusesAFileThatIsYoungerThanItsTransactions) {
  const Status read = Read((GetParam() == Flavor::kMariaDb ? "0-1-5" : Uuid() + ":1-5") + " server=1 time=1000");
  EXPECT_EQ(read.code(), Code::kNotFound);
  EXPECT_THAT(read.message(), HasSubstr("was reset"));
}

TEST_P(RecordedBinlog, HasNotCheckedItsStartBeforeItFindsAReset) {
  const std::string delivered = GetParam() == Flavor::kMariaDb ? "0-1-5" : Uuid() + ":1-5";
  LogReader reader(LogPosition::Parse(GetParam(), delivered + " server=1 time=1000").value(), changes_);
  size_t taken = 0;
  while (reader.Take(events_.at(taken), sink_).ok()) {
    EXPECT_FALSE(reader.has_checked_start());
    ++taken;
  }
  EXPECT_GT(taken, 0U);
}

TEST_P(RecordedBinlog, RefusesEveryChangedByte) {
  for (std::string& event : events_) {
    // The format description can turn the checksums off.
    if (&event == events_.data()) continue;
    for (char& byte : event) {
      byte ^= 0x10;
      bool has_checksum = true;
      EXPECT_EQ(ParseEvent(event, has_checksum).status().code(), Code::kCorruption);
      byte ^= 0x10;
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Servers, RecordedBinlog, testing::Values(Flavor::kMariaDb, Flavor::kMySql),
                         [](const auto& test) { return test.param == Flavor::kMariaDb ? "MariaDb" : "MySql"; });

}  // namespace
}  // namespace tusk::databases::binlog
