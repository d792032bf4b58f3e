#include <gtest/gtest.h>

#include <stdexcept>

#include "mapreduce/task/function_name.h"
#include "mapreduce/task/map_failure.h"

[[gnu::noinline]] void RejectPlanet() { throw std::runtime_error("no such planet"); }

namespace tusk::mr {
namespace {

std::string ShortName(std::string_view demangled, size_t room = 200) {
  std::string buffer(room, '\0');
  return std::string(ShortenFunctionName(demangled, buffer));
}

// The long names are as c++filt prints them.
TEST(FunctionName, LosesItsReturnTypeAndArguments) {
  EXPECT_EQ(ShortName("std::vector<int, std::allocator<int> > ns::Pick<int>(void (*)(int), char const*)"), "ns::Pick<>()");
  EXPECT_EQ(ShortName("(anonymous namespace)::Job::Reduce(int) const::{lambda(int)#1}::operator()(int) const"),
            "(anonymous namespace)::Job::Reduce() const::{lambda()#1}::operator()() const");
  EXPECT_EQ(ShortName("bool operator< <int>(Box<int> const&, Box<int> const&)"), "operator< <>()");
  EXPECT_EQ(ShortName("decltype ({parm#1}()) Call<Body>(Body const&)"), "Call<>()");
  EXPECT_EQ(ShortName("operator new(unsigned long)"), "operator new()");
  EXPECT_EQ(ShortName("LookUpPrice(int)", 4), "Look");
}

TEST(FunctionName, IsTheSameForTheCompilersClones) {
  EXPECT_EQ(ShortName("(anonymous namespace)::ParsePrice(int) [clone .isra.0] [clone .cold]"),
            "(anonymous namespace)::ParsePrice()");
}

TEST(FunctionName, TellsTheJobsCodeFromOthers) {
  EXPECT_EQ(OwnerOfFunction("Job::Map()", "/usr/lib/tusk/examples/grep"), CodeOwner::kJob);
  EXPECT_EQ(OwnerOfFunction("RegionOf()", "/data/jobs/1/lib/libregions.so"), CodeOwner::kJob);
  EXPECT_EQ(OwnerOfFunction("tusk::mr::RunAttempt()", "job.bin"), CodeOwner::kTusk);
  EXPECT_EQ(OwnerOfFunction("abort", "/lib/x86_64-linux-gnu/libc.so.6"), CodeOwner::kSystem);
  for (const char* name : {"std::terminate()", "__cxa_throw", "main", ""}) {
    EXPECT_EQ(OwnerOfFunction(name, "job.bin"), CodeOwner::kSystem) << name;
  }
}

TEST(CatchAt, PrintsTheStackOfTheThrowAndNamesThePlace) {
  const int key = 7;
  const KeyPlace<int> place(key);
  ::testing::internal::CaptureStderr();
  const Status status = CatchAt(place, [] {
    RejectPlanet();
    return OkStatus();
  });
  const std::string printed = ::testing::internal::GetCapturedStderr();
  EXPECT_EQ(status.message(), "the job's code threw: no such planet (at key 7)");
  EXPECT_TRUE(printed.starts_with("*** the job's code threw: no such planet\n")) << printed;
  EXPECT_NE(printed.find("    at RejectPlanet() ("), std::string::npos) << printed;
}

}  // namespace
}  // namespace tusk::mr
