// Writes the Parquet files of a table as they are: no value is converted or checked. write_rows.h does that for new rows.
//
// Thread: one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"

namespace tusk::sql::warehouse {

// Returns the table's column that is named tusk_file or file_row_number, or null. Such a table has other tables::PlaceColumns.
const tables::Field* ColumnHidingRowPlaces(const tables::Metadata& metadata);
// Returns a FROM item with the rows of these files. Its columns have the stored types, except that numerics have their scales
// (numeric_scales.h). They are followed by tusk_file and file_row_number.
std::string StoredRows(Context& context, const Target& target, std::vector<tables::DataFile> files);
// Returns the quoted names of the table's columns, with commas between them.
std::string ColumnList(const tables::Metadata& metadata);

// `select` returns the table's columns in their stored types. The other arguments are those of WriteRows.
Result<Written> WriteDataFiles(Context& context, const Target& target, const std::string& select,
                               std::string_view more_options = "", const WriteRunner& runner = {});

// Writes such rows as files of about `file_bytes` each. `order_by` are expressions over the physical names of the columns, or empty.
Result<Written> WriteSizedFiles(Context& context, const Target& target, const std::string& select, uint64_t file_bytes,
                                const std::string& order_by, const WriteRunner& runner);

// Writes files of the change data feed. `select` returns the table's columns and then kChangeTypeColumn.
inline constexpr const char* kChangeTypeColumn = "_change_type";
Result<std::vector<tables::DataFile>> WriteChangeFiles(Context& context, const Target& target, const std::string& select,
                                                       const WriteRunner& runner = {});

}  // namespace tusk::sql::warehouse
