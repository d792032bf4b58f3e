// The functions that build an array from parts of other arrays.
#include <algorithm>
#include <utility>

#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/planner/expression.hpp>
#include "sqlgateway/execution/engine/codecs/codecs.h"
#include "sqlgateway/execution/engine/functions/array_elements.h"
#include "sqlgateway/execution/engine/functions/array_functions.h"

namespace tusk::sql::engine {
namespace {

using duckdb::DataChunk;
using duckdb::ExpressionState;
using duckdb::LogicalType;
using duckdb::Vector;
using ResolveInput = duckdb::ResolveScalarFunctionTypesInput;

constexpr std::string_view kArraySubscriptError = "2202E", kNullNotAllowed = "22004";

size_t ArgumentLevels(ResolveInput& input, size_t index) { return ListLevels(input.GetBoundFunction().GetArguments()[index]); }

void ResolveSameArray(ResolveInput& input) {
  UnifyElements(input, {0});
  input.GetBoundFunction().SetReturnType(input.GetBoundFunction().GetArguments()[0]);
}

// Replaces a call by its first argument, if that has the type of the result.
duckdb::unique_ptr<duckdb::Expression> SkipIfSameType(duckdb::FunctionBindExpressionInput& input) {
  return input.children[0]->GetReturnType() == input.bound_function.GetReturnType() ? std::move(input.children[0]) : nullptr;
}

void ResolveArrayDimensions(ResolveInput& input) {
  const auto levels = std::clamp<int64_t>(input.GetNonNullConstant(1).GetValue<int64_t>(), 1, types::kMaxArrayDimensions);
  input.GetBoundFunction().SetReturnType(NestedListType(UnifyElements(input, {0}), static_cast<size_t>(levels)));
}

void CopyArrays(DataChunk& in, ExpressionState&, Vector& out) {
  ElementPool pool(in.data[0]);
  ArrayWriter writer(out, in.size());
  for (const PooledArray& array : pool.AddArrays(in.data[0], in.size())) writer.EndWithCopy(array);
  writer.Finish(pool);
}

void FlattenArrays(DataChunk& in, ExpressionState&, Vector& out) {
  ElementPool pool(in.data[0]);
  ArrayWriter writer(out, in.size());
  for (const PooledArray& array : pool.AddArrays(in.data[0], in.size(), true)) {
    writer.PickAll(array);
    array.is_null ? writer.EndNull() : writer.EndOneDimension();
  }
  writer.Finish(pool);
}

void ResolveArrayCat(ResolveInput& input) {
  const LogicalType element = UnifyElements(input, {0, 1});
  input.GetBoundFunction().SetReturnType(NestedListType(element, std::max(ArgumentLevels(input, 0), ArgumentLevels(input, 1))));
}

// An array with one dimension less than the other counts as a single element of the other's first dimension.
std::vector<size_t> ConcatenatedLengths(const ArrayShape& left, const ArrayShape& right) {
  std::vector<size_t> a = left.Lengths(), b = right.Lengths();
  if (a.size() + 1 == b.size()) a.insert(a.begin(), 1);
  if (b.size() + 1 == a.size()) b.insert(b.begin(), 1);
  if (!std::equal(a.begin() + 1, a.end(), b.begin() + 1, b.end())) {
    Raise(ToStatus({std::string(kArraySubscriptError), "cannot concatenate incompatible arrays",
                    "Arrays with differing dimensions are not compatible for concatenation."}));
  }
  a[0] += b[0];
  return a;
}

void ConcatenateArrays(DataChunk& in, ExpressionState&, Vector& out) {
  ElementPool pool(in.data[0]);
  const auto lefts = pool.AddArrays(in.data[0], in.size()), rights = pool.AddArrays(in.data[1], in.size());
  ArrayWriter writer(out, in.size());
  for (size_t row = 0; row < in.size(); ++row) {
    const PooledArray &left = lefts[row], &right = rights[row];
    if (left.shape.elements == 0 || right.shape.elements == 0) {
      writer.EndWithCopy(left.is_null || right.shape.elements > 0 ? right : left);
      continue;
    }
    writer.PickAll(left);
    writer.PickAll(right);
    writer.EndArray(ConcatenatedLengths(left.shape, right.shape));
  }
  writer.Finish(pool);
}

void ResolveArrayPush(ResolveInput& input) {
  input.GetBoundFunction().SetReturnType(LogicalType::LIST(UnifyElements(input, {0}, {1})));
}

template <bool kAtFront>
void PushElement(DataChunk& in, ExpressionState&, Vector& out) {
  ElementPool pool(in.data[0]);
  size_t element = pool.AddValues(in.data[1], in.size());
  ArrayWriter writer(out, in.size());
  for (const PooledArray& array : pool.AddArrays(in.data[0], in.size())) {
    if (array.shape.dimensions > 1) Raise("22000", "argument must be empty or one-dimensional array");
    if (kAtFront) writer.Pick(element++);
    writer.PickAll(array);
    if (!kAtFront) writer.Pick(element++);
    writer.EndOneDimension();
  }
  writer.Finish(pool);
}

void TrimArrays(DataChunk& in, ExpressionState&, Vector& out) {
  ElementPool pool(in.data[0]);
  const auto arrays = pool.AddArrays(in.data[0], in.size());
  const auto counts = IntegerArgument(in.data[1], in.size());
  ArrayWriter writer(out, in.size());
  for (size_t row = 0; row < in.size(); ++row) {
    PooledArray array = counts[row] ? arrays[row] : PooledArray();
    size_t& length = array.shape.lengths[0];
    if (!array.is_null && (*counts[row] < 0 || static_cast<size_t>(*counts[row]) > length))
      Raise(kArraySubscriptError, "number of elements to trim must be between 0 and " + std::to_string(length));
    if (length > 0) {
      array.shape.elements -= array.shape.elements / length * static_cast<size_t>(*counts[row]);
      length -= static_cast<size_t>(*counts[row]);
    }
    writer.EndWithCopy(array);
  }
  writer.Finish(pool);
}

// The part of each dimension that a slice takes.
struct ArraySlice {
  std::vector<size_t> starts{}, lengths{};
};

void PickSlice(const ArrayShape& shape, const ArraySlice& slice, size_t dimension, size_t begin, size_t size,
               ArrayWriter* writer) {
  if (dimension == shape.dimensions) return writer->Pick(begin);
  const size_t stride = size / shape.lengths[dimension];
  for (size_t i = 0; i < slice.lengths[dimension]; ++i)
    PickSlice(shape, slice, dimension + 1, begin + (slice.starts[dimension] + i) * stride, stride, writer);
}

// The further arguments are the lower and the upper bound of each dimension.
void SliceArrays(DataChunk& in, ExpressionState&, Vector& out) {
  ElementPool pool(in.data[0]);
  const auto arrays = pool.AddArrays(in.data[0], in.size());
  std::vector<std::vector<std::optional<int32_t>>> bounds;
  for (size_t i = 1; i < in.ColumnCount(); ++i) bounds.push_back(IntegerArgument(in.data[i], in.size()));
  ArrayWriter writer(out, in.size());
  for (size_t row = 0; row < in.size(); ++row) {
    const ArrayShape& shape = arrays[row].shape;
    if (arrays[row].is_null || std::ranges::any_of(bounds, [row](const auto& bound) { return !bound[row]; })) {
      writer.EndNull();
      continue;
    }
    ArraySlice slice{std::vector<size_t>(shape.dimensions), shape.Lengths()};
    for (size_t i = 0; i < std::min(bounds.size() / 2, shape.dimensions); ++i) {
      const int64_t lower = std::max(*bounds[2 * i][row], 1);
      const int64_t upper = std::min<int64_t>(*bounds[2 * i + 1][row], static_cast<int64_t>(shape.lengths[i]));
      slice.starts[i] = static_cast<size_t>(lower - 1);
      slice.lengths[i] = static_cast<size_t>(std::max<int64_t>(upper - lower + 1, 0));
    }
    if (shape.dimensions > 0 && bounds.size() / 2 <= shape.dimensions)
      PickSlice(shape, slice, 0, arrays[row].begin, shape.elements, &writer);
    writer.EndArray(slice.lengths);
  }
  writer.Finish(pool);
}

// The result has as many dimensions as a constant list of lengths has entries, and otherwise one.
void ResolveArrayFill(ResolveInput& input) {
  const LogicalType element = UnifyElements(input, {}, {0});
  const auto lengths = input.TryGetConstant(1);
  const bool is_known = lengths && !lengths->IsNull() && lengths->type().id() == duckdb::LogicalTypeId::LIST;
  const size_t levels = is_known ? duckdb::ListValue::GetChildren(*lengths).size() : 1;
  input.GetBoundFunction().SetReturnType(NestedListType(element, std::clamp<size_t>(levels, 1, types::kMaxArrayDimensions)));
}

std::vector<int32_t> FillArgument(const Vector& lists, size_t row) {
  const duckdb::Value list = lists.GetValue(row);
  if (list.IsNull()) Raise(kNullNotAllowed, "dimension array or low bound array cannot be null");
  std::vector<int32_t> numbers;
  for (const duckdb::Value& number : duckdb::ListValue::GetChildren(list)) {
    if (number.IsNull()) Raise(kNullNotAllowed, "dimension values cannot be null");
    numbers.push_back(number.GetValue<int32_t>());
  }
  if (numbers.size() > types::kMaxArrayDimensions) Raise(types::TooManyDimensions(numbers.size()));
  return numbers;
}

void FillArrays(DataChunk& in, ExpressionState&, Vector& out) {
  ElementPool pool(in.data[0]);
  const size_t first = pool.AddValues(in.data[0], in.size());
  ArrayWriter writer(out, in.size());
  for (size_t row = 0; row < in.size(); ++row) {
    std::vector<size_t> lengths;
    size_t count = 1;
    for (const int32_t length : FillArgument(in.data[1], row)) {
      count *= lengths.emplace_back(static_cast<size_t>(length));
      RaiseIfError(CheckArraySize(length < 0 ? SIZE_MAX : count));
    }
    if (lengths.empty()) count = 0;
    if (in.ColumnCount() > 2) {
      const std::vector<int32_t> bounds = FillArgument(in.data[2], row);
      if (bounds.size() != lengths.size()) Raise(kArraySubscriptError, "wrong number of array subscripts");
      for (const int32_t bound : bounds)
        RaiseIfError(bound == 1 || count == 0 ? OkStatus() : types::UnsupportedLowerBound(bound));
    }
    for (; count > 0; --count) writer.Pick(first + row);
    writer.EndArray(lengths);
  }
  writer.Finish(pool);
}

// Checks the list of arrays that array_agg has collected.
void CheckAccumulatedArrays(DataChunk& in, ExpressionState&, Vector& out) {
  const Vector& lists = in.data[0];
  const size_t levels = ListLevels(lists.GetType());
  FlattenAllLevels(lists);
  for (ValueIn list(lists); list.row < in.size() && levels > 1; ++list.row) {
    if (duckdb::FlatVector::IsNull(lists, list.row)) continue;
    const Vector& arrays = duckdb::ListVector::GetChild(lists);
    const auto& entry = list.Get<duckdb::list_entry_t>();
    for (size_t i = entry.offset; i < entry.offset + entry.length; ++i) {
      if (duckdb::FlatVector::IsNull(arrays, i)) Raise(kNullNotAllowed, "cannot accumulate null arrays");
      if (ReadArrayShape(arrays, i, levels - 1, nullptr).elements == 0)
        Raise(kArraySubscriptError, "cannot accumulate empty arrays");
    }
    if (ReadArrayShape(lists, list.row, levels, nullptr).is_ragged)
      Raise(kArraySubscriptError, "cannot accumulate arrays of different dimensionality");
  }
  out.Reference(lists);
}

}  // namespace

void AddArrayBuilders(ScalarFunctions& functions) {
  const LogicalType any = LogicalType::ANY, integer = LogicalType::INTEGER, integers = LogicalType::LIST(integer);
  const auto with = [](duckdb::resolve_scalar_types_t resolve, duckdb::function_bind_expression_t replace = nullptr) {
    return FunctionOptions{.sees_nulls = true, .resolve = resolve, .replace = replace};
  };
  // Gives an array the engine type with this number of dimensions. That is an error unless it has them, or is empty.
  functions.Add("tusk_array_dimensions", {any, integer}, any, CopyArrays, with(ResolveArrayDimensions, SkipIfSameType));
  // Returns the elements of all dimensions in one list.
  const auto resolve_flat = [](ResolveInput& input) {
    input.GetBoundFunction().SetReturnType(LogicalType::LIST(UnifyElements(input, {0})));
  };
  functions.Add("tusk_array_elements", {any}, any, FlattenArrays, with(resolve_flat, SkipIfSameType));
  // Makes an array of a list of arrays, as ARRAY[a, b] does.
  functions.Add("tusk_array_stack", {any}, any, CopyArrays, with(ResolveSameArray));
  functions.Add("tusk_array_accumulate", {any}, any, CheckAccumulatedArrays, with(ResolveSameArray));
  functions.Add("tusk_array_cat", {any, any}, any, ConcatenateArrays, with(ResolveArrayCat));
  functions.Add("tusk_array_append", {any, any}, any, PushElement<false>, with(ResolveArrayPush));
  functions.Add("tusk_array_prepend", {any, any}, any, PushElement<true>, with(ResolveArrayPush));
  functions.Add("tusk_array_trim", {any, integer}, any, TrimArrays, with(ResolveSameArray));
  functions.Add("tusk_array_slice", {any}, any, SliceArrays,
                {.sees_nulls = true, .variadic = integer, .resolve = ResolveSameArray});
  functions.Add("tusk_array_fill", {any, integers}, any, FillArrays, with(ResolveArrayFill));
  functions.Add("tusk_array_fill", {any, integers, integers}, any, FillArrays, with(ResolveArrayFill));
}

}  // namespace tusk::sql::engine
