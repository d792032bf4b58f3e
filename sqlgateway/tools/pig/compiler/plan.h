// What the compiler makes of statements: steps, to be run in their order, with queries in DuckDB's dialect.
//
// A relation with a schema has the columns c0, c1, ... One without has the single column r, a VARCHAR[] of its fields.
//
//   Pig                     DuckDB
//   bytearray, chararray    VARCHAR
//   boolean, int, long      BOOLEAN, INTEGER, BIGINT
//   float, double           FLOAT, DOUBLE
//   datetime                kDatetimeType
//   tuple                   STRUCT(f0 ..., f1 ...), or VARCHAR[] if its fields are unknown
//   bag                     a list of its tuples
//   map                     MAP(VARCHAR, the value's type), or MAP(VARCHAR, VARCHAR) if that is unknown
//
// Queries call these functions of the runtime. Each returns NULL if its first argument is NULL. `like` is a NULL of the result's type.
//
//   pig_text(value)              the text that DUMP prints for a value of any type
//   pig_from_bytes(text, like)   Pig's cast of a bytearray to any type but text
//   pig_from_chars(text, like)   Pig's cast of a chararray to boolean, a number or datetime
//   pig_narrow(number, like)     Java's cast of a HUGEINT, BIGINT, FLOAT or DOUBLE to INTEGER or BIGINT, and of a DOUBLE to FLOAT
//   pig_add, pig_subtract, pig_multiply, pig_divide, pig_modulo (a, b)
//                                Java's arithmetic on two numbers of one type; NULL if b is NULL or a divisor of zero
//
// Thread: values; no shared state.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/tools/pig/syntax.h"

namespace tusk::sql::pig {

using syntax::Field;
using syntax::TypeKind;

// The fields of a relation, or none if they are unknown. No field in a plan has the type kNone, kBiginteger or kBigdecimal.
using Schema = std::vector<Field>;

inline constexpr std::string_view kDatetimeType = "STRUCT(millis BIGINT, zone VARCHAR)";

struct Load {
  Position at{};
  std::string path{};
  syntax::Function function{};  // after DEFINE has been resolved; PigStorage if the script names none
  Schema schema{};              // from AS
};

struct Query {
  std::string sql{};
  Schema schema{};
  bool ordered = false;  // The script fixes the order of the rows, and the query ends in ORDER BY.
  bool reduced = false;  // Pig would write the rows from reducers, to part-r-00000.
};

struct Step {
  enum class Kind : uint8_t {
    kKeep,     // Keeps the rows of `query` as `temporary`. The query may have further columns, of any name and type.
    kStream,   // Sends the rows of `query` through `command`, and keeps what it writes as `temporary`, with `stream_schema`.
    kStore,    // Writes the rows of `query` to `path` with `function`.
    kDump,     // Prints the rows of `query`.
    kPrint,    // Prints `text` and a newline, for DESCRIBE and EXPLAIN.
    kCommand,  // Runs `statement`, which is SET or a shell verb.
  };
  Kind kind = Kind::kPrint;
  Position at{};
  std::string alias{};
  Query query{};
  std::string temporary{};  // a plain SQL name that is unique in the session; only steps of the same plan read it
  syntax::StreamCommand command{};
  Schema stream_schema{};
  std::string path{};
  syntax::Function function{};
  std::string text{};
  syntax::Statement statement{};
};

using Plan = std::vector<Step>;

}  // namespace tusk::sql::pig
