#include "tablets/server/server_status.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tusk::tablets {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

// Ann's table has a hot tablet, one that cannot be opened, and one of a dead server. Its name and keys all contain "secret".
class ServerStatusTest : public ::testing::Test {
 protected:
  ServerStatusTest() {
    table_.set_name("secret_table");
    table_.set_owner("ann");
    Store(kTablesPath + "/t", table_);
    Store(kServersPath + "/alive", wire::ServerRecord());
    StoreTablet("1", {"", "secret_b"}, "alive");
    StoreTablet("2", {"secret_b", "secret_c"}, "alive");
    StoreTablet("3", {"secret_c", ""}, "dead");
    status_.tablets.push_back({"1", {"", "secret_b"}, 0, {3000, true, "secret_a"}});
    status_.failing_tablets["2"] = Corruption("secret failure");
    status_.maintenance_problem = Corruption("secret maintenance");
  }

  void Store(const std::string& path, const google::protobuf::MessageLite& record) {
    ASSERT_TRUE(view_.Update(path, coordination::Znode{record.SerializeAsString(), {}}).ok());
  }
  void StoreTablet(const std::string& id, const KeyRange& range, const std::string& owner) {
    wire::TabletRecord record;
    record.set_table("t");
    range.CopyTo(record.mutable_range());
    record.set_owner(owner);
    Store(kTabletsPath + "/" + id, record);
  }

  wire::TableRecord table_;
  CatalogView view_;
  ServerStatus status_;
};

TEST_F(ServerStatusTest, AStrangerSeesThatThereAreProblemsButNoNameOrKey) {
  const std::string json = ToJson(status_, view_, {"bob"});
  EXPECT_THAT(json, Not(HasSubstr("secret")));
  EXPECT_THAT(json, HasSubstr(R"("unassigned_tablets":1)"));
  EXPECT_THAT(json, HasSubstr(R"({"id":"2","problem":"<insufficient privilege>"})"));
}

TEST_F(ServerStatusTest, AReaderSeesTheTableAndOnlyAnAdministratorWhatMayConcernOthers) {
  const std::string json = ToJson(status_, view_, {"ann"});
  for (const char* shown : {"secret_table", "secret_a", "secret_b", "secret failure"}) EXPECT_THAT(json, HasSubstr(shown));
  EXPECT_THAT(json, Not(HasSubstr("secret maintenance")));
  EXPECT_THAT(ToJson(status_, view_, {"root", true}), HasSubstr("secret maintenance"));
}

TEST_F(ServerStatusTest, TheTabletsOfADeletedTableAreNotUnassigned) {
  EXPECT_EQ(CountUnassigned(view_), 1u);
  table_.set_is_deleted(true);
  Store(kTablesPath + "/t", table_);
  EXPECT_EQ(CountUnassigned(view_), 0u);
}

}  // namespace
}  // namespace tusk::tablets
