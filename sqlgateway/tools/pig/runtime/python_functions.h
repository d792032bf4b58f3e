// Python functions. A query calls them as pig_python(description, like, arguments...), which talks to python_host.py.
//
// The description contains the file's text, so the tasks of a job need nothing but python3.
// Errors: they name the file and line in Python, and say so if it seems to be Python 2.
// Thread: one for a PythonFiles. Each thread of a query starts its own interpreter.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include <duckdb/function/scalar_function.hpp>
#include "common/base/result.h"
#include "sqlgateway/tools/pig/compiler/plan.h"

namespace tusk::sql::pig {

class PythonFiles {
 public:
  // Runs the file once, to find its functions. They get the prefix, and a dot, before their names.
  Status Register(const std::string& path, std::string_view source, bool is_jython, const std::string& prefix,
                  const std::function<bool()>& is_stopped);
  // These do what the Environment's functions for Python do.
  Result<std::optional<Field>> Find(const Position& at, const std::string& name) const;
  Result<std::string> Call(const Position& at, const std::string& name, const std::vector<Field>& types,
                           const std::vector<std::string>& arguments) const;

 private:
  struct Function {
    // The first members of the description.
    std::string description;
    // It has no value if the function computes its schema.
    std::optional<std::string> output_schema;
    bool is_jython = false;
  };
  std::map<std::string, Function> functions_;
};

duckdb::unique_ptr<duckdb::FunctionLocalState> MakePythonState(duckdb::ExpressionState& state,
                                                               const duckdb::BoundFunctionExpression& call,
                                                               duckdb::FunctionData* data);
void CallPython(duckdb::DataChunk& in, duckdb::ExpressionState& state, duckdb::Vector& out);

}  // namespace tusk::sql::pig
