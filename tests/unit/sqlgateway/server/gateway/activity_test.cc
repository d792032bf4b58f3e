#include "sqlgateway/server/gateway/activity.h"

#include <gtest/gtest.h>

namespace tusk::sql::gateway {
namespace {

Message Says(char type, std::string_view body) { return {type, body.size(), body}; }

TEST(Activity, FollowsAStatementAndItsTransaction) {
  Activity activity;
  activity.OnRequest(Says('Q', std::string_view("begin\0", 6)), 10);
  EXPECT_EQ(activity.state, "active");
  activity.OnResponse('T', 12);
  EXPECT_EQ(activity.state, "idle in transaction");
  activity.OnRequest(Says('P', std::string_view("name\0select 1\0\0\0", 16)), 20);
  activity.OnRequest(Says('S', {}), 21);
  EXPECT_EQ(activity.query, "select 1");
  EXPECT_EQ(activity.transaction_start, 10);
  EXPECT_EQ(activity.query_start, 20);
  activity.OnResponse('E', 22);
  EXPECT_EQ(activity.state, "idle in transaction (aborted)");
  activity.OnResponse('I', 23);
  EXPECT_EQ(activity.transaction_start, 0);
  EXPECT_EQ(activity.query, "select 1") << "the last one, as PostgreSQL shows it";
}

TEST(Activity, ShowsTheBeginningOfALongStatementInWholeCharacters) {
  std::string text;
  for (int i = 0; i < 2000; ++i) text += "é";
  Activity activity;
  activity.OnRequest(Says('Q', text), 1);
  EXPECT_EQ(activity.query, text.substr(0, 2 * kMaxQueryShown));
}

TEST(Activity, KeepsItsStatementFromOtherUsers) {
  Activity activity;
  activity.process = 7;
  activity.user = "ann";
  activity.address = "127.0.0.1";
  activity.OnRequest(Says('Q', "select 'secret'"), 1);
  const Activity shown = activity.ForOthers();
  EXPECT_EQ(shown.process, 7);
  EXPECT_EQ(shown.user, "ann");
  EXPECT_EQ(shown.query, "<insufficient privilege>");
  EXPECT_EQ(shown.state + shown.address, "");
  EXPECT_EQ(shown.query_start, 0);
}

TEST(Activity, IsToldAsJson) {
  Activity activity;
  activity.process = 7;
  activity.user = "ann";
  activity.database = "sales";
  activity.application = "psql";
  activity.address = "127.0.0.1";
  activity.port = 99;
  activity.session_start = 1'700'000'000'000'001;
  EXPECT_EQ(
      ActivityJson({activity}),
      R"([{"pid":7,"user_name":"ann","database":"sales","application_name":"psql","client_addr":"127.0.0.1","client_port":99,)"
      R"("backend_start":"2023-11-14T22:13:20.000001+00:00","xact_start":null,"query_start":null,"state_change":null,)"
      R"("state":"idle","query":"","progress":0,"rows":0}])");
  EXPECT_EQ(ActivityJson({}), "[]");
}

}  // namespace
}  // namespace tusk::sql::gateway
