#include "sqlgateway/execution/engine/errors.h"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <regex>
#include <string>

#include <duckdb/common/exception.hpp>

#include "common/text/ascii.h"

namespace tusk::sql::engine {
namespace {

using duckdb::ExceptionType;

constexpr size_t kLongest = 2000;
constexpr ExceptionType kAny = ExceptionType::INVALID;

struct ErrorRewrite {
  ExceptionType type;
  const char* pattern;  // of DuckDB's message
  std::string_view code;
  const char* message;  // $1: what the pattern has caught; empty: DuckDB's own words
};

const ErrorRewrite kWordings[] = {
    {ExceptionType::CATALOG, R"re(^Table with name "?([^"]+?)"? does not exist)re", sqlstate::kUndefinedTable,
     R"(relation "$1" does not exist)"},
    {ExceptionType::CATALOG, R"re(^(?:Scalar |Aggregate |Table )?Function with name "?([^"]+?)"? does not exist)re",
     sqlstate::kUndefinedFunction, "function $1 does not exist"},
    {ExceptionType::CATALOG, R"re(^(?:Type|Collation) with name "?([^"]+?)"? does not exist)re", sqlstate::kUndefinedObject,
     R"(type "$1" does not exist)"},
    {ExceptionType::CATALOG, R"re(^Schema with name "?([^"]+?)"? does not exist)re", sqlstate::kUndefinedSchema,
     R"(schema "$1" does not exist)"},
    {ExceptionType::BINDER, R"re(^Referenced column "([^"]+)" not found)re", sqlstate::kUndefinedColumn,
     R"(column "$1" does not exist)"},
    {ExceptionType::BINDER, R"re(^Referenced column "([^"]+)" was not found because the FROM)re", sqlstate::kUndefinedColumn,
     R"(column "$1" does not exist)"},
    {ExceptionType::BINDER, R"re(^Referenced table "([^"]+)" not found)re", sqlstate::kUndefinedTable,
     R"(missing FROM-clause entry for table "$1")"},
    {ExceptionType::BINDER, R"re(^(?:Values list|Table) "([^"]+)" does not have a column named "([^"]+)")re",
     sqlstate::kUndefinedColumn, "column $1.$2 does not exist"},
    {ExceptionType::BINDER, R"re(^Ambiguous reference to column name "([^"]+)")re", sqlstate::kAmbiguousColumn,
     R"(column reference "$1" is ambiguous)"},
    {ExceptionType::BINDER, R"re(^column "?([^" ]+)"? must appear in the GROUP BY clause)re", sqlstate::kGroupingError,
     R"(column "$1" must appear in the GROUP BY clause or be used in an aggregate function)"},
    {ExceptionType::BINDER,
     R"re(^Could not choose a best candidate function for the function call "([^"]*STRING_LITERAL[^"]*)")re",
     sqlstate::kInvalidText, "a text stands where $1 needs another type"},
    {ExceptionType::BINDER, R"re(^Could not choose a best candidate function for the function call "([^"]+)")re",
     sqlstate::kAmbiguousFunction, "function $1 is not unique"},
    {ExceptionType::BINDER, "aggregate function calls cannot be nested", sqlstate::kGroupingError, ""},
    {ExceptionType::BINDER, "cannot contain window functions", "42P20", "window functions are not allowed in WHERE"},
    {ExceptionType::BINDER, "^Window functions are not supported here", sqlstate::kWrongObjectType,
     "a window function requires an OVER clause"},
    {kAny, R"re(window "([^"]+)" does not exist)re", sqlstate::kUndefinedObject, R"(window "$1" does not exist)"},
    {ExceptionType::BINDER, "GROUP BY term out of range", "42P10", ""},
    {ExceptionType::BINDER, R"re(^Column "([^"]+)" does not exist on (left|right) side of join)re", sqlstate::kUndefinedColumn,
     R"(column "$1" specified in USING clause does not exist in $2 table)"},
    {ExceptionType::BINDER, "^Cannot (?:mix values|combine types|deduce template type)", sqlstate::kDatatypeMismatch, ""},
    {kAny, R"re(^Duplicate CTE name "([^"]+)")re", "42712", R"(WITH query name "$1" specified more than once)"},
    {kAny, "^LIMIT/OFFSET cannot be negative", "2201W", "LIMIT must not be negative"},
    {kAny, "^Max expression depth", sqlstate::kTooComplex, "the expression has too many levels; use WITH or several statements"},
    {kAny, R"re(^Values were not provided for the following [^:]+: (\d+))re", sqlstate::kUndefinedParameter,
     "there is no parameter $$$1"},
    {kAny, "^Like pattern must not end with escape", "22025", "LIKE pattern must not end with escape character"},
    {kAny, "^cannot take square root of a negative number", "2201F", ""},
    {kAny, "^cannot take logarithm of", "2201E", ""},
    {kAny, "^Argument for ntile must be", "22014", "argument of ntile must be greater than zero"},
    {kAny, "^requested length too large", "54000", ""},
    {kAny, "^interval cannot be 0", sqlstate::kInvalidParameter, "step size cannot equal zero"},
    {kAny, R"re(^Unknown TimeZone '([^']+)')re", sqlstate::kInvalidParameter, R"(time zone "$1" not recognized)"},
    {kAny, R"re(^extract specifier "([^"]+)" not recognized)re", sqlstate::kInvalidParameter, R"(unit "$1" not recognized)"},
    {kAny, "^(?:missing |unexpected |no argument for repetition|bad repetition|invalid (?:escape|character class))", "2201B",
     "invalid regular expression"},
    {kAny, "^Date out of range", sqlstate::kDatetimeOutOfRange, "date field value out of range"},
    {kAny, "^Could not parse string .* according to format specifier", sqlstate::kInvalidDatetime, ""},
    {kAny, R"re(^Unimplemented type for cast \(([\w ]+) -> ([\w ]+)\))re", sqlstate::kCannotCoerce, "cannot cast type $1 to $2"},
    {kAny, "^Overflow in [a-z]+ of INT16|out of range for the destination type INT16", sqlstate::kNumberOutOfRange,
     "smallint out of range"},
    {kAny, "^Overflow in [a-z]+ of INT32|out of range for the destination type INT32", sqlstate::kNumberOutOfRange,
     "integer out of range"},
    {kAny, "^Overflow in [a-z]+ of INT64|out of range for the destination type INT64", sqlstate::kNumberOutOfRange,
     "bigint out of range"},
    {kAny, "^Could not cast value .* to DECIMAL", sqlstate::kNumberOutOfRange, "numeric field overflow"},
    {kAny, R"re(^(?:invalid )?(?:date|timestamp) field(?:/| ).*"(\s*\d+-\d+-\d+[\s\S]*?)")re", sqlstate::kDatetimeOutOfRange,
     R"(date/time field value out of range: "$1")"},
    {kAny, R"re(^No function matches the given name and argument types '([^']+\)?)')re", sqlstate::kUndefinedFunction,
     "function $1 does not exist"},
    {ExceptionType::BINDER, R"re(^Cannot compare values of type ([^ ]+) and type ([^ ]+))re", sqlstate::kUndefinedFunction,
     "operator does not exist: $1 = $2"},
    {ExceptionType::BINDER, "not allowed in|cannot contain (?:aggregates|window)", sqlstate::kGroupingError, ""},
    {ExceptionType::BINDER, "ORDER term out of range", "42P10", ""},
    {ExceptionType::CONVERSION, R"re(^Could not convert string '([\s\S]*)' to (?:U?INT|U?BIGINT|HUGEINT)\d*)re",
     sqlstate::kInvalidText, R"(invalid input syntax for type integer: "$1")"},
    {ExceptionType::CONVERSION, R"re(^Could not convert string ["']([\s\S]*)["'] to (?:DOUBLE|FLOAT))re", sqlstate::kInvalidText,
     R"(invalid input syntax for type double precision: "$1")"},
    {ExceptionType::CONVERSION, R"re(^Could not convert string ["']([\s\S]*)["'] to BOOL)re", sqlstate::kInvalidText,
     R"(invalid input syntax for type boolean: "$1")"},
    {ExceptionType::CONVERSION, R"re(^Could not convert string ["']([\s\S]*)["'] to DECIMAL)re", sqlstate::kInvalidText,
     R"(invalid input syntax for type numeric: "$1")"},
    {ExceptionType::CONVERSION, R"re(^(?:invalid )?(date|time|timestamp) field(?:/| ).*"([\s\S]*?)")re",
     sqlstate::kInvalidDatetime, R"(invalid input syntax for type $1: "$2")"},
    {ExceptionType::CONVERSION, "out of range", sqlstate::kNumberOutOfRange, ""},
    {ExceptionType::INVALID_INPUT, R"re(Could not convert string '([^']*)' to (?:U?INT|HUGEINT)\d*)re", sqlstate::kInvalidText,
     R"(invalid input syntax for type integer: "$1")"},
    {ExceptionType::INVALID_INPUT, R"re(^relation "([^"]+)" does not exist)re", sqlstate::kUndefinedTable, ""},
    {ExceptionType::INVALID_INPUT, "More than one row returned by a subquery", sqlstate::kCardinality,
     "more than one row returned by a subquery used as an expression"},
    {ExceptionType::EXECUTOR, "More than one row returned by a subquery", sqlstate::kCardinality,
     "more than one row returned by a subquery used as an expression"},
    {kAny, "[Dd]ivision by zero", sqlstate::kDivisionByZero, "division by zero"},
    {kAny, R"re(^No magic bytes found at end of file '([^']+)')re", sqlstate::kDataCorrupted,
     "$1 is no Parquet file, or is cut off: its end is missing"},
    {kAny, R"re(^File '([^']+)' too small to be a Parquet file)re", sqlstate::kDataCorrupted,
     "$1 is no Parquet file, or is cut off: it is too small"},
    {kAny, R"re(^Failed to read file "([^"]+)": (.+))re", sqlstate::kDataCorrupted, "$1 is damaged: $2"},
    {kAny, "^don't know what type", sqlstate::kDataCorrupted, "a Parquet file is damaged: its footer cannot be read"},
};

std::string_view CodeOf(ExceptionType type) {
  switch (type) {
    case ExceptionType::OUT_OF_RANGE: return sqlstate::kNumberOutOfRange;
    case ExceptionType::CONVERSION:
    case ExceptionType::DECIMAL: return sqlstate::kInvalidText;
    case ExceptionType::DIVIDE_BY_ZERO: return sqlstate::kDivisionByZero;
    case ExceptionType::MISMATCH_TYPE:
    case ExceptionType::INVALID_TYPE:
    case ExceptionType::UNKNOWN_TYPE: return sqlstate::kDatatypeMismatch;
    case ExceptionType::NOT_IMPLEMENTED: return sqlstate::kNotSupported;
    case ExceptionType::PARSER:
    case ExceptionType::SYNTAX:
    case ExceptionType::BINDER:
    case ExceptionType::EXPRESSION: return sqlstate::kSyntaxError;
    case ExceptionType::CATALOG: return sqlstate::kUndefinedObject;
    case ExceptionType::CONSTRAINT: return sqlstate::kCheck;
    case ExceptionType::INTERRUPT: return sqlstate::kCancelled;
    case ExceptionType::OUT_OF_MEMORY:
    case ExceptionType::OBJECT_SIZE: return sqlstate::kOutOfMemory;
    case ExceptionType::PERMISSION: return sqlstate::kNoPermission;
    case ExceptionType::IO:
    case ExceptionType::NETWORK:
    case ExceptionType::HTTP:
    case ExceptionType::DATA_CORRUPTION: return sqlstate::kIo;
    case ExceptionType::PARAMETER_NOT_RESOLVED: return sqlstate::kIndeterminateDatatype;
    case ExceptionType::INVALID_INPUT:
    case ExceptionType::SETTINGS:
    case ExceptionType::INVALID_CONFIGURATION: return sqlstate::kInvalidParameter;
    default: return sqlstate::kInternal;
  }
}

// A line of a file or of a COPY that cannot be read. DuckDB tells it with advice for its own users.
std::optional<SqlError> LineError(const std::string& raw) {
  constexpr std::string_view kBegin = "CSV Error on Line: ";
  const size_t begin = raw.find(kBegin);
  if (begin == raw.npos) return std::nullopt;
  const auto after = [&raw](std::string_view words, std::string_view end) {
    const size_t at = raw.find(words);
    return at == raw.npos ? std::string() : raw.substr(at + words.size(), raw.find(end, at + words.size()) - at - words.size());
  };
  SqlError error{std::string(sqlstate::kBadCopyFormat), "",
                 "Line " + after(kBegin, "\n") + ": " + after("Original Line: ", "\n").substr(0, 200)};
  const std::string wanted = after("Expected Number of Columns: ", " "), found = after("Found: ", "\n");
  if (const std::string value = after("Could not convert string \"", "\" to '");
      raw.find("Could not convert string \"") != raw.npos) {
    std::string type = text::ToLower(after("\" to '", "'"));
    const bool is_temporal = type == "date" || type == "interval" || type.starts_with("time");
    error.code = is_temporal ? sqlstate::kInvalidDatetime : sqlstate::kInvalidText;
    error.message = "invalid input syntax for type " + type + ": \"" + value + "\"";
  } else if (!wanted.empty()) {
    const bool less = std::strtoull(found.c_str(), nullptr, 10) < std::strtoull(wanted.c_str(), nullptr, 10);
    error.message = less ? "missing data: a line has " + found + " columns instead of " + wanted
                         : "extra data after last expected column: a line has " + found + " columns instead of " + wanted;
  } else if (raw.find("not utf-8 encoded") != raw.npos) {
    error.code = sqlstate::kBadEncoding;
    error.message = "a line is not UTF-8";
    error.detail = "Line " + after(kBegin, "\n") + ".";  // the text that DuckDB shows may be another one's
    error.hint = "Name the file's encoding (encoding = 'latin-1' or 'utf-16'), or leave out such lines (ignore_errors = true).";
  } else {
    error.message =
        after("\n", "\n").empty() ? "a line cannot be read" : raw.substr(raw.find("\n", raw.find("Original Line: ")) + 1, 200);
    error.message.resize(std::min(error.message.find('\n'), error.message.size()));
  }
  return error;
}

}  // namespace

SqlError ToSqlError(const duckdb::ErrorData& error) {
  // The place in the text as DuckDB has it is of no use to the client.
  const std::string raw = error.RawMessage().substr(0, error.RawMessage().find("\n\nLINE "));
  if (auto own = DecodeSqlError(raw)) {
    own->position = 0;  // It would refer to another text than the client's statement.
    return std::move(*own);
  }
  if (auto line = LineError(raw)) return std::move(*line);
  if (error.Type() == ExceptionType::INTERRUPT)
    return {std::string(sqlstate::kCancelled), "canceling statement due to user request"};
  SqlError out{std::string(CodeOf(error.Type())), raw};
  // The first line says what is wrong, the others what DuckDB would do about it.
  if (const size_t line = out.message.find('\n'); line != raw.npos) {
    out.hint = out.message.substr(
        out.message.find_first_not_of('\n', line) == raw.npos ? raw.size() : out.message.find_first_not_of('\n', line));
    out.message.resize(line);
  }
  if (out.hint.starts_with("Stack Trace")) out.hint.clear();
  // Long texts of users do not go through a regular expression; what follows the first line may be DuckDB's advice.
  const std::string said = raw.size() <= kLongest ? raw : raw.substr(0, raw.find('\n'));
  for (const ErrorRewrite& wording : kWordings) {
    if (said.size() > kLongest) break;
    if (wording.type != kAny && wording.type != error.Type()) continue;
    std::smatch match;
    if (!std::regex_search(said, match, std::regex(wording.pattern))) continue;
    out.code = wording.code;
    if (*wording.message != 0) out.message = match.format(wording.message);
    break;
  }
  return out;
}

void Raise(const Status& error) { throw duckdb::InvalidInputException(EncodeSqlError(FromStatus(error))); }

}  // namespace tusk::sql::engine
