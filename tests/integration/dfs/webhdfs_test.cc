// WebHDFS over a file system in memory: bodies, statuses and redirects as its documentation has them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/try.h"
#include "dfs/client/on_behalf_of.h"
#include "dfs/webhdfs/gateway.h"
#include "tests/harness/fake_file_system.h"
#include "tests/integration/http/plain_client.h"

namespace tusk::dfs::webhdfs {
namespace {

using http::Answer;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

class WebHdfs : public ::testing::Test {
 protected:
  WebHdfs() {
    Gateway::Options options;
    options.connect = [this](const std::string& user) -> Result<std::shared_ptr<FileSystem>> {
      users_.push_back(user);
      address_ = OnBehalfOf::Address();
      return std::shared_ptr<FileSystem>(fs_);
    };
    gateway_ = std::make_unique<Gateway>(options);
    gateway_->AddRoutes(server_);
    fs_->Put("/d/file", "hello");
    CHECK(server_.Start({"127.0.0.1", 0}).ok());
    client_ = std::make_unique<http::PlainClient>(server_.port());
  }

  Answer Ask(const std::string& method, const std::string& rest) { return client_->Ask(method, "/webhdfs/v1" + rest); }
  Answer Send(const std::string& method, const std::string& target, const std::string& body) {
    client_->Send(method + " " + target + " HTTP/1.1\r\nHost: test\r\nContent-Length: " + std::to_string(body.size()) +
                  "\r\n\r\n" + body);
    return client_->Receive();
  }
  static std::string LocationOf(const Answer& answer) {
    const size_t at = answer.headers.find("Location: http://test");
    if (at == std::string::npos) return "";
    const size_t begin = at + std::string_view("Location: http://test").size();
    return answer.headers.substr(begin, answer.headers.find('\r', begin) - begin);
  }
  void ExpectException(const Answer& answer, int status, const std::string& name, const std::string& message) {
    EXPECT_EQ(answer.status, status);
    EXPECT_THAT(answer.headers, HasSubstr("Content-Type: application/json"));
    EXPECT_THAT(answer.body, StartsWith("{\"RemoteException\":{\"exception\":\"" + name + "\",\"javaClassName\":\""));
    EXPECT_THAT(answer.body, HasSubstr(message));
  }

