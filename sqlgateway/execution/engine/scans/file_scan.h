// What the table functions that read the files of a TextTable (text_table.h) have in common: binding, partition pruning and
// estimates.
//
// Thread: any.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <duckdb/function/table_function.hpp>
#include "sqlgateway/execution/engine/formats/text_rows.h"
#include "sqlgateway/execution/engine/scans/dfs_files.h"
#include "sqlgateway/execution/engine/scans/table_files.h"

namespace tusk::sql::engine {

struct FileScanBind final : duckdb::TableFunctionData {
  std::shared_ptr<const FileSource> source;
  TableData table;
  TextScanSchema schema;
  // The files that partition pruning has left.
  std::vector<const tables::DataFile*> files;

  bool SupportStatementCache() const override { return false; }
  duckdb::unique_ptr<duckdb::FunctionData> Copy() const override { return duckdb::make_uniq<FileScanBind>(*this); }
  bool Equals(const duckdb::FunctionData& other) const override { return this == &other; }
};

// Returns a function NAME(NUMBER) whose bind data is a FileScanBind. The caller adds the states of the scan.
duckdb::TableFunction MakeFileScan(const std::string& name, duckdb::table_function_t scan,
                                   std::shared_ptr<const FileSource> source, TableByNumber find);

}  // namespace tusk::sql::engine
