// What a source is opened with.
//
// Thread: values.
#pragma once

#include <map>
#include <string>
#include <vector>

namespace tusk::databases::capture {

struct SourceOptions {
  // It is unique to the subscription, and has only a to z, digits and underscores. It names slots and triggers.
  std::string unique_name{};
  // As in CREATE SUBSCRIPTION. The connection may contain a password.
  std::string connection{};
  std::vector<std::string> publications{};
  // The options of WITH that the subscription itself does not know. A source refuses those that it does not know either.
  std::map<std::string, std::string> options{};
  // The setting that lists the hosts to which a source may connect.
  std::string allowed_hosts{};
};

}  // namespace tusk::databases::capture
