// Calls of functions, aggregates and window functions (PostgreSQL's manual, section 10.3).
//
// Thread: that of the analysis.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/language/analyzer/overloads.h"
#include "sqlgateway/language/analyzer/scope.h"
#include "sqlgateway/language/analyzer/templates.h"

namespace tusk::sql::analyzer {

// A call whose arguments and clauses are analyzed.
struct Call {
  const PgQuery__FuncCall& syntax;
  dialect::SystemName name;
  // Those of WITHIN GROUP come last.
  std::vector<Value> arguments{};
  // The name of each argument, or an empty text.
  std::vector<std::string> argument_names{};
  CallClauses clauses{};
  // The type that a column definition list gives to a function that returns a record, or null.
  const types::Type* record = nullptr;

  std::vector<CallArgument> ArgumentTypes() const;
};

struct CallResult {
  // For a set, the text is a list, and the type that of its elements.
  Value value{};
  bool is_set = false;
  // The name of the only column, if the function gives it one.
  std::string column{};
};

Result<Call> PrepareCall(Scope& scope, const PgQuery__FuncCall& syntax);
// Errors: 42883 and 42725.
Result<CallResult> ResolveCall(Scope& scope, Call call);
// Both steps. A set becomes rows of the query whose select list has the call.
Result<Value> AnalyzeCall(Scope& scope, const PgQuery__FuncCall& syntax);
// Calls a function of the signature files that has one overload for these arguments.
Result<Value> CallBuiltIn(Scope& scope, std::string_view name, std::vector<Value> arguments, int location);

// These are defined in set_calls.cc.
// Analyzes the call of a function that may return a set, and may have another among its arguments.
Result<Value> AnalyzeSetCall(Scope& scope, const PgQuery__FuncCall& syntax);
// Returns the value that stands for each element of CallResult's set.
Result<Value> ElementOfSet(Scope& scope, const Value& set, int location);
// Notes a function with a volatile query, which the engine would not run again for each element of a set.
Status NoteVolatileQuery(Scope& scope, int location);

// These are defined in overload_calls.cc.
// Converts each argument to the type of its parameter.
Status CoerceArguments(Scope& scope, const Overload& overload, std::vector<Value>* arguments);
Result<Value> ApplyOverload(Scope& scope, const Overload& overload, std::string_view name, std::vector<Value> arguments,
                            const CallClauses& clauses, int location, const types::Type* record = nullptr);

// These are defined in engine_calls.cc, and cover what PostgreSQL lacks. The engine is asked for the type of the result.
using PrintOperands = std::function<std::string(const std::vector<std::string>& operands)>;
Result<Value> EngineExpression(Scope& scope, std::vector<Value> operands, const PrintOperands& print);
Result<Value> CallEngine(Scope& scope, const Call& call);
// Returns the operand as the engine's functions take it.
Result<Value> EngineOperand(Scope& scope, Value value);

// This is defined in special_calls.cc. It returns nothing unless the call depends on more than the types of signatures can say.
Result<std::optional<Value>> CallSpecial(Scope& scope, const Call& call);
// Whether it calls one of the declared aggregates, and has no OVER.
bool IsAggregateCall(const PgQuery__FuncCall& syntax);

}  // namespace tusk::sql::analyzer
