// State whose numbers a changed program has widened.
#include "mapreduce/datastream/checkpoint/widening.h"

#include <gmock/gmock.h>

#include "mapreduce/datastream/checkpoint/savepoint.h"
#include "mapreduce/records/field_codecs.h"
#include "tests/unit/mapreduce/datastream/driven_stream.h"

namespace tusk::stream {
namespace {

template <class Stored, class Now>
void ExpectWidened(const Stored& stored, const Now& now) {
  const auto widening = Widening::Between(StoredType<Stored>(), StoredType<Now>());
  ASSERT_TRUE(widening.has_value()) << StoredType<Stored>() << " to " << StoredType<Now>();
  std::string bytes, expected, converted;
  AppendValue(stored, &bytes);
  AppendValue(now, &expected);
  EXPECT_TRUE(widening->Convert(bytes, &converted));
  EXPECT_EQ(converted, expected) << StoredType<Stored>() << " to " << StoredType<Now>();
  EXPECT_FALSE(widening->Convert("", &converted));
}

TEST(Widening, KeepsTheValuesAtTheEndsOfEachRange) {
  ExpectWidened(int8_t{INT8_MIN}, int64_t{INT8_MIN});
  ExpectWidened(int32_t{INT32_MIN}, int64_t{INT32_MIN});
  ExpectWidened(uint32_t{UINT32_MAX}, int64_t{UINT32_MAX});
  ExpectWidened(uint8_t{UINT8_MAX}, uint16_t{UINT8_MAX});
  ExpectWidened(int16_t{INT16_MIN}, float{INT16_MIN});
  ExpectWidened(uint32_t{UINT32_MAX}, double{UINT32_MAX});
  ExpectWidened(0.1f, double{0.1f});
}

template <class Number>
auto NestedNumbers() {
  using Entry = std::pair<std::string, std::optional<Number>>;
  return std::tuple(true, std::chrono::sys_days(), std::vector<Entry>{{"a", Number{-7}}, {"", std::nullopt}}, Number{9},
                    std::string("end"));
}

TEST(Widening, ReachesIntoStructsVectorsAndOptionals) { ExpectWidened(NestedNumbers<int16_t>(), NestedNumbers<int64_t>()); }

TEST(Widening, IsRefusedWhereAValueCouldChange) {
  const std::pair<const char*, const char*> changes[] = {{"int64", "int32"},
                                                         {"int64", "uint64"},
                                                         {"uint64", "int64"},
                                                         {"int32", "uint64"},
                                                         {"int64", "float64"},
                                                         {"int32", "float32"},
                                                         {"float64", "float32"},
                                                         {"float32", "int64"},
                                                         {"bool", "int32"},
                                                         {"int32", "string"},
                                                         {"int32", "optional int64"},
                                                         {"(int32)", "(int64, int64)"},
                                                         {"(Custom, int32)", "(Custom, int64)"},
                                                         {"(int32, [...])", "(int64, [...])"},
                                                         {"ValueState<int32>", "ListState<int64>"},
                                                         {"MapState<int32, int32>", "MapState<int64, int32>"},
                                                         {"", "int64"}};
  for (const auto& [stored, now] : changes) EXPECT_FALSE(Widening::Between(stored, now).has_value()) << stored << " to " << now;
  EXPECT_TRUE(
      Widening::Between("MapState<(int8, string), (int32, Custom)>", "MapState<(int8, string), (int64, Custom)>").has_value());
}

// Emits the sum of the key's numbers from each kind of state, and the sum of all rules.
template <class Number>
struct SumsInStates {
  using Output = std::tuple<Number, Number, Number, Number>;
  ValueState<Number> value{"value"};
  ListState<Number> list{"list"};
  MapState<int64_t, Number> map{"map"};
  BroadcastState<int64_t, std::pair<Number, std::string>> rules{"rules"};
  template <class Self>
  static auto States(Self& self) {
    return std::tie(self.value, self.list, self.map, self.rules);
  }
  void ProcessBroadcast(int64_t rule, auto&) { rules.Set(rule, {static_cast<Number>(rule), "last field"}); }
  void Process(int64_t number, auto& context) {
    value.Set(static_cast<Number>(value.Get() + number));
    list.Add(static_cast<Number>(number));
    map.Set(number, static_cast<Number>(number));
    Output sums{value.Get(), 0, 0, 0};
    for (const Number one : list.Get()) std::get<1>(sums) += one;
    map.Each([&](int64_t, Number one) { std::get<2>(sums) += one; });
    rules.Each([&](int64_t, const auto& rule) { std::get<3>(sums) += rule.second == "last field" ? rule.first : 0; });
    context(sums);
  }
};

template <class Number>
struct SumAs {
  using Accumulator = Number;
  void Add(Number& sum, int64_t number) const { sum = static_cast<Number>(sum + number); }
  void Merge(Number& sum, Number other) const { sum += other; }
};

// The number 0 is far later than all others, and closes their windows.
template <class Number>
void DefineSumsAs(Environment& env) {
  const auto keyed =
      NumbersInFiles(env).WithTimestamps([](int64_t number) -> Time { return number == 0 ? 9000 : 1; }).KeyBy(&OneKey);
  keyed.Connect(NumbersInFiles(env, "/rules").Broadcast()).Process(SumsInStates<Number>{}).To(TextFiles("/states"));
  keyed.Aggregate(SumAs<Number>{}).To(TextFiles("/running"));
  keyed.Window(Tumbling{milliseconds(1000)}).Aggregate(SumAs<Number>{}).To(TextFiles("/windows"));
  keyed.Window(Sessions{milliseconds(1000)}).Aggregate(SumAs<Number>{}).To(TextFiles("/sessions"));
}

TEST(WidenedProgram, KeepsAllKindsOfStateThroughRestartsSnapshotsAndASavepoint) {
  constexpr int kRuns = 6;
  // Each bit says whether one run takes snapshots.
  for (const int snapshots : {0b000000, 0b111111, 0b000001, 0b000010, 0b001001, 0b010100}) {
    SCOPED_TRACE("snapshots " + std::to_string(snapshots));
    DrivenStream stream;
    const Define programs[kRuns] = {DefineSumsAs<int16_t>, DefineSumsAs<int32_t>, DefineSumsAs<int32_t>,
                                    DefineSumsAs<int64_t>, DefineSumsAs<int64_t>, DefineSumsAs<int64_t>};
    const char* const numbers[kRuns] = {"-300", "-70000", "5", "-5000000000", "1", "0"};
    for (int run = 0; run < kRuns; ++run) {
      stream.options.snapshot_bytes = (snapshots >> run & 1) != 0 ? 1 : 1 << 20;
      if (run < 2) stream.fs->Put("/rules/" + std::to_string(run), std::string(numbers[run]) + "\n");
      stream.fs->Put("/in/" + std::to_string(run), std::string(numbers[run]) + "\n");
      const Status ran = stream.Run(programs[run], 1 + run % 2, 4);
      ASSERT_TRUE(ran.ok()) << ran;
      if (run != 3) continue;
      ASSERT_TRUE(WriteSavepoint(&stream.files, "/stream", "/saved").ok());
      ASSERT_TRUE(BeginFromSavepoint(&stream.files, "/saved", "/stream", stream.group->operators(), LostState::kRefused).ok());
    }
    EXPECT_EQ(stream.LinesIn("/states").back(), "-5000070294\t-5000070294\t-5000070294\t-70300");
    EXPECT_EQ(stream.LinesIn("/running").back(), "0\t-5000070294");
    EXPECT_THAT(stream.LinesIn("/windows"), ::testing::ElementsAre("0\t0\t1000\t-5000070294"));
    EXPECT_THAT(stream.LinesIn("/sessions"), ::testing::ElementsAre("0\t1\t1001\t-5000070294"));
    EXPECT_EQ(stream.Run(DefineSumsAs<int32_t>).code(), Code::kFailedPrecondition);
  }
}

}  // namespace
}  // namespace tusk::stream
