#include "sqlgateway/execution/warehouse/rows/row_lookup.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/files/deletion_vectors.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/storage/tables/row_count.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::warehouse {
namespace {

constexpr uint64_t kMaxRowsIndexedForWriters = 100'000'000, kSearchesUntilUnused = 1000, kMaxIndexParts = 8;

constexpr auto kIntegerOids = std::to_array({types::oid::kInt2, types::oid::kInt4, types::oid::kInt8});
constexpr auto kTextOids = std::to_array({types::oid::kText, types::oid::kVarchar});
constexpr auto kOtherKeyOids =
    std::to_array({types::oid::kBool, types::oid::kBytea, types::oid::kDate, types::oid::kTimestamp, types::oid::kTimestampTz,
                   types::oid::kUuid, types::oid::kFloat4, types::oid::kFloat8});

// Returns the engine's type in which values of the two types are compared, or an empty text.
std::string ComparedType(const types::Type& a, const types::Type& b) {
  if (a.is_array() || b.is_array()) return "";
  const auto are_in = [&](const auto& oids) { return std::ranges::count(oids, a.oid) * std::ranges::count(oids, b.oid) > 0; };
  const std::string type = types::EngineTypeOf(a);
  if (type != types::EngineTypeOf(b)) return are_in(kIntegerOids) ? "HUGEINT" : "";
  const bool is_decimal = a.oid == types::oid::kNumeric && a.modifier >= 0 && type.starts_with("DECIMAL");
  return are_in(kIntegerOids) || are_in(kTextOids) || (a.oid == b.oid && (is_decimal || are_in(kOtherKeyOids))) ? type : "";
}

std::string ProbeColumn(size_t index) { return "p" + std::to_string(index); }

// A key's expression begins with a column, or with one of these calls and a column.
std::string WithAlias(const std::string& value) {
  for (const std::string_view call : {"CAST(", "signbit(", "tusk_scale_code(", "list_transform("}) {
    if (value.starts_with(call)) return std::string(value).insert(call.size(), "a.");
  }
  return "a." + value;
}

std::string IndexedColumns(const Target& table, const std::string& hash, uint64_t number) {
  std::string list =
      hash + " AS \"tusk hash\", file_row_number, CAST(" + std::to_string(number) + " AS BIGINT) AS \"tusk index\"";
  // The indexes of all files need the same types.
  for (const tables::Field& field : table.snapshot->metadata.fields) {
    const Sql name = SqlName(field.name);
    list += KeepsScale(field) ? FormatSql(", CAST({} AS {}) AS {}", name, RawSql(LosslessType(field)), name)
                              : FormatSql(", {}", name);
  }
  return list;
}

std::string HashOfValues(const Probes& probes) {
  std::vector<std::string> values;
  for (const LookupKey& key : probes.keys) values.push_back(key.value);
  return "hash(" + text::Join(values) + ")";
}

// An engine can serve several users, of whom not all may read the file.
std::string ContentsOfIndex(const std::string& user, const tables::Metadata& metadata, const std::string& hash) {
  std::string contents = user + "\n" + metadata.id + "\n" + hash;
  for (const tables::Field& field : metadata.fields)
    contents.append("\n")
        .append(field.name)
        .append("\n")
        .append(tables::PhysicalName(field))
        .append("\n")
        .append(field.type)
        .append(KeepsScale(field) ? " with scales" : "");
  return contents;
}

Result<std::vector<uint64_t>> SortedHashesOf(TemporaryTables& queries, const Probes& probes) {
  std::vector<std::string> columns;
  while (columns.size() < probes.keys.size()) columns.push_back(ProbeColumn(columns.size()));
  TUSK_ASSIGN(const auto rows, queries.context().engine.Run("SELECT hash(" + text::Join(columns) + ") FROM " + probes.values));
  std::vector<uint64_t> hashes;
  for (size_t count = 1; count > 0;) {
    TUSK_ASSIGN(count, rows->Next());
    for (size_t i = 0; i < count; ++i) hashes.push_back(std::strtoull(rows->Text(i, 0).value_or("").c_str(), nullptr, 10));
  }
  std::ranges::sort(hashes);
  hashes.erase(std::unique(hashes.begin(), hashes.end()), hashes.end());
  return hashes;
}

}  // namespace

