// The graph of a script's relations. Each is one SELECT that names its inputs, and becomes a WITH query.
//
// SQL does not pass an order from one query to the next. So a relation offers columns that give the order of its rows, and they
// are selected only if a later relation or the output needs them. Thread: one.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/tools/pig/compiler/compiler.h"
#include "sqlgateway/tools/pig/compiler/value.h"

namespace tusk::sql::pig {

enum class Ordering : uint8_t {
  kNone,
  kInput,  // The order of the input, which needs no sort. Its columns are unique.
  kKeys,   // The order of the keys of a shuffle, which Pig's reducers give without promising it.
  kFixed,  // The result of ORDER or RANK.
};

struct Frame;

struct Relation {
  uint64_t id = 0;  // greater than those of its inputs
  Position at{};
  std::string alias{};
  Schema schema{};
  std::vector<const Relation*> inputs{};

  std::string select{};        // what follows SELECT
  std::string select_order{};  // what follows that, if the columns of `order` are needed
  std::string from{};          // what follows FROM

  Ordering ordering = Ordering::kNone;
  std::vector<SortColumn> order{};
  bool passes_order = false;  // Its order includes that of its first input.
  bool reads_order = false;   // Its rows depend on the order of its first input.

  bool blocks = false;       // It is worth computing only once.
  bool reduced = false;      // as in Query
  bool hides_types = false;  // as in ValueWriter

  // STREAM has this instead of `select` and `from`.
  std::optional<syntax::StreamCommand> command{};
  // For GROUP and a FILTER of it, the groups without their bags.
  std::shared_ptr<const Frame> groups{};
  std::map<std::string, Schema> nested_schemas{};

  std::string name() const { return "t" + std::to_string(id); }
};

// What the statements so far have defined.
struct Session {
  Environment& environment;
  CompilerOptions options;
  SqlNames names{};
  std::vector<std::unique_ptr<Relation>> relations{};
  std::map<std::string, const Relation*> aliases{};
  std::map<std::string, syntax::Function> functions{};
  std::map<std::string, syntax::StreamCommand> commands{};

  // Adds a relation that reads `inputs`, and inherits their properties.
  Relation& Add(const Position& at, std::vector<const Relation*> inputs);
  // Adds one that keeps the order of the first input. If it selects `*`, that includes the columns of this order.
  Relation& AddInOrder(const Position& at, std::vector<const Relation*> inputs, std::string select);
  Result<const Relation*> Find(const syntax::Input& input) const;
  // Replaces a name from DEFINE with its function.
  syntax::Function Resolve(const syntax::Function& function) const;
};

// Appends columns to the order that the relation offers.
void AddOrder(Relation& relation, const std::vector<SortColumn>& columns, SqlNames& names);

// Returns c0, c1 and so on, or r.
std::vector<std::string> ColumnNames(const Schema& schema);
// Returns a select list that gives the expressions these names.
std::string SelectList(const std::vector<std::string>& expressions, const std::vector<std::string>& names);

}  // namespace tusk::sql::pig
