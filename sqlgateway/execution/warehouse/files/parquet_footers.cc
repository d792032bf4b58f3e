#include "sqlgateway/execution/warehouse/files/parquet_footers.h"

#include <algorithm>
#include <cstdlib>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"

namespace tusk::sql::warehouse {
namespace {

std::string ListOfUrls(const std::vector<std::string>& urls) {
  std::string list;
  for (const std::string& url : urls) list += (list.empty() ? "" : ", ") + text::QuoteSqlString(url);
  return "[" + list + "]";
}

// NULL becomes the empty text.
Result<std::vector<std::vector<std::string>>> QueryFooters(engine::Engine& engine, const std::string& sql) {
  TUSK_ASSIGN(const auto rows, engine.RunOnOwnConnection(sql, {}));
  std::vector<std::vector<std::string>> all;
  while (true) {
    TUSK_ASSIGN(const size_t count, rows->Next());
    if (count == 0) return all;
    for (size_t row = 0; row < count; ++row) {
      auto& cells = all.emplace_back();
      for (size_t column = 0; column < rows->columns().size(); ++column) cells.push_back(rows->Text(row, column).value_or(""));
    }
  }
}

Result<ParquetSchema> ReadParquetSchema(engine::Engine& engine, const std::string& url, bool binary_as_string) {
  const Sql file = SqlString(url);
  TUSK_ASSIGN(const auto rows,
              engine.RunOnOwnConnection(
                  FormatSql("SELECT * FROM read_parquet({}, hive_partitioning = false, binary_as_string = {}) LIMIT 0", file,
                            RawSql(binary_as_string ? "true" : "false")),
                  {}));
  ParquetSchema schema{url, rows->columns()};
  // The elements of the tree come in preorder, and the root is left out.
  TUSK_ASSIGN(
      const auto elements,
      QueryFooters(
          engine,
          FormatSql("SELECT name, type, num_children, precision FROM parquet_schema({}) ORDER BY column_id OFFSET 1", file)));
  std::string column;
  uint64_t descendants_left = 0;
  for (const std::vector<std::string>& element : elements) {
    if (descendants_left == 0) {
      column = element[0];
    } else {
      --descendants_left;
    }
    descendants_left += std::strtoull(element[2].c_str(), nullptr, 10);
    if (element[1] == "INT96") schema.int96_columns.insert(column);
    if (std::strtoull(element[3].c_str(), nullptr, 10) > 38) schema.wide_decimal_columns.insert(column);
  }
  return schema;
}

}  // namespace

Result<std::vector<ParquetSchema>> ReadParquetSchemas(engine::Engine& engine, const std::vector<std::string>& urls,
                                                      bool binary_as_string) {
  std::vector<ParquetSchema> schemas;
  if (urls.size() == 1) {
    TUSK_ASSIGN(schemas.emplace_back(), ReadParquetSchema(engine, urls[0], binary_as_string));
  }
  if (urls.size() <= 1) return schemas;
  TUSK_ASSIGN(const auto examples,
              QueryFooters(engine,
                           "SELECT min(file_name) FROM (SELECT file_name, md5(string_agg(concat_ws(',', name, type, type_length, "
                           "repetition_type, num_children, converted_type, scale, precision, logical_type), ';' ORDER BY "
                           "column_id)) AS digest FROM parquet_schema(" +
                               ListOfUrls(urls) + ") GROUP BY file_name) GROUP BY digest ORDER BY 1"));
  for (const std::vector<std::string>& example : examples) {
    TUSK_ASSIGN(schemas.emplace_back(), ReadParquetSchema(engine, example[0], binary_as_string));
  }
  return schemas;
}

bool HasInt96Column(const std::vector<ParquetSchema>& schemas, const std::string& name) {
  const auto is_wanted = [&name](const std::string& column) { return text::EqualsIgnoreCase(column, name); };
  return std::ranges::any_of(schemas, [&](const auto& schema) { return std::ranges::any_of(schema.int96_columns, is_wanted); });
}

Result<std::map<std::string, uint64_t>> CountParquetRows(engine::Engine& engine, const std::vector<std::string>& urls) {
  std::map<std::string, uint64_t> counts;
  if (urls.empty()) return counts;
  TUSK_ASSIGN(const auto files,
              QueryFooters(engine, "SELECT file_name, num_rows FROM parquet_file_metadata(" + ListOfUrls(urls) + ")"));
  for (const std::vector<std::string>& file : files) counts[file[0]] = std::strtoull(file[1].c_str(), nullptr, 10);
  return counts;
}

}  // namespace tusk::sql::warehouse
