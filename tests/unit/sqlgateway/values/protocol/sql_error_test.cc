#include "sqlgateway/values/protocol/sql_error.h"

#include <gtest/gtest.h>

namespace tusk::sql {
namespace {

TEST(SqlError, PassesThroughAStatusWhole) {
  const SqlError error{"23505", "a \"key\" exists", "Key (a)=(1).", "Use another.", 17};
  const SqlError back = FromStatus(ToStatus(error).WithContext("somewhere"));
  EXPECT_EQ(back.code, error.code);
  EXPECT_EQ(back.message, error.message);
  EXPECT_EQ(back.detail, error.detail);
  EXPECT_EQ(back.hint, error.hint);
  EXPECT_EQ(back.position, error.position);
}

TEST(SqlError, GivesTheFileSystemsCodesPostgresNames) {
  EXPECT_EQ(FromStatus(Status(Code::kPermissionDenied, "no")).code, "42501");
  EXPECT_EQ(FromStatus(Status(Code::kNoSpace, "full")).code, "53100");
  EXPECT_EQ(FromStatus(Aborted("lost a race")).code, "40001");
}

}  // namespace
}  // namespace tusk::sql
