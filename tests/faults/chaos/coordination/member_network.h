// A network of the test's own: each member lives in a network namespace, and what one sends to another can be made to vanish on
// the way, in one direction or both, without either of them being told.
//
// Everything is gone with the process. Needs the rights of root: kPermissionDenied.
// Thread: the main one, before there are others; those that it starts later see the members from outside.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "common/base/result.h"

namespace tusk::chaos {

class MemberNetwork {
 public:
  // `log_file`: what the `ip` command has to say.
  static Result<std::unique_ptr<MemberNetwork>> Make(int members, std::string log_file);
  ~MemberNetwork();
  MemberNetwork(const MemberNetwork&) = delete;

  static std::string AddressOf(int member) { return "10.77.0." + std::to_string(member + 1); }
  // Runs `work` as the member's host; children that it starts stay there.
  Status Within(int member, const std::function<Status()>& work) const;
  Status Cut(int from, int to) const;
  Status Heal(int from, int to) const;

 private:
  explicit MemberNetwork(std::string log_file) : log_file_(std::move(log_file)) {}
  Status Build(int members);
  Status Ip(const std::string& words) const;

  const std::string log_file_;
  int home_ = -1;
  std::vector<int> hosts_;  // descriptors of the namespaces
};

}  // namespace tusk::chaos
