// The stored form of numeric without a precision. For all engines it is a decimal(38,17), which cannot tell 1.50 from 1.5, or a
// quotient from an exact value. So a data file has a second column that the table's schema lacks, with a scale code for each value
// (docs/developing/formats/tables.md).
//
// Only ReadWithScales and FileColumnsOf know that column. NameResolver calls the first for all marked files, and the writer of data
// files the second. In between, a value is one of the engine's numerics, and carries its scale.
//
// Invariant: the decimal alone decides the value. Whoever ignores the codes, or rewrites a file without them, loses only zeros.
// Thread: pure functions.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::warehouse {

// After a table's name, this asks for values with their scales. The analyzer adds it. Queries in the engine's own dialect, such as
// those of Hive and Pig, would compute with such values in floating point, so they get the decimals.
inline constexpr std::string_view kWithScales = "\001scales";

// Gives a new column PostgreSQL's name of its type. A numeric without a precision, or an array of them, then keeps its scales.
void DeclareTypeName(std::string_view type_name, tables::Field* field);
bool KeepsScale(const tables::Field& field);
bool KeepsScales(const tables::Metadata& metadata);
// Returns the table as other engines see it.
tables::SnapshotPtr WithoutScales(const tables::SnapshotPtr& table);

// Returns the engine's type that holds any stored value of the column with all that its files know of it.
std::string LosslessType(const tables::Field& field);
// Returns the expression for the value that a column which keeps scales gives back when it has stored `value`.
std::string WithKeptScale(const tables::Field& field, const std::string& value);
// Returns an expression that tells apart equal values of such a column, such as 1.5 and 1.50.
std::string ScaleCodeOf(const tables::Field& field, const std::string& value);

// Returns the rows of the files, whose values have their scales. `mark` returns a name under which the engine scans files as they are.
engine::Found ReadWithScales(engine::TableData data, const std::function<std::string(engine::TableData)>& mark);

// These are the expressions for the two columns of a file.
struct NumericFileColumns {
  std::string decimal{}, code{}, code_name{};
};
NumericFileColumns FileColumnsOf(const tables::Field& field, const std::string& value);

// Returns a file's statistics with the list of its columns of codes that are not all NULL. A reader skips the others.
std::string WithUsedScales(std::string stats, const tables::Metadata& metadata,
                           const std::function<bool(const std::string& code_name)>& is_used);
// Returns false only if the file's statistics show that this column of codes is all NULL.
bool MayUseScales(const tables::DataFile& file, const std::string& code_name);

}  // namespace tusk::sql::warehouse
