#include "dfs/protocol/nameservice.h"

#include <gtest/gtest.h>

#include "dfs/protocol/settings.h"
#include "dfs/protocol/user_path.h"

namespace tusk::dfs {
namespace {

constexpr char kAddressSetting[] = "dfs.namenode_address";
constexpr char kNameSetting[] = "dfs.nameservice";

// In the form that HDFS's guide to high availability gives.
NamedTexts HadoopNameServices() {
  return {{"dfs.nameservices", "prod, old"},
          {"dfs.ha.namenodes.prod", "\n  east, west\n"},
          {"dfs.namenode.rpc-address.prod.east", " a:8020 "},
          {"dfs.namenode.rpc-address.prod.west", "b:9000"},
          {"dfs.namenode.rpc-address.old", "c:8020"}};
}

TEST(HadoopNameService, StandsForTheAddressesOfItsNameNodes) {
  const NamedTexts prod{{kAddressSetting, "a:8020,b:9000"}, {kNameSetting, "prod"}};
  EXPECT_EQ(*ResolveHadoopNames({{kAddressSetting, "prod"}}, HadoopNameServices()), prod);
  EXPECT_EQ(*ResolveHadoopNames({{kAddressSetting, "prod:8020"}}, HadoopNameServices()), prod);
  EXPECT_EQ(*ResolveHadoopNames({{kAddressSetting, "old"}}, HadoopNameServices()),
            (NamedTexts{{kAddressSetting, "c:8020"}, {kNameSetting, "old"}}));
}

TEST(HadoopNameService, LeavesHostsAndOtherSettingsAlone) {
  const NamedTexts settings{{kAddressSetting, "host"}, {"dfs.user", "prod"}};
  EXPECT_EQ(*ResolveHadoopNames(settings, HadoopNameServices()), settings);
}

TEST(HadoopNameService, IsRefusedByTheNameOfTheMissingProperty) {
  NamedTexts properties = HadoopNameServices();
  properties.emplace_back("dfs.ha.namenodes.prod", "east,north");
  const Status missing = ResolveHadoopNames({{kAddressSetting, "prod"}}, properties).status();
  EXPECT_EQ(missing.code(), Code::kInvalidArgument);
  EXPECT_NE(missing.message().find("dfs.namenode.rpc-address.prod.north is not set"), std::string::npos) << missing;
  properties.emplace_back("dfs.namenode.rpc-address.prod.north", "${host}:8020");
  EXPECT_FALSE(ResolveHadoopNames({{kAddressSetting, "prod"}}, properties).ok());
  EXPECT_TRUE(ResolveHadoopNames({{kAddressSetting, "old"}}, properties).ok()) << "a name that is not used may be incomplete";
}

TEST(HadoopNameService, IsNotTakenForAMistypedSetting) {
  EXPECT_EQ(*SettingsOfProperties(HadoopNameServices(), {kDfsSettings}), NamedTexts{});
}

TEST(OwnNameService, KeepsTheConfiguredAddresses) {
  EXPECT_EQ(ResolveOwnName({{kAddressSetting, "tusk"}}, "tusk", "a,b,c"), NamedTexts{});
  const NamedTexts member{{kAddressSetting, "b:8020"}};
  EXPECT_EQ(ResolveOwnName(member, "tusk", "a,b,c"), member);
  const NamedTexts defined{{kAddressSetting, "x,y"}, {kNameSetting, "other"}};
  NamedTexts used = defined;
  used.emplace_back(kAddressSetting, "other");
  EXPECT_EQ(ResolveOwnName(used, "", "a"), defined);
}

TEST(OwnNameService, DoesNotNameAnotherCluster) {
  EXPECT_EQ(ResolveOwnName({{kAddressSetting, "x:8020"}}, "tusk", "a,b,c"),
            (NamedTexts{{kNameSetting, ""}, {kAddressSetting, "x:8020"}}));
  const NamedTexts name_first{{kNameSetting, "other"}, {kAddressSetting, "x,y"}};
  EXPECT_EQ(ResolveOwnName(name_first, "tusk", "a,b,c"), name_first);
}

TEST(OwnNameService, IsShownAsHadoopsProperties) {
  auto config = config::Config::Defaults({kDfsSettings});
  ASSERT_TRUE(config.Set(kAddressSetting, "a, b:9000").ok());
  EXPECT_EQ(PropertyValue(config, "fs.defaultFS"), "hdfs://a");
  ASSERT_TRUE(config.Set(kNameSetting, "tusk").ok());
  EXPECT_EQ(PropertyValue(config, "fs.defaultFS"), "hdfs://tusk");
  EXPECT_EQ(PropertyValue(config, "dfs.nameservices"), "tusk");
  EXPECT_EQ(PropertyValue(config, "dfs.ha.namenodes.tusk"), "nn1,nn2");
  EXPECT_EQ(PropertyValue(config, "dfs.namenode.rpc-address.tusk.nn1"), "a:8020");
  EXPECT_EQ(PropertyValue(config, "dfs.namenode.http-address.tusk.nn2"), "b:9870");
  EXPECT_EQ(PropertyValue(config, "dfs.namenode.rpc-address.tusk.nn3"), std::nullopt);
}

TEST(OwnNameService, MustFitIntoAUri) {
  EXPECT_TRUE(CheckNameServiceName("Prod-1.east_a").ok());
  for (const char* name : {"hdfs://prod", "prod:8020", "a,b", "a b"}) EXPECT_FALSE(CheckNameServiceName(name).ok()) << name;
}

TEST(OwnNameService, OrAnyOfItsNameNodesMayBeginAPath) {
  const ClusterNames cluster{"hdfs://tusk", {"a:8020", "b:9000"}};
  for (const char* word : {"hdfs://tusk/x", "hdfs://a/x", "hdfs://a:8020/x", "hdfs://b:9000/x"}) {
    EXPECT_EQ(*AbsolutePath(cluster, "/", word), "/x") << word;
  }
  for (const char* word : {"hdfs://other/x", "hdfs://b/x", "hdfs://a:9000/x"}) {
    EXPECT_FALSE(AbsolutePath(cluster, "/", word).ok()) << word;
  }
}

}  // namespace
}  // namespace tusk::dfs
