// The events are those that Debezium wrote for tests/system/ingest/databases/debezium/postgres.sql, and the expected rows are that script's.
#include "ingest/databases/debezium/event_stream.h"

#include <gtest/gtest.h>

#include <fstream>

#include "ingest/databases/debezium/field_type.h"
#include "tests/unit/common/text/encoded_samples.h"

namespace tusk::databases::debezium {
namespace {

using capture::SourceTable;
using capture::Value;
using TextRows = std::map<std::string, std::vector<std::string>>;

// Keeps the rows of one table by their first column.
class RowsSink final : public capture::ChangeSink {
 public:
  void Begin(int64_t) override {}
  void Commit(std::string) override {}
  Status Insert(const SourceTable&, capture::Row) override { return Internal("it cannot be repeated"); }
  Status Delete(const SourceTable&, capture::Row) override { return Internal("it cannot be repeated"); }
  Status Update(const SourceTable& table, capture::Row old_row, capture::Row row) override {
    const auto old = rows.extract(std::string((old_row.empty() ? row : old_row)[0].text));
    if (old.empty()) return NotFound("the old row");
    std::vector<Value> whole(row.begin(), row.end());
    for (size_t i = 0; i < whole.size(); ++i) {
      if (whole[i].kind == Value::Kind::kUnchanged) whole[i] = {Value::Kind::kText, old.mapped()[i]};
    }
    return Upsert(table, whole);
  }
  Status Upsert(const SourceTable&, capture::Row row) override {
    auto& stored = rows[std::string(row[0].text)] = {};
    for (const Value& value : row) stored.emplace_back(value.kind == Value::Kind::kNull ? "NULL" : value.text);
    return OkStatus();
  }
  Status DeleteIfExists(const SourceTable&, capture::Row row) override {
    return rows.erase(std::string(row[0].text)), OkStatus();
  }
  Status Truncate(const capture::TableName&) override { return rows.clear(), OkStatus(); }
  Status Define(const SourceTable& table) override { return defined = table, OkStatus(); }
  void CopyAgain(const capture::TableName&) override { ADD_FAILURE(); }
  void Fail(const capture::TableName&, std::string reason) override { problem += reason; }

