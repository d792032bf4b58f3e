// Writers at the same time: whatever they do, a table has the rows that the successful ones left. TUSK_SEED repeats a run.
#include <gtest/gtest.h>

#include <atomic>
#include <mutex>
#include <set>
#include <thread>

#include "common/base/random.h"
#include "sqlgateway/storage/tables/table_log.h"
#include "tests/harness/fake_file_system.h"
#include "tests/unit/sqlgateway/storage/tables/example_table.h"

namespace tusk::sql::tables {
namespace {

const std::string kShared = "/w/shared";

struct Model {
  std::mutex mutex;
  std::multiset<std::string> added, removed;  // by commits that were answered
  int64_t commits = 0;
};

void RunWriter(dfs::FileSystem& fs, const CheckpointFormat& format, int writer, uint64_t seed, Model& model) {
  Random random(seed);
  SnapshotPtr known;
  for (int step = 0; step < 25; ++step) {
    if (known == nullptr || !random.OneIn(3)) known = Latest(fs, kShared, format, known).value();  // else from an old one
    const std::string name = "w" + std::to_string(writer) + "-" + std::to_string(step);
    Change change{.folder = kShared, .base = known, .added = {}, .removed = {}};
    if (random.OneIn(2) || known->files.empty()) change.added = {File(name)};
    if (!known->files.empty() && random.OneIn(3)) change.removed = {known->files[random.Below(known->files.size())].path};
    auto versions = Commit(fs, {change}, name, "ann", format);
    if (random.OneIn(4)) {  // its answer was lost
      const auto again = Commit(fs, {change}, name, "ann", format);
      ASSERT_EQ(again.ok(), versions.ok()) << again.status() << versions.status();
      if (again.ok()) {
        ASSERT_EQ(*again, *versions);
      }
    }
    if (!versions.ok()) {
      ASSERT_EQ(versions.status().code(), Code::kAborted) << versions.status();
      continue;
    }
    std::lock_guard lock(model.mutex);
    for (const DataFile& file : change.added) model.added.insert(file.path);
    model.removed.insert(change.removed.begin(), change.removed.end());
    ++model.commits;
  }
}

TEST(Writers, AtTheSameTimeLeaveTheRowsOfThoseThatSucceeded) {
  const char* given = std::getenv("TUSK_SEED");
  const uint64_t first = given != nullptr ? std::strtoull(given, nullptr, 10) : 1;
  for (uint64_t seed = first; seed < first + (given != nullptr ? 1 : 10); ++seed) {
    SCOPED_TRACE("TUSK_SEED=" + std::to_string(seed));
    testing::FakeFileSystem fs;
    const CheckpointFormat format = TextCheckpoints(fs);
    ASSERT_TRUE(Commit(fs, {Creation(kShared)}, "make", "ann", format).ok());
    Model model;
    std::vector<std::thread> writers;
    for (int writer = 0; writer < 4; ++writer) {
      writers.emplace_back([&, writer] { RunWriter(fs, format, writer, seed * 10 + writer, model); });
    }
    for (std::thread& writer : writers) writer.join();

    std::set<std::string> expected(model.added.begin(), model.added.end());
    for (const std::string& path : model.removed) {
      EXPECT_EQ(model.removed.count(path), 1) << path << " was removed twice";
      expected.erase(path);
    }
    const auto latest = Latest(fs, kShared, format);
    ASSERT_TRUE(latest.ok()) << latest.status();
    EXPECT_EQ(Paths(**latest), std::vector<std::string>(expected.begin(), expected.end()));
    EXPECT_EQ((*latest)->version, model.commits);
    for (const std::string& path : fs.AllPaths()) EXPECT_EQ(path.find("/.tusk-"), path.npos) << path;
  }
}

}  // namespace
}  // namespace tusk::sql::tables
