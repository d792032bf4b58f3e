#include "sqlgateway/execution/engine/functions/float_sum.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <limits>
#include <random>
#include <vector>

namespace tusk::sql::engine {
namespace {

using Limits = std::numeric_limits<double>;

double TotalOf(const std::vector<double>& numbers) {
  FloatSum sum{};
  for (const double number : numbers) sum.Add(number);
  return sum.Total();
}

class FloatSums : public ::testing::Test {
 protected:
  FloatSums() { std::printf("seed %d; again with --gtest_random_seed\n", seed_); }
  // Of either sign, with an exponent around `middle`.
  double Draw(int middle, int spread) {
    return std::ldexp(std::uniform_real_distribution(-1., 1.)(random_),
                      middle + std::uniform_int_distribution(-spread, spread)(random_));
  }

  const int seed_ = ::testing::UnitTest::GetInstance()->random_seed();
  std::mt19937_64 random_{static_cast<uint64_t>(seed_)};
};

TEST_F(FloatSums, OfTwoNumbersAreWhatTheProcessorMakesOfThem) {
  for (int round = 0; round < 100'000; ++round) {
    const int middle = round % 2000 - 1070;
    const double one = Draw(middle, 70), other = Draw(middle, 70);
    ASSERT_EQ(TotalOf({one, other}), one + other) << std::hexfloat << one << " + " << other;
  }
}

TEST_F(FloatSums, DependOnNeitherOrderNorParts) {
  for (int round = 0; round < 300; ++round) {
    std::vector<double> numbers;
    for (int i = 0; i < 20; ++i) {
      // The large ones cancel, so that the sum shows what is kept of the others.
      const double large = Draw(round / 2, round / 2);
      numbers.insert(numbers.end(), {large, Draw(0, 60), -large});
    }
    const double expected = TotalOf(numbers);
    std::shuffle(numbers.begin(), numbers.end(), random_);
    std::vector<FloatSum> parts(7, FloatSum{});
    for (const double number : numbers) parts[random_() % parts.size()].Add(number);
    FloatSum all{};
    for (const FloatSum& part : parts) all.Add(part);
    ASSERT_EQ(all.Total(), expected);
    ASSERT_EQ(all.count, numbers.size());
  }
}

TEST_F(FloatSums, AreRoundedOnce) {
  EXPECT_EQ(TotalOf({0.1, 0.2, 0.3}), 0.6);
  EXPECT_EQ(TotalOf({1e17, 1, -1e17}), 1);
  EXPECT_EQ(TotalOf({Limits::max(), Limits::max(), -Limits::max()}), Limits::max());
  EXPECT_EQ(TotalOf({Limits::denorm_min(), Limits::denorm_min()}), 2 * Limits::denorm_min());
}

TEST_F(FloatSums, KeepWhatIsNoNumber) {
  EXPECT_EQ(TotalOf({1, -Limits::infinity()}), -Limits::infinity());
  EXPECT_EQ(TotalOf({Limits::max(), Limits::max()}), Limits::infinity());
  EXPECT_TRUE(std::isnan(TotalOf({Limits::infinity(), 1, -Limits::infinity()})));
  EXPECT_TRUE(std::isnan(TotalOf({Limits::quiet_NaN(), 1})));
}

}  // namespace
}  // namespace tusk::sql::engine