  TextRows rows;
  SourceTable defined;
  std::string problem;
};

std::vector<Event> RecordedEvents(const std::string& table) {
  std::ifstream file(TUSK_DEBEZIUM_EVENTS "/postgres.events");
  EventDecoder decoder({});
  std::vector<Event> events;
  for (std::string topic, key, value;
       std::getline(file, topic, '\t') && std::getline(file, key, '\t') && std::getline(file, value);) {
    if (topic == "shop.public." + table && !value.empty()) events.push_back(*decoder.Decode(key, value).value());
  }
  return events;
}

// The stream is rebuilt from its position wherever a subscription could commit.
RowsSink Applied(const std::vector<Event>& events, bool is_ordered = true) {
  RowsSink sink;
  EventStream stream;
  for (const Event& event : events) {
    EXPECT_EQ(stream.Add("t-0", event, "1", is_ordered, sink), OkStatus());
    if (!stream.HasWaitingDeletion("t-0")) stream = EventStream::FromPosition(stream.position()).value();
  }
  EXPECT_EQ(stream.ApplyWaitingDeletion("t-0", sink), OkStatus());
  return sink;
}

std::string Repeated(const std::string& text) {
  std::string all;
  for (int i = 0; i < 500; ++i) all += text;
  return all;
}

TEST(DebeziumEvents, GiveTheSameRowsWhereverDebeziumGoesBack) {
  const std::vector<Event> events = RecordedEvents("items");
  const TextRows expected{
      {"2", {"2", "2.00", Repeated("long ")}}, {"3", {"3", "1.50", "short"}}, {"6", {"6", "4.00", Repeated("more ")}}};
  for (auto crash = events.begin(); crash != events.end(); ++crash) {
    for (auto restart = events.begin(); restart <= crash + 1; ++restart) {
      std::vector<Event> sent(events.begin(), crash + 1);
      sent.insert(sent.end(), restart, events.end());
      const RowsSink sink = Applied(sent);
      ASSERT_EQ(sink.problem, "");
      ASSERT_EQ(sink.rows, expected) << "from " << crash - events.begin() << " back to " << restart - events.begin();
    }
  }
}

TEST(DebeziumEvents, StopTheTableIfASkippedEventWasNoRepeat) {
  std::vector<Event> events = RecordedEvents("items");
  std::swap(events[2], events[5]);
  EXPECT_NE(Applied(events).problem.find("out of order"), std::string::npos);
}

TEST(DebeziumEvents, StopTheTableIfThePlaceholderHasNoOldRow) {
  std::vector<Event> events = RecordedEvents("items");
  events.erase(events.end() - 3);
  EXPECT_NE(Applied(events).problem.find("REPLICA IDENTITY FULL"), std::string::npos);
}

TEST(DebeziumEvents, TruncateOnlyATableWithOnePartition) {
  EXPECT_EQ(Applied(RecordedEvents("cleared")).rows, (TextRows{{"2", {"2"}}}));
  EXPECT_NE(Applied(RecordedEvents("cleared"), false).problem, "");
}

TEST(DebeziumEvents, HaveTheValuesOfTheSource) {
  TextRows rows = Applied(RecordedEvents("typed")).rows;
  EXPECT_EQ(rows["1"], (std::vector<std::string>{
                           "1", "t", "-32768", "1.2345678", "1.0E100", "-1234567890123456789012345.67891", "0.000123", "ä\"\\\n",
                           "\\x00ff10", "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11", R"({"a": [1.50]})", "1969-12-31",
                           "23:59:59.999999", "1969-12-31 23:59:59.000001", "2026-01-02 03:04:05.678000",
                           "2026-01-01T18:04:05.000001Z", "sad", R"({"1",NULL})", R"({"a b","",NULL,"NULL","q\"\\"})"}));
  EXPECT_EQ(rows["2"][12], "24:00:00.000000");
  EXPECT_EQ(rows["3"][11] + rows["3"][13] + rows["3"][14], "infinity-infinityinfinity");
  EXPECT_EQ(rows["5"][11], "0044-03-15 BC");
}

TEST(DebeziumEvents, KeepColumnsAndWidenTypes) {
  const auto event = [](const std::string& columns, const std::string& row) {
    EventDecoder decoder(ParseDeclaredTables("t (" + columns + ")").value());
    return *decoder.Decode(R"({"id": 1})", R"({"op": "c", "source": {"db": "d", "table": "t"}, "after": )" + row + "}").value();
  };
  const Event narrow = event("id integer, a numeric(9,2)", R"({"id": 1, "a": "AJY="})");
  const Event wide = event("id bigint, b timestamp(3), a numeric(10,2)", R"({"id": 1, "b": 1})");
  const RowsSink sink = Applied({narrow, wide, narrow});
  EXPECT_EQ(sink.defined.columns,
            (std::vector<capture::SourceColumn>{{"id", "bigint"}, {"a", "numeric(10,2)"}, {"b", "timestamp"}}));
  EXPECT_EQ(sink.rows, (TextRows{{"1", {"1", "1.50", "NULL"}}}));
  EXPECT_NE(Applied({narrow, event("id integer, a numeric(9,1)", "{}")}).problem.find("has changed"), std::string::npos);
  EXPECT_NE(event("id integer", R"({"z": 1})").problem.find("the column z"), std::string::npos);
  EXPECT_NE(event("id integer, n timestamp(9)", R"({"n": 1001})").problem.find("microseconds"), std::string::npos);
  EXPECT_NE(event("id integer, a numeric(9,2)", R"({"a": "1.50"})").problem.find("Base64"), std::string::npos);
}

// Source: "Temporal types" in the manual of each connector.
TEST(DebeziumEvents, HaveTimesOfMysqlInMicrosecondsWhateverTheirPrecision) {
  for (const auto& [connector, number] :
       {std::pair<std::string, std::string>{"mysql", "36000000000"}, {"postgresql", "36000000"}}) {
    EventDecoder decoder(ParseDeclaredTables("t (id integer, at time(0))").value());
    const std::string source = R"({"connector": ")" + connector + R"(", "db": "d", "table": "t"})";
    const auto event =
        decoder.Decode(R"({"id": 1})", R"({"op": "c", "source": )" + source + R"(, "after": {"at": )" + number + "}}");
    EXPECT_EQ(event.value()->values.at(1).text, "10:00:00.000000") << connector;
  }
}

TEST(DebeziumEvents, RefuseOtherRecords) {
  EventDecoder decoder({});
  for (const std::string_view value : {std::string_view("\0\0\0\0\1", 5), {"{"}, {R"({"id": 1})"}, {"[]"}, {""}})
    EXPECT_FALSE(decoder.Decode("", value).ok()) << value;
}

TEST(DebeziumEvents, HaveBytesAsRfc4648Says) {
  const auto read = [](const std::string& digits) {
    return FieldText({.encoding = FieldType::Encoding::kBytes}, {text::JsonKind::kString, '"' + digits + '"'});
  };
  for (const auto& [bytes, hex, base64] : text::kEncodedSamples) EXPECT_EQ(read(base64).value(), "\\x" + hex);
  for (const std::string& bad : text::kMalformedBase64) EXPECT_FALSE(read(bad).ok()) << bad;
}

}  // namespace
}  // namespace tusk::databases::debezium