std::optional<LookupKey> LookupKeyOf(const analyzer::RelationColumn& column, const analyzer::RelationColumn& probe) {
  const std::string type = ComparedType(column.type, probe.type);
  if (type.empty()) return std::nullopt;
  const auto cast = [&type](const std::string& name) { return FormatSql("CAST({} AS {})", SqlName(name), RawSql(type)); };
  return LookupKey{cast(column.name), cast(probe.name)};
}

// With =, the engine skips the row groups of `a` that lie outside the range of `b`.
std::string Probes::Condition() const {
  std::string condition;
  for (size_t i = 0; i < keys.size(); ++i) {
    const bool may_be_null = keys[i].is_nested || has_nulls[i];
    condition += (i == 0 ? "" : " AND ") + WithAlias(keys[i].value) + (may_be_null ? " IS NOT DISTINCT FROM b." : " = b.") +
                 ProbeColumn(i);
  }
  return condition;
}

std::string Probes::Filter(const std::string& rows) const {
  return "(SELECT a.* FROM " + rows + " AS a SEMI JOIN " + values + " AS b ON " + Condition() + ")";
}

Result<Probes> ProbesOf(TemporaryTables& queries, std::vector<LookupKey> keys, const std::string& from,
                        const std::string& more_columns) {
  std::vector<std::string> columns, counts;
  for (const LookupKey& key : keys) {
    counts.push_back("count(" + ProbeColumn(columns.size()) + ")");
    columns.push_back(key.probe + " AS " + ProbeColumn(columns.size()));
  }
  Probes probes{.keys = std::move(keys), .values = "(SELECT " + text::Join(columns) + more_columns + " FROM " + from + ")"};
  TUSK_ASSIGN(const std::vector<uint64_t> found, queries.Numbers(text::Join(counts) + ", count(*)", probes.values));
  probes.count = found.back();
  for (size_t i = 0; i < columns.size(); ++i) probes.has_nulls.push_back(found[i] != probes.count);
  return probes;
}

bool RowLookup::HasLargeFile(const tables::Snapshot& table) const {
  return std::ranges::any_of(table.files, [this](const auto& file) { return tables::RowsOf(file) >= policy_.min_rows; });
}

Result<const RowLookup::SearchedFile*> RowLookup::IndexOf(TemporaryTables& queries, const Target& table,
                                                          const tables::DataFile& file, const Probes& probes) {
  const SearchedFile* const none = nullptr;
  const uint64_t rows = tables::RowsOf(file);
  if (rows < policy_.min_rows || rows < probes.count * policy_.min_rows_per_probe ||
      ColumnHidingRowPlaces(table.snapshot->metadata) != nullptr)
    return none;
  const std::string hash = HashOfValues(probes);
  SearchedFile& searched =
      tables_[table.relation.folder][file.path][ContentsOfIndex(queries.context().user, table.snapshot->metadata, hash)];
  searched.last_search = searches_;
  searched.version = std::max(searched.version, table.snapshot->version);
  if (!searched.is_complete) {
    if (searched.scans++ < policy_.scans_before_indexing) return none;
    if (policy_.is_for_writers && (last_building_search_ == searches_ || !MakeRoom(rows))) return none;
    last_building_search_ = searches_;
    // An index that does not fit into memory is not tried again at once.
    searched.scans = 0;
    TUSK_TRY(IndexNextPart(queries.context(), table, file, hash, &searched));
    searched.scans = policy_.scans_before_indexing;
  }
  return searched.is_complete ? &searched : none;
}

