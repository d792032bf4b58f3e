// The rows over which a statement evaluates its expressions, and what these need to be computed before them: aggregates of a
// group, relations that serve as scalars, and the aliases of a nested block.
//
// Thread: one.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sqlgateway/tools/pig/compiler/relation.h"

namespace tusk::sql::pig {

struct Grouping {
  std::vector<std::string> columns{};  // identify a group, both among its rows and after aggregation; none for GROUP ALL
  std::vector<std::string> select{};
  std::vector<std::string> group_by{};
  std::vector<SortColumn> order{};
};

struct Frame {
  Frame(Session& owner, const Relation& rows);
  // Returns a frame in which the bags of a GROUP have not been built.
  static Frame OverGroups(Session& owner, const Relation& rows);

  // Each of these returns the name of a column with the value.
  std::string Aggregate(const std::string& call);
  std::string Stage(const std::string& sql);
  std::string Scalar(const Relation& relation, const std::string& column, const Position& at);

  // Returns a relation with these columns for each row that meets the conditions. Their names are up to the caller.
  Relation& Select(const Position& at, std::string select) const;
  // Returns the relation of these fields, none of which is a GroupBag.
  Relation& SelectRow(const Position& at, const Row& fields) const;

  Session* session;
  ValueWriter writer;
  const Relation* input;  // With `grouping`, it has the rows of the groups.
  Row row;
  std::optional<Grouping> grouping{};
  std::map<std::string, std::string> aggregates{};
  std::map<std::pair<uint64_t, std::string>, const Relation*> scalars{};
  std::vector<std::string> conditions{};
  std::vector<std::string> stages{};
};

}  // namespace tusk::sql::pig
