// What a stream reads of its own past, and of its other tasks: progress log, changes of state, messages between tasks, events of the example.
#include <glog/logging.h>

#include "mapreduce/datastream/checkpoint/log_record.h"
#include "mapreduce/datastream/checkpoint/widening.h"
#include "mapreduce/datastream/connectors/postgres_statements.h"
#include "mapreduce/datastream/distributed/member_link.h"
#include "mapreduce/datastream/state_changes.h"
#include "mapreduce/examples/log_alerts/event.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

using namespace stream;  // NOLINT(google-build-using-namespace)

// Right checksums for the frames of a log.
void Seal(std::string* bytes) {
  constexpr size_t kFrame = 8;
  for (size_t at = 0; at + kFrame <= bytes->size();) {
    const auto length = GetAt<uint32_t>(*bytes, at);
    if (length > bytes->size() - at - kFrame) return;
    PutAt(bytes, at + 4, SlowCrc32c(Part(*bytes, at + kFrame, length)));
    at += kFrame + length;
  }
}

void CheckLog(std::string_view bytes) {
  LogReader reader(bytes);
  LogRecord record;
  while (reader.Next(&record)) {
    std::string again;
    AppendRecord(record, &again);
    LogReader second(again);
    LogRecord same;
    CHECK(second.Next(&same) && same.index() == record.index()) << "a record does not survive the log";
    std::string once_more;
    AppendRecord(same, &once_more);
    CHECK(once_more == again);
  }
  CHECK(reader.status().ok() || reader.status().code() == Code::kCorruption);
}

template <class T>
void CheckMessage(std::string_view bytes) {
  T value;
  if (!link::Decode(bytes, &value)) return;
  T again;
  const std::string encoded = link::Encode(value);
  CHECK(link::Decode(encoded, &again) && link::Encode(again) == encoded) << "a message does not survive";
}

// The input is a stored type, a new type and a value, each on a line of its own.
void CheckWidening(std::string_view bytes) {
  const size_t first = bytes.find('\n'), second = bytes.find('\n', first + 1);
  if (second == bytes.npos) return;
  const auto widening = Widening::Between(bytes.substr(0, first), bytes.substr(first + 1, second - first - 1));
  const std::string_view value = bytes.substr(second + 1);
  std::string wider;
  if (widening && widening->Convert(value, &wider)) CHECK(wider.size() >= value.size() && wider.size() <= 8 * value.size());
}

void CheckPostgresRecord(std::string_view bytes) {
  const PostgresStatements statements = PostgresStatements::Make("t", {"k", "v", "_change_type"}, {"k"}).value();
  const auto row = statements.Parse(0, bytes);
  if (!row.ok()) return;
  CHECK_EQ(statements.Write({&*row, 1}).at(0).parameters.size(), row->deletes ? 1u : 2u);
}

}  // namespace

std::vector<std::string> Seeds() {
  StateChanges changes({3, 90});
  changes.SetNode(4);
  changes.Put(-5000, 17, "key", "value");
  changes.Remove(0, 17, "other");
  changes.Drop(5000);
  std::string log;
  AppendRecord(LogHead{77, 900, 3, 17, {"/s/state/17.900-0"}, 2, 1, {{0, "source"}, {1, "window"}}, {{2, 5, 100, 7}}}, &log);
  LogHead widened{77, 900, 4, 17, {}, 2, 1, {{0, "aggregate"}}};
  widened.operators[0].layout = {.accumulator = "int64", .earlier_types = {{EarlierType::kAccumulator, "int32", 17}}};
  AppendRecord(widened, &log);
  AppendRecord(LogCommit{{18, 1000, 5}, 17, {std::string(changes.view())}, {{2, 3, 5, 100, "a\nb\n"}}}, &log);
  AppendRecord(LogCommit{{19, 1001, 6}, 17, {}, {{2, 1, 6, 0, "c\n"}}, 77}, &log);
  AppendRecord(LogFilesSynced{19}, &log);
  AppendRecord(LogAttempt{{PoisonIsolation::Phase::kSplit, 2, "it fails", 0, "/logs/a", 16, 4096}, true}, &log);
  const RestorePoint restore{18, 17, {"/s/state/17.900-0"}, {"/s/log/3"}, {0, 3, 1}, Graph::kFirstExchange + 1024};
  const link::Join join{7, {{"127.0.0.1", 4000}, {"127.0.0.2", 4001}}};
  MemberResult result{3, true, false, {std::string(changes.view()), {{2, 3, "a\nb\n"}}}, "/s/state/18-1"};
  result.report = TaskReport{{{0, 20}, {4, 3}},
                             {1500, 20},
                             {{0, "4711", "/logs/a", "100", 20, 900, Split::State::kIdle}},
                             LeftOutRecord{"/logs/a", "90", "bad"}};
  std::vector<std::string> seeds;
  for (const std::string& seed :
       {log, std::string("ListState<([int8], optional float32)>\nListState<([int64], optional float64)>\n\2ab\1"),
        std::string("1,\"a\"\"b\",delete\n"), std::string(changes.view()), link::Encode(link::Hello{1, {"127.0.0.1", 4000}}),
        link::Encode(restore), link::Encode(join),
        link::Encode(link::Run{{18, 1000, 5}, 100, 20, true, OneSplit{0, "4711", true}}), link::Encode(Unavailable("gone")),
        link::Encode(result), examples::MakeEventLine(1, 1'777'636'800'000, 10),
        std::string(R"({"user_id": 7, "action": "login", "timestamp": 1777636800.5, "metadata": {"success": false}})")})
    AddOrdered(seed, &seeds);
  return seeds;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;  // NOLINT(google-build-using-namespace)
  Input input = Order(data, size);
  if (input.seal) Seal(&input.bytes);
  const std::string_view bytes = input.bytes;
  CheckLog(bytes);
  CheckWidening(bytes);
  CheckPostgresRecord(bytes);
  ReadStateChanges(bytes, [](StateChanges::Kind, const StateEntry&, KeyGroupRange) {});
  CheckMessage<link::Hello>(bytes);
  CheckMessage<RestorePoint>(bytes);
  CheckMessage<link::Join>(bytes);
  CheckMessage<link::Run>(bytes);
  CheckMessage<MemberResult>(bytes);
  CheckMessage<tusk::Status>(bytes);
  if (const auto event = examples::ParseEvent(bytes); !event.ok()) CHECK(event.status().code() == tusk::Code::kInvalidArgument);
  return 0;
}
