#include "cluster/net/members.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "common/text/json_fields.h"
#include "coordination/protocol/settings.h"
#include "dfs/protocol/settings.h"
#include "ingest/protocol/settings.h"
#include "mapreduce/protocol/settings.h"
#include "sqlgateway/values/protocol/settings.h"
#include "tablets/protocol/settings.h"

namespace tusk::cluster {
namespace {

class Members : public ::testing::Test {
 protected:
  void Set(const std::string& name, const std::string& value) { ASSERT_TRUE(config_.Set(name, value).ok()); }
  std::vector<Member> Look(const std::string& namenode, const std::string& jobtracker,
                           const std::string& coordinator = "") const {
    std::vector<Member> members = MastersOf(config_);
    AddNodes(text::ParseJson(namenode), text::ParseJson(jobtracker), text::ParseJson(coordinator), config_, &members);
    return members;
  }
  static std::string Names(const std::vector<Member>& members) {
    std::string names;
    for (const Member& member : members) names += member.name + "@" + member.PagesEndpoint().ToString() + " ";
    return names;
  }

  config::Config config_ =
      config::Config::Defaults({dfs::kDfsSettings, mr::kMapReduceSettings, coordination::kCoordinationSettings, sql::kSqlSettings,
                                sql::kIngestSettings, tablets::kTabletSettings});
};

constexpr const char* kNameNode = R"({"nodes": [{"name": "node2", "host": "b", "http_port": 9864, "data_port": 9866},
                                                {"name": "node1", "host": "a", "http_port": 9864, "data_port": 9866}]})";
constexpr const char* kJobTracker = R"({"trackers": [{"name": "node1", "host": "a", "http_port": 50060, "rpc_port": 50050}]})";

TEST_F(Members, AreMastersAsConfiguredAndNodesAsTheseSay) {
  Set("dfs.namenode_address", "nn:8020");
  Set("dfs.namenode_http_address", "0.0.0.0:9870");  // all addresses of the NameNode's machine
  EXPECT_EQ(Names(Look(kNameNode, kJobTracker)),
            "namenode@nn:9870 jobtracker@127.0.0.1:50030 coordinator@127.0.0.1:50081 sqlgateway@127.0.0.1:5480 "
            "node1/datanode@a:9864 node1/tasktracker@a:50060 node2/datanode@b:9864 ");
}

TEST_F(Members, WithoutTheNameNodeDataNodesAreWhereTheJobTrackerKnowsNodes) {
  EXPECT_NE(Names(Look("", kJobTracker)).find("node1/datanode@a:9864"), std::string::npos);
}

TEST_F(Members, WhatNobodyConfiguredIsOptional) {
  Set("sql.address", "gw:5432");
  const auto members = Look("", "");
  const auto optional = [&](const char* name) { return std::ranges::find(members, name, &Member::name)->optional; };
  EXPECT_FALSE(optional("namenode"));
  EXPECT_TRUE(optional("jobtracker"));
  EXPECT_FALSE(optional("sqlgateway"));
}

TEST_F(Members, AnIngestServerIsLookedForWhereItIsConfiguredOrBesideANameNodeAtTheDefaultAddress) {
  EXPECT_EQ(Look("", "").back().name, "ingest");
  EXPECT_TRUE(Look("", "").back().optional);
  Set("dfs.namenode_http_address", "nn:9870");
  EXPECT_EQ(Look("", "").back().name, "sqlgateway");
  Set("ingest.address", "rows:9060");
  Set("ingest.http_address", "0.0.0.0:9061");
  const Member ingest = Look("", "").back();
  EXPECT_EQ(Names({ingest}), "ingest@rows:9061 ");
  EXPECT_EQ(ingest.ports, (std::vector<MemberPort>{{"pages", 9061}, {"clients", 9060}}));
  EXPECT_FALSE(ingest.optional);
}

TEST_F(Members, TheDefaultTabletServerIsLookedForOnlyOnTheNameNodesMachine) {
  EXPECT_TRUE(ConfiguredTabletServers(config_, {}).at(0).optional);
  Set("dfs.namenode_http_address", "nn:9870");
  EXPECT_EQ(Names(ConfiguredTabletServers(config_, {})), "");
  Set("tablets.address", "t:8086");
  EXPECT_FALSE(ConfiguredTabletServers(config_, {}).at(0).optional);
}

TEST_F(Members, TabletServersAreThoseOfTheListAndThoseThatOneOfThemNames) {
  Set("tablets.servers", "a:8086, c:8087");
  Set("tablets.http_address", "0.0.0.0:99");
  std::vector<Member> members = Look(kNameNode, "");
  const std::vector<Member> listed = ConfiguredTabletServers(config_, members);
  EXPECT_EQ(Names(listed), "node1/tabletserver@a:99 c/tabletserver@c:99 ");
  EXPECT_EQ(listed.back().ports, (std::vector<MemberPort>{{"pages", 99}, {"clients", 8087}}));
  members.insert(members.end(), listed.begin(), listed.end());
  const auto status = boost::json::parse(R"({"server_addresses": ["b:8086", "a:8086", "b:8086", 7, ""]})");
  EXPECT_EQ(Names(FurtherTabletServers(status, config_, members)), "node2/tabletserver@b:99 ");
}

TEST_F(Members, OtherCoordinatorsAreKnownToOneOfThem) {
  Set("coordination.client_address", "c1:2181");
  Set("coordination.http_address", "c1:50081");
  const auto members = Look("", "", R"({"members": [{"address": "c1:2888", "client_address": "c1:2181", "number": 1},
                                                    {"address": "c2:2888", "client_address": "c2:2181", "number": 2}]})");
  EXPECT_NE(Names(members).find("coordinator2@c2:50081"), std::string::npos) << Names(members);
  EXPECT_EQ(Names(members).find("coordinator1@"), std::string::npos) << Names(members);
}

TEST_F(Members, DocumentsOfOthersMayHoldAnything) {
  for (const char* text :
       {"5", "[]", R"({"nodes": 1, "trackers": {}})", R"({"nodes": [1, null, {"http_port": -5}], "trackers": [[]]})"}) {
    EXPECT_GE(Look(text, text, text).size(), 4u) << text;
  }
}

}  // namespace
}  // namespace tusk::cluster
