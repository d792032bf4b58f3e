// What a source is opened with.
//
// Thread: values.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "ingest/databases/capture/change_source.h"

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
  // Returns the columns of a table that are stored as text. Only a source that would otherwise drop some of their values needs it.
  std::function<std::set<std::string>(const TableName&)> text_columns{};
};

}  // namespace tusk::databases::capture
