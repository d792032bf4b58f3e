// One failover in a healthy cluster, timed so that a single safeguard stands between it and harm. Random faults seldom get there,
// and when they do, a spare replica usually hides the damage.
//
//   drill             fault                                                  promise
//   delayed orders    the old leader's replies arrive after the failover     no DataNode deletes on their word
//   unheard holder    the new leader cannot reach a holder of a block        it deletes no replica of that block
//   lost answer       the leader dies between a commit and its answer        the repeated request is not executed again
//   lagging standby   a standby hears of a file from DataNodes first         it serves no stale read, and can lead afterwards
//   minority          the leader loses its peers, but not its client         it acknowledges nothing that is not committed
//
// Thread: one of the drill's own machine, which is a client. Owner: the world.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "common/base/random.h"
#include "dfs/client/file_system.h"
#include "tests/simulation/failover_watch.h"
#include "tests/simulation/kernel/machine.h"

namespace tusk::sim {

class FailoverDrill {
 public:
  struct Cluster {
    std::vector<Machine*> namenodes{};
    std::vector<Machine*> datanodes{};
    // Returns a client that knows only this NameNode, or all of them for 0.
    std::function<std::shared_ptr<dfs::FileSystem>(int namenode)> connect{};
  };
  FailoverDrill(Cluster cluster, const FailoverWatch& watch, uint64_t seed)
      : cluster_(std::move(cluster)), watch_(watch), random_(seed) {}

  // Runs the drill that the seed draws, and leaves the cluster healthy. The error is the promise that was broken.
  Status Run();

 private:
  Status DelayedOrders();
  Status UnheardHolder();
  Status LostAnswer();
  Status LaggingStandby();
  Status Minority();

  Result<dfs::BlockId> WriteFile();
  Status AwaitHealth(const std::string& when) const;
  void CutLeaderFromPeers() const;

  const Cluster cluster_;
  const FailoverWatch& watch_;
  Random random_;
  std::shared_ptr<dfs::FileSystem> fs_;
  Machine* leader_ = nullptr;  // when the drill began
  std::vector<int> standbys_;
};

}  // namespace tusk::sim
