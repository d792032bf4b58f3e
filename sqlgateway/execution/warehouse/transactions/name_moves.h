// Turns a transaction's changes of names into the renames of its commit.
//
// What is new is written where no name leads, and what is dropped goes to such a place.
// Errors: 40001 if another transaction has replaced an object, and those of the file system. Thread: that of the operation.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/context.h"

namespace tusk::sql::warehouse {

struct Moves {
  std::vector<dfs::RenameStep> steps;
  // Where the dropped and the replaced objects are after the steps.
  std::vector<std::string> dropped, replaced;
  // The definitions and empty schemas that were written for the steps.
  std::vector<std::string> staged;
  // What the steps assume about the objects that they move.
  std::vector<dfs::PathCondition> conditions;
  // The records of former_tables.h.
  std::vector<dfs::AttributeChange> successions;
  // The hidden paths from and to which `gateway` moves views of other users (privileges/views_of_others.h).
  std::set<std::string> of_gateway;
  std::shared_ptr<dfs::FileSystem> gateway;

  dfs::FileSystem& FilesOf(const std::string& hidden, dfs::FileSystem& otherwise) const {
    return of_gateway.contains(hidden) ? *gateway : otherwise;
  }
  // Returns the path at which the file is stored now that has the path `place` after the steps.
  std::string PathBefore(std::string place) const;
};

Result<Moves> PlanMoves(Context& context);
void DiscardStaged(dfs::FileSystem& files, Moves* moves);
// Whether the conditions hold at the moment.
Result<bool> AreCurrent(dfs::FileSystem& files, const Moves& moves);

}  // namespace tusk::sql::warehouse
