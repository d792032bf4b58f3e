#include "common/s3/current_account.h"

#include <gtest/gtest.h>

#include "common/base/field_codec.h"

namespace tusk::s3 {
namespace {

TEST(CurrentAccount, ATaskDoesNotLearnTheCredentialsFile) {
  const Account loaded{.retry_time_ms = 7, .credentials_file = "/home/ann/keys"};
  const Account handed = DecodeFields<Account>(EncodeFields(loaded)).value();
  EXPECT_EQ(handed.credentials_file, "");
  EXPECT_EQ(handed.retry_time_ms, 7);
}

TEST(CurrentAccount, AMissingCredentialsFileIsNotAMissingObject) {
  const Account loaded{.credentials_file = "/no/such/keys"};
  CurrentAccount account(loaded);
  EXPECT_EQ(account.Renew(loaded).status().code(), Code::kIoError);
}

TEST(CurrentAccount, ATaskTakesOnlyKeysFromTheSupplyAndOnlyOnceForAllItsThreads) {
  const Account old{.endpoint = "https://own", .session_token = "old"};
  CurrentAccount account(old);
  EXPECT_FALSE(*account.Renew(old));
  int fetches = 0;
  const KeySupply supply([&fetches]() -> Result<Account> {
    ++fetches;
    return Account{.endpoint = "https://other", .session_token = "new"};
  });
  EXPECT_TRUE(*account.Renew(old));
  EXPECT_TRUE(*account.Renew(old));
  EXPECT_EQ(fetches, 1);
  EXPECT_EQ(account.Get()->session_token, "new");
  EXPECT_EQ(account.Get()->endpoint, "https://own");
  EXPECT_FALSE(*account.Renew(*account.Get()));
}

}  // namespace
}  // namespace tusk::s3
