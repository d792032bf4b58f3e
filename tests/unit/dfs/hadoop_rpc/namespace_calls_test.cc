#include "tests/unit/dfs/hadoop_rpc/calls_fixture.h"

namespace tusk::dfs::hadoop {
namespace {

proto::MkdirsRequest MkdirsOf(const std::string& path, bool parents = true) {
  proto::MkdirsRequest request;
  request.set_src(path);
  request.mutable_masked()->set_perm(0755);
  request.set_create_parent(parents);
  return request;
}

proto::DeleteRequest DeleteOf(const std::string& path, bool recursive) {
  proto::DeleteRequest request;
  request.set_src(path);
  request.set_recursive(recursive);
  return request;
}

proto::Rename2Request Rename2Of(const std::string& from, const std::string& to, bool overwrite) {
  proto::Rename2Request request;
  request.set_src(from);
  request.set_dst(to);
  request.set_overwrite_dest(overwrite);
  return request;
}

TEST_F(HadoopCalls, AMissingPathHasNoStatus) {
  WriteFile("/file", {});
  EXPECT_FALSE(Ask<proto::FileStatusResponse>("getFileInfo", One("/none")).has_fs());
  EXPECT_FALSE(Ask<proto::FileStatusResponse>("getFileInfo", One("/file/below")).has_fs());
  EXPECT_EQ(Info("/file").file_type(), proto::HdfsFileStatus::IS_FILE);
  EXPECT_EQ(Thrown("isFileClosed", One("/none")), "FileNotFoundException");
}

TEST_F(HadoopCalls, MkdirsThrowsWhatHdfsThrows) {
  WriteFile("/file", {});
  EXPECT_TRUE(Holds("mkdirs", MkdirsOf("/a/b")));
  EXPECT_TRUE(Holds("mkdirs", MkdirsOf("/a/b", false)));
  EXPECT_EQ(Info("/a/b").owner(), "ann");
  EXPECT_EQ(Thrown("mkdirs", MkdirsOf("/x/y", false)), "FileNotFoundException");
  EXPECT_EQ(Thrown("mkdirs", MkdirsOf("/file", false)), "FileAlreadyExistsException");
  EXPECT_EQ(Thrown("mkdirs", MkdirsOf("/file/y")), "ParentNotDirectoryException");
  EXPECT_EQ(Thrown("mkdirs", MkdirsOf("/a:b")), "InvalidPathException");
}

TEST_F(HadoopCalls, TheOldRenameAnswersFalseWhereRename2Throws) {
  WriteFile("/d/file", {});
  WriteFile("/other", {});
  const std::vector<std::array<std::string, 3>> cases = {{"/none", "/x", "FileNotFoundException"},
                                                         {"/other", "/none/x", "FileNotFoundException"},
                                                         {"/other", "/d/file", "FileAlreadyExistsException"},
                                                         {"/d", "/d", "FileAlreadyExistsException"},
                                                         {"/d", "/d/below", "IOException"},
                                                         {"/", "/x", "IOException"}};
  for (const auto& [from, to, exception] : cases) {
    EXPECT_FALSE(Holds("rename", Two(from, to))) << from << " " << to;
    EXPECT_EQ(Thrown("rename2", Rename2Of(from, to, false)), exception) << from << " " << to;
  }
  EXPECT_TRUE(Holds("rename", Two("/other", "/other")));
  EXPECT_TRUE(Holds("rename", Two("/other", "/d")));
  Ask("rename2", Rename2Of("/d/other", "/d/file", true));
  EXPECT_THAT(*Names("/d"), testing::ElementsAre("file"));
}

TEST_F(HadoopCalls, DeleteSkipsTheTrashAndSparesTheRoot) {
  options.trash_interval = std::chrono::seconds(90);
  Restart();
  ASSERT_TRUE(Mkdir("/a/b").ok());
  EXPECT_EQ(Ask<proto::GetServerDefaultsResponse>("getServerDefaults", proto::Empty()).server_defaults().trash_interval(), 2u);
  EXPECT_EQ(Thrown("delete", DeleteOf("/a", false)), "PathIsNotEmptyDirectoryException");
  EXPECT_EQ(Thrown("delete", DeleteOf("/", false)), "PathIsNotEmptyDirectoryException");
  EXPECT_FALSE(Holds("delete", DeleteOf("/", true)));
  EXPECT_EQ(Thrown("delete", DeleteOf(std::string("/a\0x", 4), true)), "HadoopIllegalArgumentException");
  EXPECT_TRUE(Holds("delete", DeleteOf("/a", true)));
  EXPECT_FALSE(Holds("delete", DeleteOf("/a", true)));
  EXPECT_THAT(*Names("/"), testing::IsEmpty());
}

TEST_F(HadoopCalls, ARepeatedCallGetsItsFirstAnswerAfterARestart) {
  ASSERT_TRUE(Mkdir("/a").ok());
  EXPECT_TRUE(Holds("delete", DeleteOf("/a", true)));
  ASSERT_TRUE(Mkdir("/a").ok());
  Restart();
  next_call_id = 0;
  EXPECT_TRUE(Holds("delete", DeleteOf("/a", true)));
  EXPECT_TRUE(StatPath("/a").ok());
  next_call_id = 0;
  rpc_client = "another client..";
  EXPECT_TRUE(Holds("delete", DeleteOf("/a", true)));
  EXPECT_FALSE(StatPath("/a").ok());
}

TEST_F(HadoopCalls, PermissionsAreThoseOfTheConnectionsUser) {
  ASSERT_TRUE(Mkdir("/private").ok());
  options.permissions = true;
  options.superuser = "root";
  Restart();
  core->LearnGroups("ann", {});
  EXPECT_EQ(Thrown("mkdirs", MkdirsOf("/private/x")), "AccessControlException");
  user = "";
  EXPECT_EQ(Thrown("getFileInfo", One("/")), "AccessControlException");
  user = "root";
  EXPECT_TRUE(Holds("mkdirs", MkdirsOf("/private/x")));
}

TEST_F(HadoopCalls, AnInodePathFollowsItsFile) {
  WriteFile("/d/file", {10});
  const std::string by_inode = "/.reserved/.inodes/" + std::to_string(Info("/d").file_id()) + "/file";
  ASSERT_TRUE(RenamePath("/d", "/e").ok());
  EXPECT_EQ(Info(by_inode).length(), 10u);
  EXPECT_EQ(Info("/.reserved/raw/e/file").length(), 10u);
  ASSERT_TRUE(DeletePath("/e").ok());
  EXPECT_EQ(Thrown("mkdirs", MkdirsOf(by_inode)), "FileNotFoundException");
}

TEST_F(HadoopCalls, ABatchedListingContinuesWithinAndAcrossPaths) {
  options.list_limit = 2;
  Restart();
  for (const char* path : {"/a/1", "/a/2", "/a/3", "/b/4"}) ASSERT_TRUE(Mkdir(path).ok());
  proto::GetBatchedListingRequest request;
  for (const char* path : {"/a", "/none", "/b"}) request.add_paths(path);
  request.set_start_after("");
  request.set_need_location(false);
  std::string seen;
  for (bool more = true; more;) {
    const auto page = Ask<proto::GetBatchedListingResponse>("getBatchedListing", request);
    for (const auto& listing : page.listings()) {
      if (listing.has_exception()) seen += " " + listing.exception().first();
      for (const auto& entry : listing.partial_listing()) seen += " " + std::to_string(listing.parent_idx()) + ":" + entry.path();
    }
    request.set_start_after(page.start_after());
    more = page.has_more();
  }
  EXPECT_EQ(seen, " 0:1 0:2 0:3 java.io.FileNotFoundException 2:4");
}

TEST_F(HadoopCalls, SnapshotsHaveTheirOwnExceptions) {
  ASSERT_TRUE(Mkdir("/d").ok());
  EXPECT_EQ(Thrown("createSnapshot", Two("/d", "s")), "SnapshotException");
  Ask("allowSnapshot", One("/d"));
  EXPECT_EQ(Info("/d").flags(), 8u);
  EXPECT_EQ(Ask<proto::TextMessage>("createSnapshot", Two("/d", "s")).text(), "/d/.snapshot/s");
  EXPECT_EQ(Thrown("deleteSnapshot", Two("/d", "none")), "SnapshotException");
  EXPECT_EQ(Thrown("delete", DeleteOf("/d", true)), "SnapshotException");
  EXPECT_EQ(Thrown("mkdirs", MkdirsOf("/d/.snapshot/s/x")), "SnapshotAccessControlException");
}

TEST_F(HadoopCalls, FilesWithoutAGoodReplicaAreListedOnce) {
  WriteFile("/d/good", {10});
  const Block lost = WriteFile("/d/e/bad", {10}, 1)[0];
  core->blocks.MarkCorrupt(DataNodeId(Holders("/d/e/bad")[0]), lost);
  const auto page = Ask<proto::ListCorruptFileBlocksResponse>("listCorruptFileBlocks", One("/")).corrupt();
  EXPECT_THAT(page.files(), testing::ElementsAre("/d/e/bad"));
  EXPECT_EQ(Ask<proto::ListCorruptFileBlocksResponse>("listCorruptFileBlocks", Two("/", page.cookie())).corrupt().files_size(),
            0);
}

TEST_F(HadoopCalls, UnknownMethodsAndMalformedRequestsAreRefused) {
  Start("createEncryptionZone", proto::Empty());
  const RpcReply reply = TakeReply(replies);
  EXPECT_EQ(reply.header.exception_class_name(), "org.apache.hadoop.ipc.RpcNoSuchMethodException");
  EXPECT_THAT(reply.header.error_msg(), testing::HasSubstr("createEncryptionZone"));
  EXPECT_EQ(Thrown("mkdirs", One("/a")), "HadoopIllegalArgumentException");
}

}  // namespace
}  // namespace tusk::dfs::hadoop
