// Statements about indexes and locks.
//
// Thread: values.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "sqlgateway/dialect/statement.h"

namespace tusk::sql::dialect {

struct IndexElement {
  // Either a column or an expression.
  std::string column{}, text{};
  // What follows it in the statement, such as "DESC NULLS LAST".
  std::string ordering{};
};
struct CreateIndex {
  // A name is chosen if this is empty.
  std::string name{};
  Name table{};
  std::string method{};
  std::vector<IndexElement> elements{};
  std::vector<std::string> included{};
  std::string predicate_text{};
  bool unique = false, nulls_not_distinct = false, if_not_exists = false;
};

struct DropIndexes {
  std::vector<Name> names{};
  bool if_exists = false;
};

struct RenameIndex {
  Name name{};
  std::string new_name{};
  bool if_exists = false;
};

// In ACCESS SHARE mode, the only one that needs no lock.
struct LockTables {
  std::vector<Name> tables{};
};

struct ObjectStatement {
  std::variant<CreateIndex, DropIndexes, RenameIndex, LockTables> body;
};

}  // namespace tusk::sql::dialect
