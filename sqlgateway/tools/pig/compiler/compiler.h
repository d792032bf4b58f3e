// The compiler derives the schemas of a script's relations by Pig's rules, and writes SQL for its outputs.
//
// Errors: messages begin with the line and column. Thread: one; it does no I/O but through its Environment.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/tools/pig/compiler/plan.h"
#include "sqlgateway/tools/pig/syntax.h"

namespace tusk::sql::pig {

// Rows that the runtime provides.
struct Source {
  // What may follow FROM: a name, a call or a query in parentheses. Besides the columns of `schema` (plan.h) it has the column
  // `pos`, a number that is unique and grows in the order of the input. Few queries read it.
  std::string sql{};
  Schema schema{};
};

// What the compiler asks of the runtime. Its errors name their position.
class Environment {
 public:
  virtual ~Environment() = default;

  // Refuses an unknown loader. The schema is that of AS, or else the loader's own. The files need not exist yet.
  virtual Result<Source> Open(const Load& load) = 0;
  // Refuses an unknown storer, or one that cannot write this schema.
  virtual Status CheckStore(const Step& store) = 0;
  // Returns what follows FROM to read the result of an earlier kKeep or kStream step. The latter has the column `pos` too.
  virtual Result<std::string> ReadTemporary(const Step& step) = 0;

  virtual Status Register(const syntax::Statement& statement) = 0;
  // Returns the result of a registered Python function, or nothing if there is no function of this name.
  virtual Result<std::optional<Field>> FindPythonFunction(const Position& at, const std::string& name) = 0;
  // Returns the SQL expression that calls it with these SQL expressions, which have these types.
  virtual Result<std::string> CallPythonFunction(const Position& at, const std::string& name, const std::vector<Field>& types,
                                                 const std::vector<std::string>& arguments) = 0;
};

struct CompilerOptions {
  // Whether STORE writes groups, joined rows and distinct rows in the order of their keys, as Pig does with one reducer. DUMP
  // always does.
  bool store_in_key_order = true;
  // Chooses the rows of SAMPLE. Each run should have another.
  uint64_t seed = 0;
};

class Compiler {
 public:
  Compiler(Environment& environment, CompilerOptions options);
  ~Compiler();

  // Checks all the statements, and returns the steps of their outputs. Aliases stay defined for later calls. Outputs share the
  // work on a relation only within a call, and not across a shell verb.
  Result<Plan> Compile(std::span<const syntax::Statement> statements);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace tusk::sql::pig
