// The numbers, addresses and settings of the machines of a simulated cluster.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/config/config.h"
#include "common/net/endpoint.h"
#include "tests/faults/simulation/kernel/scheduler.h"
#include "tests/faults/simulation/run_plan.h"

namespace tusk::sim {

inline constexpr int kFirstNameNodeMachine = 1;
inline constexpr int kFirstDataNodeMachine = 11;
inline constexpr int kFirstClientMachine = 30;

std::string AddressOf(int node);
int RackOf(int node, const RunPlan& plan);
std::vector<net::Endpoint> MasterEndpoints(int masters, uint16_t port);

// The setting must exist and take this value.
void SetChecked(config::Config& config, const std::string& name, const std::string& value);
// Sets what the node needs of the DFS's settings. Those of the plan take precedence over the usual ones.
void ConfigureNode(config::Config& config, int node, int namenodes, Nanos heartbeat, const RunPlan& plan);

}  // namespace tusk::sim
