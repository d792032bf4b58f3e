// The functions behind UPDATE ... SET a[i] = x and SET a[i:j] = x.
#include <algorithm>
#include <limits>
#include <utility>

#include "sqlgateway/execution/engine/functions/array_elements.h"
#include "sqlgateway/execution/engine/functions/array_functions.h"

namespace tusk::sql::engine {
namespace {

using duckdb::DataChunk;
using duckdb::ExpressionState;
using duckdb::LogicalType;
using duckdb::Vector;

// The subscripts of one dimension that are assigned to, from 1.
struct AssignedRange {
  int64_t lower = 1, upper = 1;
};

[[noreturn]] void RaiseBadSubscript(std::string message) { Raise("2202E", std::move(message)); }

// Returns the lengths that the array has after the assignment. Only an array with one dimension, or an empty one, can grow.
std::vector<size_t> LengthsAfterAssignment(const ArrayShape& shape, const std::vector<AssignedRange>& ranges) {
  std::vector<size_t> lengths = shape.Lengths();
  const bool is_empty = lengths.empty();
  if (!is_empty && lengths.size() != ranges.size()) RaiseBadSubscript("wrong number of array subscripts");
  lengths.resize(ranges.size());
  size_t count = 1;
  for (size_t i = 0; i < ranges.size(); ++i) {
    const auto [lower, upper] = ranges[i];
    if (upper < lower) RaiseBadSubscript("upper bound cannot be less than lower bound");
    if (!is_empty && ranges.size() > 1 && (lower < 1 || static_cast<size_t>(upper) > lengths[i]))
      RaiseBadSubscript("array subscript out of range");
    if (lower < 1 || (is_empty && lower > 1)) Raise(types::UnsupportedLowerBound(lower));
    lengths[i] = std::max(lengths[i], static_cast<size_t>(upper));
    count *= lengths[i];
    RaiseIfError(CheckArraySize(count));
  }
  return lengths;
}

class ArrayAssignment {
 public:
  // The subscripts are the arguments from the third on.
  ArrayAssignment(DataChunk& in, Vector& out)
      : pool_(in.data[0]), arrays_(pool_.AddArrays(in.data[0], in.size())), writer_(out, in.size()) {
    for (size_t i = 2; i < in.ColumnCount(); ++i) subscripts_.push_back(IntegerArgument(in.data[i], in.size()));
    null_ = pool_.AddValues(Vector(duckdb::Value(pool_.elements().GetType()), duckdb::count_t(1)), 1);
  }

  void AssignElements(const Vector& values) {
    const size_t first = pool_.AddValues(values, arrays_.size());
    for (size_t row = 0; row < arrays_.size(); ++row) Write(arrays_[row], Ranges(row, 1), first + row, first + row + 1);
    writer_.Finish(pool_);
  }

  void AssignSlices(const Vector& values) {
    const std::vector<PooledArray> sources = pool_.AddArrays(values, arrays_.size());
    for (size_t row = 0; row < arrays_.size(); ++row) {
      std::vector<AssignedRange> ranges = Ranges(row, 2);
      PooledArray array = arrays_[row];
      array.is_null = false;
      if (sources[row].is_null) {
        writer_.EndWithCopy(array);
        continue;
      }
      ranges.resize(std::max(ranges.size(), array.shape.dimensions), {1, kOmittedUpperBound});
      for (size_t i = 0; i < ranges.size(); ++i) {
        if (ranges[i].upper != kOmittedUpperBound) continue;
        if (array.shape.elements == 0) RaiseBadSubscript("array slice subscript must provide both boundaries");
        ranges[i].upper = static_cast<int64_t>(array.shape.lengths[i]);
      }
      Write(array, ranges, sources[row].begin, sources[row].end());
    }
    writer_.Finish(pool_);
  }

 private:
  static constexpr int64_t kOmittedUpperBound = std::numeric_limits<int32_t>::max();

  // Each dimension has `step` arguments: a subscript, or two bounds.
  std::vector<AssignedRange> Ranges(size_t row, size_t step) const {
    std::vector<AssignedRange> ranges;
    for (size_t i = 0; i + step <= subscripts_.size(); i += step) {
      const auto &lower = subscripts_[i][row], &upper = subscripts_[i + step - 1][row];
      if (!lower || !upper) Raise("22004", "array subscript in assignment must not be null");
      ranges.push_back({*lower, *upper});
    }
    if (ranges.size() > types::kMaxArrayDimensions) Raise(types::TooManyDimensions(ranges.size()));
    return ranges;
  }

  // The elements of the pool from `source` to `source_end` fill the ranges.
  void Write(const PooledArray& array, const std::vector<AssignedRange>& ranges, size_t source, size_t source_end) {
    const std::vector<size_t> lengths = LengthsAfterAssignment(array.shape, ranges);
    size_t count = 1;
    for (const size_t length : lengths) count *= length;
    for (size_t at = 0; at < count; ++at) {
      bool is_assigned = true;
      for (size_t i = lengths.size(), rest = at; i-- > 0; rest /= lengths[i]) {
        const auto subscript = static_cast<int64_t>(rest % lengths[i]) + 1;
        is_assigned &= subscript >= ranges[i].lower && subscript <= ranges[i].upper;
      }
      if (is_assigned && source == source_end) RaiseBadSubscript("source array too small");
      writer_.Pick(is_assigned ? source++ : at < array.shape.elements ? array.begin + at : null_);
    }
    writer_.EndArray(lengths);
  }

  ElementPool pool_;
  const std::vector<PooledArray> arrays_;
  ArrayWriter writer_;
  std::vector<std::vector<std::optional<int32_t>>> subscripts_;
  // The index of a NULL in the pool.
  size_t null_ = 0;
};

template <bool kIsSlice>
void ResolveArrayAssignment(duckdb::ResolveScalarFunctionTypesInput& input) {
  kIsSlice ? UnifyElements(input, {0, 1}) : UnifyElements(input, {0}, {1});
  input.GetBoundFunction().SetReturnType(input.GetBoundFunction().GetArguments()[0]);
}

}  // namespace

void AddArrayAssignments(ScalarFunctions& functions) {
  const LogicalType any = LogicalType::ANY, integer = LogicalType::INTEGER;
  // The array and the new element are followed by a subscript for each dimension.
  functions.Add("tusk_array_assign", {any, any, integer}, any,
                [](DataChunk& in, ExpressionState&, Vector& out) { ArrayAssignment(in, out).AssignElements(in.data[1]); },
                {.sees_nulls = true, .variadic = integer, .resolve = ResolveArrayAssignment<false>});
  // The array and the new slice are followed by two bounds for each dimension. Omitted bounds are 1 and 2147483647.
  functions.Add("tusk_array_assign_slice", {any, any, integer, integer}, any,
                [](DataChunk& in, ExpressionState&, Vector& out) { ArrayAssignment(in, out).AssignSlices(in.data[1]); },
                {.sees_nulls = true, .variadic = integer, .resolve = ResolveArrayAssignment<true>});
}

}  // namespace tusk::sql::engine
