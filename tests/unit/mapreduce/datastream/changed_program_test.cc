// A changed program gets its state right, or is refused.
#include <gmock/gmock.h>

#include "mapreduce/datastream/checkpoint/match_states.h"
#include "tests/unit/mapreduce/datastream/driven_stream.h"

namespace tusk::stream {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

struct Tree {
  std::string name;
  std::vector<Tree> children;
  template <class Self>
  static auto Parts(Self& self) {
    return std::tie(self.name, self.children);
  }
};

TEST(StoredType, DescribesTheBytesAndTheNamesOfFields) {
  EXPECT_EQ((StoredType<std::pair<std::string_view, std::vector<Window>>>()), "(string, [(start: int64, end: int64)])");
  EXPECT_EQ((StoredType<std::tuple<uint8_t, float, bool, Clock>>()), "(uint8, float32, bool, uint8)");
  EXPECT_EQ(StoredType<Tree>(), "(name: string, children: [...])");
}

TEST(Owning, FindsViewsInContainers) {
  EXPECT_TRUE((kOwning<Tree> && kOwning<std::string_view> && kOwning<std::map<std::string, std::vector<int>>>));
  EXPECT_FALSE(kOwning<std::vector<std::string_view>>);
  EXPECT_FALSE((kOwning<std::pair<int, std::optional<std::string_view>>>));
  EXPECT_FALSE((kOwning<std::map<std::string_view, int>>));
}

struct WithBase : Window {
  int first = 0, second = 0;
};
struct WithArray {
  int pair[2];
};
struct WithBits {
  int low : 3;
  int rest;
};
struct WithUnion {
  union {
    int whole;
    float fraction;
  };
  int rest;
};
struct WithReference {
  static inline int shared = 0;
  int first = 0, second = 0;
  int& third = shared;
};

TEST(MemberNames, AreMissingButCompileForStructsThatBindingsRefuse) {
  EXPECT_TRUE(MemberNames<WithBase>().empty());
  EXPECT_TRUE(MemberNames<WithArray>().empty());
  EXPECT_TRUE(MemberNames<WithBits>().empty());
  EXPECT_TRUE(MemberNames<WithUnion>().empty());
  EXPECT_TRUE(MemberNames<WithReference>().empty());
}

StateLayout LayoutOf(std::vector<StateDescriptor> states) {
  StateLayout layout{.key = "string", .states = std::move(states)};
  std::vector<const void*> addresses;
  for (const StateDescriptor& state : layout.states) addresses.push_back(&state);
  NumberStates(addresses, &layout);
  return layout;
}

// Returns the sections of the new states, or the reason for the refusal.
std::string Matched(const StateLayout& before, const StateLayout& now, LostState lost = LostState::kRefused) {
  const auto matched = MatchStates(before, now, lost);
  if (!matched.ok()) return matched.status().message();
  std::string sections;
  for (const StateDescriptor& state : matched->states) sections += std::to_string(state.section);
  return sections;
}

TEST(MatchStates, FindsNamedStatesWhereverTheyAre) {
  const StateLayout before = LayoutOf({{"a", "int"}, {"b", "int"}});
  EXPECT_EQ(Matched(before, LayoutOf({{"c", "int"}, {"b", "int"}, {"a", "int"}})), "210");
  EXPECT_EQ(Matched(before, LayoutOf({{"b", "int"}})), "the program no longer has the state \"a\"");
  EXPECT_EQ(Matched(before, LayoutOf({{"a", "double"}, {"b", "int"}})),
            "the state \"a\" is stored as int, and the program now has double");
  EXPECT_EQ(Matched(before, LayoutOf({{"a", "double"}, {"b", "int"}}), LostState::kDropped), "21");
}

TEST(MatchStates, KeepsUnnamedStatesOnlyIfNoOtherReadingIsPlausible) {
  const StateLayout before = LayoutOf({{"", "int"}});
  EXPECT_EQ(Matched(before, before), "0");
  EXPECT_EQ(Matched(before, LayoutOf({{"sum", "int"}})), "0");
  EXPECT_EQ(Matched(before, LayoutOf({{"new", "int"}, {"", "int"}})), "10");
  EXPECT_EQ(Matched(before, LayoutOf({{"", "int"}, {"", "text"}})), "01");
  for (const StateLayout& now : {LayoutOf({{"", "int"}, {"", "int"}}), LayoutOf({{"", "text"}, {"", "int"}}), LayoutOf({}),
                                 LayoutOf({{"a", "int"}, {"b", "int"}})})
    EXPECT_THAT(Matched(before, now), HasSubstr("not clear which is which"));
  EXPECT_THAT(Matched(before, LayoutOf({{"", "double"}})), HasSubstr("is stored as int"));
  StateLayout swapped = LayoutOf({{"", "int"}, {"", "int"}});
  std::swap(swapped.states[0].member, swapped.states[1].member);
  EXPECT_THAT(Matched(LayoutOf({{"", "int"}, {"", "int"}}), swapped), HasSubstr("not clear which is which"));
}

TEST(MatchStates, RefusesATimeToLiveThatWouldClearTheState) {
  const StateLayout forever = LayoutOf({{"a", "int"}}), expiring = LayoutOf({{"a", "int", "event time"}});
  EXPECT_THAT(Matched(forever, expiring), HasSubstr("would expire at once"));
  EXPECT_EQ(Matched(expiring, forever), "0");
}

TEST(MatchStates, TakesTheStateOfAnEarlierReleaseByPosition) {
  EXPECT_EQ(Matched({}, LayoutOf({{"a", "int"}, {"", "int"}})), "01");
}

struct CountAndTotal {
  int32_t count = 0, total = 0;
  template <class Self>
  static auto Parts(Self& self) {
    return std::tie(self.count, self.total);
  }
};
struct TotalAndCount {
  int32_t total = 0, count = 0;
  template <class Self>
  static auto Parts(Self& self) {
    return std::tie(self.total, self.count);
  }
};
struct RenamedAndWider {
  int64_t number = 0, total = 0;
  template <class Self>
  static auto Parts(Self& self) {
    return std::tie(self.number, self.total);
  }
};
// A struct with a constructor has no names.
template <bool kSwapped>
struct Constructed {
  Constructed() : count(0), total(0) {}
  int32_t count, total;
  template <class Self>
  static auto Parts(Self& self) {
    return kSwapped ? std::tie(self.total, self.count) : std::tie(self.count, self.total);
  }
};

template <class Before, class Now>
std::string MatchedStates() {
  return Matched(LayoutOf({ValueState<Before>("a").Describe()}), LayoutOf({ValueState<Now>("a").Describe()}));
}

TEST(MatchStates, RefusesFieldsThatHaveTradedPlaces) {
  EXPECT_THAT((MatchedStates<CountAndTotal, TotalAndCount>()), HasSubstr("count has moved in the state \"a\""));
  EXPECT_THAT((MatchedStates<std::vector<CountAndTotal>, std::vector<TotalAndCount>>()), HasSubstr("count has moved"));
  EXPECT_THAT((MatchedStates<Constructed<false>, Constructed<true>>()), HasSubstr("has moved"));
  EXPECT_THAT((MatchedStates<TotalAndCount, RenamedAndWider>()), HasSubstr("total has moved"));
  EXPECT_EQ((MatchedStates<CountAndTotal, RenamedAndWider>()), "0");
  const std::string before = StoredType<CountAndTotal>(), swapped = StoredType<TotalAndCount>();
  EXPECT_THAT(Matched({.key = before}, {.key = swapped}), HasSubstr("has moved in its key"));
  EXPECT_THAT(Matched({.accumulator = before}, {.accumulator = swapped}), HasSubstr("has moved in its accumulator"));
}

TEST(MatchStates, RefusesOtherFieldsInTheValuesOfAMap) {
  const std::string stored = StoredType<std::map<std::string, CountAndTotal>>();
  // The struct keeps its name when a program changes it.
  const std::string name = stored.substr(0, stored.find('{'));
  const auto with = [&](const std::string& value) { return StateLayout{.accumulator = name + "{(string, " + value + ")}"}; };
  const StateLayout before = with(StoredType<CountAndTotal>());
  EXPECT_EQ(before.accumulator, stored);
  EXPECT_EQ(Matched(before, before), "");
  EXPECT_EQ(Matched({.accumulator = name}, before), "");
  EXPECT_THAT(Matched(before, with(StoredType<TotalAndCount>())), HasSubstr("has moved"));
  EXPECT_THAT(Matched(before, with("(count: int32, total: string)")), HasSubstr("the program now has"));
}

TEST(MatchStates, RefusesARowOfPythonWhoseFieldsWereMovedOrRenamed) {
  const auto row = [](const std::string& fields) { return LayoutOf({{"a", "ValueState[Row[" + fields + "]]"}}); };
  EXPECT_EQ(Matched(row("n: int, sum: int"), row("n: int, sum: int")), "0");
  for (const char* fields : {"sum: int, n: int", "n: int, total: int"}) {
    EXPECT_THAT(Matched(row("n: int, sum: int"), row(fields)), HasSubstr("is stored as ValueState[Row[n: int, sum: int]]"));
  }
}

TEST(MatchStates, TakesTheFieldsOfAnEarlierReleaseByPosition) {
  const StateLayout released = LayoutOf({{"a", "ValueState<(int32, int32)>"}});
  const auto matched = MatchStates(released, LayoutOf({ValueState<CountAndTotal>("a").Describe()}), LostState::kRefused);
  ASSERT_TRUE(matched.ok()) << matched.status();
  EXPECT_THAT(matched->earlier_types, ElementsAre());
}

struct LowThenHigh {
  using Output = int64_t;
  ValueState<int64_t> low, high;
  template <class Self>
  static auto States(Self& self) {
    return std::tie(self.low, self.high);
  }
  void Process(int64_t, auto&) {}
};
struct HighThenLow {
  using Output = int64_t;
  ValueState<int64_t> high, low;
  template <class Self>
  static auto States(Self& self) {
    return std::tie(self.high, self.low);
  }
  void Process(int64_t, auto&) {}
};

TEST(ChangedProgram, WhoseUnnamedStatesHaveTradedPlacesIsRefused) {
  DrivenStream stream;
  ASSERT_TRUE(stream.Run([](Environment& env) { NumbersInFiles(env).KeyBy(&OneKey).Process(LowThenHigh{}); }).ok());
  EXPECT_THAT(stream.Run([](Environment& env) { NumbersInFiles(env).KeyBy(&OneKey).Process(HighThenLow{}); }).message(),
              HasSubstr("not clear which is which"));
}

// The changed version counts the payments in a state that stands before the sum.
template <bool kChanged>
struct Balance {
  using Output = int64_t;
  ValueState<int64_t> payments, sum;
  template <class Self>
  static auto States(Self& self) {
    if constexpr (kChanged) {
      return std::tie(self.payments, self.sum);
    } else {
      return std::tie(self.sum);
    }
  }
  void Process(int64_t value, auto& context) {
    if (kChanged || value < 0) payments.Set(payments.Get() + 1);
    sum.Set(sum.Get() + value);
    context(1000 * (kChanged ? payments.Get() : 0) + sum.Get());
  }
};

template <bool kChanged>
Define Balances(std::string_view name_of_payments = "") {
  return [name_of_payments](Environment& env) {
    NumbersInFiles(env)
        .KeyBy(&OneKey)
        .Process(Balance<kChanged>{ValueState<int64_t>(name_of_payments), {}})
        .To(TextFiles("/out"));
  };
}

TEST(ChangedProgram, WithAStateInFrontIsRefusedUnlessThatHasAName) {
  DrivenStream stream;
  stream.fs->Put("/in/1", "60\n40\n");
  ASSERT_TRUE(stream.Run(Balances<false>()).ok());
  stream.fs->Put("/in/2", "1\n");
  const Status refused = stream.Run(Balances<true>());
  EXPECT_EQ(refused.code(), Code::kFailedPrecondition);
  EXPECT_THAT(refused.message(), HasSubstr("give each new state a name"));
  ASSERT_TRUE(stream.Run(Balances<true>("payments"), 2).ok());
  stream.fs->Put("/in/3", "0\n");
  ASSERT_TRUE(stream.Run(Balances<true>("payments")).ok());
  EXPECT_THAT(stream.LinesIn(), ElementsAre("60", "100", "1101", "2101"));

  // A state that was dropped does not come back under its old name.
  stream.options.lost_state = LostState::kDropped;
  ASSERT_TRUE(stream.Run(Balances<false>()).ok());
  stream.fs->Put("/in/4", "5\n");
  ASSERT_TRUE(stream.Run(Balances<true>("payments")).ok());
  EXPECT_EQ(stream.LinesIn().back(), "1106");
}

TEST(UnlistedState, FailsWithAMessageWhenItIsUsed) {
  DrivenStream stream;
  stream.fs->Put("/in/1", "-1\n");
  EXPECT_THAT(stream.Run(Balances<false>()).message(), HasSubstr("not listed in the function's States"));
}

Define CountsIn(Sliding shape, milliseconds lateness = milliseconds(5)) {
  return [=](Environment& env) {
    NumbersInFiles(env).WithTimestamps(&Itself).KeyBy(&OneKey).Window(shape).AllowedLateness(lateness).Aggregate(Count()).To(
        TextFiles("/out"));
  };
}

TEST(ChangedProgram, WithOtherWindowsIsRefusedOrStartsThemEmpty) {
  constexpr milliseconds kHour(3'600'000), kMinute(60'000);
  DrivenStream stream;
  stream.fs->Put("/in/1", "1000\n1800000\n");
  ASSERT_TRUE(stream.Run(CountsIn({kHour, kHour})).ok());
  EXPECT_THAT(stream.Run(CountsIn({kMinute, kMinute})).message(),
              HasSubstr("tumbling windows of 3600000 ms, and the program now has tumbling windows of 60000 ms"));
  for (const Define& changed : {CountsIn({kHour, kMinute}), CountsIn({kHour, kHour, kMinute}),
                                CountsIn({kHour, kHour, {}, Clock::kProcessing}), CountsIn({kHour, kHour}, kMinute)})
    EXPECT_EQ(stream.Run(changed).code(), Code::kFailedPrecondition);
  stream.fs->Put("/in/2", "9000000\n");
  ASSERT_TRUE(stream.Run(CountsIn({kHour, kHour}, milliseconds(0))).ok());
  stream.options.lost_state = LostState::kDropped;
  stream.fs->Put("/in/3", "9000001\n9900000\n");
  ASSERT_TRUE(stream.Run(CountsIn({kMinute, kMinute})).ok());
  EXPECT_THAT(stream.LinesIn(), ElementsAre("0\t0\t3600000\t2", "0\t9000000\t9060000\t1"));
}

}  // namespace
}  // namespace tusk::stream
