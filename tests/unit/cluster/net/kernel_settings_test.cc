#include "cluster/net/kernel_settings.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>

namespace tusk::cluster {
namespace {

class Kernel : public ::testing::Test {
 protected:
  std::vector<KernelSetting> Compare() const {
    return CompareKernelSettings(
        [this](const std::string& name) {
          const auto found = values_.find(name);
          return found == values_.end() ? std::nullopt : std::optional(found->second);
        },
        {std::chrono::seconds(3600), std::chrono::seconds(30), members_});
  }
  KernelSetting Of(const std::string& name) const {
    const auto settings = Compare();
    const auto found = std::ranges::find(settings, name, &KernelSetting::name);
    return found == settings.end() ? KernelSetting{} : *found;
  }

  std::map<std::string, std::string> values_{{"net.core.somaxconn", "128"},
                                             {"net.ipv4.tcp_rmem", "4096\t131072\t6291456"},
                                             {"net.ipv4.tcp_wmem", "4096 65536 33554432"},
                                             {"net.ipv4.ip_local_port_range", "32768\t60999"},
                                             {"net.ipv4.ip_local_reserved_ports", "40000-40002"},
                                             {"vm.swappiness", "60"}};
  std::vector<Member> members_{{.name = "node1/tasktracker",
                                .node = "node1",
                                .role = "tasktracker",
                                .host = "a",
                                .ports = {{"pages", 50060}, {"requests", 50050}, {"map output", 13562}}}};
};

TEST_F(Kernel, IsComparedNumberByNumber) {
  EXPECT_FALSE(Of("net.core.somaxconn").fits);
  EXPECT_FALSE(Of("net.ipv4.tcp_rmem").fits);  // the last of three
  EXPECT_TRUE(Of("net.ipv4.tcp_wmem").fits);   // more than wanted
  EXPECT_TRUE(Of("net.ipv4.ip_local_port_range").fits);
  EXPECT_FALSE(Of("vm.swappiness").fits);
}

TEST_F(Kernel, WaitsNoLongerForSilentPeersThanTheClusterWants) {
  values_["net.ipv4.tcp_keepalive_time"] = "7200";
  values_["net.ipv4.tcp_fin_timeout"] = "15";
  EXPECT_FALSE(Of("net.ipv4.tcp_keepalive_time").fits);
  EXPECT_EQ(Of("net.ipv4.tcp_keepalive_time").wanted, "3600");
  EXPECT_TRUE(Of("net.ipv4.tcp_fin_timeout").fits);
}

TEST_F(Kernel, RaisingOneNumberLowersNoOther) { EXPECT_EQ(Of("net.ipv4.tcp_rmem").wanted, "4096 131072 16777216"); }

TEST_F(Kernel, OutgoingConnectionsMustNotTakeAPortOfADaemon) {
  const KernelSetting reserved = Of("net.ipv4.ip_local_reserved_ports");
  EXPECT_FALSE(reserved.fits);
  EXPECT_EQ(reserved.wanted, "40000,40001,40002,50050,50060");  // and what others have reserved stays so
  values_["net.ipv4.ip_local_reserved_ports"] = "50000-51000";
  EXPECT_TRUE(Of("net.ipv4.ip_local_reserved_ports").fits);
}

TEST_F(Kernel, WhatItDoesNotHaveIsNotWritten) {
  EXPECT_TRUE(Of("net.ipv4.tcp_tw_reuse").fits);
  EXPECT_EQ(SysctlFile(Compare()).find("tcp_tw_reuse"), std::string::npos);
}

TEST_F(Kernel, TheFileKnowsWhatWasBefore) {
  const std::string file = SysctlFile(Compare());
  EXPECT_NE(file.find("\nnet.core.somaxconn = 65535\n"), std::string::npos) << file;
  const auto before = ValuesBefore(file);
  EXPECT_NE(std::ranges::find(before, std::pair<std::string, std::string>("vm.swappiness", "60")), before.end()) << file;
  EXPECT_EQ(before.size(), 4u) << file;
}

}  // namespace
}  // namespace tusk::cluster
