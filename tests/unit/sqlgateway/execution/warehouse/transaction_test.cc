#include "sqlgateway/execution/warehouse/transactions/transaction.h"

#include <gtest/gtest.h>

#include <set>

#include "common/base/random.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/execution/warehouse/warehouse.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "tests/harness/fake_file_system.h"
#include "tests/harness/test_seed.h"

namespace tusk::sql::warehouse {
namespace {

tables::DataFile File(const std::string& path) {
  return {.path = path, .partition = {{"day", "1"}, {"kind", std::nullopt}}, .size = 10, .modified_ms = 5, .stats = "{}"};
}

tables::SnapshotPtr Committed(int64_t version, std::initializer_list<const char*> paths) {
  auto snapshot = std::make_shared<tables::Snapshot>();
  snapshot->version = version;
  for (const char* path : paths) snapshot->files.push_back(File(path));
  return snapshot;
}

std::vector<std::string> Paths(const Result<tables::SnapshotPtr>& snapshot) {
  if (!snapshot.ok()) return {snapshot.status().ToString()};
  std::vector<std::string> paths;
  for (const auto& file : (*snapshot)->files) paths.push_back(file.path);
  return paths;
}

TEST(Transaction, SeesItsOwnChanges) {
  Transaction transaction;
  TableChange& change = transaction.Change("public", "t", "/t", Committed(3, {"a", "b"}));
  change.added.push_back(File("c"));
  change.removed.push_back("a");
  EXPECT_EQ(Paths(transaction.See("/t", Committed(3, {"a", "b"}))), (std::vector<std::string>{"b", "c"}));
  EXPECT_EQ(Paths(transaction.See("/other", Committed(1, {"x"}))), std::vector<std::string>{"x"});
}

TEST(Transaction, StandsOnWhatOthersHaveCommittedSince) {
  Transaction transaction;
  transaction.Change("public", "t", "/t", Committed(3, {"a"})).added.push_back(File("c"));
  EXPECT_EQ(Paths(transaction.See("/t", Committed(5, {"a", "d"}))), (std::vector<std::string>{"a", "c", "d"}));
  EXPECT_EQ(transaction.Find("/t")->base, 5);
}

TEST(Transaction, FailsWhereOthersHaveChangedTheColumns) {
  const auto with = [](int64_t version, const std::string& name, const std::string& value) {
    auto snapshot = std::make_shared<tables::Snapshot>(*Committed(version, {"a"}));
    snapshot->metadata.fields = {
        {.name = "n", .type = "long", .metadata = {{"tusk.sequence", "\"s\""}, {"tusk.default", value}}}};
    snapshot->metadata.configuration["delta.constraints.c"] = name;
    return snapshot;
  };
  Transaction first;
  first.Change("public", "t", "/t", with(3, "n > 0", "\"1\"")).added.push_back(File("c"));
  Transaction transaction = Transaction::Decode(first.Encode()).value();  // as in another worker
  EXPECT_TRUE(transaction.See("/t", with(4, "n > 0", "\"1\"")).ok());
  EXPECT_TRUE(transaction.See("/t", with(5, "n > 0", "\"2\"")).ok()) << "the default of a numbered column follows its schema";
  EXPECT_EQ(FromStatus(transaction.See("/t", with(6, "n > 1", "\"1\"")).status()).code, sqlstate::kSerialization);
}

TEST(Transaction, FailsWhenOthersHaveTakenTheSameFile) {
  Transaction transaction;
  transaction.Change("public", "t", "/t", Committed(3, {"a", "b"})).removed.push_back("a");
  EXPECT_EQ(FromStatus(transaction.See("/t", Committed(4, {"b"})).status()).code, sqlstate::kSerialization);
  EXPECT_EQ(transaction.Find("/t")->base, 3) << "the commit has to find the collision";
}

TEST(Transaction, FailsWhereOthersMayHaveDeletedRowsOfTheSameFile) {
  const auto with = [](int64_t version, const std::string& vector) {
    auto snapshot = std::make_shared<tables::Snapshot>(*Committed(version, {"a"}));
    snapshot->files[0].deletion_vector = vector;
    return snapshot;
  };
  Transaction transaction;
  transaction.Change("public", "t", "/t", with(3, "")).removed.push_back("a");
  EXPECT_EQ(FromStatus(transaction.See("/t", with(4, R"({"storageType":"i"})")).status()).code, sqlstate::kSerialization);
  EXPECT_EQ(transaction.Find("/t")->base, 3) << "the commit has to find the collision";
}

TEST(Transaction, KeepsItsBaseWhereNewRowsOfOthersMakeADifference) {
  Transaction transaction;
  transaction.Change("public", "t", "/t", Committed(3, {"a"})).depends_on_all_rows = true;
  EXPECT_TRUE(transaction.See("/t", Committed(4, {"a", "b"})).ok());
  EXPECT_EQ(transaction.Find("/t")->base, 3) << "the commit has to find the collision";
}

TEST(Transaction, RenamesATableThatItMakesWithoutATrace) {
  Transaction transaction;
  const std::string place = NewHiddenPath("/public");
  EXPECT_NE(place, NewHiddenPath("/public"));
  transaction.Change("public", "new", place, nullptr);
  transaction.Add({NameChange::Kind::kDrop, "public", "old"});
  transaction.Add({NameChange::Kind::kRename, "public", "new", "public", "old"});
  EXPECT_EQ(transaction.tables()[0].name, "old");
  EXPECT_EQ(transaction.names().size(), 1u);
}

TEST(Transaction, IsTheSameInTheNextWorker) {
  Transaction transaction;
  TableChange& change = transaction.Change("public", "t", "/t", nullptr);
  change.added.push_back(File("c"));
  change.metadata.emplace();
  change.metadata->id = "7";
  change.metadata->fields.push_back({"n", "long", false, {{"comment", "\"x\""}}});
  change.protocol.emplace();
  change.protocol->writer = 3;
  transaction.Add({NameChange::Kind::kRename, "public", "old", "public", "new"});
  const auto read = Transaction::Decode(transaction.Encode());
  ASSERT_TRUE(read.ok()) << read.status();
  EXPECT_EQ(read->Encode(), transaction.Encode());
  EXPECT_EQ(read->tables()[0].metadata, change.metadata);
  EXPECT_EQ(read->tables()[0].added, change.added);
  EXPECT_EQ(read->names()[0].new_name, "new");
  EXPECT_FALSE(Transaction::Decode(transaction.Encode() + "x").ok());
}

TEST(Transaction, RemembersWhichDirectoryItHasBorrowed) {
  Transaction transaction;
  transaction.Change("public", "t", "/t", Committed(3, {"a"})).removed.push_back("a");
  transaction.lenders()["/t"] = {"ann", dfs::InodeId(7)};
  const auto read = Transaction::Decode(transaction.Encode());
  ASSERT_TRUE(read.ok()) << read.status();
  EXPECT_EQ(read->lenders().at("/t").owner, "ann");
  EXPECT_EQ(read->lenders().at("/t").directory, dfs::InodeId(7));
}

TEST(Transaction, RightsFollowTheirRelation) {
  Transaction transaction;
  transaction.Add(PrivilegeChange{.schema = "public", .name = "a", .user = "ann", .privileges = catalog::privilege::kSelect});
  transaction.Add(PrivilegeChange{.schema = "public", .name = "b", .user = "ann", .privileges = catalog::privilege::kSelect});
  transaction.Add({NameChange::Kind::kRename, "public", "a", "shop", "c"});
  transaction.Add({NameChange::Kind::kDrop, "public", "b"});
  const auto read = Transaction::Decode(transaction.Encode());
  ASSERT_TRUE(read.ok()) << read.status();
  ASSERT_EQ(read->rights().size(), 1u);
  EXPECT_EQ(read->rights()[0].schema + "." + read->rights()[0].name, "shop.c");
  EXPECT_EQ(read->rights()[0].privileges, catalog::privilege::kSelect);
}

TEST(Transaction, ADroppedSchemaTakesItsNewTablesAlong) {
  Transaction transaction;
  EXPECT_FALSE(transaction.HasSchema("shop"));
  transaction.Add({NameChange::Kind::kCreateSchema, "shop", ""});
  EXPECT_EQ(transaction.HasSchema("shop"), true);
  transaction.Change("shop", "t", NewHiddenPath("/"), nullptr);
  transaction.Change("public", "t", NewHiddenPath("/"), nullptr);
  transaction.Add({NameChange::Kind::kDropSchema, "shop", ""});
  EXPECT_EQ(transaction.HasSchema("shop"), false);
  ASSERT_EQ(transaction.tables().size(), 1u);
  EXPECT_EQ(transaction.tables()[0].schema, "public");
}

// Makes an INSERT, or a change that rewrites a file or hides some of its rows. `paths` follows the files that the table should have.
void ChangeRandomFile(Context& context, const Target& table, const std::string& id, Random& random,
                      std::set<std::string>* paths) {
  Written written;
  std::vector<std::string> removed;
  tables::DataFile old = table.snapshot->files[random.Below(table.snapshot->files.size())];
  if (!random.OneIn(3)) removed.push_back(old.path);
  if (!removed.empty() && !old.path.starts_with("own") && random.OneIn(2)) {
    old.deletion_vector = R"({"storageType":"i","pathOrInlineDv":")" + id + R"("})";
    written.readded.push_back(old);
  } else {
    if (!removed.empty()) paths->erase(old.path);
    written.files.push_back(File("own" + id));
    paths->insert("own" + id);
  }
  AddChange(context, table, std::move(written), std::move(removed), "UPDATE");
}

TEST(Transaction, EqualsAModelThroughRandomStatementsAndCommitsOfOthers) {
  Random random(TestSeed());
  const auto opened = Warehouse::Open(std::make_shared<tusk::testing::FakeFileSystem>(), "/warehouse", "").value();
  Context context = opened->NewContext("random");
  Transaction& transaction = context.transaction;
  for (int run = 0; run < 40; ++run) {
    transaction.Clear();
    tables::SnapshotPtr committed = Committed(0, {"a", "b", "c"});
    std::set<std::string> paths{"a", "b", "c"};
    Target table{{.schema = "public", .name = "t", .owner = "", .folder = "/t"}, committed};
    for (int step = 10; step < 30; ++step) {
      SCOPED_TRACE("run " + std::to_string(run) + ", step " + std::to_string(step));
      if (random.OneIn(4)) {
        const auto newer = std::make_shared<tables::Snapshot>(*committed);
        ++newer->version;
        newer->files.push_back(File("d" + std::to_string(step)));
        paths.insert(newer->files.back().path);
        committed = newer;
      } else if (random.OneIn(6)) {
        transaction = Transaction::Decode(transaction.Encode()).value();
      } else {
        ChangeRandomFile(context, table, std::to_string(step), random, &paths);
      }
      const Result<tables::SnapshotPtr> seen = transaction.See("/t", committed);
      ASSERT_EQ(transaction.CheckInvariants(), OkStatus());
      ASSERT_EQ(Paths(seen), std::vector<std::string>(paths.begin(), paths.end()));
      table.snapshot = *seen;
    }
  }
}

}  // namespace
}  // namespace tusk::sql::warehouse
