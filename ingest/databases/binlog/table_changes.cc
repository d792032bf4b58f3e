#include "ingest/databases/binlog/table_changes.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "ingest/databases/binlog/compression.h"

namespace tusk::databases::binlog {
namespace {

bool MayBeSameTable(const capture::TableName& a, const capture::TableName& b) {
  return MayBeSameName(a.schema, b.schema) && MayBeSameName(a.name, b.name);
}

bool MayChangeSchemaTables(const Schema& schema, const capture::TableName& name) {
  return MayBeSameName(name.schema, schema.database) ||
         std::ranges::any_of(schema.cascades, [&](const auto& cascade) { return MayBeSameTable(cascade.first, name); });
}

}  // namespace

void TableChanges::Begin(capture::ChangeSink& sink, const GtidEvent& begin) {
  sink_ = &sink;
  begin_ = begin;
  sink_has_begun_ = false;
  mapped_.clear();
  written_.clear();
  copied_.clear();
  InvalidateSchemaIfBehind();
}

capture::ChangeSink& TableChanges::OpenSink() {
  if (!std::exchange(sink_has_begun_, true)) sink_->Begin(begin_.commit_time_us);
  return *sink_;
}

void TableChanges::Commit(std::string position) { sink_->Commit(std::move(position)); }

Result<const Schema*> TableChanges::CurrentSchema() {
  if (!schema_) {
    TUSK_ASSIGN(schema_, catalog_.ReadSchema());
    revisions_ = CascadeRevisions(*schema_);
  }
  return &*schema_;
}

void TableChanges::InvalidateSchema() {
  schema_.reset();
  layouts_.clear();
}

// MySQL sends a transaction before it commits it, so even a schema that was read after the event may lack the definition.
void TableChanges::InvalidateSchemaIfBehind() {
  if (schema_ && last_definition_ && !schema_->position.Contains(*last_definition_)) InvalidateSchema();
}

void TableChanges::CopyWithDescendants(const capture::TableName& table) {
  if (copied_.contains(table)) return;
  for (const capture::TableName& changed : schema_->WithDescendants(table))
    if (copied_.insert(changed).second && changed.schema == schema_->database) OpenSink().CopyAgain(changed);
}

Status TableChanges::CopyAll(const std::string& cause) {
  TUSK_ASSIGN(const Schema* schema, CurrentSchema());
  for (const auto& table : schema->tables) {
    CopyWithDescendants({schema->database, table.first});
    warnings_[table.first] = "it was copied again because " + cause;
  }
  return OkStatus();
}

// A name that is not in the schema counts too, because its table may be created again before the subscription misses it.
void TableChanges::CopyNamedTables(const std::vector<capture::TableName>& names) {
  for (const capture::TableName& name : names) {
    CopyWithDescendants(name);
    if (schema_->Has(name)) continue;
    for (const auto& table : schema_->tables)
      if (const capture::TableName known{schema_->database, table.first}; MayBeSameTable(name, known)) CopyWithDescendants(known);
  }
}

Result<bool> TableChanges::EditColumns(const capture::TableName& table, const std::vector<ColumnEdit>& edits) {
  const std::optional<capture::FollowedTable> followed = sink_->Followed(table);
  if (!followed || followed->revision != revisions_[table]) return false;
  const capture::SourceTable before = followed->table;
  const std::optional<EditedTable> edited = ApplyColumnEdits(before, edits);
  if (!edited) return false;
  for (const ColumnEdit& edit : edits) {
    if (edit.kind != ColumnEdit::Kind::kRelabel) continue;
    std::vector<capture::Value> values(edit.is_nullable ? 1 : 0);
    for (const std::string& label : edit.labels) values.push_back({capture::Value::Kind::kText, label});
    TUSK_ASSIGN(const bool keeps_values,
                OpenSink().HasOnly(table, FindColumn(before.columns, edit.old_name).value_or(0), values));
    if (!keeps_values) return false;
  }
  return OpenSink().Alter(edited->table, edited->initial_values);
}

Status TableChanges::TakeStatement(const Statement& statement, bool uses_temporary_table) {
  using enum Statement::Kind;
  if (begin_.is_uncommitted_alter) return OkStatus();
  const bool is_definition =
      statement.kind == kChangesCatalog || statement.kind == kChangesTables || statement.kind == kDropDatabase;
  if (is_definition) {
    last_definition_ = begin_.gtid;
    InvalidateSchemaIfBehind();
  }
  if (statement.kind == kChangesCatalog) return OkStatus();
  TUSK_ASSIGN(const Schema* schema, CurrentSchema());
  if (!statement.renamed.empty() && schema->Has(statement.tables[0]) && !uses_temporary_table)
    OpenSink().RenameColumns(statement.tables[0], statement.renamed);
  if (statement.edits && schema->Has(statement.tables[0]) && !uses_temporary_table) {
    TUSK_ASSIGN(const bool is_edited, EditColumns(statement.tables[0], *statement.edits));
    if (is_edited) return OkStatus();
  }
  switch (statement.kind) {
    case kRollback:
    case kRollbackToSavepoint:
      for (const capture::TableName& table : written_) {
        for (const capture::TableName& reached : schema->WithDescendants(table)) OpenSink().RetractChanges(reached);
        CopyWithDescendants(table);
      }
      return OkStatus();
    case kTruncate:
      if (schema->Has(statement.tables[0]) && !uses_temporary_table) return OpenSink().Truncate(statement.tables[0]);
      [[fallthrough]];
    case kChangesTables: CopyNamedTables(statement.tables); return OkStatus();
    case kDropDatabase:
      if (!MayBeSameName(statement.tables[0].schema, schema->database)) return OkStatus();
      for (const std::string& table : listed_) CopyWithDescendants({schema->database, table});
      return CopyAll("its database was dropped");
    case kWrite:
      // Through triggers, views and functions it can change tables that it does not name.
      if (std::ranges::none_of(statement.tables, [&](const auto& name) { return MayChangeSchemaTables(*schema, name); }))
        return OkStatus();
      return CopyAll("a write was logged as a statement, in transaction " + TransactionName() +
                     "; all sessions need binlog_format=ROW");
    default: return OkStatus();
  }
}

std::string TableChanges::TransactionName() const {
  GtidSet only(flavor_);
  only.Add(begin_.gtid);
  return only.ToString();
}

Status TableChanges::ReadLayout(MappedLayout& layout) {
  auto columns = ParseColumns(flavor_, layout.mapped_bytes);
  if (!columns.ok()) {
    // A copy gets past a change that lacks its metadata, once the setting is corrected.
    if (columns.status().code() != Code::kNotFound) layout.failure = columns.status().message();
    return OkStatus();
  }
  layout.columns = std::move(*columns);
  if (!schema_->Has(layout.name)) return OkStatus();
  const auto description = catalog_.Describe(layout.name);
  if (description.status().code() == Code::kFailedPrecondition) return OkStatus();
  if (!description.ok()) return description.status();
  TUSK_ASSIGN(layout.decoder, RowDecoder::Make(layout.name, *description, layout.columns, catalog_, transcoders_));
  if (!layout.copy || (layout.decoder != nullptr && layout.decoder->table().columns == layout.copy->columns)) return OkStatus();
  if (const auto former = DescribeLoggedTable(*layout.copy, layout.columns)) {
    TUSK_ASSIGN(layout.decoder, RowDecoder::Make(layout.name, *former, layout.columns, catalog_, transcoders_));
  }
  return OkStatus();
}

Status TableChanges::TakeTableMap(std::string_view body) {
  TUSK_ASSIGN(const MappedTable table, ParseTableMap(body));
  TUSK_ASSIGN(const Schema* schema, CurrentSchema());
  const capture::TableName name{std::string(table.database), std::string(table.name)};
  std::shared_ptr<MappedLayout>& mapped = mapped_[table.id] = nullptr;
  if (!schema->Has(name) && !schema->cascades.contains(name)) return OkStatus();
  std::shared_ptr<MappedLayout>& known = layouts_[name];
  const std::optional<capture::FollowedTable> followed = sink_->Followed(name);
  if (known == nullptr || known->mapped_bytes != table.columns || (followed && known->copy != followed->table)) {
    known = std::make_shared<MappedLayout>();
    if (followed) known->copy = followed->table;
    known->name = name;
    known->mapped_bytes = table.columns;
    TUSK_TRY(ReadLayout(*known));
  }
  mapped = known;
  return OkStatus();
}

Status TableChanges::TakeRows(const Event& event) {
  TUSK_ASSIGN(const RowsEvent rows, ParseRowsEvent(event));
  // An event without rows only ends a statement, and need not have a table.
  if (!rows.images.empty() || !rows.has_full_images) {
    const auto mapped = mapped_.find(rows.table_id);
    if (mapped == mapped_.end()) return Corruption("the binary log has rows without a table map");
    if (mapped->second != nullptr) TUSK_TRY(DeliverRows(rows, *mapped->second));
  }
  if (rows.ends_statement) mapped_.clear();
  return OkStatus();
}

Cascades TableChanges::OpenCascades() {
  return {*schema_, revisions_, OpenSink(), [this](const capture::TableName& child) { CopyWithDescendants(child); }};
}

std::vector<const Schema::Cascade*> TableChanges::CascadesOfRow(const RowsEvent& rows, const MappedLayout& layout) const {
  std::vector<const Schema::Cascade*> found;
  if (rows.kind == RowsEvent::Kind::kInsert || !rows.checks_foreign_keys) return found;
  const auto has_changed = [&](const std::string& name) {
    for (size_t i = 0; i < layout.columns.size(); ++i)
      if (text::EqualsIgnoreCase(layout.columns[i].name, name)) return old_image_[i] != new_image_[i];
    return true;
  };
  for (auto [cascade, end] = schema_->cascades.equal_range(layout.name); cascade != end; ++cascade) {
    const CascadingKey& key = cascade->second.key;
    if (rows.kind == RowsEvent::Kind::kDelete ? key.on_delete : key.on_update && std::ranges::any_of(key.columns, has_changed))
      found.push_back(&cascade->second);
  }
  return found;
}

Status TableChanges::DeliverRows(const RowsEvent& rows, MappedLayout& layout) {
  TUSK_ASSIGN(const Schema* schema, CurrentSchema());
  if (copied_.contains(layout.name)) return OkStatus();
  written_.insert(layout.name);
  const bool is_followed = schema->Has(layout.name);
  if (!rows.has_full_images || rows.columns != layout.columns.size() || (is_followed && layout.decoder == nullptr)) {
    CopyWithDescendants(layout.name);
    if (is_followed && !layout.failure.empty()) OpenSink().Fail(layout.name, layout.failure);
    if (is_followed && !rows.has_full_images)
      warnings_[layout.name.name] = "it was copied again because partial rows were logged, in transaction " + TransactionName() +
                                    "; all sessions need binlog_row_image=FULL and, in MySQL, an empty binlog_row_value_options";
    return OkStatus();
  }
  std::string inflated;
  if (rows.is_compressed) {
    TUSK_ASSIGN(inflated, InflateEventPart(rows.images));
  }
  std::vector<Cascades::Cells> deleted;
  for (Cursor in(rows.is_compressed ? inflated : rows.images); !in.empty();) {
    if (rows.kind != RowsEvent::Kind::kInsert) TUSK_TRY(ReadRowImage(layout.columns, in, old_image_));
    if (rows.kind != RowsEvent::Kind::kDelete) TUSK_TRY(ReadRowImage(layout.columns, in, new_image_));
    const std::vector<const Schema::Cascade*> cascades = CascadesOfRow(rows, layout);
    TUSK_ASSIGN(const bool is_decoded, is_followed ? DeliverRow(rows.kind, *layout.decoder, !cascades.empty()) : false);
    if (!is_decoded) {
      for (const Schema::Cascade* cascade : cascades) CopyWithDescendants(cascade->child);
    } else if (rows.kind == RowsEvent::Kind::kUpdate) {
      for (const Schema::Cascade* cascade : cascades)
        TUSK_TRY(OpenCascades().FollowUpdate(*cascade, {layout.decoder->table().columns, {CellsOf(old_row_.values)}},
                                             CellsOf(new_row_.values)));
    } else if (!cascades.empty()) {
      deleted.push_back(CellsOf(old_row_.values));
    }
  }
  // The order of deletions makes no difference, so one search serves all of the event's.
  return deleted.empty() ? OkStatus()
                         : OpenCascades().FollowDeletions(layout.name, {layout.decoder->table().columns, std::move(deleted)});
}

Result<bool> TableChanges::DeliverRow(RowsEvent::Kind kind, RowDecoder& decoder, bool needs_old_row) {
  Status decoded = kind == RowsEvent::Kind::kInsert ? OkStatus() : decoder.Decode(old_image_, !needs_old_row, old_row_);
  if (decoded.ok() && kind != RowsEvent::Kind::kDelete) decoded = decoder.Decode(new_image_, false, new_row_);
  if (decoded.ok() && kind != RowsEvent::Kind::kDelete) decoded = CheckHasNoZeroByte(decoder.table(), new_row_.values);
  if (decoded.code() == Code::kFailedPrecondition) {
    OpenSink().Fail(decoder.table().name, decoded.message());
    return false;
  }
  TUSK_TRY(decoded);
  if (kind != RowsEvent::Kind::kDelete && new_row_.zero_dates > 0) {
    const std::lock_guard lock(zero_dates_mutex_);
    zero_dates_[decoder.table().name.name] += new_row_.zero_dates;
  }
  TUSK_TRY(kind == RowsEvent::Kind::kInsert   ? OpenSink().Insert(decoder.table(), new_row_.values)
           : kind == RowsEvent::Kind::kDelete ? OpenSink().Delete(decoder.table(), old_row_.values)
                                              : OpenSink().Update(decoder.table(), old_row_.values, new_row_.values));
  return true;
}

void TableChanges::SetZeroDates(const capture::TableName& table, uint64_t count) {
  const std::lock_guard lock(zero_dates_mutex_);
  zero_dates_[table.name] = count;
}

Result<std::vector<capture::ListedTable>> TableChanges::ListTables() {
  InvalidateSchemaIfBehind();
  TUSK_ASSIGN(const Schema* schema, CurrentSchema());
  auto cascades = DescribeCascades(*schema);
  std::vector<capture::ListedTable> tables;
  listed_.clear();
  const std::lock_guard lock(zero_dates_mutex_);
  for (const auto& table : schema->tables) {
    capture::ListedTable& listed = tables.emplace_back();
    listed.name = {schema->database, table.first};
    listed.revision = revisions_[listed.name];
    const auto warn = [&listed](const std::string& warning) { listed.warning += (listed.warning.empty() ? "" : "; ") + warning; };
    if (warnings_.contains(table.first)) warn(warnings_.at(table.first));
    if (!listed.revision.empty())
      warn("the server does not log cascades of foreign keys, so Tusk repeats them, or copies the table again if it cannot: " +
           cascades[listed.name]);
    if (const uint64_t count = zero_dates_[table.first]; count > 0)
      warn("dates with a zero month or day that became NULL: " + std::to_string(count) + " (text_columns keeps them)");
    listed_.push_back(table.first);
  }
  return tables;
}

}  // namespace tusk::databases::binlog
