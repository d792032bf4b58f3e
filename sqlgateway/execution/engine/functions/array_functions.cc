#include "sqlgateway/execution/engine/functions/array_functions.h"

#include <optional>

#include "sqlgateway/execution/engine/codecs/codecs.h"
#include "sqlgateway/execution/engine/functions/array_elements.h"

namespace tusk::sql::engine {
namespace {

using duckdb::DataChunk;
using duckdb::ExpressionState;
using duckdb::FlatVector;
using duckdb::LogicalType;
using duckdb::Vector;

// Calls `describe` with the shape of each row's array. The result is NULL if an argument is.
template <class Describe>
void DescribeShapes(DataChunk& in, Vector& out, const Describe& describe) {
  const size_t levels = ListLevels(in.data[0].GetType());
  for (const Vector& argument : in.data) FlattenAllLevels(argument);
  for (ValueOut result = BeginResult(out, in.size()); result.row < in.size(); ++result.row) {
    const bool has_null =
        std::ranges::any_of(in.data, [&](const Vector& argument) { return FlatVector::IsNull(argument, result.row); });
    if (has_null || !describe(ReadArrayShape(in.data[0], result.row, levels, nullptr), result))
      FlatVector::SetNull(out, result.row, true);
  }
}

int32_t IntegerAt(const DataChunk& in, size_t argument, size_t row) { return ValueIn(in.data[argument], row).Get<int32_t>(); }

// Returns 0 if the array does not have the dimension, which counts from 1.
int32_t DimensionLength(const ArrayShape& shape, int32_t dimension) {
  if (shape.is_ragged && dimension > 1) Raise(RaggedArray());
  return dimension < 1 || static_cast<size_t>(dimension) > shape.dimensions
             ? 0
             : static_cast<int32_t>(shape.lengths[static_cast<size_t>(dimension - 1)]);
}

void CountElements(DataChunk& in, ExpressionState&, Vector& out) {
  DescribeShapes(in, out, [](const ArrayShape& shape, const ValueOut& result) {
    result.Set(static_cast<int32_t>(shape.elements));
    return true;
  });
}

void CountDimensions(DataChunk& in, ExpressionState&, Vector& out) {
  DescribeShapes(in, out, [](const ArrayShape& shape, const ValueOut& result) {
    result.Set(static_cast<int32_t>(shape.dimensions));
    return shape.dimensions > 0;
  });
}

void MeasureDimension(DataChunk& in, ExpressionState&, Vector& out) {
  DescribeShapes(in, out, [&in](const ArrayShape& shape, const ValueOut& result) {
    const int32_t length = DimensionLength(shape, IntegerAt(in, 1, result.row));
    result.Set(length);
    return length > 0;
  });
}

// The second argument is the first subscript.
void DescribeDimensions(DataChunk& in, ExpressionState&, Vector& out) {
  DescribeShapes(in, out, [&in](const ArrayShape& shape, const ValueOut& result) {
    const int64_t lower = IntegerAt(in, 1, result.row);
    std::string text;
    for (int32_t dimension = 1; DimensionLength(shape, dimension) != 0; ++dimension)
      text += "[" + std::to_string(lower) + ":" + std::to_string(lower + DimensionLength(shape, dimension) - 1) + "]";
    result.SetBytes(text);
    return !text.empty();
  });
}

// The further arguments are the dimension, the first subscript, and whether to count backwards.
void ListSubscripts(DataChunk& in, ExpressionState&, Vector& out) {
  DescribeShapes(in, out, [&in](const ArrayShape& shape, const ValueOut& result) {
    const int32_t length = DimensionLength(shape, IntegerAt(in, 1, result.row)), lower = IntegerAt(in, 2, result.row) > 0;
    const bool is_reversed = ValueIn(in.data[3], result.row).Get<bool>();
    const size_t lengths[] = {static_cast<size_t>(length)};
    ValueOut subscript = AppendArray(result, lengths);
    for (int32_t i = 0; i < length; ++i, ++subscript.row) subscript.Set<int32_t>(lower + (is_reversed ? length - 1 - i : i));
    return true;
  });
}

// The further arguments are the array's type text, the delimiter, and the text for NULL. If that is NULL, such elements are left out.
void JoinElements(DataChunk& in, ExpressionState& state, Vector& out) {
  ElementPool pool(in.data[0]);
  const auto arrays = pool.AddArrays(in.data[0], in.size(), true);
  const CodecContext context(&state.GetContext());
  types::Type type = types::ParseTypeText(in.data[1].GetValue(0).ToString()).value_or(types::Type());
  type = type.is_array() ? types::ElementOf(type) : types::Type{types::oid::kEngine};
  const OutputCodec output = MakeOutputCodec(type, pool.elements().GetType(), context);
  Vector pooled = Vector::Ref(pool.elements());
  const Vector elements = output.Prepare(context, pooled, pooled.size());
  const Vector &delimiters = in.data[2], &nulls = in.data[3];
  delimiters.Flatten();
  nulls.Flatten();
  std::string text;
  for (ValueOut result = BeginResult(out, in.size()); result.row < in.size(); ++result.row) {
    const PooledArray& array = arrays[result.row];
    if (array.is_null || FlatVector::IsNull(delimiters, result.row)) {
      FlatVector::SetNull(out, result.row, true);
      continue;
    }
    text.clear();
    std::string_view delimiter;
    for (ValueIn element(elements, array.begin); element.row < array.end(); ++element.row) {
      const bool is_null = FlatVector::IsNull(elements, element.row);
      if (is_null && FlatVector::IsNull(nulls, result.row)) continue;
      text += std::exchange(delimiter, ValueIn(delimiters, result.row).Bytes());
      is_null ? void(text += ValueIn(nulls, result.row).Bytes()) : output.codec->Output(element, &text);
    }
    result.SetBytes(text);
  }
}

}  // namespace

void AddArrayFunctions(duckdb::DatabaseInstance& database) {
  ScalarFunctions functions(database);
  AddArrayBuilders(functions);
  AddArrayAssignments(functions);
  AddArraySearches(functions);
  const LogicalType any = LogicalType::ANY, integer = LogicalType::INTEGER, text = LogicalType::VARCHAR;
  const FunctionOptions one_array{.sees_nulls = true,
                                  .resolve = [](duckdb::ResolveScalarFunctionTypesInput& input) { UnifyElements(input, {0}); }};
  functions.Add("tusk_cardinality", {any}, integer, CountElements, one_array);
  functions.Add("tusk_array_ndims", {any}, integer, CountDimensions, one_array);
  functions.Add("tusk_array_length", {any, integer}, integer, MeasureDimension, one_array);
  functions.Add("tusk_array_dims", {any, integer}, text, DescribeDimensions, one_array);
  functions.Add("tusk_array_subscripts", {any, integer, integer, LogicalType::BOOLEAN}, LogicalType::LIST(integer),
                ListSubscripts, one_array);
  functions.Add("tusk_array_to_string", {any, text, text, text}, text, JoinElements, one_array);
  functions.AddStrict("tusk_first_subscript", {text}, integer,
                      [](std::string_view type) -> int32_t { return type == "int2vector" || type == "oidvector" ? 0 : 1; });
  // Unlike error(), this is not volatile, so a query that calls it within a lambda can run as a job.
  functions.AddStrict("tusk_is_only_row", {LogicalType::BIGINT}, LogicalType::BOOLEAN, [](int64_t rows) -> bool {
    if (rows > 1) Raise(sqlstate::kCardinality, "more than one row returned by a subquery used as an expression");
    return rows == 1;
  });
}

}  // namespace tusk::sql::engine
