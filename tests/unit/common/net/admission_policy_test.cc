#include "common/net/admission_policy.h"

#include <gtest/gtest.h>

namespace tusk::net {
namespace {

constexpr uint32_t kOwnersUid = 1000, kAnnsUid = 1001;

constexpr uint32_t Ipv4(uint32_t a, uint32_t b, uint32_t c, uint32_t d) { return a << 24 | b << 16 | c << 8 | d; }

struct Visit {
  std::string accounts = {}, networks = {};
  uint32_t address = kLoopbackAddress;
  Result<uint32_t> uid = kAnnsUid;
  Result<LocalAccount> account = LocalAccount{"ann", {"users", "domain admins"}};

  Status Admit() const {
    return AdmissionPolicy::Parse(accounts, networks)
        ->Admit({address, [this] { return uid; }, [this](uint32_t) { return account; }}, kOwnersUid);
  }
};

bool Mentions(const Status& status, std::string_view text) { return status.message().find(text) != std::string::npos; }

TEST(AdmissionPolicy, AdmitsTheOwnAccountAndRootWithoutLookingUpNames) {
  for (const uint32_t uid : {kOwnersUid, 0U}) {
    const auto fail = [](uint32_t) -> Result<LocalAccount> { return ADD_FAILURE(), LocalAccount(); };
    EXPECT_TRUE(AdmissionPolicy().Admit({kLoopbackAddress, [uid] { return Result<uint32_t>(uid); }, fail}, kOwnersUid).ok());
  }
}

TEST(AdmissionPolicy, TellsAnotherAccountHowToBeAdmitted) {
  const Status refused = Visit{.accounts = "bob, @tusk"}.Admit();
  EXPECT_EQ(refused.code(), Code::kPermissionDenied);
  for (const std::string_view part : {std::string_view("account ann"), kTrustedAccountsName, std::string_view("the group tusk")})
    EXPECT_TRUE(Mentions(refused, part)) << refused;
  EXPECT_EQ(Visit().Admit().code(), Code::kPermissionDenied);
}

TEST(AdmissionPolicy, AdmitsAccountsByNameIdOrGroup) {
  for (const char* list : {"ann", "bob, ann", "1001", "@users", " @domain admins ,"})
    EXPECT_TRUE(Visit{.accounts = list}.Admit().ok()) << list;
  for (const char* list : {"an", "Ann", "@ann", "users", "100", "@domain"})
    EXPECT_FALSE(Visit{.accounts = list}.Admit().ok()) << list;
  EXPECT_FALSE((Visit{.accounts = "@tusk", .account = LocalAccount{"@tusk"}}.Admit().ok()));
  EXPECT_FALSE((Visit{.accounts = "ann,,", .account = LocalAccount()}.Admit().ok()));
}

TEST(AdmissionPolicy, AdmitsExactlyTheAddressesOfItsNetworks) {
  const auto admits = [](const std::string& networks, uint32_t address) {
    return Visit{.networks = networks, .address = address, .uid = NotFound("elsewhere")}.Admit();
  };
  const std::string list = "10.0.2.0/23, 192.0.2.7";
  for (const uint32_t inside : {Ipv4(10, 0, 2, 0), Ipv4(10, 0, 3, 255), Ipv4(192, 0, 2, 7)})
    EXPECT_TRUE(admits(list, inside).ok());
  for (const uint32_t outside : {Ipv4(10, 0, 1, 255), Ipv4(10, 0, 4, 0), Ipv4(192, 0, 2, 6), kLoopbackAddress}) {
    EXPECT_EQ(admits(list, outside).code(), Code::kPermissionDenied);
    EXPECT_TRUE(Mentions(admits(list, outside), kTrustedNetworksName));
  }
  EXPECT_TRUE(admits("0.0.0.0/0", Ipv4(203, 0, 113, 9)).ok());
  EXPECT_TRUE(Visit{.networks = "127.0.0.0/8"}.Admit().ok());
}

TEST(AdmissionPolicy, JudgesLocalProcessesByTheirAccountAlsoAtANetworkAddress) {
  EXPECT_TRUE((Visit{.networks = "10.0.0.0/24", .address = Ipv4(192, 0, 2, 1), .uid = kOwnersUid}.Admit().ok()));
  EXPECT_FALSE((Visit{.networks = "10.0.0.0/24", .address = Ipv4(192, 0, 2, 1)}.Admit().ok()));
}

TEST(AdmissionPolicy, AFailedQuestionAdmitsNobody) {
  EXPECT_EQ(Visit{.uid = FailedPrecondition("no netlink")}.Admit().code(), Code::kPermissionDenied);
  EXPECT_EQ(Visit{.uid = Unavailable("no descriptor")}.Admit().code(), Code::kUnavailable);
  EXPECT_EQ((Visit{.accounts = "@users", .account = Unavailable("slow")}.Admit().code()), Code::kUnavailable);
  const Status unnamed = Visit{.account = Unavailable("slow")}.Admit();
  EXPECT_EQ(unnamed.code(), Code::kPermissionDenied);
  EXPECT_TRUE(Mentions(unnamed, "account 1001")) << unnamed;
}

TEST(AdmissionPolicy, ListensOutsideLoopbackOnlyWithTrustedNetworks) {
  EXPECT_TRUE(AdmissionPolicy().CheckListeningAddress(Ipv4(127, 0, 1, 251)).ok());
  for (const uint32_t address : {0U, Ipv4(10, 0, 0, 1)}) {
    const Status refused = AdmissionPolicy::Parse("ann", " , ")->CheckListeningAddress(address);
    EXPECT_EQ(refused.code(), Code::kInvalidArgument);
    EXPECT_TRUE(Mentions(refused, kTrustedNetworksName) && Mentions(refused, "tusk security init")) << refused;
    EXPECT_TRUE(AdmissionPolicy::Parse("", "10.0.0.0/24")->CheckListeningAddress(address).ok());
  }
}

TEST(AdmissionPolicy, RefusesEntriesThatItCouldMisread) {
  for (const char* network : {"*", "node1", "10.0.0", "10.0.0.0/", "10.0.0.0/33", "10.0.0.0/-1", "10.0.0.7/24", "010.0.0.1",
                              "::1", "10.0.0.1 10.0.0.2", "10.0.0.0/24/8", "10.0.0.0/0"})
    EXPECT_TRUE(Mentions(AdmissionPolicy::Parse("", network).status(), kTrustedNetworksName)) << network;
  for (const char* account : {"*", "@", "10.0.0.0/24", "ann:users"})
    EXPECT_TRUE(Mentions(AdmissionPolicy::Parse(account, "").status(), kTrustedAccountsName)) << account;
}

}  // namespace
}  // namespace tusk::net
