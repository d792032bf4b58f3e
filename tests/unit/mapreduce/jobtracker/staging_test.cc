#include "mapreduce/jobtracker/staging.h"

#include <gmock/gmock.h>

#include "mapreduce/client/staging_layout.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::mr::jobtracker {
namespace {

using ::testing::HasSubstr;

TEST(StagingFolder, IsOpenToAllAndKeepsWhatIsSomebodys) {
  tusk::testing::FakeFileSystem fs;
  ASSERT_TRUE(OpenStagingToAll(fs, "/tmp/tusk").ok());
  for (const char* folder : {"/tmp/tusk", "/tmp/tusk/bin"}) EXPECT_EQ(fs.Stat(folder)->mode, 01733) << folder;
  EXPECT_EQ(fs.Stat("/tmp/tusk/jobs")->mode, 01777);
  EXPECT_TRUE(OpenStagingToAll(fs, "/tmp/tusk").ok()) << "at the next start";
}

TEST(StagingFolder, IsNoSymbolicLinkThatSomebodyHasPutThere) {
  tusk::testing::FakeFileSystem fs;
  ASSERT_TRUE(fs.Mkdirs("/user/bob", true, dfs::NewMode{0700, 0700}).ok());
  ASSERT_TRUE(fs.CreateSymlink("/user/bob", "/tmp/tusk", true).ok());
  const Status refused = OpenStagingToAll(fs, "/tmp/tusk");
  EXPECT_EQ(refused.code(), Code::kFailedPrecondition);
  EXPECT_THAT(refused.message(), HasSubstr("it is a symbolic link to /user/bob"));
  EXPECT_EQ(fs.Stat("/user/bob")->mode, 0700);
}

TEST(StagingFolder, OfAnotherUserStaysAsItIs) {
  tusk::testing::FakeFileSystem fs;
  ASSERT_TRUE(fs.Mkdirs("/tmp/tusk", true).ok());
  ASSERT_TRUE(fs.SetPermission("/tmp/tusk", 0700).ok());
  ASSERT_TRUE(fs.SetOwner("/tmp/tusk", "bob", "").ok());
  EXPECT_THAT(OpenStagingToAll(fs, "/tmp/tusk").message(), HasSubstr("it belongs to bob"));
  EXPECT_EQ(fs.Stat("/tmp/tusk")->mode, 0700);
  ASSERT_TRUE(fs.SetPermission("/tmp/tusk", 01777).ok());
  EXPECT_TRUE(OpenStagingToAll(fs, "/tmp/tusk").ok()) << "as the superuser makes it for a JobTracker without the right";
}

TEST(StagingFolder, ThatAClientIsRecreatingIsTakenOver) {
  tusk::testing::FakeFileSystem fs;
  ASSERT_TRUE(fs.Mkdirs("/tmp/tusk", true, dfs::NewMode{kDropBoxMode, kDropBoxMode}).ok());
  ASSERT_TRUE(fs.SetOwner("/tmp/tusk", "bob", "").ok());
  ASSERT_TRUE(OpenStagingToAll(fs, "/tmp/tusk").ok());
  EXPECT_EQ(fs.Stat("/tmp/tusk")->owner, UserOfFileSystem(fs));
}

TEST(StagingFolder, ThatAClientHasRecreatedIsTakenOver) {
  tusk::testing::FakeFileSystem fs;
  ASSERT_TRUE(fs.Mkdirs("/tmp/tusk/bin", true).ok());
  for (const char* path : {"/tmp/tusk", "/tmp/tusk/bin"}) ASSERT_TRUE(fs.SetOwner(path, "bob", "").ok());
  EXPECT_FALSE(IsStagingIntact(fs, "/tmp/tusk"));
  ASSERT_TRUE(OpenStagingToAll(fs, "/tmp/tusk").ok());
  for (const char* path : {"/tmp/tusk", "/tmp/tusk/bin"}) EXPECT_EQ(fs.Stat(path)->owner, UserOfFileSystem(fs)) << path;
  EXPECT_TRUE(IsStagingIntact(fs, "/tmp/tusk"));
}

TEST(StagingFolder, WithOtherFilesOfAnotherUserIsNotTakenOver) {
  tusk::testing::FakeFileSystem fs;
  fs.Put("/user/bob/notes", "text");
  ASSERT_TRUE(fs.SetOwner("/user/bob", "bob", "").ok());
  EXPECT_THAT(OpenStagingToAll(fs, "/user/bob").message(), HasSubstr("it belongs to bob"));
  EXPECT_EQ(fs.Stat("/user/bob")->owner, "bob");
}

TEST(StagingFolder, LosesOnlyEmptyDirectoriesOfAbandonedJobs) {
  tusk::testing::FakeFileSystem fs;
  fs.Put("/staging/jobs/job_1_0001/part", "text");
  for (const char* name : {"job_1_0002", "job_1_0003", "other"})
    ASSERT_TRUE(fs.Mkdirs(std::string("/staging/jobs/") + name, true).ok());
  DeleteAbandonedJobDirectories(fs, "/staging", [](const std::string& job) { return job != "job_1_0003"; });
  EXPECT_FALSE(*fs.Exists("/staging/jobs/job_1_0002"));
  EXPECT_EQ(fs.List("/staging/jobs")->size(), 3u);
}

}  // namespace
}  // namespace tusk::mr::jobtracker
