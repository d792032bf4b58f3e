#include "sqlgateway/execution/engine/functions/array_shape.h"

#include <duckdb/common/vector/list_vector.hpp>
#include "sqlgateway/execution/engine/errors.h"

namespace tusk::sql::engine {
namespace {

using duckdb::FlatVector;
using duckdb::ListVector;
using duckdb::LogicalType;

void ReadShapeLevel(const duckdb::Vector& lists, size_t row, size_t level, size_t levels, ArrayShape* shape,
                    std::vector<size_t>* rows) {
  if (FlatVector::IsNull(lists, row)) return void(shape->is_ragged = true);
  const duckdb::list_entry_t entry = ValueIn(lists, row).Get<duckdb::list_entry_t>();
  if (shape->dimensions == level) shape->lengths[shape->dimensions++] = entry.length;
  shape->is_ragged |= shape->lengths[level] != entry.length;
  const size_t end = entry.offset + entry.length;
  if (level + 1 < levels) {
    for (size_t inner = entry.offset; inner < end; ++inner)
      ReadShapeLevel(ListVector::GetChild(lists), inner, level + 1, levels, shape, rows);
    return;
  }
  shape->elements += entry.length;
  for (size_t element = entry.offset; rows != nullptr && element < end; ++element) rows->push_back(element);
}

}  // namespace

ArrayShape ReadArrayShape(const duckdb::Vector& arrays, size_t row, size_t levels, std::vector<size_t>* rows) {
  if (levels > types::kMaxArrayDimensions) Raise(types::TooManyDimensions(levels));
  ArrayShape shape;
  ReadShapeLevel(arrays, row, 0, levels, &shape, rows);
  return shape.elements == 0 ? ArrayShape() : shape;
}

const duckdb::Vector& InnermostElements(const duckdb::Vector& arrays, size_t levels) {
  return levels == 0 ? arrays : InnermostElements(ListVector::GetChild(arrays), levels - 1);
}

ValueOut AppendArray(const ValueOut& array, std::span<const size_t> lengths) {
  duckdb::Vector* lists = &array.vector;
  // The lists of each level are consecutive rows, which begin at `first`.
  size_t first = array.row, count = 1;
  for (const size_t length : lengths) {
    const size_t used = ListVector::GetListSize(*lists);
    ListVector::Reserve(*lists, used + count * length);
    ListVector::SetListSize(*lists, used + count * length);
    for (ValueOut list(*lists, first); list.row < first + count; ++list.row)
      list.Set(duckdb::list_entry_t(used + (list.row - first) * length, length));
    lists = &ListVector::GetChildMutable(*lists);
    first = used;
    count *= length;
  }
  return ValueOut(*lists, first);
}

size_t ListLevels(const LogicalType& type) {
  return type.id() == duckdb::LogicalTypeId::LIST ? 1 + ListLevels(duckdb::ListType::GetChildType(type)) : 0;
}

const LogicalType& InnermostType(const LogicalType& type) {
  return type.id() == duckdb::LogicalTypeId::LIST ? InnermostType(duckdb::ListType::GetChildType(type)) : type;
}

LogicalType NestedListType(LogicalType element, size_t levels) {
  for (size_t i = 0; i < levels; ++i) element = LogicalType::LIST(element);
  return element;
}

Status WrongDimensions(size_t found, size_t expected) {
  const auto words = [](size_t count) { return std::to_string(count) + (count == 1 ? " dimension" : " dimensions"); };
  return Refuse(sqlstate::kNotSupported,
                "an array with " + words(found) + " is not supported where the type has " + words(expected),
                "Write the type with a pair of brackets for each dimension, as in integer[][].");
}

Status CheckArraySize(size_t elements) {
  // This is PostgreSQL's limit.
  return elements <= 134'217'727 ? OkStatus() : Refuse("54000", "array size exceeds the maximum allowed (134217727)");
}

Status RaggedArray() { return Refuse("2202E", "multidimensional arrays must have array expressions with matching dimensions"); }

}  // namespace tusk::sql::engine
