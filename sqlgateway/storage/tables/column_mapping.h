// With column mapping, each column and each field of a struct has an id and a physical name, which never change. Data files,
// statistics and partition values use these, so that a column can be renamed or dropped without rewriting a file.
//
// Source: the Delta transaction log protocol, "Column Mapping".
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

inline constexpr const char* kColumnMappingProperty = "delta.columnMapping.mode";

bool HasColumnMapping(const Metadata& metadata);
// Whether the columns of a data file are found by their ids rather than by their physical names.
bool MapsColumnsById(const Metadata& metadata);

// A column, or a part of one.
struct MappedColumn {
  enum class Kind { kPrimitive, kStruct, kArray, kMap };
  Kind kind = Kind::kPrimitive;
  // The parts of arrays and maps are called element, key and value, and have no id.
  std::string name{}, physical_name{};
  std::optional<int32_t> id{};
  std::vector<MappedColumn> children{};
};
MappedColumn MappedColumnOf(const Field& field);

// Whether each column and each field of a struct has an id.
bool IsCompletelyMapped(const Metadata& metadata);

// Gives an id and a physical name to each column and each field of a struct that has none. When the mapping is switched on, the
// data files have the names that users see. A later column gets a random name, so that it never finds a dropped column's values.
enum class NewPhysicalNames { kAsShown, kRandom };
void MapNewColumns(NewPhysicalNames names, Metadata* metadata);

// Removes the ids and physical names of columns that were copied from another table.
void ForgetColumnMapping(Metadata* metadata);

// Returns the first change of a type in the schema that is no widening, such as "long to integer".
std::optional<std::string> FindUnknownTypeChange(const Metadata& metadata);

}  // namespace tusk::sql::tables
