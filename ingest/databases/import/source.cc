#include "ingest/databases/import/source.h"

#include <algorithm>
#include <charconv>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "ingest/databases/drivers/type_mapping.h"
#include "ingest/databases/import/splits.h"
#include "ingest/databases/import/text_format.h"

namespace tusk::databases {
namespace {

constexpr uint64_t kSampleRowsPerReader = 500;

// Returns the number of columns if none has the name.
size_t IndexOfName(const std::vector<Column>& columns, const std::string& name) {
  auto found = std::ranges::find(columns, name, &Column::name);
  const std::string bare(text::Trim(std::string_view(name).substr(name.rfind('.') + 1), "\"`"));
  if (found == columns.end()) found = std::ranges::find(columns, bare, &Column::name);
  if (found == columns.end())
    found = std::ranges::find_if(columns, [&](const Column& column) { return text::EqualsIgnoreCase(column.name, bare); });
  return static_cast<size_t>(found - columns.begin());
}

std::optional<int64_t> WholeNumber(const std::string& text) {
  int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

}  // namespace

std::string QueryAsTable(const ImportOptions& options) {
  // Splits filter the query's result, which is correct wherever the query has this mark.
  constexpr std::string_view kMark = "$CONDITIONS";
  std::string query(text::Trim(options.query, "; \n"));
  for (size_t at = query.find(kMark); at != query.npos; at = query.find(kMark, at)) query.replace(at, kMark.size(), "(1 = 1)");
  return options.query.empty() ? "" : "(" + query + "\n) tusk_query";
}

Result<Source> Source::Open(const ImportOptions& options, const TableName& table, Readers& readers) {
  Source source(options, table, readers);
  if (table.name.empty()) {
    source.from_ = QueryAsTable(options);
    TUSK_ASSIGN(source.all_.columns, source.reader().DescribeColumns(source.from_));
  } else {
    source.from_ = source.reader().Table(table);
    TUSK_ASSIGN(source.all_, source.reader().Describe(table));
  }
  for (const std::string& name : options.columns) {
    TUSK_ASSIGN(source.columns_.emplace_back(), source.Find("--columns", name));
  }
  if (options.columns.empty()) source.columns_ = source.all_.columns;
  for (const std::string& name : options.text_columns) {
    TUSK_ASSIGN(const size_t index, source.IndexOf("--map-column-hive or -java", name));
    source.columns_[index].type = "text";
  }
  if (source.columns_.empty()) return FailedPrecondition("the source has no columns");
  return source;
}

Result<Column> Source::Find(const std::string& flag, const std::string& name) const {
  const size_t index = IndexOfName(all_.columns, name);
  if (index < all_.columns.size()) return all_.columns[index];
  return FailedPrecondition(flag + " names " + text::QuoteSqlName(name) + ", which is not a column of the source");
}

Result<size_t> Source::IndexOf(const std::string& flag, const std::string& name) const {
  const size_t index = IndexOfName(columns_, name);
  if (index < columns_.size()) return index;
  return FailedPrecondition(flag + " names " + text::QuoteSqlName(name) + ", which is not an imported column");
}

Selection Source::Select(std::vector<Column> columns, const std::string& condition) const {
  std::vector<std::string> conditions = conditions_;
  conditions.push_back(condition);
  return {from_, std::move(columns), AllOf(conditions)};
}

std::string Source::Statement(const std::string& list, const std::string& condition) const {
  const std::string where = Select({}, condition).where;
  return "SELECT " + list + " FROM " + from_ + (where.empty() ? "" : " WHERE " + where);
}

Result<uint64_t> Source::Count(const std::string& condition) const {
  TUSK_ASSIGN(const std::string text, reader().Value(Statement("count(*)", condition)));
  const auto count = WholeNumber(text);
  if (!count) return Corruption("the source has counted " + text::QuoteSqlString(text) + " rows");
  return static_cast<uint64_t>(*count);
}

Result<std::string> Source::Max(const Column& column, const std::string& condition) const {
  const Sql name = reader().NameArgument(column.name);
  std::string greatest;
  TUSK_TRY(reader().ReadRows({"(" + Statement(FormatSql("max({}) AS {}", name, name), condition) + ") tusk_max", {column}},
                             [&](Row row) {
                               greatest = row[0].value_or("");
                               return OkStatus();
                             }));
  return greatest;
}

Status Source::CheckKey(const std::string& flag, const std::vector<std::string>& names) const {
  std::vector<std::string> key;
  std::string list, nulls;
  for (const std::string& name : names) {
    TUSK_ASSIGN(const size_t index, IndexOf(flag, name));
    key.push_back(columns_[index].name);
    list += (list.empty() ? "" : ", ") + reader().Name(key.back());
    nulls += FormatSql(" OR {} IS NULL", reader().NameArgument(key.back()));
  }
  if (std::ranges::is_permutation(key, all_.key)) return OkStatus();
  TUSK_ASSIGN(const std::string bad, reader().Value("SELECT count(*) FROM (" + Statement(list, "") + " GROUP BY " + list +
                                                    " HAVING count(*) > 1" + nulls + ") tusk_keys"));
  if (bad == "0") return OkStatus();
  return FailedPrecondition(flag + " is no key, because " + bad +
                            " of its values are repeated or NULL; name columns that identify a row");
}

// Views and partitioned tables have no pages. Before version 14, each range of pages would read the whole table.
Result<std::vector<std::string>> Source::PageBounds() const {
  TUSK_ASSIGN(
      const std::string pages,
      reader().Value(FormatSql(
          "SELECT pg_relation_size(oid) / current_setting('block_size')::int FROM pg_class WHERE NOT relhassubclass AND "
          "has_table_privilege(oid, 'SELECT') AND current_setting('server_version_num')::int >= 140000 AND oid = {}::regclass",
          SqlString(from_))));
  std::vector<std::string> bounds;
  for (const int64_t page : SplitPoints(0, WholeNumber(pages).value_or(0) - 1, static_cast<int>(readers_.size())))
    bounds.push_back("'(" + std::to_string(page) + ",0)'::tid");
  return bounds;
}

Result<std::vector<std::string>> Source::QueriedBounds(const Column& column) const {
  TUSK_ASSIGN(const QueryResult range, reader().Query(options_.boundary_query));
  if (range.rows.size() != 1 || range.names.size() != 2)
    return FailedPrecondition("--boundary-query must return one row with the lowest and the highest value");
  const auto low = WholeNumber(range.rows[0][0].value_or("0")), high = WholeNumber(range.rows[0][1].value_or("0"));
  if (!low || !high || !(IsIntegerType(column.type) || column.type.starts_with("numeric")))
    return FailedPrecondition("--boundary-query supports only integers; leave it out, and " + column.name + " is sampled");
  std::vector<std::string> bounds;
  for (const int64_t point : SplitPoints(*low, *high, static_cast<int>(readers_.size()))) bounds.push_back(std::to_string(point));
  return bounds;
}

// Ranges of equal width would leave most rows to one reader if the values are skewed.
Result<std::vector<std::string>> Source::SampledBounds(const Column& column) const {
  TUSK_ASSIGN(const uint64_t rows, Count());
  const std::string random = reader().driver() == Driver::kMysql ? "rand()" : "random()";
  Selection selection =
      Select({column}, random + " * " + std::to_string(rows) + " < " + std::to_string(kSampleRowsPerReader * readers_.size()));
  selection.suffix = "ORDER BY 1";
  std::vector<std::string> sample;
  TUSK_TRY(reader().ReadRows(selection, [&](Row row) {
    if (const Field& value = row[0]) sample.push_back(reader().Literal(column, *value));
    return OkStatus();
  }));
  return Quantiles(sample, static_cast<int>(readers_.size()));
}

Result<std::vector<std::string>> Source::Split() const {
  const std::string name = options_.split_by.empty() && !all_.key.empty() ? all_.key[0] : options_.split_by;
  if (!options_.split_by.empty()) TUSK_TRY(Find("--split-by", name));
  if (readers_.size() == 1) return SplitConditions("", {});
  if (reader().driver() == Driver::kPostgres && options_.split_by.empty() && options_.boundary_query.empty()) {
    TUSK_ASSIGN(const auto pages, PageBounds());
    if (!pages.empty()) return SplitConditions("ctid", pages);
  }
  if (name.empty() && !options_.boundary_query.empty())
    return FailedPrecondition("--boundary-query needs --split-by or a primary key");
  if (name.empty()) return SplitConditions("", {});
  TUSK_ASSIGN(const Column column, Find("the primary key", name));
  TUSK_ASSIGN(const auto bounds, options_.boundary_query.empty() ? SampledBounds(column) : QueriedBounds(column));
  return SplitConditions(reader().Name(column.name), bounds);
}

Status Source::ReadRows(size_t index, const std::string& split, const RowHandler& take) const {
  if (!options_.delimiter_replacement) return readers_.ReadRows(index, Select(columns_, split), take);
  const std::string& replacement = *options_.delimiter_replacement;
  std::vector<Field> fields;
  std::vector<std::string> buffers(columns_.size());
  return readers_.ReadRows(index, Select(columns_, split), [&](Row row) {
    fields.assign(row.begin(), row.end());
    for (size_t i = 0; i < fields.size(); ++i) {
      if (Field& field = fields[i]) field = ReplaceHiveDelimiters(*field, replacement, buffers[i]);
    }
    return take(fields);
  });
}

std::string Source::FindMisfit() const {
  std::vector<Column> read = columns_;
  for (const std::string& name : all_.key.empty() ? std::vector{columns_[0].name} : all_.key) {
    if (auto column = Find("", name); column.ok()) read.push_back(std::move(*column));
  }
  std::string found;
  (void)reader().ReadRows(Select(read), [&](Row row) {
    for (size_t i = 0; i < columns_.size(); ++i) {
      const Field& field = row[i];
      if (!field || FitsColumn(read[i].type, *field)) continue;
      std::string names, values;
      for (size_t key = columns_.size(); key < read.size(); ++key) {
        names += (key == columns_.size() ? "" : ", ") + read[key].name;
        values.append(key == columns_.size() ? "" : ", ").append(row[key].value_or("NULL"));
      }
      found = "column " + text::QuoteSqlName(read[i].name) + " of the row (" + names + ")=(" + values + ") does not fit Tusk's " +
              read[i].type +
              (read[i].type == "text"
                   ? ", which is UTF-8 without zero bytes; correct the value, or cast it to binary in --query"
                   : "; correct the value, or import into a new table with --map-column-hive " + read[i].name + "=text");
      return Cancelled(found);
    }
    return OkStatus();
  });
  return found;
}

}  // namespace tusk::databases
