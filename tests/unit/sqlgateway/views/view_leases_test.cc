#include "sqlgateway/views/view_leases.h"

#include <gtest/gtest.h>

#include "tests/harness/fake_file_system.h"

namespace tusk::sql::views {
namespace {

TEST(SharedViewLease, KeepsAStatusCurrentUntilItIsAbandoned) {
  tusk::testing::FakeFileSystem files;
  ASSERT_TRUE(files.Mkdirs("/w/s/v/_view_state", true, {}).ok());
  int64_t now_ms = 1'000'000;
  SharedViewLease lease("/w");
  ASSERT_TRUE(lease.Renew(files, now_ms).ok());
  ASSERT_TRUE(WriteViewStatus(files, "/w/s/v", {.renewed_ms = now_ms, .lease = lease.name()}).ok());
  ViewStatusReader reader("/w");
  const auto expires_within = [&](int seconds) {
    for (; seconds > 0; --seconds) {
      now_ms += 1000;
      EXPECT_TRUE(lease.Renew(files, now_ms).ok());
      if (reader.Follow(files, "/w/s/v", now_ms)->value().IsExpired(now_ms)) return true;
    }
    return false;
  };
  EXPECT_FALSE(expires_within(200));
  lease.Abandon(now_ms);
  EXPECT_TRUE(expires_within(11));
  // The next lease replaces the expired one, and does not revive its statuses.
  now_ms += 60'000;
  EXPECT_TRUE(expires_within(1));
  EXPECT_EQ(*files.ListXattrs("/w"), std::vector{lease.name()});
}

}  // namespace
}  // namespace tusk::sql::views
