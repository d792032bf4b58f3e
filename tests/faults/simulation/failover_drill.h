// One failover in a healthy cluster, timed so that a single safeguard stands between it and harm. Random faults seldom get there,
// and when they do, a spare replica usually hides the damage. After each drill, all NameNodes must list the same files.
//
//   drill             fault                                                  promise
//   delayed orders    the old leader's replies arrive after the failover     no DataNode deletes on their word
//   unheard holder    the new leader cannot reach a holder of a block        it deletes no replica of that block
//   lost answer       the leader dies between a commit and its answer        the repeated request is not executed again
//   lagging standby   a standby hears of a file from DataNodes first         it serves no stale read, and can lead afterwards
//   minority          the leader loses its peers, but not its clients        it acknowledges nothing, and serves no stale read
//   frozen leader     the leader is paused until it has a successor          it serves no stale read afterwards
//   power cut         all lose power at an acknowledgement                   the standbys have the change
//   stale candidate   a standby that has missed a change returns             it does not win the election
//   dropped log       a standby has missed entries that were dropped         it gets an image, and all can restart
//   handover          the leader hands over amid changes                     no change fails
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
#include "tests/faults/simulation/failover_watch.h"
#include "tests/faults/simulation/kernel/machine.h"

namespace tusk::sim {

class FailoverDrill {
 public:
  struct Cluster {
    std::vector<Machine*> namenodes{};
    std::vector<Machine*> datanodes{};
    Nanos heartbeat = 0;  // of the DataNodes, which are dead after ten
    // Returns the options of a client that knows only this NameNode at first, or all of them for 0.
    std::function<dfs::ClientOptions(int namenode)> client{};
  };
  FailoverDrill(Cluster cluster, FailoverWatch& watch, uint64_t seed)
      : cluster_(std::move(cluster)), watch_(watch), random_(seed) {}

  // Consecutive numbers run the drills in turn. Leaves the cluster healthy. The error is the promise that was broken.
  Status Run(uint64_t number);

 private:
  Status DelayedOrders();
  Status UnheardHolder();
  Status LostAnswer();
  Status LaggingStandby();
  Status Minority();
  Status FrozenLeader();
  Status PowerCut();
  Status StaleCandidate();
  Status DroppedLog();
  Status Handover();

  Result<std::shared_ptr<dfs::FileSystem>> Connect(const Machine& namenode, Nanos patience) const;
  Result<dfs::BlockId> WriteFile();
  Status CheckMade() const;
  Status ReadAtDeposedLeader() const;
  Status CompareNameNodes() const;
  Status AwaitHealth(const std::string& when) const;
  Result<Machine*> AwaitSuccessor() const;
  void CutLeaderFromPeers() const;
  Machine& AnyStandby() { return *standbys_[random_.Below(standbys_.size())]; }
  Nanos Below(Nanos limit) { return static_cast<Nanos>(random_.Below(static_cast<uint64_t>(limit))); }

  const Cluster cluster_;
  FailoverWatch& watch_;
  Random random_;
  std::shared_ptr<dfs::FileSystem> fs_;
  Machine* leader_ = nullptr;  // when the drill began
  std::vector<Machine*> standbys_;
};

}  // namespace tusk::sim
