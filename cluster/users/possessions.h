// Finds what a user owns in each service that the configuration names. It needs the superuser.
//
// Errors: a service that does not answer ends the search. Thread: main.
#pragma once

#include <functional>
#include <string>

#include "common/config/config.h"

namespace tusk::cluster {

struct Possession {
  std::string kind, name;
  // Makes another user its owner.
  std::function<Status(const std::string& heir)> give;
  // It is in a directory that has been visited before.
  bool is_part = false;
};
using PossessionVisitor = std::function<Status(const Possession&)>;

// What runs comes before the files that it uses.
Status VisitPossessions(const config::Config& config, const std::string& user, const PossessionVisitor& visit);

}  // namespace tusk::cluster
