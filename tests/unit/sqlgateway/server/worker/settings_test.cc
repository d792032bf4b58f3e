#include "sqlgateway/server/worker/settings.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::worker {
namespace {

TEST(Settings, AreFoundWhateverTheirCase) {
  SessionState state{.user = "ann"};
  ASSERT_TRUE(ChangeSetting("TimeZone", "Asia/Tokyo", &state).ok());
  EXPECT_EQ(SettingOf(state, "timezone"), "Asia/Tokyo");
  ASSERT_TRUE(ChangeSetting("timezone", std::nullopt, &state).ok());
  EXPECT_EQ(SettingOf(state, "TIMEZONE"), "UTC");
}

TEST(Settings, RefuseWhatNobodyKnows) {
  SessionState state;
  EXPECT_EQ(FromStatus(ChangeSetting("serach_path", "a", &state)).code, "42704");
  EXPECT_EQ(FromStatus(ChangeSetting("server_version", "9", &state)).code, "55P02");
  EXPECT_EQ(FromStatus(ChangeSetting("client_encoding", "LATIN1", &state)).code, "22023");
  EXPECT_TRUE(ChangeSetting("work_mem", "1GB", &state).ok());
  EXPECT_TRUE(ChangeSetting("myapp.user", "7", &state).ok());
}

TEST(Settings, OfPostgresPlannerAreCheckedAndKept) {
  SessionState state;
  EXPECT_EQ(SettingOf(state, "hash_mem_multiplier"), "2");
  ASSERT_TRUE(ChangeSetting("enable_seqscan", "false", &state).ok());
  EXPECT_EQ(SettingOf(state, "enable_seqscan"), "off");
  EXPECT_TRUE(ChangeSetting("parallel_setup_cost", "0", &state).ok());
  EXPECT_TRUE(ChangeSetting("enable_presorted_aggregate", "off", &state).ok());
  EXPECT_EQ(FromStatus(ChangeSetting("cpu_tuple_cost", "cheap", &state)).code, "22023");
  EXPECT_EQ(FromStatus(ChangeSetting("work_mem", "4 pages", &state)).code, "22023");
}

TEST(Settings, ThatWouldChangeResultsTakeOnlyTheirDefault) {
  SessionState state;
  EXPECT_TRUE(ChangeSetting("default_with_oids", "false", &state).ok());
  EXPECT_EQ(FromStatus(ChangeSetting("array_nulls", "off", &state)).code, "0A000");
  EXPECT_EQ(FromStatus(ChangeSetting("transform_null_equals", "on", &state)).code, "0A000");
}

TEST(Settings, AreListedOnce) {
  EXPECT_EQ(std::ranges::adjacent_find(KnownSettings(), {}, &SessionSetting::name), KnownSettings().end());
}

TEST(Settings, ReadTimesWithTheirUnits) {
  EXPECT_EQ(Milliseconds("250"), 250);
  EXPECT_EQ(Milliseconds("1.5s"), 1500);
  EXPECT_EQ(Milliseconds("2 min"), 120'000);
  EXPECT_FALSE(Milliseconds("2 weeks"));
  EXPECT_FALSE(Milliseconds("-1"));
}

TEST(SearchPath, PutsTheUsersNameInItsPlace) {
  SessionState state{.user = "ann"};
  EXPECT_EQ(SearchPath(state), (std::vector<std::string>{"ann", "public"}));
  state.settings["search_path"] = "\"My \"\"own\"\"\", Shop,,public";
  EXPECT_EQ(SearchPath(state), (std::vector<std::string>{"My \"own\"", "shop", "public"}));
}

}  // namespace
}  // namespace tusk::sql::worker
