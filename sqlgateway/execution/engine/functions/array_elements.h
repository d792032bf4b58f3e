// What the array functions share. A function copies the elements of all its arguments into one ElementPool, works with their
// indexes there, and picks the elements of its results with an ArrayWriter.
//
// Thread: one.
#pragma once

#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sqlgateway/execution/engine/functions/array_shape.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"

namespace tusk::sql::engine {

// For resolve callbacks: gives the arguments at these indexes a common type of elements, and returns it.
duckdb::LogicalType UnifyElements(duckdb::ResolveScalarFunctionTypesInput& input, std::initializer_list<size_t> arrays,
                                  std::initializer_list<size_t> elements = {});

// The bind callback of a function that calls ElementPool::MakeKeys.
duckdb::unique_ptr<duckdb::FunctionData> BindElementKeys(duckdb::BindScalarFunctionInput& input);

struct PooledArray {
  size_t end() const { return begin + shape.elements; }

  bool is_null = true;
  ArrayShape shape{};
  // The index of the first element in the pool.
  size_t begin = 0;
};

class ElementPool {
 public:
  // Starts an empty pool for the innermost elements of `argument`.
  explicit ElementPool(const duckdb::Vector& argument) : elements_(InnermostType(argument.GetType())) {}

  // Returns an array for each row. A ragged value is an error, unless `allow_ragged`.
  std::vector<PooledArray> AddArrays(const duckdb::Vector& arrays, size_t count, bool allow_ragged = false);
  // Returns the index of the first row's value. The other rows follow it.
  size_t AddValues(const duckdb::Vector& values, size_t count);

  const duckdb::Vector& elements() const { return elements_; }
  bool IsNull(size_t index) const { return duckdb::FlatVector::IsNull(elements_, index); }
  // Returns a key for each element. Keys compare as the elements do, and NULL equals NULL.
  std::vector<std::string> MakeKeys(duckdb::ExpressionState& state) const;

 private:
  duckdb::Vector elements_;
  size_t size_ = 0;
};

// Makes `out` a flat vector of `count` rows, and returns its first row.
ValueOut BeginResult(duckdb::Vector& out, size_t count);

// Writes a result for each row, in the order of the rows.
class ArrayWriter {
 public:
  ArrayWriter(duckdb::Vector& out, size_t count);

  // These add elements of the pool to the current row.
  void Pick(size_t index) { picks_.push_back(static_cast<duckdb::sel_t>(index)); }
  void PickAll(const PooledArray& array);

  // These end the current row.
  void EndNull();
  void EndArray(std::span<const size_t> lengths);
  void EndOneDimension();
  void EndWithCopy(const PooledArray& array);

  void Finish(const ElementPool& pool);

 private:
  ValueOut row_;
  const size_t levels_;
  std::vector<duckdb::sel_t> picks_;
  // The number of picks that belong to earlier rows.
  size_t ended_picks_ = 0;
};

// Returns the values of an INTEGER argument.
std::vector<std::optional<int32_t>> IntegerArgument(const duckdb::Vector& values, size_t count);

}  // namespace tusk::sql::engine
