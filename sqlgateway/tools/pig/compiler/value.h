// An expression of SQL with its type in Pig, and the casts and comparisons of such values.
//
// No function here repeats a long expression, so that the SQL stays proportional to the script. Thread: one.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/tools/pig/compiler/schema.h"

namespace tusk::sql::pig {

// Makes names that are unique in a session, for relations, columns and the parameters of lambdas.
class SqlNames {
 public:
  uint64_t NextNumber() { return ++last_; }
  std::string Next(std::string_view prefix) { return std::string(prefix) + std::to_string(NextNumber()); }

 private:
  uint64_t last_ = 0;
};

inline constexpr std::string_view kAscending = "ASC NULLS FIRST";
inline constexpr std::string_view kDescending = "DESC NULLS LAST";
inline constexpr std::string_view kShuffleOrder = "ASC NULLS LAST";  // of the keys that a reducer sees

struct SortColumn {
  std::string sql{};
  std::string_view direction = kAscending;
};

// A bag of a group that has not been built. Its expressions read the rows of the group, and apply in the order of the members.
struct GroupBag {
  std::vector<std::string> columns{};  // a single VARCHAR[] if the fields are unknown
  std::string filter{};
  bool distinct = false;
  std::vector<SortColumn> order{};
  std::optional<int64_t> limit{};
};

struct Value {
  Field type{};
  std::string sql{};     // safe as an operand; empty if there is `group`
  bool is_null = false;  // the constant NULL
  std::optional<GroupBag> group{};
};

// The fields of a relation's row or of a tuple.
struct Row {
  Schema schema{};
  std::vector<Value> fields{};  // a single tuple with unknown fields if there is no schema
};

// `columns` has an expression for each field, or a single VARCHAR[] if there is no schema.
Row RowOfColumns(const Schema& schema, const std::vector<std::string>& columns);
Row RowOfTuple(const Schema& schema, const std::string& tuple);
std::vector<std::string> ColumnsOf(const Row& row);
std::string TupleSql(const Schema& schema, const std::vector<std::string>& columns);
Value TupleValue(const std::vector<Value>& fields);

Value NullOf(const Field& type);
std::string CastSql(const std::string& sql, const Field& type);
// Returns an expression that ends the query with this message.
std::string FailureSql(const Position& at, const std::string& message);
// Returns whether the expression may have another value when it is evaluated again.
bool IsVolatile(std::string_view sql);
std::string OrderSql(const std::vector<SortColumn>& order);

// Writes expressions that need lambdas.
class ValueWriter {
 public:
  using Body = std::function<std::string(const std::string& variable)>;

  explicit ValueWriter(SqlNames& names) : names_(&names) {}

  SqlNames& names() const { return *names_; }

  // Lets `body` use the value more than once.
  std::string Let(const std::string& sql, const Body& body);
  std::string Transform(const std::string& list, const Body& body);
  std::string Filter(const std::string& list, const Body& body);

  // Refuses what Pig cannot cast. The result has the type and the name of `target`.
  Result<Value> Convert(const Value& value, const Field& target, const Position& at);
  // Returns the text that stands for a value where its type is unknown.
  std::string Untyped(const Value& value);
  // Returns the fields as a VARCHAR[].
  std::string UntypedFields(const Row& row);

  // Appends columns that sort as Pig sorts the value, which must be short. Returns false for a bag or a map.
  bool AddSortColumns(const Value& value, std::string_view direction, std::vector<SortColumn>& columns);
  // Pig sorts a number as a number even after its type has become unknown. Only its text is left here, so this fails for one.
  Value CheckedForOrder(const Value& value, const Position& at);

  // Whether a bytearray may hold the text of a number, tuple or bag, where Pig would still have the value itself.
  bool hides_types = false;

 private:
  Result<std::string> ConvertParts(const Value& value, const Field& target, const Position& at);

  SqlNames* names_;
};

}  // namespace tusk::sql::pig
