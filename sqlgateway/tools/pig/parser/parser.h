// Reads Pig Latin into the tree of syntax.h. It replaces parameters, macros, IMPORT and `run`.
//
// Errors: kInvalidArgument, kUnimplemented or kResourceExhausted, with file, line and column.
// Thread: one. It does no I/O but through its ScriptHost.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/tools/pig/parser/parameters.h"
#include "sqlgateway/tools/pig/parser/tree_builder.h"
#include "sqlgateway/tools/pig/syntax.h"

namespace tusk::sql::pig {

struct ScriptHost {
  // Returns the bytes of a script or of a file of parameters. It may stop after kMaxScriptBytes + 1.
  std::function<Result<std::string>(const std::string& path)> read_file{};
  CommandOutput run_command{};
};

// A reader keeps parameters and macros from one text to the next.
class ScriptReader {
 public:
  explicit ScriptReader(ScriptHost host);

  // These are -p and -param_file.
  Status AddParameter(std::string_view assignment);
  Status AddParameterFile(const std::string& path);

  // Returns the text of a file in UTF-8, whatever its encoding is.
  Result<SourceText> Open(const std::string& path) const;
  // Returns the text with its parameters replaced.
  Result<SourceText> Substitute(const SourceText& source) { return parameters_.Substitute(source); }
  // Takes a text whose parameters have been replaced. A `quit` is the last statement that it returns.
  Result<std::vector<syntax::Statement>> Read(const SourceText& substituted);
  // Reads the script that an `exec` names, with this reader's parameters and those of the verb, but without its macros.
  Result<std::vector<syntax::Statement>> ReadExecuted(const syntax::Statement& exec) const;

 private:
  struct Macro {
    std::vector<std::string> parameters, results;
    SourceText body;
    size_t calls = 0;
  };
  using Node = grammar::Node;
  using Statements = std::vector<syntax::Statement>;

  Status Append(const SourceText& substituted, Statements* out);
  Status AppendNested(const Position& at, const std::string& name, const SourceText& source, Parameters parameters,
                      Statements* out);
  Status AppendAssignment(const TreeBuilder& builder, const Node& node, Statements* out);
  Status AppendVerb(const TreeBuilder& builder, const Node& node, Statements* out);
  Status AppendScript(const syntax::Statement& verb, Statements* out);
  Status Import(const Position& at, const std::string& path, Statements* out);
  Status Define(const TreeBuilder& builder, const Node& node);
  Status Expand(const TreeBuilder& builder, const Node& call, const std::vector<std::string>& results, Statements* out);

  ScriptHost host_;
  Parameters parameters_;
  std::map<std::string, Macro> macros_;
  std::set<std::string> imported_;
  std::string import_search_path_;
  AliasHistory history_;
  // The macros and files that are being read, from the outermost on.
  std::vector<std::string> open_;
  size_t expanded_bytes_ = 0;
};

// Converts the bytes of a script, in which a byte order mark or UTF-16 may be, to UTF-8. `file` is for messages.
Result<SourceText> DecodeScript(std::string_view bytes, const std::string& file);

// Returns whether the text ends inside a statement, so that a shell should read another line.
bool EndsInsideStatement(std::string_view text);

// Reads statements that need no file, no command and no parameter from outside.
Result<std::vector<syntax::Statement>> ParseScript(std::string_view text);

// Reads a schema such as "a:int, b:{t:(c:chararray)}", as @outputSchema and JsonLoader take it.
Result<std::vector<syntax::Field>> ParseSchema(std::string_view text);

}  // namespace tusk::sql::pig
