// Each function here is replaced, when it is bound, by the expression that suits the forms of its arguments.
#include <algorithm>
#include <utility>

#include <duckdb/execution/expression_executor.hpp>
#include <duckdb/function/function_binder.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include <duckdb/planner/expression/bound_cast_expression.hpp>
#include <duckdb/planner/expression/bound_constant_expression.hpp>
#include "sqlgateway/execution/engine/functions/number_functions.h"
#include "sqlgateway/execution/engine/functions/numeric_vectors.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/values/types/number_text.h"

namespace tusk::sql::engine {
namespace {

using duckdb::DecimalType;
using duckdb::LogicalType;
using duckdb::LogicalTypeId;
using types::Numeric;
using NumericExpression = duckdb::unique_ptr<duckdb::Expression>;
using NumericRewrite = duckdb::FunctionBindExpressionInput;

constexpr int kMaxInt64Width = 18;
// A product with this scale has room for 28 digits before the point, so it stays a DECIMAL even if its factors' types allow more.
constexpr int kMaxCheckedProductScale = 10;

const LogicalType& TypeOfOperand(const NumericRewrite& call, size_t index) { return call.children[index]->GetReturnType(); }
int WholeDigitsOf(const LogicalType& type) { return DecimalType::GetWidth(type) - DecimalType::GetScale(type); }

NumericExpression CastOperand(NumericRewrite& call, size_t index, const LogicalType& type) {
  return duckdb::BoundCastExpression::AddCastToType(call.context, std::move(call.children[index]), type);
}

NumericExpression CallWithOperands(NumericRewrite& call, const char* name) {
  return duckdb::FunctionBinder(call.context)
      .BindScalarFunction(duckdb::Identifier::DefaultSchema(), duckdb::Identifier(name), std::move(call.children));
}

// A constant becomes the narrowest DECIMAL, with which a comparison needs no cast of the column, and can prune files.
NumericExpression NarrowIfConstant(duckdb::ClientContext& context, NumericExpression expression) {
  duckdb::Value value;
  if (!expression->IsFoldable() || expression->RequiresRebind() ||
      !duckdb::ExpressionExecutor::TryEvaluateScalar(context, *expression, value) || value.IsNull()) {
    return expression;
  }
  return duckdb::make_uniq<duckdb::BoundConstantExpression>(NarrowestValue(NumericOfValue(value)));
}

NumericExpression RewriteNumber(NumericRewrite& call) {
  const LogicalType type = TypeOfOperand(call, 0);
  uint8_t width = 0, scale = 0;
  const bool is_exact = type.id() == LogicalTypeId::DECIMAL || type.IsIntegral();
  const bool is_decimal = is_exact && type.GetDecimalProperties(width, scale) && width <= kMaxDecimalWidth;
  return NarrowIfConstant(call.context,
                          CastOperand(call, 0, is_decimal ? LogicalType::DECIMAL(width, scale) : UnboundedNumeric()));
}

LogicalType WithElementType(const LogicalType& type, const LogicalType& element) {
  return type.id() == LogicalTypeId::LIST ? LogicalType::LIST(WithElementType(duckdb::ListType::GetChildType(type), element))
                                          : element;
}

// DuckDB's own cast between DECIMALs would round silently.
NumericExpression RewriteStore(NumericRewrite& call) {
  const LogicalType type = TypeOfOperand(call, 0), stored = WithElementType(type, StoredNumeric());
  const bool always_fits = IsFixedNumeric(type) && DecimalType::GetScale(type) <= kStoredNumericScale &&
                           WholeDigitsOf(type) <= kMaxDecimalWidth - kStoredNumericScale;
  if (type != stored && !always_fits) call.children[0] = CastOperand(call, 0, WithElementType(type, UnboundedNumeric()));
  return CastOperand(call, 0, stored);
}

NumericExpression RewriteNativeNumber(NumericRewrite& call) {
  const LogicalType type = TypeOfOperand(call, 0);
  return CastOperand(call, 0,
                     type == WithElementType(type, UnboundedNumeric()) ? WithElementType(type, LogicalType::DOUBLE) : type);
}

// The argument of sum or of another aggregate. The second argument is not empty if the call has DISTINCT, which compares bytes.
NumericExpression RewriteSummand(NumericRewrite& call) {
  const bool is_distinct = !duckdb::ExpressionExecutor::EvaluateScalar(call.context, *call.children[1]).ToString().empty();
  call.children.pop_back();
  const LogicalType type = TypeOfOperand(call, 0);
  if (IsUnboundedNumeric(type) && is_distinct) return CallWithOperands(call, "tusk_numeric_distinct");
  // A sum with 17 decimals would be taken for the stored form.
  const bool stays = type.id() == LogicalTypeId::DECIMAL && DecimalType::GetScale(type) != kStoredNumericScale;
  return CastOperand(call, 0, stays ? type : UnboundedNumeric());
}

// The engine compares two DECIMALs in one of at most 38 digits. So the first argument gets the unbounded form if its digits before
// the point leave no room for the decimals of the second. That is a list of the values with which it is compared, and is not evaluated.
NumericExpression RewriteComparable(NumericRewrite& call) {
  const LogicalType type = TypeOfOperand(call, 0), others = TypeOfOperand(call, 1);
  if (type.id() != LogicalTypeId::DECIMAL || others.id() != LogicalTypeId::LIST) return std::move(call.children[0]);
  const LogicalType& other = duckdb::ListType::GetChildType(others);
  const bool fits =
      other.id() != LogicalTypeId::DECIMAL || WholeDigitsOf(type) + DecimalType::GetScale(other) <= kMaxDecimalWidth;
  return CastOperand(call, 0, fits ? type : UnboundedNumeric());
}

bool AreFixedOperands(const NumericRewrite& call) {
  return std::ranges::all_of(call.children,
                             [](const NumericExpression& child) { return IsFixedNumeric(child->GetReturnType()); });
}

template <bool kIsSum>
NumericExpression RewriteSumOrDifference(NumericRewrite& call) {
  bool is_decimal = AreFixedOperands(call);
  if (is_decimal) {
    const LogicalType &left = TypeOfOperand(call, 0), &right = TypeOfOperand(call, 1);
    is_decimal = IsFixedNumeric(NumericTypeFor(std::max(WholeDigitsOf(left), WholeDigitsOf(right)) + 1,
                                               std::max(DecimalType::GetScale(left), DecimalType::GetScale(right))));
  }
  const char* name = is_decimal ? (kIsSum ? "+" : "-") : (kIsSum ? "tusk_numeric_add" : "tusk_numeric_subtract");
  return NarrowIfConstant(call.context, CallWithOperands(call, name));
}

NumericExpression RewriteProduct(NumericRewrite& call) {
  const char* name = "tusk_numeric_multiply";
  if (AreFixedOperands(call) && !(call.children[0]->IsFoldable() && call.children[1]->IsFoldable())) {
    const LogicalType &left = TypeOfOperand(call, 0), &right = TypeOfOperand(call, 1);
    const int whole_digits = WholeDigitsOf(left) + WholeDigitsOf(right);
    const int scale = DecimalType::GetScale(left) + DecimalType::GetScale(right);
    if (whole_digits + scale <= kMaxInt64Width) {
      name = "*";
    } else if (scale <= kMaxCheckedProductScale || IsFixedNumeric(NumericTypeFor(whole_digits, scale))) {
      name = "tusk_decimal_multiply";
    }
  }
  return NarrowIfConstant(call.context, CallWithOperands(call, name));
}

NumericExpression RewriteNegation(NumericRewrite& call) {
  const bool is_decimal = TypeOfOperand(call, 0).id() == LogicalTypeId::DECIMAL;
  return NarrowIfConstant(call.context, CallWithOperands(call, is_decimal ? "-" : "tusk_numeric_negate"));
}

// DuckDB's own product of two DECIMALs of 64 bits has 64 bits too, and overflows at 18 digits.
void ResolveWideProduct(duckdb::ResolveScalarFunctionTypesInput& input) {
  auto& function = input.GetBoundFunction();
  int width = 0, scale = 0;
  for (size_t i = 0; i < 2; ++i) {
    uint8_t own_width = 0, own_scale = 0;
    if (!input.GetArgumentType(i).GetDecimalProperties(own_width, own_scale) || own_width > kMaxDecimalWidth)
      Raise(sqlstate::kDatatypeMismatch, "the factors of tusk_decimal_multiply must be exact numbers");
    width += own_width;
    scale += own_scale;
    function.GetArguments()[i] = LogicalType::DECIMAL(std::max<uint8_t>(own_width, 10), own_scale);  // at least 64 bits
  }
  if (scale > kMaxDecimalWidth) Raise(types::NumericOverflow());
  function.SetReturnType(LogicalType::DECIMAL(static_cast<uint8_t>(std::clamp(width, kMaxInt64Width + 1, kMaxDecimalWidth)),
                                              static_cast<uint8_t>(scale)));
}

types::Int128 WideFactor(int64_t value) { return value; }
types::Int128 WideFactor(const duckdb::hugeint_t& value) { return ToInt128(value); }

[[gnu::noinline]] types::Int128 CheckedWideProduct(types::Int128 a, types::Int128 b) {
  const Numeric product = types::Multiply(Numeric(a), Numeric(b));
  if (product.is_small()) return product.unscaled();
  Raise(sqlstate::kNumberOutOfRange, "a product of numeric values has more than 38 digits",
        "Cast a factor to numeric with a precision above 38, such as numeric(100,2).");
}

template <class Left, class Right>
void MultiplyWide(const duckdb::Vector& left, const duckdb::Vector& right, duckdb::Vector& out) {
  duckdb::BinaryExecutor::Execute<Left, Right, duckdb::hugeint_t>(left, right, out, [](Left x, Right y) {
    const types::Int128 a = WideFactor(x), b = WideFactor(y);
    const auto short_a = static_cast<int64_t>(a), short_b = static_cast<int64_t>(b);
    return ToHugeint(a == short_a && b == short_b ? types::Int128{short_a} * short_b : CheckedWideProduct(a, b));
  });
}

void MultiplyDecimals(duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
  const auto is_wide = [&](size_t i) { return in.data[i].GetType().InternalType() == duckdb::PhysicalType::INT128; };
  if (is_wide(0) && is_wide(1)) return MultiplyWide<duckdb::hugeint_t, duckdb::hugeint_t>(in.data[0], in.data[1], out);
  if (is_wide(0)) return MultiplyWide<duckdb::hugeint_t, int64_t>(in.data[0], in.data[1], out);
  if (is_wide(1)) return MultiplyWide<duckdb::hugeint_t, int64_t>(in.data[1], in.data[0], out);
  MultiplyWide<int64_t, int64_t>(in.data[0], in.data[1], out);
}

}  // namespace

void AddNumericOperators(duckdb::DatabaseInstance& database) {
  duckdb::ExtensionLoader loader(database, "tusk");
  const auto add = [&](const char* name, size_t arguments, duckdb::function_bind_expression_t rewrite) {
    duckdb::ScalarFunction function(duckdb::Identifier(name), duckdb::vector<LogicalType>(arguments, LogicalType::ANY),
                                    UnboundedNumeric(), nullptr);
    function.SetNullHandling(duckdb::FunctionNullHandling::SPECIAL_HANDLING);
    function.SetBindExpressionCallback(rewrite);
    loader.RegisterFunction(std::move(function));
  };
  add("tusk_number", 1, RewriteNumber);
  add("tusk_store_numeric", 1, RewriteStore);
  add("tusk_native_number", 1, RewriteNativeNumber);
  add("tusk_comparable", 2, RewriteComparable);
  add("tusk_summand", 2, RewriteSummand);
  add("tusk_plus", 2, RewriteSumOrDifference<true>);
  add("tusk_minus", 2, RewriteSumOrDifference<false>);
  add("tusk_times", 2, RewriteProduct);
  add("tusk_negate", 1, RewriteNegation);
  ScalarFunctions(database).Add("tusk_decimal_multiply", {LogicalType::ANY, LogicalType::ANY}, LogicalTypeId::DECIMAL,
                                MultiplyDecimals, {.resolve = ResolveWideProduct});
}

}  // namespace tusk::sql::engine
