// The syntax tree of a Pig Latin script, after parameters, macros and IMPORT have been replaced.
//
// Every input of an operator is an alias. An operator in parentheses becomes a statement of its own with an alias such as "1-2",
// as in Pig, and `@` becomes the latest alias. Names keep their letter case, and texts have their escapes replaced.
// Thread: values; no shared state.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/status.h"

namespace tusk::sql::pig {

// Lines and columns count from 1. The file is empty for -e and for standard input.
struct Position {
  std::string file{};
  uint32_t line = 0;
  uint32_t column = 0;
};

// Returns "file, line 3, column 7".
inline std::string PositionText(const Position& at) {
  return (at.file.empty() ? "" : at.file + ", ") + "line " + std::to_string(at.line) + ", column " + std::to_string(at.column);
}

inline Status ErrorAt(const Position& at, std::string_view message, Code code = Code::kInvalidArgument) {
  return {code, PositionText(at) + ": " + std::string(message)};
}

namespace syntax {

enum class TypeKind : uint8_t {
  kNone,  // the script names no type
  kBytearray,
  kBoolean,
  kInt,
  kLong,
  kFloat,
  kDouble,
  kBiginteger,
  kBigdecimal,
  kDatetime,
  kChararray,
  kTuple,
  kBag,
  kMap,
};

// A field of an AS clause, or the type of a cast. A tuple's children are its fields. A bag has its tuple as its only child, and a
// map its value. Each has no children where the script gives none.
struct Field {
  Position at{};
  std::string name{};  // may be empty
  TypeKind type = TypeKind::kNone;
  std::vector<Field> children{};
};

enum class ExpressionKind : uint8_t {
  // A constant has its value in `text`: "true" or "false", a number without sign and suffix, or the text itself.
  kNull,
  kBoolean,
  kInt,
  kLong,
  kFloat,
  kDouble,
  kBiginteger,
  kBigdecimal,
  kText,
  kName,        // `text` is a field, a nested alias or a relation, such as "a::b"; the keyword GROUP is "group"
  kPosition,    // $`index`
  kStar,        // *
  kRange,       // operands[0] .. operands[1], of which an open end is kNull
  kProject,     // operands[0].(operands[1], ...), each a kName or kPosition
  kLookup,      // operands[0]#operands[1], which is a kText or kNull
  kCall,        // `text`(operands), with the package if the script gives one
  kCast,        // (`type`) operands[0]
  kNegate,      // -operands[0]
  kArithmetic,  // `text` is one of + - * / %
  kCompare,     // `text` is one of == != < <= > >=
  kMatches,
  kAnd,  // two or more operands
  kOr,   // two or more operands
  kNot,
  kIsNull,
  kIsNotNull,
  kIn,           // operands[0] IN (operands[1], ...)
  kConditional,  // (operands[0] ? operands[1] : operands[2])
  kCase,         // condition, result, condition, result, ... and the ELSE result if their number is odd
  kCaseOf,       // a value, then value, result, ... and the ELSE result if their number is even
  kTuple,        // (a, b), which is TOTUPLE; one constant in parentheses is a tuple too, as in Pig
  kBag,          // {a, b}, which is TOBAG
  kMap,          // [key, value, ...] or [key#value, ...], which is TOMAP
};

struct Expression {
  Position at{};
  ExpressionKind kind = ExpressionKind::kNull;
  std::string text{};
  uint32_t index = 0;
  std::optional<Field> type{};
  std::vector<Expression> operands{};
};

// A loader, storer or function with its constructor's arguments, such as PigStorage(',').
struct Function {
  Position at{};
  std::string name{};
  std::vector<std::string> arguments{};
};

struct GeneratedItem {
  Expression value{};
  bool flatten = false;
  std::vector<Field> as{};  // empty without AS; AS (a, b) has two fields, and AS t:(a, b) one
};

struct SortKey {
  Expression column{};  // kName, kPosition, kStar or kRange
  bool descending = false;
};

// A statement inside the braces of FOREACH. Each input is a kName, a kPosition or a kProject of one.
struct NestedStatement {
  enum class Kind : uint8_t { kAssign, kFilter, kOrder, kDistinct, kLimit, kCross, kForeach };
  Position at{};
  Kind kind = Kind::kAssign;
  std::string alias{};
  std::vector<Expression> inputs{};
  std::optional<Expression> expression{};  // the assigned value, FILTER's condition or LIMIT's count
  std::vector<SortKey> order{};
  std::vector<GeneratedItem> generate{};
};

struct Input {
  Position at{};
  std::string alias{};
  std::vector<Expression> keys{};  // of GROUP and JOIN; BY (a, b) has two
  bool all = false;                // GROUP ... ALL
  bool inner = false;              // COGROUP ... INNER
};

struct SplitBranch {
  Position at{};
  std::string alias{};
  std::optional<Expression> condition{};  // none for OTHERWISE
  bool all = false;                       // OTHERWISE ALL
};

// The command of DEFINE or STREAM, from between the back quotes.
struct StreamCommand {
  // One entry of INPUT(...) or OUTPUT(...). The file is empty for stdin and stdout.
  struct Channel {
    Position at{};
    std::string file{};
    std::optional<Function> function{};
  };
  Position at{};
  std::string command{};
  std::vector<std::string> ship{};
  std::vector<std::string> cache{};
  std::vector<Channel> input{};
  std::vector<Channel> output{};
  std::string error_directory{};  // STDERR('directory')
};

enum class JoinKind : uint8_t { kInner, kLeft, kRight, kFull };

// The comments name the members of Statement that a kind uses, besides `alias` and `inputs`. PARALLEL changes no row and is
// dropped. The parser refuses CUBE, MAPREDUCE, ILLUSTRATE, INVOKE, GROUP ANY, PARTITION BY and ORDER ... USING by name.
enum class StatementKind : uint8_t {
  kLoad,      // text (the path), function, schema
  kStore,     // text (the path), function
  kAlias,     // a = b
  kFilter,    // expression
  kForeach,   // nested, generate
  kGroup,     // GROUP and COGROUP: hint
  kJoin,      // join, hint
  kCross,     //
  kUnion,     // on_schema
  kDistinct,  //
  kOrder,     // order
  kRank,      // order (empty without BY), dense
  kLimit,     // expression
  kSample,    // expression
  kSplit,     // branches
  kStream,    // command, or text (a name from DEFINE); schema
  kAssert,    // expression, text (the message)
  kDefine,    // alias (the name); function or command
  kRegister,  // text (the path), language and alias (USING language AS alias)
  kDump,      //
  kDescribe,  // text (the nested alias of DESCRIBE a::b)
  kExplain,   // no input means the whole script
  kSet,       // words: the name and the value, or fewer to show settings
  kCommand,   // text (a shell verb in lower case, such as fs, rmf, sh or exec), words
};

struct Statement {
  Position at{};
  StatementKind kind = StatementKind::kLoad;
  std::string alias{};  // what it assigns; may be empty
  std::vector<Input> inputs{};
  std::string text{};
  std::optional<Function> function{};
  std::optional<std::vector<Field>> schema{};
  std::optional<Expression> expression{};
  std::vector<NestedStatement> nested{};
  std::vector<GeneratedItem> generate{};
  std::vector<SortKey> order{};
  std::vector<SplitBranch> branches{};
  std::optional<StreamCommand> command{};
  std::string hint{};  // USING 'replicated' and the like, in lower case
  JoinKind join = JoinKind::kInner;
  bool on_schema = false;
  bool dense = false;
  std::string language{};
  std::vector<std::string> words{};
};

}  // namespace syntax
}  // namespace tusk::sql::pig
