// An analyzed expression: its text in the engine's dialect, and its type in PostgreSQL.
//
// Thread: values and pure functions.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::analyzer {

struct Value {
  enum class Form { kComputed, kString, kNull, kInteger, kParameter, kRow, kArray, kTypeName };

  // It needs no parentheses beside an operator.
  std::string sql{};
  types::Type type{};
  Form form = Form::kComputed;
  // The text of a kString, the digits of a kInteger or a kParameter, or the name that a kTypeName shows.
  std::string literal{};
  // The fields of a kRow, or the elements of a kArray.
  std::vector<Value> items{};
  // The offset in the statement's text, or -1.
  int location = -1;
  // Whether it has no column, parameter, aggregate or subquery.
  bool is_constant = false;
  // For a numeric, the number of decimals if all its values have the same, or -1. See numeric_rules.h.
  int scale = -1;
  // Whether it is text from a file, which may be assigned to a column of any type.
  bool is_file_text = false;

  bool is_unknown() const { return type.Is(types::oid::kUnknown); }
};

// Returns a value with this text, which gets parentheses if it needs them.
Value Computed(std::string sql, types::Type type);
// Returns the value under another text, such as the name of the column that holds it. A literal's unknown type becomes text.
Value Renamed(const Value& value, std::string sql);
// Returns a value that the engine has typed, in the engine type of its PostgreSQL type.
Value FromEngine(std::string sql, types::Type type);
Value BooleanValue(std::string sql);
Value StringValue(std::string_view text, types::Type type);
Value IntegerValue(int number);
Value NullOf(types::Type type);
Value RowOf(std::vector<Value> fields, const std::vector<std::string>& names = {});
// Returns one field of a record or an engine struct.
Value FieldOf(const Value& record, size_t index);
// Returns the text for a comparison, in which an integer literal needs no cast.
std::string ComparedText(const Value& value);
bool HasFields(const types::Type& type);

// Whether evaluating it twice may give two results.
bool IsVolatile(const Value& value);
bool HasSubquery(const Value& value);
// Returns what `body` makes of the values, each of which is evaluated once. The body must not add a subquery.
using LetBody = std::function<Result<Value>(std::vector<Value>& values)>;
Result<Value> Let(std::vector<Value> values, const LetBody& body);
// Like Let, but it passes the values on as they are if their texts can simply be repeated.
Result<Value> Reusing(std::vector<Value> values, const LetBody& body);
// Applies `convert` to each innermost element of an array, or to the value itself if it is not an array.
Value MapElements(const Value& value, const std::function<Value(const Value&)>& convert);
// Returns a value that sorts as PostgreSQL sorts this one. They differ only for enums.
Value SortKeyOf(const Value& value);
// Equal values of numeric, jsonb and bpchar can have different bytes, which some operators of the engine compare. Returns a value
// whose bytes compare as this one does, or the value itself if it has none of these types inside.
Value CollationKeyOf(const Value& value);
// Returns the labels of an enum as a list of the engine.
std::string LabelsOf(const types::UserType& enumeration);

// Returns an expression that fails with this error when it is evaluated.
std::string ErrorExpression(std::string_view code, const std::string& message);
// The same with the text of a value between two parts of the message.
std::string ErrorExpression(std::string_view code, const std::string& before, const std::string& text_sql,
                            const std::string& after);
std::string Joined(std::span<const Value> values, std::string_view separator = ", ");

}  // namespace tusk::sql::analyzer
