// The functions that compare the elements of arrays.
#include <algorithm>
#include <utility>

#include "sqlgateway/execution/engine/functions/array_elements.h"
#include "sqlgateway/execution/engine/functions/array_functions.h"

namespace tusk::sql::engine {
namespace {

using duckdb::DataChunk;
using duckdb::ExpressionState;
using duckdb::FlatVector;
using duckdb::LogicalType;
using duckdb::Vector;

// The arguments of a function that looks for a value in an array.
struct ArraySearch {
  ArraySearch(DataChunk& in, ExpressionState& state)
      : pool(in.data[0]),
        arrays(pool.AddArrays(in.data[0], in.size())),
        sought(pool.AddValues(in.data[1], in.size())),
        keys(pool.MakeKeys(state)) {}

  bool IsMatch(size_t row, size_t element) const { return keys[element] == keys[sought + row]; }
  const PooledArray& OneDimension(size_t row, const std::string& action) const {
    if (arrays[row].shape.dimensions > 1) Raise(sqlstate::kNotSupported, action + " multidimensional arrays is not supported");
    return arrays[row];
  }

  ElementPool pool;
  const std::vector<PooledArray> arrays;
  // The index of the first row's value in the pool.
  const size_t sought;
  const std::vector<std::string> keys;
};

void FindFirstPosition(DataChunk& in, ExpressionState& state, Vector& out) {
  const ArraySearch search(in, state);
  const auto starts = IntegerArgument(in.data[2], in.size());
  for (ValueOut result = BeginResult(out, in.size()); result.row < in.size(); ++result.row) {
    const PooledArray& array = search.OneDimension(result.row, "searching for elements in");
    if (array.shape.elements > 0 && !starts[result.row]) Raise("22004", "initial position must not be null");
    size_t at = array.begin + static_cast<size_t>(std::max(starts[result.row].value_or(1), 1) - 1);
    while (at < array.end() && !search.IsMatch(result.row, at)) ++at;
    at < array.end() ? result.Set(static_cast<int32_t>(at - array.begin + 1)) : FlatVector::SetNull(out, result.row, true);
  }
}

void FindAllPositions(DataChunk& in, ExpressionState& state, Vector& out) {
  const ArraySearch search(in, state);
  std::vector<int32_t> positions;
  for (ValueOut result = BeginResult(out, in.size()); result.row < in.size(); ++result.row) {
    const PooledArray& array = search.OneDimension(result.row, "searching for elements in");
    positions.clear();
    for (size_t at = array.begin; at < array.end(); ++at) {
      if (search.IsMatch(result.row, at)) positions.push_back(static_cast<int32_t>(at - array.begin + 1));
    }
    const size_t lengths[] = {positions.size()};
    ValueOut element = AppendArray(result, lengths);
    for (size_t i = 0; i < positions.size(); ++i, ++element.row) element.Set(positions[i]);
    if (array.is_null) FlatVector::SetNull(out, result.row, true);
  }
}

void RemoveElements(DataChunk& in, ExpressionState& state, Vector& out) {
  const ArraySearch search(in, state);
  ArrayWriter writer(out, in.size());
  for (size_t row = 0; row < in.size(); ++row) {
    const PooledArray& array = search.OneDimension(row, "removing elements from");
    for (size_t at = array.begin; at < array.end(); ++at) {
      if (!search.IsMatch(row, at)) writer.Pick(at);
    }
    array.is_null ? writer.EndNull() : writer.EndOneDimension();
  }
  writer.Finish(search.pool);
}

void ReplaceElements(DataChunk& in, ExpressionState& state, Vector& out) {
  ArraySearch search(in, state);
  const size_t replacement = search.pool.AddValues(in.data[2], in.size());
  ArrayWriter writer(out, in.size());
  for (size_t row = 0; row < in.size(); ++row) {
    const PooledArray& array = search.arrays[row];
    for (size_t at = array.begin; at < array.end(); ++at) writer.Pick(search.IsMatch(row, at) ? replacement + row : at);
    array.is_null ? writer.EndNull() : writer.EndArray(array.shape.Lengths());
  }
  writer.Finish(search.pool);
}

// Returns the number of thresholds that are not greater than the value.
void FindBucket(DataChunk& in, ExpressionState& state, Vector& out) {
  const ArraySearch search(in, state);
  for (ValueOut result = BeginResult(out, in.size()); result.row < in.size(); ++result.row) {
    const PooledArray& array = search.arrays[result.row];
    if (array.is_null || search.pool.IsNull(search.sought + result.row)) {
      FlatVector::SetNull(out, result.row, true);
      continue;
    }
    if (array.shape.dimensions > 1) Raise("2202E", "thresholds must be one-dimensional array");
    for (size_t at = array.begin; at < array.end(); ++at) {
      if (search.pool.IsNull(at)) Raise("22004", "thresholds array must not contain NULLs");
    }
    const auto thresholds = std::span(search.keys).subspan(array.begin, array.shape.elements);
    result.Set(
        static_cast<int32_t>(std::ranges::upper_bound(thresholds, search.keys[search.sought + result.row]) - thresholds.begin()));
  }
}

// Whether all elements of the second array, or at least one of them, are in the first. NULL is in no array.
template <bool kNeedsAll>
void ContainsElements(DataChunk& in, ExpressionState& state, Vector& out) {
  ElementPool pool(in.data[0]);
  const auto wholes = pool.AddArrays(in.data[0], in.size(), true), parts = pool.AddArrays(in.data[1], in.size(), true);
  const std::vector<std::string> keys = pool.MakeKeys(state);
  std::vector<std::string_view> sorted;
  for (ValueOut result = BeginResult(out, in.size()); result.row < in.size(); ++result.row) {
    const PooledArray &whole = wholes[result.row], &part = parts[result.row];
    // The rows of a constant share their elements, which are then sorted only once.
    if (result.row == 0 || whole.begin != wholes[result.row - 1].begin || whole.shape.elements != sorted.size()) {
      sorted.assign(keys.begin() + static_cast<ptrdiff_t>(whole.begin), keys.begin() + static_cast<ptrdiff_t>(whole.end()));
      std::ranges::sort(sorted);
    }
    size_t at = part.begin;
    while (at < part.end() && (!pool.IsNull(at) && std::ranges::binary_search(sorted, std::string_view(keys[at]))) == kNeedsAll)
      ++at;
    result.Set((at == part.end()) == kNeedsAll);
    if (whole.is_null || part.is_null) FlatVector::SetNull(out, result.row, true);
  }
}

}  // namespace

void AddArraySearches(ScalarFunctions& functions) {
  using Input = duckdb::ResolveScalarFunctionTypesInput;
  const LogicalType any = LogicalType::ANY, integer = LogicalType::INTEGER;
  const auto with = [](duckdb::resolve_scalar_types_t resolve) {
    return FunctionOptions{.sees_nulls = true, .resolve = resolve, .bind = BindElementKeys};
  };
  const FunctionOptions search = with([](Input& input) { UnifyElements(input, {0}, {1}); });
  functions.Add("tusk_array_position", {any, any, integer}, integer, FindFirstPosition, search);
  functions.Add("tusk_array_positions", {any, any}, LogicalType::LIST(integer), FindAllPositions, search);
  functions.Add("tusk_array_bucket", {any, any}, integer, FindBucket, search);
  const FunctionOptions change = with([](Input& input) {
    input.GetArgumentCount() == 2 ? UnifyElements(input, {0}, {1}) : UnifyElements(input, {0}, {1, 2});
    input.GetBoundFunction().SetReturnType(input.GetBoundFunction().GetArguments()[0]);
  });
  functions.Add("tusk_array_remove", {any, any}, any, RemoveElements, change);
  functions.Add("tusk_array_replace", {any, any, any}, any, ReplaceElements, change);
  const FunctionOptions two_arrays = with([](Input& input) { UnifyElements(input, {0, 1}); });
  functions.Add("tusk_array_contains", {any, any}, LogicalType::BOOLEAN, ContainsElements<true>, two_arrays);
  functions.Add("tusk_array_overlap", {any, any}, LogicalType::BOOLEAN, ContainsElements<false>, two_arrays);
}

}  // namespace tusk::sql::engine
