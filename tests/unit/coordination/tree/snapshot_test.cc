#include "coordination/tree/snapshot.h"

#include "common/base/random.h"
#include "tests/unit/coordination/tree/tree_fixture.h"

namespace tusk::coordination {
namespace {

class SnapshotTest : public TreeTest {
 protected:
  // A random command that mostly succeeds.
  void Step(Random* random) {
    const std::string path = "/" + std::to_string(random->Below(40));
    const std::string child = path + "/" + std::to_string(random->Below(4));
    time_ms_ += static_cast<int64_t>(random->Below(3));
    switch (random->Below(8)) {
      case 0:
      case 1: (void)Do(CreateNode(path, std::string(random->Below(30), 'x'))); break;
      case 2: (void)Do(CreateNode(child, "", CreateMode::kEphemeral), 5); break;
      case 3: (void)Do(CreateNode(child, "c", CreateMode::kContainer)); break;
      case 4: (void)Do(SetNode(path, std::to_string(random->Below(1000)))); break;
      case 5: (void)Do(DeleteNode(child)); break;
      case 6: (void)Do(DeleteNode(path)); break;
      case 7: {
        const std::string acl = EncodeAcl({{kAllPermissions, {"digest", "u" + std::to_string(random->Below(5)) + ":x"}}});
        (void)Do(SetNodeAcl(path, acl), 0, {{"super", ""}});
        break;
      }
      default: break;
    }
  }
};

TEST_F(SnapshotTest, IsTheStateOfItsMomentWhateverChangesMeanwhile) {
  for (uint64_t seed = 1; seed <= 60; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Random random(seed);
    if (tree_.FindSession(5) == nullptr) {
      ASSERT_EQ(OnSession(CommandKind::kOpenSession, 5), ZError::kOk);
    }
    for (int i = 0; i < 50; ++i) Step(&random);
    const std::string moment = Picture(tree_);
    const LogIndex index = log_.size();

    std::vector<std::string> chunks;
    {
      SnapshotWriter writer(tree_);
      for (std::string chunk; writer.Next(100, &chunk);) {
        chunks.push_back(chunk);
        for (uint64_t i = random.Below(6); i > 0; --i) Step(&random);
        if (random.OneIn(100)) (void)OnSession(CommandKind::kCloseSession, 5);
      }
      EXPECT_TRUE(writer.digest_matches());
    }
    Tree copy;
    SnapshotReader reader(copy);
    for (const std::string& chunk : chunks) ASSERT_EQ(reader.Take(chunk), OkStatus());
    ASSERT_EQ(reader.Finish(), OkStatus());
    EXPECT_EQ(Picture(copy), moment);

    Outcome outcome;
    for (LogIndex next = index + 1; next <= log_.size(); ++next) ASSERT_TRUE(copy.Apply(next, log_[next - 1], &outcome));
    EXPECT_EQ(Picture(copy), Picture(tree_)) << "the log behind the snapshot leads to the same tree";
  }
}

TEST_F(SnapshotTest, MayBeginLongBeforeItsFirstChunkIsTaken) {
  ASSERT_EQ(Do(CreateNode("/a", "old")), ZError::kOk);
  const std::string moment = Picture(tree_);
  SnapshotWriter writer(tree_);
  ASSERT_EQ(Do(SetNode("/a", "new")), ZError::kOk);
  Tree copy;
  SnapshotReader reader(copy);
  for (std::string chunk; writer.Next(100, &chunk);) ASSERT_EQ(reader.Take(chunk), OkStatus());
  ASSERT_EQ(reader.Finish(), OkStatus());
  EXPECT_EQ(Picture(copy), moment);
}

TEST_F(SnapshotTest, DamageIsRefused) {
  ASSERT_EQ(Do(CreateNode("/a", "data")), ZError::kOk);
  std::vector<std::string> chunks(1);
  SnapshotWriter writer(tree_);
  while (writer.Next(1 << 20, &chunks.back())) chunks.emplace_back();
  ASSERT_EQ(chunks.size(), 3u);
  const auto read = [](const std::vector<std::string>& parts) {
    Tree copy;
    SnapshotReader reader(copy);
    for (const std::string& part : parts) {
      if (const Status taken = reader.Take(part); !taken.ok()) return taken.code();
    }
    return reader.Finish().code();
  };
  EXPECT_EQ(read({chunks[0], chunks[1]}), Code::kOk);
  EXPECT_EQ(read({}), Code::kCorruption);
  EXPECT_EQ(read({chunks[0]}), Code::kCorruption);
  EXPECT_EQ(read({chunks[1], chunks[0]}), Code::kCorruption);
  EXPECT_EQ(read({chunks[0], chunks[1], chunks[1]}), Code::kCorruption);
  EXPECT_EQ(read({chunks[0], chunks[1].substr(0, chunks[1].size() - 1)}), Code::kCorruption);
}

}  // namespace
}  // namespace tusk::coordination
