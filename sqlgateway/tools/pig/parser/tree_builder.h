// Turns the nodes of grammar.h into the types, expressions and statements of syntax.h.
//
// Errors: kInvalidArgument with line and column, for what the grammar accepts and Pig does not.
// Thread: one. Owner: the text outlives the builder.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/tools/pig/parser/grammar.h"

namespace tusk::sql::pig {

// What the statements of a script have in common, in whichever file or macro they stand.
struct AliasHistory {
  std::string latest{};  // what @ stands for
  size_t unnamed = 0;    // the number of operators without an alias so far
};

class TreeBuilder {
 public:
  using Node = grammar::Node;
  explicit TreeBuilder(const SourceText& source) : source_(source) {}

  Position At(const Node& node) const { return source_.PositionOf(node.begin); }
  std::string_view Spelling(const Node& node) const {
    return std::string_view(source_.text()).substr(node.begin, node.end - node.begin);
  }
  // Returns the value of a text in quotes.
  Result<std::string> Unquote(const Node& node) const;

  Result<syntax::Field> BuildField(const Node& node) const;
  // Appends the statement of a kOperator, after those of the operators that stand in parentheses in it.
  Status BuildOperator(const Node& node, std::string alias, AliasHistory* history, std::vector<syntax::Statement>* out) const;
  Result<syntax::Statement> BuildVerb(const Node& node, const AliasHistory& history) const;

 private:
  // Returns a keyword in lower case, and nothing for any other node.
  std::string Keyword(const Node& node) const;

  Result<syntax::Field> BuildType(const Node& node) const;
  Result<std::vector<syntax::Field>> BuildSchema(const Node& node) const;

  Result<syntax::Expression> BuildExpression(const Node& node, size_t depth = 0) const;
  Status AddOperands(const Node& node, size_t depth, syntax::Expression* expression) const;
  Result<syntax::Expression> BuildNumber(const Node& node) const;
  Result<syntax::Expression> BuildChain(const Node& node, size_t depth) const;
  Result<syntax::Expression> BuildPostfix(const Node& node, size_t depth) const;
  void ClassifyPredicate(const Node& node, syntax::Expression* expression) const;

  Result<syntax::Function> BuildFunction(const Node& node) const;
  Result<syntax::GeneratedItem> BuildGenerated(const Node& node) const;
  Result<syntax::SortKey> BuildSortKey(const Node& node) const;
  Result<syntax::NestedStatement> BuildNested(const Node& node) const;
  Result<syntax::SplitBranch> BuildBranch(const Node& node) const;
  Result<syntax::Input> BuildInput(const Node& node, AliasHistory* history, std::vector<syntax::Statement>* out) const;
  Status AddClause(const Node& node, syntax::StreamCommand* command) const;
  Status AddPart(const Node& node, syntax::Statement* statement) const;

  const SourceText& source_;
};

}  // namespace tusk::sql::pig
