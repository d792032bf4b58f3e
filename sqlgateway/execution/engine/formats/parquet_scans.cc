#include "sqlgateway/execution/engine/formats/parquet_scans.h"

#include <algorithm>
#include <string>

#include <duckdb/catalog/catalog_entry/table_function_catalog_entry.hpp>
#include <duckdb/common/multi_file/multi_file_reader.hpp>
#include <duckdb/common/type_visitor.hpp>
#include <duckdb/main/client_context.hpp>
#include <duckdb/main/connection.hpp>
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/formats/field_conversion.h"
#include "sqlgateway/execution/engine/formats/parquet_calendar.h"

namespace tusk::sql::engine {
namespace {

constexpr char kPlannedParquetScan[] = "tusk_read_parquet";

// The engine converts each file to the types of the first one, or to common ones. A cast of an integer to another exact type fails
// if the value does not fit.
bool KeepsParquetValues(const duckdb::LogicalType& stored, const duckdb::LogicalType& read) {
  if (stored.IsIntegral() && read.IsNumeric() && !read.IsFloating()) return true;
  return read.id() == duckdb::LogicalTypeId::VARCHAR || CommonFieldType(read, stored) == read;
}

// The engine reads these as doubles. The schema is a tree in preorder, so an element begins a column where the elements before it
// have all of their children.
bool HasWideDecimals(duckdb::ClientContext& client, const std::string& url, const std::string& column) {
  duckdb::Connection connection(*client.db);
  const auto rows =
      connection.Query(FormatSql("SELECT name, coalesce(num_children, 0), coalesce(precision, 0) > 38 "
                                 "FROM parquet_schema({}) ORDER BY column_id OFFSET 1",
                                 SqlString(url)));
  rows->ThrowIfError();
  bool is_in_column = false;
  int64_t descendants_left = 0;
  for (auto chunk = rows->Fetch(); chunk != nullptr && chunk->size() > 0; chunk = rows->Fetch()) {
    for (duckdb::idx_t row = 0; row < chunk->size(); ++row) {
      if (descendants_left == 0) {
        is_in_column = text::EqualsIgnoreCase(chunk->GetValue(0, row).ToString(), column);
      } else {
        --descendants_left;
      }
      descendants_left += chunk->GetValue(1, row).GetValue<int64_t>();
      if (is_in_column && chunk->GetValue(2, row).GetValue<bool>()) return true;
    }
  }
  return false;
}

void RefuseRoundedValues(duckdb::ClientContext& client, duckdb::BaseFileReader& file,
                         const duckdb::MultiFileColumnDefinition& column) {
  const std::string name = column.name.GetIdentifierName();
  const auto stored = std::ranges::find_if(
      file.columns, [&name](const auto& one) { return text::EqualsIgnoreCase(one.name.GetIdentifierName(), name); });
  if (stored == file.columns.end()) return;
  if (!KeepsParquetValues(stored->type, column.type)) {
    Raise(Refuse(sqlstate::kDatatypeMismatch,
                 "the column \"" + name + "\" has the type " + stored->type.ToString() + " in " + file.GetFileName() +
                     ", and could change if it were read as " + column.type.ToString(),
                 "Read the two kinds of files separately."));
  }
  if (duckdb::TypeVisitor::Contains(stored->type, duckdb::LogicalTypeId::DOUBLE) &&
      HasWideDecimals(client, file.GetFileName(), name)) {
    Raise(Refuse(sqlstate::kNotSupported,
                 file.GetFileName() + " has decimals of more than 38 digits in the column \"" + name + "\"",
                 "To read them approximately, declare the column as double precision in an external table."));
  }
}

class CheckingParquetReader final : public duckdb::MultiFileReader {
 public:
  explicit CheckingParquetReader(bool checks_types) : checks_types_(checks_types) {}

  duckdb::unique_ptr<MultiFileReader> Copy() const override { return duckdb::make_uniq<CheckingParquetReader>(checks_types_); }

  void FinalizeBind(duckdb::MultiFileReaderData& reader, const duckdb::MultiFileOptions& options,
                    const duckdb::MultiFileReaderBindData& bind, const duckdb::vector<duckdb::MultiFileColumnDefinition>& columns,
                    const duckdb::vector<duckdb::ColumnIndex>& column_ids, duckdb::ClientContext& client,
                    duckdb::optional_ptr<duckdb::MultiFileReaderGlobalState> state) override {
    MultiFileReader::FinalizeBind(reader, options, bind, columns, column_ids, client, state);
    for (const duckdb::ColumnIndex& id : column_ids) {
      if (id.GetPrimaryIndex() >= columns.size()) continue;
      const duckdb::MultiFileColumnDefinition& column = columns[id.GetPrimaryIndex()];
      RefuseJulianDates(client, *reader.reader, column.name.GetIdentifierName());
      // With the option `schema`, the user has chosen the types.
      if (checks_types_ && bind.schema.empty()) RefuseRoundedValues(client, *reader.reader, column);
    }
  }

 private:
  const bool checks_types_;
};

template <bool checks_types>
duckdb::unique_ptr<duckdb::MultiFileReader> MakeCheckingParquetReader(const duckdb::BoundTableFunction& /*function*/) {
  return duckdb::make_uniq<CheckingParquetReader>(checks_types);
}

// Other writers leave NaN out of the bounds of a row group, so that it must not be skipped by its largest value.
void ExpectNanInParquet(duckdb::TableFunction& function) {
  // The engine has one implementation for all forms of the scan.
  static const auto kBind = function.bind;
  function.bind = [](duckdb::ClientContext& client, duckdb::TableFunctionBindInput& input,
                     duckdb::vector<duckdb::LogicalType>& types, duckdb::vector<duckdb::Identifier>& names) {
    // The option is not kept, because a job finds a scan in its plan by its text.
    const duckdb::named_argument_map_t given = input.named_parameters;
    input.named_parameters[duckdb::Identifier("can_have_nan")] = duckdb::Value::BOOLEAN(true);
    auto bound = kBind(client, input, types, names);
    input.named_parameters = given;
    return bound;
  };
}

}  // namespace

void AddParquetChecks(duckdb::ExtensionLoader& loader) {
  for (const char* name : {"read_parquet", "parquet_scan"}) {
    duckdb::TableFunctionSet& scan = loader.GetTableFunction(duckdb::Identifier(name)).functions;
    HideBoundsOfEarlyDates(scan);
    scan.ApplyToFunctions([](duckdb::TableFunction& function) {
      ExpectNanInParquet(function);
      function.get_multi_file_reader = MakeCheckingParquetReader<true>;
    });
  }
  duckdb::TableFunctionSet planned = loader.GetTableFunction(duckdb::Identifier("read_parquet")).functions;
  planned.SetName(duckdb::Identifier(kPlannedParquetScan));
  planned.ApplyToFunctions([](duckdb::TableFunction& function) {
    function.SetName(duckdb::Identifier(kPlannedParquetScan));
    function.get_multi_file_reader = MakeCheckingParquetReader<false>;
  });
  loader.RegisterFunction(std::move(planned));
}

}  // namespace tusk::sql::engine
