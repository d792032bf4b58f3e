// A reader of an open file sees the bytes that were synced, so its length tells where a paced writer has synced.
#include "dfs/client/paced_writes.h"

#include "tests/integration/dfs/cluster_fixture.h"

namespace tusk::testing {
namespace {

constexpr size_t kStepBytes = 5000;  // not a multiple of a chunk, and smaller than a packet

bool IsPaced(const std::string& path) { return path.starts_with("/paced"); }

using PacedWriter = ClusterTest;

TEST_F(PacedWriter, SyncsAtEachStepWhileItIsAskedTo) {
  StartCluster();
  const std::string bytes = Content(1, 6 * kStepBytes);
  bool should_sync = true;
  auto paced = std::make_unique<dfs::PacedWrites>(dfs::PacedWrites::Options{IsPaced, kStepBytes, [&] { return should_sync; }});
  auto out = fs().Create("/paced", {});
  ASSERT_TRUE(out.ok());
  const auto write_up_to = [&](size_t end) {
    const size_t begin = (*out)->position();
    EXPECT_TRUE((*out)->Write(std::string_view(bytes).substr(begin, end - begin)).ok());
  };
  write_up_to(kStepBytes - 1);
  write_up_to(2 * kStepBytes + 1);
  EXPECT_EQ(Read("/paced").size(), 2 * kStepBytes);
  should_sync = false;
  write_up_to(4 * kStepBytes);
  EXPECT_EQ(Read("/paced").size(), 2 * kStepBytes);
  should_sync = true;
  paced.reset();
  write_up_to(bytes.size());
  EXPECT_EQ(Read("/paced").size(), 2 * kStepBytes);
  ASSERT_TRUE((*out)->Close().ok());
  EXPECT_TRUE(Read("/paced") == bytes);
}

TEST_F(PacedWriter, PacesOnlyChosenFilesAndKeepsTheirBytesAcrossBlocks) {
  StartCluster();
  const std::string bytes = Content(2, (2 << 20) + 12345);
  for (const size_t step_bytes : {size_t{256 << 10}, size_t{100'003}}) {
    size_t steps = 0;
    const dfs::PacedWrites paced({IsPaced, step_bytes, [&] { return ++steps % 3 != 0; }});
    const std::string path = "/paced" + std::to_string(step_bytes);
    Write("/other" + std::to_string(step_bytes), bytes);
    Write(path, bytes, 300'007);
    EXPECT_EQ(steps, bytes.size() / step_bytes);
    EXPECT_TRUE(Read(path) == bytes);
  }
}

}  // namespace
}  // namespace tusk::testing
