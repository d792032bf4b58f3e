#include "tablets/bigtable/calls.h"

#include <algorithm>

#include "common/base/try.h"
#include "tablets/bigtable/call_gate.h"
#include "tablets/model/key_range.h"

namespace tusk::tablets {

Status CheckInstanceName(std::string_view name) {
  constexpr std::string_view kProjects = "projects/", kInstances = "/instances/";
  const size_t project_end = name.find('/', kProjects.size());
  if (std::ranges::count(name, '/') == 3 && name.starts_with(kProjects) && project_end > kProjects.size() &&
      name.substr(project_end).starts_with(kInstances) && !name.ends_with('/'))
    return OkStatus();
  return InvalidArgument(QuoteKey(name) + " is no name of an instance; write projects/PROJECT/instances/INSTANCE");
}

Result<std::string> ParseTableName(std::string_view name) {
  constexpr std::string_view kTables = "/tables/";
  const size_t tables = name.rfind(kTables);
  if (tables != std::string_view::npos && CheckInstanceName(name.substr(0, tables)).ok()) {
    return std::string(name.substr(tables + kTables.size()));
  }
  return InvalidArgument(QuoteKey(name) + " is no name of a table; write projects/PROJECT/instances/INSTANCE/tables/TABLE");
}

Result<std::shared_ptr<const Table>> AuthorizeTable(Router& router, const serve::GrpcCall& call, const std::string& full_name,
                                                    Permission permission) {
  TUSK_ASSIGN(const Caller caller, CallerOf(call));
  TUSK_ASSIGN(const std::string name, ParseTableName(full_name));
  TUSK_ASSIGN(std::shared_ptr<const Table> table, router.FindTable(name));
  TUSK_TRY(CheckPermission(caller, table->record(), permission));
  return table;
}

}  // namespace tusk::tablets
