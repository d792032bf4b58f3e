#include "common/base/result.h"

#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "common/base/try.h"

namespace tusk {
namespace {

Result<int> Half(int number) {
  if (number % 2 != 0) return InvalidArgument(std::to_string(number) + " is odd");
  return number / 2;
}

Result<int> Quarter(int number) {
  TUSK_ASSIGN(const int half, Half(number));
  TUSK_ASSIGN(const int quarter, Half(half));
  return quarter;
}

Status CheckQuarter(int number) {
  TUSK_TRY(Quarter(number));
  TUSK_TRY(OkStatus());
  return OkStatus();
}

TEST(Result, HoldsAValueOrTheReasonThereIsNone) {
  const Result<int> good = Half(8);
  ASSERT_TRUE(good.ok());
  EXPECT_EQ(*good, 4);
  EXPECT_EQ(good.status(), OkStatus());
  const Result<int> bad = Half(7);
  EXPECT_FALSE(bad.ok());
  EXPECT_EQ(bad.status(), InvalidArgument("7 is odd"));
}

TEST(Result, ReturnsEarlyAtTheFirstError) {
  EXPECT_EQ(*Quarter(12), 3);
  EXPECT_EQ(Quarter(5).status(), InvalidArgument("5 is odd"));
  EXPECT_EQ(Quarter(6).status(), InvalidArgument("3 is odd"));
  EXPECT_TRUE(CheckQuarter(4).ok());
  EXPECT_EQ(CheckQuarter(2), InvalidArgument("1 is odd"));
}

TEST(Result, MovesValuesThatCannotBeCopied) {
  Result<std::unique_ptr<std::string>> result(std::make_unique<std::string>("text"));
  const std::unique_ptr<std::string> taken = std::move(result).value();
  EXPECT_EQ(*taken, "text");
}

// The pointer's count tells how many values live.
TEST(Result, EndsEachValueOnceWhateverIsAssignedToIt) {
  using Held = Result<std::shared_ptr<int>>;
  const auto value = std::make_shared<int>(1);
  const Held good(value), bad(NotFound("none"));
  for (const Held* before : {&good, &bad}) {
    for (const Held* after : {&good, &bad}) {
      Held copied(*before), moved(*before);
      copied = *after;
      moved = Held(*after);
      EXPECT_EQ(copied.status(), after->status());
      EXPECT_EQ(moved.status(), after->status());
      EXPECT_EQ(value.use_count(), after->ok() ? 4 : 2);
    }
  }
  EXPECT_EQ(value.use_count(), 2);
}

TEST(Result, TakesOneThatLiesInItsOwnValue) {
  struct Link {
    Result<std::unique_ptr<Link>> next;
  };
  Result<std::unique_ptr<Link>> link(std::make_unique<Link>(Link{std::make_unique<Link>(Link{NotFound("end")})}));
  link = std::move((*link)->next);
  link = std::move((*link)->next);
  EXPECT_EQ(link.status(), NotFound("end"));
}

TEST(Result, StaysAnErrorWhenItsStatusIsTaken) {
  Result<std::string> result(NotFound("none"));
  EXPECT_EQ(std::move(result).status(), NotFound("none"));
  EXPECT_FALSE(result.ok());  // NOLINT(bugprone-use-after-move)
  EXPECT_THROW(result.value(), std::bad_variant_access);
}

static_assert(std::is_copy_constructible_v<Result<std::string>> && std::is_nothrow_move_constructible_v<Result<std::string>>);
static_assert(!std::is_copy_constructible_v<Result<std::unique_ptr<int>>> && !std::is_move_assignable_v<Result<const int>>);

TEST(ResultDeathTest, RefusesASuccessWithoutAValue) { EXPECT_DEATH((void)Result<int>(OkStatus()), ""); }

}  // namespace
}  // namespace tusk
