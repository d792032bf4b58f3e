// Arrays in the engine. An array has one level of lists for each of its dimensions, so its engine type fixes their number.
// Only the empty array, which has no dimensions, is a value of every such type.
//
// Thread: pure functions. All vectors are flat at all levels.
#pragma once

#include <array>
#include <span>
#include <vector>

#include "sqlgateway/execution/engine/codecs/codec.h"
#include "sqlgateway/values/types/array_text.h"

namespace tusk::sql::engine {

struct ArrayShape {
  std::vector<size_t> Lengths() const { return {lengths.begin(), lengths.begin() + static_cast<ptrdiff_t>(dimensions)}; }

  size_t dimensions = 0;
  std::array<size_t, types::kMaxArrayDimensions> lengths{};
  size_t elements = 0;
  // Whether the lists of a level differ in length, or one is NULL. Files and the engine's own functions can have such values.
  bool is_ragged = false;
};

// Returns the shape of a value that is not NULL and has `levels` levels of lists. If `rows` is not null, it appends the row of
// each element in InnermostElements.
ArrayShape ReadArrayShape(const duckdb::Vector& arrays, size_t row, size_t levels, std::vector<size_t>* rows);
const duckdb::Vector& InnermostElements(const duckdb::Vector& arrays, size_t levels);

// Makes the row an array with these lengths, and returns its first element. The caller writes all elements, in consecutive rows.
ValueOut AppendArray(const ValueOut& array, std::span<const size_t> lengths);

size_t ListLevels(const duckdb::LogicalType& type);
const duckdb::LogicalType& InnermostType(const duckdb::LogicalType& type);
duckdb::LogicalType NestedListType(duckdb::LogicalType element, size_t levels);

// Returns 0A000, the error for an array in a place whose engine type has another number of dimensions.
Status WrongDimensions(size_t found, size_t expected);
// Returns 54000 if an array cannot have so many elements.
Status CheckArraySize(size_t elements);
// Returns 2202E, the error for a ragged value in a place that needs the lengths of the dimensions.
Status RaggedArray();

}  // namespace tusk::sql::engine
