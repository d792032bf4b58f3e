#include "dfs/shell/verb_list.h"

namespace tusk::dfs::shell {

std::span<const Verb> Verbs() {
  static const std::vector<Verb> verbs = [] {
    std::vector<Verb> all;
    for (const auto make : kVerbs) all.push_back(make());
    return all;
  }();
  return verbs;
}

}  // namespace tusk::dfs::shell