  const std::shared_ptr<tusk::testing::FakeFileSystem> fs_ =
      std::make_shared<tusk::testing::FakeFileSystem>(tusk::testing::FakeFileSystem::Options{.trash = true});
  std::vector<std::string> users_;
  std::string address_;  // for whom the gateway asks
  std::unique_ptr<Gateway> gateway_;
  http::HttpServer server_{{}};
  std::unique_ptr<http::PlainClient> client_;
};

TEST_F(WebHdfs, Symlinks) {
  EXPECT_EQ(Ask("PUT", "/links/l?op=CREATESYMLINK&destination=../d/file").status, 404) << "without its directory";
  const Answer made = Ask("PUT", "/links/l?op=CREATESYMLINK&destination=../d/file&createParent=true");
  EXPECT_EQ(made.status, 200);
  EXPECT_EQ(made.body, "");
  EXPECT_EQ(Ask("GET", "/links/l?op=GETLINKTARGET").body, "{\"Path\":\"../d/file\"}");
  EXPECT_THAT(Ask("GET", "/links/l?op=GETFILELINKSTATUS").body, HasSubstr("\"symlink\":\"../d/file\",\"type\":\"SYMLINK\"}"));
  EXPECT_THAT(Ask("GET", "/links/l?op=GETFILESTATUS").body, HasSubstr("\"length\":5,"));
  EXPECT_THAT(Ask("GET", "/links?op=LISTSTATUS").body, HasSubstr("\"type\":\"SYMLINK\"}"));
  ExpectException(Ask("GET", "/d?op=GETLINKTARGET"), 400, "IllegalArgumentException", "is not a symbolic link");
  ExpectException(Ask("PUT", "/x?op=CREATESYMLINK"), 400, "IllegalArgumentException", "destination");
}

TEST_F(WebHdfs, StatusesAndListings) {
  EXPECT_EQ(Ask("GET", "/d/file?op=GETFILESTATUS").body,
            "{\"FileStatus\":{\"accessTime\":1700000000000,\"blockSize\":1048576,\"childrenNum\":0,\"fileId\":4,\"group\":"
            "\"supergroup\","
            "\"length\":5,\"modificationTime\":1700000000000,\"owner\":\"ann\",\"pathSuffix\":\"\",\"permission\":\"644\","
            "\"replication\":3,\"storagePolicy\":0,\"type\":\"FILE\"}}");
  const Answer listing = Ask("GET", "/d?op=liststatus&user.name=ann");
  EXPECT_EQ(listing.status, 200);
  EXPECT_THAT(listing.headers, HasSubstr("Content-Type: application/json"));
  EXPECT_THAT(listing.body, StartsWith("{\"FileStatuses\":{\"FileStatus\":["));
  EXPECT_THAT(listing.body, HasSubstr("\"pathSuffix\":\"file\""));
  EXPECT_THAT(Ask("GET", "/d/file?op=LISTSTATUS").body, HasSubstr("\"pathSuffix\":\"\"")) << "a file lists itself without a name";
  EXPECT_THAT(Ask("GET", "?op=LISTSTATUS").body, HasSubstr("\"pathSuffix\":\"d\""));
  EXPECT_THAT(Ask("GET", "/d?op=LISTSTATUS_BATCH&startAfter=a").body, HasSubstr("}},\"remainingEntries\":0}}"));
  fs_->Put("/d/second", "");
  fs_->SetListLimit(1);
  const std::string page = Ask("GET", "/d?op=LISTSTATUS_BATCH").body;
  EXPECT_THAT(page, HasSubstr("\"pathSuffix\":\"file\""));
  EXPECT_THAT(page, ::testing::Not(HasSubstr("second")));
  EXPECT_THAT(page, HasSubstr("\"remainingEntries\":1}}"));
  http::PlainClient closing(server_.port());
  closing.Send("GET /webhdfs/v1/d?op=LISTSTATUS HTTP/1.1\r\nHost: test\r\nConnection: close\r\n\r\n");
  const std::string whole = closing.ReceiveAll();
  EXPECT_THAT(whole, HasSubstr("Transfer-Encoding: chunked")) << "a directory of several pages goes out page by page";
  EXPECT_THAT(whole, ::testing::ContainsRegex("\"pathSuffix\":\"file\"(.|\n)*\"pathSuffix\":\"second\"(.|\n)*]}}"));
  EXPECT_THAT(Ask("GET", "/d?op=LISTSTATUS_BATCH&startAfter=file").body, HasSubstr("\"remainingEntries\":0}}"));
  EXPECT_THAT(Ask("GET", "/d?op=LISTSTATUS_BATCH&startAfter=z").body, HasSubstr("\"FileStatus\":[]"));
  EXPECT_EQ(users_, (std::vector<std::string>{"dr.who", "ann"})) << "a client for each user, made once";
  EXPECT_EQ(address_, "127.0.0.1") << "the NameNode's audit log tells the client's address, not the gateway's";
}

TEST_F(WebHdfs, WhatIsKnownOfTheFileSystem) {
  EXPECT_EQ(Ask("GET", "/d?op=GETCONTENTSUMMARY").body,
            "{\"ContentSummary\":{\"directoryCount\":1,\"ecPolicy\":\"\",\"fileCount\":1,\"length\":5,\"quota\":-1,"
            "\"spaceConsumed\":15,"
            "\"spaceQuota\":-1,"
            "\"typeQuota\":{}}}");
  EXPECT_EQ(Ask("GET", "/?op=GETHOMEDIRECTORY").body, "{\"Path\":\"/user/ann\"}");
  EXPECT_THAT(Ask("GET", "/?op=GETSTATUS").body, HasSubstr("\"capacity\":50000000000"));
  EXPECT_THAT(Ask("GET", "/?op=GETSERVERDEFAULTS").body, HasSubstr("\"blockSize\":134217728"));
  EXPECT_EQ(Ask("GET", "/d/file?op=GETFILECHECKSUM").status, 307) << "as HDFS, and some clients insist on it";
  EXPECT_THAT(Ask("GET", "/d/file?op=GETFILECHECKSUM&data=true").body, HasSubstr("\"length\":28"));
  ExpectException(Ask("GET", "/d?op=GETFILECHECKSUM"), 404, "FileNotFoundException", "not a file");
  EXPECT_THAT(Ask("GET", "/d/file?op=GETFILEBLOCKLOCATIONS").body, HasSubstr("\"offset\":0,\"length\":5,\"corrupt\":false"));
  const std::string located = Ask("GET", "/d/file?op=GET_BLOCK_LOCATIONS&offset=0&length=null").body;
  EXPECT_THAT(located, StartsWith("{\"LocatedBlocks\":{\"fileLength\":5,\"isLastBlockComplete\":true,"));
  EXPECT_THAT(located, ::testing::ContainsRegex("\"lastLocatedBlock\":.\"block\":.\"blockId\":.*\"numBytes\":5"));
  EXPECT_EQ(Ask("GET", "/d/file?op=CHECKACCESS&fsaction=rw-").status, 200);
  ExpectException(Ask("GET", "/d/file?op=CHECKACCESS&fsaction=--x"), 403, "AccessControlException", "denied");
  ExpectException(Ask("GET", "/d/file?op=CHECKACCESS&fsaction=q"), 400, "IllegalArgumentException", "fsaction");
}

TEST_F(WebHdfs, OpenRedirectsAndThenSendsTheRange) {
  const Answer redirect = Ask("GET", "/d/file?op=OPEN&offset=1&length=3");
  EXPECT_EQ(redirect.status, 307);
  EXPECT_EQ(client_->Ask("GET", LocationOf(redirect)).body, "ell");
  EXPECT_EQ(Ask("GET", "/d/file?op=OPEN&noredirect=true").body,
            "{\"Location\":\"http://test/webhdfs/v1/d/file?op=OPEN&data=true\"}");
  EXPECT_EQ(Ask("GET", "/d/file?op=OPEN&data=true").body, "hello");
  EXPECT_EQ(Ask("GET", "/d/file?op=OPEN&data=true&offset=5").body, "");
  EXPECT_EQ(Ask("GET", "/d/file?op=OPEN&data=true&offset=2&length=100").body, "llo");
  ExpectException(Ask("GET", "/d/file?op=OPEN&data=true&offset=6"), 403, "IOException", "out of the range");
  ExpectException(Ask("GET", "/d/file?op=OPEN&offset=-1"), 400, "IllegalArgumentException", "offset");
  ExpectException(Ask("GET", "/d/file?op=OPEN&offset=99999999999999999999"), 400, "IllegalArgumentException", "offset");
  ExpectException(Ask("GET", "/d?op=OPEN"), 404, "FileNotFoundException", "not a file");
  ExpectException(Ask("GET", "/none?op=OPEN"), 404, "FileNotFoundException", "/none");
}

TEST_F(WebHdfs, CreateTakesABodyOnlyAfterTheRedirect) {
  const Answer redirect = Ask("PUT", "/new/file%20x?op=CREATE&permission=600&user.name=ann");
  EXPECT_EQ(redirect.status, 307);
  EXPECT_FALSE(fs_->Has("/new/file x"));
  const std::string body(3'000'000, 'b');
  const Answer created = Send("PUT", LocationOf(redirect), body);
  EXPECT_EQ(created.status, 201);
  EXPECT_THAT(created.headers, HasSubstr("Location: hdfs://fake:8020/new/file%20x"));
  EXPECT_EQ(fs_->Get("/new/file x"), body);
  EXPECT_EQ(fs_->Stat("/new/file x")->mode, 0600);
  EXPECT_EQ(fs_->Stat("/new")->mode, 0755);
  EXPECT_EQ(Ask("PUT", "/team?op=MKDIRS&permission=1570").status, 200);
  EXPECT_EQ(Send("PUT", "/webhdfs/v1/team/a/b?op=CREATE&permission=644&data=true", "").status, 201);
  EXPECT_EQ(fs_->Stat("/team/a")->mode, 0770);
  ExpectException(Ask("PUT", "/new/file%20x?op=CREATE"), 403, "FileAlreadyExistsException", "exists");
  EXPECT_EQ(Send("PUT", "/webhdfs/v1/new/file%20x?op=CREATE&overwrite=true&data=true", "short").status, 201);
  EXPECT_EQ(fs_->Get("/new/file x"), "short");
  EXPECT_EQ(Send("PUT", "/webhdfs/v1/empty?op=CREATE&data=true", "").status, 201);
  EXPECT_EQ(fs_->Get("/empty"), "");
  ExpectException(Ask("PUT", "/new?op=CREATE&overwrite=true"), 403, "FileAlreadyExistsException", "directory");
}

// `producer | curl -L -T - -H Expect:`
TEST_F(WebHdfs, BytesOfUnknownLengthAreTakenWithTheFirstRequest) {
  const auto pipe = [&](const std::string& request, const std::string& chunk) {
    client_->Send(request + " HTTP/1.1\r\nHost: test\r\nTransfer-Encoding: chunked\r\n\r\n" + chunk + "\r\n0\r\n\r\n");
    return client_->Receive().status;
  };
  EXPECT_EQ(pipe("PUT /webhdfs/v1/piped?op=CREATE", "b\r\nfrom a pipe"), 201);
  EXPECT_EQ(pipe("POST /webhdfs/v1/piped?op=APPEND", "a\r\n, and more"), 200);
  EXPECT_EQ(fs_->Get("/piped"), "from a pipe, and more");
  client_->Send("PUT /webhdfs/v1/none?op=CREATE HTTP/1.1\r\nHost: test\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n");
  EXPECT_EQ(client_->Receive().status, 307) << "no byte is no body";
  client_->Send("PUT /webhdfs/v1/none?op=CREATE HTTP/1.1\r\nHost: test\r\nContent-Length: 5\r\nExpect: 100-continue\r\n\r\n");
  EXPECT_EQ(client_->Receive().status, 307) << "a client that asks first";
}

// A script that sends its bytes with both requests must not append them twice.
TEST_F(WebHdfs, BytesOfKnownLengthAreTakenOnlyAfterTheRedirect) {
  const Answer redirect = Send("POST", "/webhdfs/v1/d/file?op=APPEND", "!");
  EXPECT_EQ(redirect.status, 307);
  EXPECT_EQ(fs_->Get("/d/file"), "hello");
  client_ = std::make_unique<http::PlainClient>(server_.port());
  EXPECT_EQ(Send("POST", LocationOf(redirect), "!").status, 200);
  EXPECT_EQ(fs_->Get("/d/file"), "hello!");
}

// FileSystem.createNonRecursive and createFile(...).overwrite(true) of Hadoop send flags, and no "overwrite".
TEST_F(WebHdfs, CreateObeysItsFlags) {
  const auto create = [&](const std::string& query) {
    client_ =
        std::make_unique<http::PlainClient>(server_.port());  // a refusal does not wait for the body, and ends the connection
    return Send("PUT", "/webhdfs/v1" + query + "&op=CREATE&data=true", "new");
  };
  ExpectException(create("/d/file?createflag=CREATE"), 403, "FileAlreadyExistsException", "exists");
  EXPECT_EQ(create("/d/file?createflag=create,%20overwrite&createparent=false").status, 201);
  EXPECT_EQ(fs_->Get("/d/file"), "new");
  EXPECT_EQ(create("/d/other?createflag=CREATE,SYNC_BLOCK,LAZY_PERSIST").status, 201);
  ExpectException(create("/d/none?createflag=CREATE,NO_LOCAL_RACK"), 400, "IllegalArgumentException", "use NO_LOCAL_WRITE");
  ExpectException(create("/d/none?createflag=OVERWRITE"), 404, "FileNotFoundException", "none");
  ExpectException(create("/d/file?createflag=CREATE,APPEND"), 400, "IllegalArgumentException", "op=APPEND");
  ExpectException(create("/d/none?createflag=LAZY_PERSIST"), 400, "IllegalArgumentException", "neither CREATE nor OVERWRITE");
  ExpectException(create("/d/none?createflag=CREATE,MAYBE"), 400, "IllegalArgumentException", "NO_LOCAL_WRITE");
  ExpectException(create("/d/12:30?createflag=CREATE"), 400, "InvalidPathException", "/d/12:30");
}

// HDFS: whatever the case. Its own client writes all in lower case.
TEST_F(WebHdfs, NamesOfParametersCountInAnyCase) {
  fs_->Put("/d/second", "");
  EXPECT_EQ(Ask("PUT", "/new?Op=mkDIrs&PerMission=700").body, "{\"boolean\":true}");
  EXPECT_EQ(fs_->Stat("/new")->mode, 0700);
  for (const char* name : {"startAfter", "startafter", "STARTAFTER"}) {
    const std::string page = Ask("GET", std::string("/d?op=LISTSTATUS_BATCH&") + name + "=file").body;
    EXPECT_THAT(page, HasSubstr("second")) << name;
    EXPECT_THAT(page, Not(HasSubstr("\"pathSuffix\":\"file\""))) << name;
  }
  EXPECT_EQ(Ask("GET", "/d/file?OP=OPEN&noRedirect=TRUE&Offset=1").body,
            "{\"Location\":\"http://test/webhdfs/v1/d/file?offset=1&op=OPEN&data=true\"}");
  EXPECT_EQ(Ask("GET", "/d/file?op=OPEN&DATA=true&Offset=1").body, "ello");
}

TEST_F(WebHdfs, RenamesWithTheOptionsOfHadoop) {
  fs_->Put("/d/second", "second");
  ExpectException(Ask("PUT", "/d/file?op=RENAME&destination=/d/second&renameoptions=NONE"), 403, "FileAlreadyExistsException",
                  "");
  ExpectException(Ask("PUT", "/d/file?op=RENAME&destination=/d/second&renameoptions=TO_TRASH"), 403, "FileAlreadyExistsException",
                  "");
  EXPECT_EQ(Ask("PUT", "/d/file?op=RENAME&destination=/d/third&renameoptions=NONE,TO_TRASH").status, 200) << "of HDFS's trash";
  EXPECT_EQ(Ask("PUT", "/d/third?op=RENAME&destination=/d/second&renameoptions=overwrite").status, 200);
  EXPECT_EQ(fs_->Get("/d/second"), "hello");
  ExpectException(Ask("PUT", "/d?op=RENAME&destination=/e&renameoptions=FAST"), 400, "IllegalArgumentException", "renameoptions");
}

// The fake has such names, as a file system with old files does.
TEST_F(WebHdfs, OldNamesThatClientsCannotHaveAreShownInOthersThatLeadThere) {
  fs_->Put("/d/caf\xE9", "latin");
  fs_->Put("/d/12:30", "colon");
  const std::string listing = Ask("GET", "/d?op=LISTSTATUS").body;
  EXPECT_THAT(listing, HasSubstr("\"pathSuffix\":\"caf\xEF\x83\xA9\""));
  EXPECT_THAT(listing, HasSubstr("\"pathSuffix\":\"12:30\""));
  EXPECT_EQ(Ask("GET", "/d/caf%EF%83%A9?op=OPEN&data=true").body, "latin");
  EXPECT_EQ(Ask("GET", "/d/caf%E9?op=OPEN&data=true").body, "latin");
  client_->Send("GET /webhdfs/v1/d?op=LISTSTATUS HTTP/1.1\r\nHost: test\r\nX-Hadoop-Accept-EZ: true\r\n\r\n");
  EXPECT_THAT(client_->Receive().body, HasSubstr("\"pathSuffix\":\"12\xEF\x80\xBA"
                                                 "30\""))
      << "Hadoop's client could not read the listing at all";
  EXPECT_EQ(Ask("GET", "/d/12%EF%80%BA30?op=OPEN&data=true").body, "colon");
  fs_->Put(
      "/d/12\xEF\x80\xBA"
      "30",
      "as it is");
  EXPECT_EQ(Ask("GET", "/d/12%EF%80%BA30?op=OPEN&data=true").body, "as it is") << "a name that is there counts first";
  EXPECT_EQ(Ask("PUT", "/d/caf%EF%83%A9?op=RENAME&destination=/d/good").body, "{\"boolean\":true}");
  EXPECT_EQ(fs_->Get("/d/good"), "latin");
}

TEST_F(WebHdfs, ABrokenUploadLeavesNothing) {
  client_->Send("PUT /webhdfs/v1/half?op=CREATE&data=true HTTP/1.1\r\nHost: test\r\nContent-Length: 100\r\n\r\nonly this");
  client_->EndSending();
  EXPECT_TRUE(client_->SeesTheEnd());
  client_ = std::make_unique<http::PlainClient>(server_.port());
  EXPECT_EQ(fs_->AllPaths(), (std::vector<std::string>{"/d", "/d/file"}));
}

TEST_F(WebHdfs, AppendsOneAfterTheOtherToOneLocation) {
  const std::string location = LocationOf(Ask("POST", "/d/file?op=APPEND"));
  EXPECT_EQ(Send("POST", location, " one").status, 200);
  EXPECT_EQ(Send("POST", location, " two").status, 200);
  EXPECT_EQ(fs_->Get("/d/file"), "hello one two");
  ExpectException(Ask("POST", "/none?op=APPEND"), 404, "FileNotFoundException", "/none");
}

TEST_F(WebHdfs, ChangesOfTheNamespace) {
  EXPECT_EQ(Ask("PUT", "/a/b?op=MKDIRS&permission=700").body, "{\"boolean\":true}");
  EXPECT_EQ(fs_->Stat("/a/b")->mode, 0700);
  EXPECT_EQ(Ask("PUT", "/a/c?op=MKDIRS&unmaskedpermission=777").status, 200);
  EXPECT_EQ(fs_->Stat("/a/c")->mode, 0755);
  ExpectException(Ask("PUT", "/a/d?op=MKDIRS&unmaskedpermission=x"), 400, "IllegalArgumentException", "unmaskedpermission");
  EXPECT_EQ(Ask("PUT", "/d/file?op=RENAME&destination=/a/moved").body, "{\"boolean\":true}");
  EXPECT_EQ(Ask("PUT", "/none?op=RENAME&destination=/a/x").body, "{\"boolean\":false}");
  ExpectException(Ask("PUT", "/none?op=RENAME&destination=/a/x&renameoptions=NONE"), 404, "FileNotFoundException", "none");
  ExpectException(Ask("PUT", "/a?op=RENAME"), 400, "IllegalArgumentException", "destination");
  EXPECT_EQ(Ask("PUT", "/a/moved?op=SETREPLICATION&replication=2").body, "{\"boolean\":true}");
  EXPECT_EQ(fs_->Stat("/a/moved")->replication, 2);
  EXPECT_EQ(Ask("PUT", "/a?op=SETREPLICATION&replication=2").body, "{\"boolean\":false}");
  const Answer owner = Ask("PUT", "/a/moved?op=SETOWNER&owner=bob&group=crew");
  EXPECT_EQ(owner.status, 200);
  EXPECT_EQ(owner.body, "");
  EXPECT_EQ(fs_->Stat("/a/moved")->owner, "bob");
  EXPECT_EQ(Ask("PUT", "/a/moved?op=SETPERMISSION&permission=1755").status, 200);
  EXPECT_EQ(fs_->Stat("/a/moved")->mode, 01755);
  EXPECT_EQ(Ask("PUT", "/a/moved?op=SETTIMES&modificationtime=5&accesstime=-1").status, 200);
  EXPECT_EQ(fs_->Stat("/a/moved")->modified_ms, 5);
  EXPECT_EQ(Ask("PUT", "/a?op=SETTIMES&accesstime=1234").status, 200);
  EXPECT_THAT(Ask("GET", "/a?op=GETFILESTATUS").body, HasSubstr("\"accessTime\":1234,")) << "of a directory too";
  EXPECT_EQ(Ask("POST", "/a/moved?op=TRUNCATE&newlength=2").body, "{\"boolean\":true}");
  EXPECT_EQ(fs_->Get("/a/moved"), "he");
  ExpectException(Ask("GET", "/d/file2/x?op=GETFILESTATUS"), 404, "FileNotFoundException", "/d/file2");
  EXPECT_EQ(Ask("DELETE", "/?op=DELETE&recursive=true").body, "{\"boolean\":false}");
  ExpectException(Ask("DELETE", "/?op=DELETE"), 403, "PathIsNotEmptyDirectoryException", "");
  EXPECT_EQ(Ask("DELETE", "/a?op=DELETE").status, 403) << "it is not empty";
  EXPECT_EQ(Ask("DELETE", "/a?op=DELETE&recursive=true").body, "{\"boolean\":true}");
  EXPECT_EQ(Ask("DELETE", "/a?op=DELETE&recursive=true").body, "{\"boolean\":false}");
}

TEST_F(WebHdfs, DeletesIntoTheTrashUnlessItIsToSkipIt) {
  EXPECT_EQ(Ask("DELETE", "/d/file?op=DELETE").body, "{\"boolean\":true}");
  EXPECT_EQ(fs_->Get("/user/ann/.Trash/Current/d/file"), "hello");
  EXPECT_EQ(Ask("DELETE", "/d?op=DELETE&skiptrash=true").body, "{\"boolean\":true}");
  EXPECT_FALSE(fs_->Has("/user/ann/.Trash/Current/d2"));
  EXPECT_EQ(Ask("GET", "/?op=GETTRASHROOT").body, "{\"Path\":\"/user/ann/.Trash\"}");
  for (const char* query : {"/?op=GETTRASHROOTS", "/?op=GETTRASHROOTS&allusers=true"}) {
    const std::string roots = Ask("GET", query).body;
    EXPECT_THAT(roots, StartsWith("{\"Paths\":[{\"access_time\":")) << query;
    EXPECT_THAT(roots, HasSubstr("\"path\":\"/user/ann/.Trash\"")) << query;
  }
  fs_->Put("/again", "");
  client_->Send("DELETE /webhdfs/v1/again?op=DELETE HTTP/1.1\r\nHost: test\r\nX-Hadoop-Accept-EZ: true\r\n\r\n");
  EXPECT_EQ(client_->Receive().status, 200);
  EXPECT_FALSE(fs_->Has("/user/ann/.Trash/Current/again")) << "Hadoop's client moves to the trash itself what shall lie there";
  ExpectException(Ask("DELETE", "/d?op=DELETE&skiptrash=perhaps"), 400, "IllegalArgumentException", "skiptrash");
}

TEST_F(WebHdfs, DelegationTokensAreNotGivenWithoutSecurity) {
  EXPECT_EQ(Ask("GET", "/?op=GETDELEGATIONTOKEN&renewer=ann").body, "{\"Token\":null}");
  ExpectException(Ask("PUT", "/?op=RENEWDELEGATIONTOKEN&token=abc"), 403, "IOException", "unknown token abc");
  ExpectException(Ask("PUT", "/?op=CANCELDELEGATIONTOKEN&token=abc"), 403, "IOException", "unknown token abc");
  ExpectException(Ask("PUT", "/?op=CANCELDELEGATIONTOKEN"), 400, "IllegalArgumentException", "token");
  ExpectException(Ask("GET", "/?op=LISTSTATUS&delegation=abc"), 403, "AccessControlException", "user.name");
}

TEST_F(WebHdfs, AccessControlLists) {
  EXPECT_EQ(Ask("PUT", "/d?op=MODIFYACLENTRIES&aclspec=user:bob:rwx,default:group:crew:r-x").status, 200);
  EXPECT_EQ(Ask("GET", "/d?op=GETACLSTATUS").body,
            "{\"AclStatus\":{\"entries\":[\"user:bob:rwx\",\"group::r-x\",\"default:user::rwx\",\"default:group::r-x\","
            "\"default:group:crew:r-x\",\"default:mask::r-x\",\"default:other::r-x\"],\"group\":\"supergroup\",\"owner\":\"ann\","
            "\"permission\":\"775\",\"stickyBit\":false}}");
  EXPECT_THAT(Ask("GET", "/d?op=GETFILESTATUS").body, HasSubstr("\"aclBit\":true"));
  EXPECT_EQ(Ask("PUT", "/d?op=REMOVEACLENTRIES&aclspec=user:bob:").status, 200) << "as Hadoop's client writes it";
  EXPECT_EQ(Ask("PUT", "/d?op=REMOVEDEFAULTACL").status, 200);
  EXPECT_EQ(Ask("PUT", "/d?op=SETACL&aclspec=user::rwx,user:eve:r--,group::r--,other::---").status, 200);
  EXPECT_THAT(Ask("GET", "/d?op=GETACLSTATUS").body, HasSubstr("[\"user:eve:r--\",\"group::r--\"]"));
  const Answer removed = Ask("PUT", "/d?op=REMOVEACL");
  EXPECT_EQ(removed.status, 200);
  EXPECT_EQ(removed.body, "");
  EXPECT_THAT(Ask("GET", "/d?op=GETACLSTATUS").body, HasSubstr("\"entries\":[]"));
  ExpectException(Ask("PUT", "/d?op=SETACL&aclspec=user:eve:r--"), 400, "IllegalArgumentException", "entries are required");
  ExpectException(Ask("PUT", "/d?op=SETACL"), 400, "IllegalArgumentException", "aclspec");
  ExpectException(Ask("PUT", "/d?op=MODIFYACLENTRIES&aclspec=eve"), 400, "IllegalArgumentException", "aclSpec");
  ExpectException(Ask("GET", "/none?op=GETACLSTATUS"), 404, "FileNotFoundException", "none");
}

TEST_F(WebHdfs, ExtendedAttributes) {
  EXPECT_EQ(Ask("PUT", "/d?op=SETXATTR&xattr.name=user.a&xattr.value=one&flag=CREATE").status, 200);
  EXPECT_EQ(Ask("PUT", "/d?op=SETXATTR&xattr.name=user.b&xattr.value=0x3233").status, 200);
  EXPECT_EQ(Ask("GET", "/d?op=LISTXATTRS").body, "{\"XAttrNames\":\"[\\\"user.a\\\",\\\"user.b\\\"]\"}");
  EXPECT_EQ(Ask("GET", "/d?op=GETXATTRS").body,
            "{\"XAttrs\":[{\"name\":\"user.a\",\"value\":\"\\\"one\\\"\"},{\"name\":\"user.b\",\"value\":\"\\\"23\\\"\"}]}");
  EXPECT_EQ(Ask("GET", "/d?op=GETXATTRS&xattr.name=user.b&encoding=hex").body,
            "{\"XAttrs\":[{\"name\":\"user.b\",\"value\":\"0x3233\"}]}");
  EXPECT_THAT(Ask("GET", "/d?op=GETXATTRS&xattr.name=user.a&xattr.name=user.b&encoding=base64").body, HasSubstr("0sb25l"))
      << "several names are asked for by several parameters";
  EXPECT_EQ(Ask("PUT", "/d?op=SETXATTR&xattr.name=user.a&xattr.value=two&flag=CREATE,REPLACE").status, 200) << "either way";
  EXPECT_EQ(Ask("PUT", "/d?op=REMOVEXATTR&xattr.name=user.a").status, 200);
  ExpectException(Ask("PUT", "/d?op=REMOVEXATTR&xattr.name=user.a"), 403, "IOException", "user.a");
  ExpectException(Ask("PUT", "/d?op=SETXATTR&xattr.name=user.b&flag=CREATE"), 403, "IOException", "already exists");
  ExpectException(Ask("PUT", "/d?op=SETXATTR&xattr.name=b&xattr.value=1"), 400, "IllegalArgumentException", "prefixed");
  ExpectException(Ask("PUT", "/d?op=SETXATTR&xattr.name=user.b&xattr.value=0xz"), 400, "IllegalArgumentException", "xattr.value");
  ExpectException(Ask("PUT", "/d?op=SETXATTR&xattr.name=user.b&flag=MAYBE"), 400, "IllegalArgumentException", "flag");
  ExpectException(Ask("GET", "/d?op=GETXATTRS&encoding=octal"), 400, "IllegalArgumentException", "encoding");
}

TEST_F(WebHdfs, Quotas) {
  EXPECT_EQ(Ask("PUT", "/d?op=SETQUOTA&namespacequota=10&storagespacequota=1000").status, 200);
  EXPECT_EQ(
      Ask("GET", "/d?op=GETQUOTAUSAGE").body,
      "{\"QuotaUsage\":{\"fileAndDirectoryCount\":2,\"quota\":10,\"spaceConsumed\":15,\"spaceQuota\":1000,\"typeQuota\":{}}}");
  EXPECT_EQ(Ask("PUT", "/d?op=SETQUOTA&namespacequota=-1").status, 200);
  EXPECT_THAT(Ask("GET", "/d?op=GETCONTENTSUMMARY").body, HasSubstr("\"quota\":-1,\"spaceConsumed\":15,\"spaceQuota\":1000,"));
  ExpectException(Ask("PUT", "/d?op=SETQUOTA&namespacequota=0"), 400, "IllegalArgumentException", "namespacequota");
  ExpectException(Ask("PUT", "/d?op=SETQUOTA&storagespacequota=x"), 400, "IllegalArgumentException", "storagespacequota");
  ExpectException(Ask("PUT", "/d/file?op=SETQUOTA&namespacequota=1"), 403, "ParentNotDirectoryException", "file");
}

TEST_F(WebHdfs, Snapshots) {
  ExpectException(Ask("PUT", "/d?op=CREATESNAPSHOT&snapshotname=s1"), 403, "IOException", "not a snapshottable directory");
  EXPECT_THAT(Ask("GET", "/d?op=GETFILELINKSTATUS").body, Not(HasSubstr("snapshotEnabled")));
  EXPECT_EQ(Ask("PUT", "/d?op=ALLOWSNAPSHOT").status, 200);
  EXPECT_THAT(Ask("GET", "/d?op=GETFILELINKSTATUS").body, HasSubstr(",\"snapshotEnabled\":true,\"storagePolicy\":"));
  EXPECT_THAT(Ask("GET", "/?op=GETFILELINKSTATUS").body, Not(HasSubstr("snapshotEnabled")));
  EXPECT_EQ(Ask("PUT", "/d?op=CREATESNAPSHOT&snapshotname=s1").body, "{\"Path\":\"/d/.snapshot/s1\"}");
  EXPECT_THAT(Ask("PUT", "/d?op=CREATESNAPSHOT").body, HasSubstr("/d/.snapshot/s20"));
  ExpectException(Ask("PUT", "/d?op=CREATESNAPSHOT&snapshotname=s1"), 403, "FileAlreadyExistsException", "s1");
  EXPECT_EQ(Ask("PUT", "/d?op=RENAMESNAPSHOT&oldsnapshotname=s1&snapshotname=s2").status, 200);
  ExpectException(Ask("PUT", "/d?op=RENAMESNAPSHOT&snapshotname=s2"), 400, "IllegalArgumentException", "oldsnapshotname");
  fs_->Put("/d/second", "");
  EXPECT_EQ(Ask("GET", "/d/.snapshot/s2/file?op=OPEN&data=true").body, "hello");
  EXPECT_EQ(Ask("GET", "/d?op=GETSNAPSHOTDIFF&oldsnapshotname=s2&snapshotname=").body,
            "{\"SnapshotDiffReport\":{\"diffList\":[{\"sourcePath\":\"\",\"targetPath\":null,\"type\":\"MODIFY\"},"
            "{\"sourcePath\":\"second\",\"targetPath\":null,\"type\":\"CREATE\"}],\"fromSnapshot\":\"s2\","
            "\"snapshotRoot\":\"/d\",\"toSnapshot\":\"\"}}");
  EXPECT_EQ(Ask("GET", "/d?op=GETSNAPSHOTDIFFLISTING&oldsnapshotname=s2&snapshotname=").body,
            "{\"SnapshotDiffReportListing\":{\"createList\":["
            "{\"dirId\":1,\"fileId\":2,\"isReference\":false,\"sourcePath\":\"second\"}],\"deleteList\":[],"
            "\"isFromEarlier\":true,\"lastIndex\":-1,\"lastPath\":\"\",\"modifyList\":["
            "{\"dirId\":1,\"fileId\":1,\"isReference\":true,\"sourcePath\":\"\"}]}}");
  const std::string directories = Ask("GET", "/?op=GETSNAPSHOTTABLEDIRECTORYLIST").body;
  EXPECT_THAT(directories, StartsWith("{\"SnapshottableDirectoryList\":[{\"dirStatus\":{\"accessTime\":"));
  EXPECT_THAT(directories, HasSubstr("\"pathSuffix\":\"d\""));
  EXPECT_THAT(directories, HasSubstr("\"parentFullPath\":\"/\",\"snapshotNumber\":2,\"snapshotQuota\":"));
  const std::string snapshots = Ask("GET", "/d?op=GETSNAPSHOTLIST").body;
  EXPECT_THAT(snapshots, StartsWith("{\"SnapshotList\":[{\"dirStatus\":{"));
  EXPECT_THAT(snapshots, HasSubstr("\"pathSuffix\":\"s2\""));
  EXPECT_THAT(snapshots, HasSubstr("\"deletionStatus\":\"ACTIVE\",\"fullPath\":\"/d/.snapshot/s2\""));
  EXPECT_THAT(snapshots, HasSubstr("\"modificationTime\":1700000060000,")) << "when it was made";
  EXPECT_THAT(snapshots, HasSubstr("\"parentFullPath\":\"/d\",\"snapshotID\":"));
  ExpectException(Ask("PUT", "/d?op=DISALLOWSNAPSHOT"), 403, "IOException", "snapshot(s)");
  EXPECT_EQ(Ask("DELETE", "/d?op=DELETESNAPSHOT&snapshotname=s2").status, 200);
  ExpectException(Ask("DELETE", "/d?op=DELETESNAPSHOT&snapshotname=s2"), 404, "FileNotFoundException", "s2");
  ExpectException(Ask("DELETE", "/d?op=DELETESNAPSHOT"), 400, "IllegalArgumentException", "snapshotname");
}

TEST_F(WebHdfs, SayWhichQuotaIsExceeded) {
  std::string message = "The DiskSpace quota of /d is exceeded: quota = 10 B";
  Reason reason = Reason::kSpaceQuota;
  fs_->SetFault([&](std::string_view operation, const std::string&) {
    return operation == "mkdirs" ? Status(Code::kQuotaExceeded, reason, message) : OkStatus();
  });
  ExpectException(Ask("PUT", "/d/x?op=MKDIRS"), 403, "DSQuotaExceededException", "DiskSpace quota of /d");
  message = "The NameSpace quota (directories and files) of directory /d is exceeded: quota=1 file count=2";
  reason = Reason::kNone;
  ExpectException(Ask("PUT", "/d/x?op=MKDIRS"), 403, "NSQuotaExceededException", "file count=2");
}

TEST_F(WebHdfs, StoragePolicies) {
  const std::string hot =
      "{\"copyOnCreateFile\":false,\"creationFallbacks\":[],\"id\":7,\"name\":\"HOT\",\"replicationFallbacks\":[\"ARCHIVE\"],"
      "\"storageTypes\":[\"DISK\"]}";
  EXPECT_EQ(Ask("GET", "/d?op=GETSTORAGEPOLICY").body, "{\"BlockStoragePolicy\":" + hot + "}") << "of what has none too";
  const std::string all = Ask("GET", "?op=GETALLSTORAGEPOLICY").body;
  EXPECT_THAT(all, StartsWith("{\"BlockStoragePolicies\":{\"BlockStoragePolicy\":[{\"copyOnCreateFile\":false,"));
  EXPECT_THAT(all, HasSubstr("," + hot + ","));
  EXPECT_EQ(Ask("PUT", "/d?op=SETSTORAGEPOLICY&storagepolicy=ONE_SSD").status, 200);
  EXPECT_THAT(Ask("GET", "/d?op=GETFILESTATUS").body, HasSubstr("\"storagePolicy\":10,"));
  EXPECT_EQ(Ask("PUT", "/d?op=SATISFYSTORAGEPOLICY").status, 200);
  EXPECT_EQ(Ask("POST", "/d?op=UNSETSTORAGEPOLICY").status, 200);
  EXPECT_THAT(Ask("GET", "/d?op=GETFILESTATUS").body, HasSubstr("\"storagePolicy\":0,"));
  ExpectException(Ask("PUT", "/d?op=SETSTORAGEPOLICY&storagepolicy=PROVIDED"), 400, "IllegalArgumentException", "PROVIDED");
  ExpectException(Ask("GET", "/none?op=GETSTORAGEPOLICY"), 404, "FileNotFoundException", "none");
}

TEST_F(WebHdfs, BadRequestsAreToldWhatIsWrong) {
  ExpectException(Ask("GET", "/d"), 400, "IllegalArgumentException", "op");
  ExpectException(Ask("GET", "/d?op=NONSENSE"), 400, "IllegalArgumentException", "NONSENSE");
  ExpectException(Ask("PUT", "/d?op=OPEN"), 400, "IllegalArgumentException", "operation of GET");
  ExpectException(Ask("GET", "/d?op=GETECPOLICY"), 400, "UnsupportedOperationException", "GETECPOLICY");
  ExpectException(Ask("GET", "/d?op=LISTSTATUS&user.name=a%0Ab"), 400, "IllegalArgumentException", "user.name");
  ExpectException(Ask("GET", "/d?op=LISTSTATUS&doas=root"), 403, "AccessControlException", "impersonate root");
  ExpectException(Ask("GET", "/d/../e?op=LISTSTATUS"), 400, "IllegalArgumentException", "..");
  ExpectException(Ask("PUT", "/d?op=SETPERMISSION&permission=9"), 400, "IllegalArgumentException", "octal");
  ExpectException(Ask("DELETE", "/d?op=DELETE&recursive=maybe"), 400, "IllegalArgumentException", "recursive");
  ExpectException(Ask("POST", "/d/file?op=TRUNCATE"), 400, "IllegalArgumentException", "newlength");
}

}  // namespace
}  // namespace tusk::dfs::webhdfs
