// What operators have told the leader outside the namespace, replicated so that it still holds after a failover: safe mode, orders
// for the balancer, the host lists, live settings and revoked tokens.
//
// Each part is a text under its name in the state (key O). The leader changes its own copy first and then publishes the text.
// The other members take the text when they apply the entry, and a leader that steps down goes back to the published texts.
//
// Recovery: a NameNode that starts as the only voter publishes what it has read from its files, so that a restart rereads the host
//           lists and ends a manual safe mode. A member with peers takes the published texts instead.
// Thread:   namespace loop.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "common/base/status.h"
#include "common/runtime/task.h"
#include "coordination/log/log.h"

namespace tusk::dfs::namenode {

class Core;

class OperatorState {
 public:
  static constexpr const char* kSafeModePart = "safe_mode";
  static constexpr const char* kBalancerPart = "balancer";
  static constexpr const char* kHostsPart = "hosts";
  static constexpr const char* kSettingsPart = "settings";
  static constexpr const char* kTokensPart = "tokens";

  struct Part {
    // Returns this member's copy, which is empty if nobody has said anything.
    std::function<std::string()> text;
    // Replaces this member's copy. `is_news` is true if the text was published just now.
    std::function<void(const std::string& text, bool is_news)> take;
  };
  // Has the parts that belong to the core. Settings and tokens are added by their owner.
  explicit OperatorState(Core& core);
  void Add(const std::string& name, Part part) { parts_[name] = std::move(part); }

  // Each returns when this member's copy is committed. `term` is the one in which the copy was changed; if this member does not
  // lead in that term any more, the change has been undone and the result is kNotLeader.
  Task<Status> Publish(std::string name, coordination::Term term);
  Task<Status> PublishSafeMode(bool on);
  Task<Status> PublishBalancer();
  bool has_balancer_order() const { return !balancer_order_.empty(); }

  // The core calls these.
  void Recovered();
  void Applied(std::string_view name);
  void BecomeLeader();
  void TakePublished();

 private:
  Status Append(const std::string& name, const std::string& text);
  void TakeSafeMode(const std::string& order, bool is_news);
  void TakeBalancer(const std::string& order);

  Core& core_;
  std::map<std::string, Part, std::less<>> parts_;
  std::string safe_mode_order_;
  std::string balancer_order_;
  bool follows_log_ = false;  // whether the published texts count for more than this member's copies
};

}  // namespace tusk::dfs::namenode
