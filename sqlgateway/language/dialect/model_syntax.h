// BigQuery ML's syntax, which PostgreSQL's grammar lacks. A text that the grammar has refused is respelled, and parsed again:
//
//   ML.PREDICT(MODEL m, TABLE t, STRUCT(0.7 AS threshold))   ml.predict(model => (TABLE m), (TABLE t), struct(threshold => 0.7))
//   ML.BUCKETIZE(x, [1, 2])                                  ml.bucketize(x, ARRAY[1, 2])
//   CREATE MODEL m TRANSFORM (...) OPTIONS (...) AS ...      CREATE TABLE m WITH ("tusk.model" = POSITION) AS ...
//   DROP MODEL m                                             DROP TABLE m
//
// Models and tables are thus relations in the syntax tree, and views depend on them as on any others. Stored views have the second
// spelling. Within these statements, `a.b` is the name a.b.
// Errors: SQL errors with their positions. Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/language/dialect/edited_text.h"
#include "sqlgateway/language/dialect/syntax_tree.h"

namespace tusk::sql::dialect {

// The value of this option is the number of characters that the client has sent before the statement.
inline constexpr std::string_view kCreateModelOption = "tusk.model";

// Returns the edits in the order of the text, or none if it has nothing to respell. `offset` is as in Source.
Result<std::vector<TextEdit>> RespellModelSyntax(std::string_view text, size_t offset);

// Positions are in characters from 1.
struct CreateModelClauses {
  struct Option {
    // It is in lower case.
    std::string name{};
    std::vector<std::string> values{};
    bool is_list = false;
    size_t position = 0;
  };
  struct TransformItem {
    // An item of a select list. It is empty for *, which has all columns but those of EXCEPT.
    std::string text{};
    std::vector<std::string> exceptions{};
    size_t position = 0;
  };
  bool replaces = false;
  std::vector<TransformItem> transform{};
  std::vector<Option> options{};
  // These are as the client has written them.
  std::string transform_text{}, options_text{}, query_text{};
};
// `statement` is one CREATE MODEL.
Result<CreateModelClauses> ReadCreateModel(std::string_view statement);
bool IsDropModel(std::string_view statement);

// Returns the name of a function of the schema ml, or an empty text.
std::string_view MlFunctionName(const PgQuery__FuncCall& call);
// Returns the name after MODEL if that is the first argument of such a function, and otherwise null.
const PgQuery__RangeVar* ModelArgumentOf(const PgQuery__FuncCall& call);
// Returns the call if it is the only function of the FROM item, and otherwise null.
const PgQuery__FuncCall* OnlyCallOf(const PgQuery__RangeFunction& range);

}  // namespace tusk::sql::dialect
