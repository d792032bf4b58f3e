// The grammar of Pig Latin and of its shell, Grunt, which turns a text into a parse tree. Only grammar.cc includes PEGTL.
//
// Errors: kInvalidArgument with line and column, what was expected and what was found.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/tools/pig/parser/source_text.h"

namespace tusk::sql::pig::grammar {

// How deep parentheses, brackets and braces may nest.
inline constexpr size_t kMaxNesting = 100;

enum class Tag : uint8_t {
  // These are leaves.
  kKeyword,  // a keyword or sign that carries meaning, such as DESC or +
  kName,
  kPosition,
  kNumber,
  kText,
  kBackQuoted,
  kWord,  // of a shell verb
  kBody,  // of a macro, with its braces
  // These are types.
  kField,
  kType,
  kSchema,
  // These are expressions.
  kOr,
  kAnd,
  kPredicate,
  kChain,  // operands with + - * / % between them
  kNegation,
  kCast,
  kPostfix,  // a value and its projections
  kProjection,
  kLookup,
  kCall,
  kCase,
  kParentheses,
  kBraces,
  kBrackets,
  kRange,
  // These are parts of statements.
  kFunctionName,
  kFunction,
  kGenerated,
  kSortKey,
  kNested,
  kInput,
  kBranch,
  kClause,
  kChannel,
  kOperator,  // its first child is the keyword
  kNames,
  // These are statements.
  kAssignment,
  kMacro,
  kMacroCall,
  kImport,
  kVerb,
};

struct Node {
  Tag tag = Tag::kKeyword;
  uint32_t begin = 0, end = 0;  // offsets in the text
  std::vector<Node> children{};
};

// If it fails, `ends_early` says whether more text could complete the statement.
Result<std::vector<Node>> ParseStatements(const SourceText& source, bool* ends_early);
// Returns nodes with the tag kField.
Result<std::vector<Node>> ParseFields(const SourceText& source);

}  // namespace tusk::sql::pig::grammar