Status RowLookup::IndexNextPart(Context& context, const Target& table, tables::DataFile file, const std::string& hash,
                                SearchedFile* searched) {
  file.deletion_vector.clear();
  const uint64_t rows = tables::RowsOf(file);
  const uint64_t parts = policy_.is_for_writers ? 1 : std::clamp<uint64_t>(rows / policy_.min_rows_per_part, 1, kMaxIndexParts);
  const uint64_t part = searched->parts.size();
  const bool is_last = part + 1 >= parts;
  if (part == 0) {
    searched->number = ++indexes_built_;
    searched->rows_per_part = rows / parts;
  }
  std::string range = "true";
  if (part > 0) range += FormatSql(" AND file_row_number >= {}", part * searched->rows_per_part);
  if (!is_last) range += FormatSql(" AND file_row_number < {}", (part + 1) * searched->rows_per_part);
  TUSK_ASSIGN(auto index, context.engine.IndexRows("SELECT " + IndexedColumns(table, hash, searched->number) + " FROM " +
                                                   StoredRows(context, table, {file}) + " WHERE " + range + " ORDER BY 1"));
  if (policy_.is_for_writers) index->MoveToFile();
  searched->parts.push_back(std::move(index));
  searched->rows = rows;
  searched->is_complete = is_last;
  return OkStatus();
}

bool RowLookup::MakeRoom(uint64_t rows) {
  for (auto& [folder, files] : tables_) {
    for (auto& [path, searches] : files) {
      std::erase_if(searches, [this](const auto& entry) { return entry.second.last_search + kSearchesUntilUnused < searches_; });
      for (const auto& [contents, searched] : searches) rows += searched.rows;
    }
    std::erase_if(files, [](const auto& entry) { return entry.second.empty(); });
  }
  return rows <= kMaxRowsIndexedForWriters;
}

// A search may be in the version before the newest one, so the files of later versions are kept.
void RowLookup::ForgetRemovedFiles(const Target& table) {
  std::erase_if(tables_[table.relation.folder], [&table](const auto& entry) {
    const auto is_older = [&table](const auto& search) { return search.second.version < table.snapshot->version; };
    return std::ranges::all_of(entry.second, is_older) &&
           !std::ranges::binary_search(table.snapshot->files, entry.first, {}, &tables::DataFile::path);
  });
}

Result<std::string> RowLookup::Candidates(TemporaryTables& queries, const Target& table,
                                          const std::vector<tables::DataFile>& files, const Probes& probes) {
  Context& context = queries.context();
  if (probes.count == 0) return StoredRows(context, table, {});
  ++searches_;
  ForgetRemovedFiles(table);
  std::vector<tables::DataFile> scanned;
  std::vector<uint64_t> hashes;
  std::string fetched, urls;
  for (const tables::DataFile& file : files) {
    TUSK_ASSIGN(const SearchedFile* const searched, IndexOf(queries, table, file, probes));
    if (searched == nullptr) {
      scanned.push_back(file);
      continue;
    }
    if (fetched.empty()) {
      TUSK_ASSIGN(hashes, SortedHashesOf(queries, probes));
      TUSK_ASSIGN(fetched, queries.Keep("SELECT " + IndexedColumns(table, HashOfValues(probes), 0) + " FROM " +
                                        StoredRows(context, table, {})));
    }
    urls += FormatSql(" WHEN {} THEN {}", searched->number,
                      SqlString(UrlOfFile(table, file, context.names.borrowed().SourceOf(table.relation.folder))));
    ++indexed_searches_;
    if (std::ranges::none_of(searched->parts, [&](const auto& part) { return part->MayHaveAny(hashes); })) continue;
    TUSK_ASSIGN(const tables::RowRanges hidden,
                ReadHiddenRows(*context.catalog.FilesOfTable(table.relation.folder), table, file));
    for (const auto& part : searched->parts) TUSK_TRY(part->CopyMatches(hashes, hidden, fetched.substr(fetched.rfind('.') + 1)));
  }
  const std::string others = StoredRows(context, table, std::move(scanned));
  if (fetched.empty()) return others;
  const std::string select = "SELECT " + ColumnList(table.snapshot->metadata);
  return "(" + select + ", tusk_file, file_row_number FROM " + others + " UNION ALL " + select + ", CASE \"tusk index\"" + urls +
         " END, file_row_number FROM " + fetched + ")";
}

Result<std::string> RowLookup::Find(TemporaryTables& queries, const Target& table, const Probes& probes) {
  TUSK_ASSIGN(const std::string candidates, Candidates(queries, table, table.snapshot->files, probes));
  return probes.Filter(candidates);
}

}  // namespace tusk::sql::warehouse
