#include "ingest/databases/capture/key_indexes.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/files/deletion_vectors.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/storage/tables/row_count.h"

namespace tusk::databases::capture {
namespace {

// An index has whole rows, on the local disk.
constexpr uint64_t kMaxIndexedFileBytes = 2ull << 30;

// Numbers and times usually ascend. With keys such as UUIDs, the range of every file has every key.
bool MayBeScattered(const sql::tables::Metadata& metadata, const sql::warehouse::LookupKey& key) {
  return std::ranges::any_of(metadata.fields, [&key](const sql::tables::Field& field) {
    return SqlName(field.name).sql() == key.value && (field.type == "string" || field.type == "binary");
  });
}

}  // namespace

std::string ComparedKey(const sql::tables::Field& field, const std::string& value) {
  if (!sql::warehouse::KeepsScale(field)) return value;
  return FormatSql("CAST({} AS {})", RawSql(value), RawSql(sql::engine::EngineType(field.type)));
}

KeyIndexes::Table& KeyIndexes::Of(const sql::warehouse::Target& table) {
  const sql::tables::Snapshot& snapshot = *table.snapshot;
  Table& known = tables_[table.relation.folder];
  std::erase_if(known.chosen, [&snapshot](const auto& file) {
    return !std::ranges::binary_search(snapshot.files, file.first, {}, &sql::tables::DataFile::path);
  });
  if (known.fields == snapshot.metadata.fields && !known.chosen.empty()) return known;
  tables_.erase(table.relation.folder);
  Table& fresh = tables_[table.relation.folder];
  fresh.fields = snapshot.metadata.fields;
  return fresh;
}

uint64_t KeyIndexes::ChosenBytes() const {
  uint64_t bytes = 0;
  for (const auto& [folder, table] : tables_) {
    for (const auto& [path, size] : table.chosen) bytes += size;
  }
  return bytes;
}

void KeyIndexes::Choose(Table& table, const sql::tables::DataFile& file) {
  if (table.chosen.contains(file.path) || sql::tables::RowsOf(file) < kPolicy.min_rows) return;
  if (ChosenBytes() + file.size <= kMaxIndexedFileBytes) table.chosen[file.path] = file.size;
}

Result<std::string> KeyIndexes::Candidates(sql::warehouse::TemporaryTables& queries, const sql::warehouse::Target& table,
                                           std::vector<sql::warehouse::LookupKey> keys, const std::string& probes) {
  Table& known = Of(table);
  if (!known.chosen.empty() && MayBeScattered(table.snapshot->metadata, keys.front())) {
    for (const sql::tables::DataFile& file : table.snapshot->files) Choose(known, file);
  }
  std::vector<sql::tables::DataFile> indexed, others;
  for (const sql::tables::DataFile& file : table.snapshot->files)
    (known.chosen.contains(file.path) ? indexed : others).push_back(file);
  const std::string scanned = sql::warehouse::StoredRows(queries.context(), table, std::move(others));
  if (indexed.empty()) return scanned;
  for (const sql::tables::Field& field : table.snapshot->metadata.fields) {
    const auto key = std::ranges::find(keys, SqlName(field.name).sql(), &sql::warehouse::LookupKey::value);
    if (key != keys.end()) *key = {ComparedKey(field, key->value), ComparedKey(field, key->probe)};
  }
  TUSK_ASSIGN(const sql::warehouse::Probes wanted, sql::warehouse::ProbesOf(queries, std::move(keys), probes));
  const Result<std::string> fetched = known.lookup.Candidates(queries, table, indexed, wanted);
  if (fetched.ok()) return FormatSql("(SELECT * FROM {} UNION ALL BY NAME SELECT * FROM {})", RawSql(scanned), RawSql(*fetched));
  if (sql::FromStatus(fetched.status()).code != sql::sqlstate::kOutOfMemory) return fetched.status();
  tables_.erase(table.relation.folder);
  too_wide_.insert(table.relation.folder);
  return sql::warehouse::StoredRows(queries.context(), table, table.snapshot->files);
}

Status KeyIndexes::NoteFoundRows(sql::warehouse::Context& context, const sql::warehouse::Target& table,
                                 const std::string& found) {
  if (too_wide_.contains(table.relation.folder)) return OkStatus();
  Table& known = Of(table);
  std::map<std::string, const sql::tables::DataFile*> by_url;
  for (const sql::tables::DataFile& file : table.snapshot->files) {
    if (!known.chosen.contains(file.path) && sql::tables::RowsOf(file) >= kPolicy.min_rows)
      by_url[sql::warehouse::UrlOfFile(table, file)] = &file;
  }
  if (by_url.empty()) return OkStatus();
  TUSK_ASSIGN(const auto urls, sql::warehouse::ReadAllRows(context, "SELECT DISTINCT tusk_file FROM " + found));
  for (const auto& url : urls) {
    const sql::tables::DataFile* const file = by_url[url.at(0).value_or("")];
    if (file != nullptr) Choose(known, *file);
  }
  return OkStatus();
}

}  // namespace tusk::databases::capture
