// Windows of many pieces, which share their sums.
#include <gmock/gmock.h>

#include <bit>
#include <random>

#include "tests/unit/mapreduce/datastream/stream_run.h"

namespace tusk::stream {
namespace {

// A hash of the values in the order of their pieces: one that is missing, twice there or out of its turn shows.
struct OrderedHash {
  using Accumulator = std::pair<uint64_t, uint64_t>;  // the hash, and the factor that makes room for it
  uint64_t* merges = nullptr;
  void Add(Accumulator& sum, const Events::Type& event) const { Append(sum, {static_cast<uint64_t>(event.second), 31}); }
  void Merge(Accumulator& sum, const Accumulator& other) const {
    ++*merges;
    if (other.second != 0) Append(sum, other);
  }
  uint64_t Result(const Accumulator& sum) const { return sum.first; }
  static void Append(Accumulator& sum, const Accumulator& other) {
    sum = {sum.first * other.second + other.first, std::max<uint64_t>(1, sum.second) * other.second};
  }
};

// The same with a text beside it, for which each window merges all its pieces.
struct UnsharedHash {
  using Accumulator = std::pair<OrderedHash::Accumulator, std::string>;
  OrderedHash hash;
  void Add(Accumulator& sum, const Events::Type& event) const { hash.Add(sum.first, event); }
  void Merge(Accumulator& sum, const Accumulator& other) const { hash.Merge(sum.first, other.first); }
  uint64_t Result(const Accumulator& sum) const { return sum.first.first; }
};

// Its last bits depend on which sums were made first.
struct SumOfInverses {
  using Accumulator = double;
  void Add(double& sum, const Events::Type& event) const { sum += 1.0 / static_cast<double>(event.second); }
  void Merge(double& sum, double other) const { sum += other; }
  uint64_t Result(double sum) const { return std::bit_cast<uint64_t>(sum); }
};

// Keys that are frequent and rare, records behind the watermark, and times without any.
std::vector<Events::Item> UnrulyEvents(std::mt19937* random_of) {
  std::mt19937& random = *random_of;
  std::vector<Events::Item> items;
  Time now = -100;
  for (int i = 0; i < 300; ++i) {
    now += static_cast<Time>(random() % (random() % 60 == 0 ? 150 : 3));
    const Time time = now - static_cast<Time>(random() % (random() % 5 == 0 ? 70 : 5));
    items.push_back(At(time, static_cast<int64_t>(1 + random() % 1000), std::to_string(random() % (1 + random() % 15))));
    if (random() % 3 == 0) items.push_back(W(now - 3));
  }
  return items;
}

template <class A>
Lines Slid(const Cut& cut, const std::vector<Events::Item>& items, Sliding shape, Time lateness, A aggregate) {
  Lines lines;
  const auto source = std::make_shared<Events>(items);
  const auto define = [&](Environment& environment) {
    environment.From(source)
        .KeyBy(&KeyOf)
        .Window(shape)
        .AllowedLateness(milliseconds(lateness))
        .Aggregate(aggregate)
        .Each([&lines](const auto& result, Time) { lines.push_back(result.key + " " + Text(result)); });
  };
  RunToEnd(define, cut);
  return lines;
}

TEST(SlidingSums, MatchMergingAllSlicesOfEachWindow) {
  const uint32_t seed = std::random_device()();
  SCOPED_TRACE("seed " + std::to_string(seed));
  std::mt19937 random(seed);
  uint64_t merges = 0;
  for (int round = 0; round < 12; ++round) {
    const auto items = UnrulyEvents(&random);
    const Time slide = 1 + round % 4, size = 9 * slide + static_cast<Time>(random() % 30), lateness = round % 3 * 20;
    const Sliding shape{milliseconds(size), milliseconds(slide), milliseconds(static_cast<Time>(random()) % slide)};
    const Lines wanted = Slid({}, items, shape, lateness, UnsharedHash{{&merges}});
    ASSERT_FALSE(wanted.empty());
    ASSERT_EQ(Slid({}, items, shape, lateness, OrderedHash{&merges}), wanted) << "round " << round;
  }
}

TEST(SlidingSums, OfFloatingPointNumbersHaveTheSameBitsWhereverTheStreamBeganAgain) {
  const uint32_t seed = std::random_device()();
  SCOPED_TRACE("seed " + std::to_string(seed));
  std::mt19937 random(seed);
  const auto items = UnrulyEvents(&random);
  const Sliding shape{milliseconds(40), milliseconds(2)};
  const Lines undisturbed = Slid({}, items, shape, 10, SumOfInverses{});
  ASSERT_FALSE(undisturbed.empty());
  for (const uint64_t records : {3, 17}) EXPECT_EQ(Slid({records, {1, 1}}, items, shape, 10, SumOfInverses{}), undisturbed);
}

TEST(SlidingSums, NeedAFewMergesForEachResultHoweverManySlicesAWindowHas) {
  std::vector<Events::Item> items;
  for (Time now = 0; now < 3000; ++now) items.insert(items.end(), {At(now), At(now - 2), W(now)});
  for (const Time pieces : {10, 100, 1000}) {
    uint64_t merges = 0;
    const size_t results = Slid({}, items, {milliseconds(pieces), milliseconds(1)}, 0, OrderedHash{&merges}).size();
    EXPECT_LE(merges, 12 * results) << pieces << " pieces";
  }
}

}  // namespace
}  // namespace tusk::stream
