// What names mean to the engine: tables, the texts of views, and files, with the rights of whoever may read them.
#include <algorithm>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "dfs/client/anchor.h"
#include "sqlgateway/execution/warehouse/files/file_tables.h"
#include "sqlgateway/execution/warehouse/files/foreign_tables.h"
#include "sqlgateway/execution/warehouse/files/kafka_tables.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/names/name_resolver.h"
#include "sqlgateway/execution/warehouse/names/search_path.h"
#include "sqlgateway/execution/warehouse/names/table_lookup.h"
#include "sqlgateway/execution/warehouse/privileges/column_grants.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/unflushed_rows.h"
#include "sqlgateway/execution/warehouse/sequences.h"
#include "sqlgateway/language/dialect/references.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"
#include "sqlgateway/storage/files/file_listing.h"
#include "sqlgateway/storage/rowlog/dead_letters.h"
#include "sqlgateway/storage/rowlog/segment.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {
namespace {

constexpr std::string_view kMarkPrefix = "tusk:", kViewPrefix = "view:", kDfs = "dfs://";

constexpr uint8_t kRead = 4;

bool IsDenied(const Status& status) { return !status.ok() && FromStatus(status).code == sqlstate::kNoPermission; }

// A column that may not be read: whoever needs its value hears so.
std::string DeniedColumn(const std::string& table, const std::string& type) {
  const SqlError error{std::string(sqlstate::kNoPermission), "permission denied for table " + table};
  return FormatSql("CAST(error({}) AS {})", SqlString(EncodeSqlError(error)), RawSql(type));
}

// Returns the path up to its first part that is a pattern.
Result<std::string> PartBeforePattern(dfs::FileSystem& files, const std::string& path) {
  TUSK_ASSIGN(const auto alternatives, files::ExpandLocation(files, path));
  std::string fixed = path.substr(0, path.find_first_of(alternatives.front() == path ? "*?[" : "*?[{\\"));
  if (fixed.size() < path.size()) fixed.resize(fixed.rfind('/') + 1);
  return fixed;
}

// Keeps the rights that a view has from its owner, the lender, away from where another user has made one of its names lead.
// It anchors the catalog's files at what it has checked, until InView restores them. Without a lender it does nothing.
class ViewLoan {
 public:
  ViewLoan(NameResolver& names, const FilesOfUser& files_of, const std::string& lender)
      : names_(names), catalog_(names.catalog()), files_of_(files_of), lender_(lender) {}

  Status ConfineTo(const catalog::Relation& relation) {
    if (lender_.empty()) return OkStatus();
    const std::string place = catalog_.FolderOf(relation.schema, relation.name);
    const bool is_stored = !names_.IsChangedHere({relation.schema, relation.name});
    if (!relation.definition) {
      // Nothing shows any longer how the name has led to a former table.
      if (is_stored && relation.folder != place)
        return ConcurrentUpdate("Somebody has replaced " + place + ", which a view reads with the rights of " + lender_ + ".");
      TUSK_TRY(AnchorAt({relation.folder, relation.inode}));
      return CheckOwnerReadsLog(relation.folder);
    }
    if (is_stored) TUSK_TRY(CheckIsDirect({place, relation.inode}));
    const catalog::Definition& definition = *relation.definition;
    if (relation.Is(catalog::Definition::Kind::kView) || IsForeignTable(relation) || IsKafkaTable(definition)) return OkStatus();
    return ConfineToLocation(definition.location, relation.owner);
  }

  // `author` has written the location.
  Status ConfineToLocation(const std::string& location, const std::string& author) {
    if (lender_.empty()) return OkStatus();
    TUSK_ASSIGN(const std::string path, PathOfLocation(catalog_.files(), location));
    TUSK_ASSIGN(const std::string fixed, PartBeforePattern(catalog_.files(), path));
    TUSK_ASSIGN(const dfs::FileStatus target, catalog_.files().Stat(fixed));
    TUSK_TRY(AnchorAt({target.path, target.inode}));
    if (author != lender_ && author != target.owner) {
      TUSK_ASSIGN(const auto authors, files_of_(author));
      TUSK_ASSIGN(const bool is_superuser, catalog::IsSuperuser(*authors));
      if (!is_superuser)
        return Refuse(sqlstate::kNoPermission,
                      Refusal() + " " + fixed + " through a table of " + author + ", who does not own that location",
                      "Let " + lender_ + " or the owner of the location define the table.");
    }
    return target.is_directory ? CheckOwnerReadsLog(target.path) : OkStatus();
  }

 private:
  std::string Refusal() const { return "permission denied: a view of " + lender_ + " does not let others read"; }

  Status CheckIsDirect(const dfs::Anchor& anchor) {
    const Status direct = CheckPathHasNoLinks(catalog_.files(), catalog_.warehouse(), anchor.path, anchor.inode, Refusal());
    // A relation that has just been replaced is no reason to refuse the statement, which runs again after kAborted.
    if (!direct.ok()) TUSK_TRY(dfs::Anchored(catalog_.shared_files(), anchor)->Stat(anchor.path).status());
    return direct;
  }

  Status AnchorAt(const dfs::Anchor& anchor) {
    TUSK_TRY(CheckIsDirect(anchor));
    catalog_.UseFiles(dfs::Anchored(catalog_.shared_files(), anchor));
    return OkStatus();
  }

  // The engine follows no symlink to a data file, but the log has values too.
  Status CheckOwnerReadsLog(const std::string& folder) {
    const Result<dfs::FileStatus> log = catalog_.files().StatLink(tables::LogFolder(folder));
    // The lender reads no log there, but may hold grants on columns.
    if (log.status().code() == Code::kNotFound || IsDenied(log.status())) return OkStatus();
    if (!log.ok() || log->owner == lender_) return log.status();
    const auto lenders = catalog_.shared_files();
    TUSK_ASSIGN(auto owners, files_of_(log->owner));
    catalog_.UseFiles(std::move(owners));
    const Status read = catalog_.Snapshot(folder).status();
    catalog_.UseFiles(lenders);
    if (!IsDenied(read)) return read;
    return Refuse(sqlstate::kNoPermission,
                  Refusal() + " " + folder + ", because " + log->owner + " owns its log but cannot read it");
  }

  NameResolver& names_;
  catalog::Catalog& catalog_;
  const FilesOfUser& files_of_;
  const std::string& lender_;
};

}  // namespace

// Names and numbers that stand for data with the rights of others are such as nobody can guess.
std::string NameResolver::Mark(engine::TableData data) {
  const std::string name = std::string(kMarkPrefix) + std::to_string(SecureRandom64());
  marks_.emplace(name, std::move(data));
  return text::QuoteSqlName(name);
}

Result<engine::Found> NameResolver::ForEngine(const std::string& schema, const std::string& name) {
  const bool before = std::exchange(reads_scales_, name.ends_with(kWithScales));
  Result<engine::Found> looked = Look(schema, name.substr(0, name.size() - (reads_scales_ ? kWithScales.size() : 0)));
  reads_scales_ = before;
  TUSK_ASSIGN(engine::Found found, std::move(looked));
  if (const auto* table = std::get_if<engine::TableData>(&found)) {
    uint64_t& bytes = read_[table->folder] = 0;
    for (const tables::DataFile& file : table->snapshot->files) bytes += file.size;
  }
  return found;
}

Result<engine::Found> NameResolver::Look(const std::string& schema, const std::string& name) {
  if (const auto marked = marks_.find(name); marked != marks_.end())
    return ReadWithScales(marked->second, [this](engine::TableData files) { return Mark(std::move(files)); });
  const size_t end = schema.starts_with(kViewPrefix) ? schema.find('/') : schema.npos;
  if (end == schema.npos || !views_.contains(schema.substr(0, end + 1))) return Resolve(schema, name);
  engine::Found found;
  TUSK_TRY(InView(schema.substr(0, end + 1), [&]() -> Status {
    TUSK_ASSIGN(found, Resolve(schema.substr(end + 1), name));
    return OkStatus();
  }));
  return found;
}

Status NameResolver::InView(const std::string& mark, const std::function<Status()>& look) {
  if (mark.empty()) return look();
  const View& view = views_.at(mark);
  const View* const outer = std::exchange(view_, &view);
  const auto files_before = catalog_.shared_files();
  Status status = look();
  if (IsDenied(status) && view.owner != reader()) {
    auto files = files_of_(view.owner);
    if (files.ok()) {
      const std::string reader_before = std::exchange(reader_, view.owner);
      catalog_.UseFiles(std::move(*files));
      status = look();
      reader_ = reader_before;
      if (in_statement_ && status.code() == Code::kAborted && !DecodeSqlError(status.message())) {
        together_.clear();  // its files are anchored at the former directory
        status = NoteMovedDefinition();
      }
    }
  }
  catalog_.UseFiles(files_before);
  view_ = outer;
  return status;
}

std::string NameResolver::MarkView(const catalog::Relation& view) {
  std::string mark = std::string(kViewPrefix) + std::to_string(SecureRandom64()) + "/";
  views_[mark] = ViewOf(view);
  return mark;
}

void NameResolver::UsePathOfView(const std::string& mark) {
  const std::vector<std::string>& path = views_.at(mark).path;
  view_path_.insert(view_path_.end(), path.begin(), path.end());
}

Result<NameResolver::Shape> NameResolver::ShapeOf(const dialect::Name& name) {
  if (name.name.starts_with(kDfs)) return Shape();
  Shape shape;
  TUSK_ASSIGN(shape.relation, Find(name));
  if (const size_t at = name.name.rfind('@'); !shape.relation && at != std::string::npos) {
    TUSK_ASSIGN(shape.relation, GetTable({name.schema, name.name.substr(0, at)}));
  }
  if (!shape.relation) return name.schema.empty() ? Get(name).status() : NoRelation(name);
  const catalog::Relation& table = *shape.relation;
  TUSK_TRY(ViewLoan(*this, files_of_, reader_).ConfineTo(table));
  if (!table.is_table()) return shape;
  const Status allowed = RequireSelect(access_.Of(table));
  auto snapshot = allowed.ok() ? ConsistentSnapshot(table) : allowed;
  const bool owner_may = view_ != nullptr && reader_.empty() && view_->owner != reader();
  if (IsOutOfSpace(snapshot.status())) snapshot = Snapshot(table);
  if (IsDenied(snapshot.status()) && !owner_may)
    snapshot = ByColumns<tables::SnapshotPtr>(table, snapshot.status(), [&] { return ConsistentSnapshot(table); });
  TUSK_ASSIGN(shape.snapshot, std::move(snapshot));
  // A statement that writes must choose between stages and the worker before the engine has seen its query.
  uint64_t& bytes = read_[table.folder] = 0;
  for (const tables::DataFile& file : shape.snapshot->files) bytes += file.size;
  return shape;
}

Result<std::string> NameResolver::SourceOf(const std::string& folder) {
  if (reader_.empty()) return std::string(kDfs);
  const std::string source = engine_.Lend(catalog_.shared_files(), folder);
  if (source.empty())
    return Refuse(sqlstate::kNotSupported, "what is read with the rights of another user is read by one worker");
  lent_.insert(source);
  return source;
}

Result<engine::Found> NameResolver::RowsOf(const catalog::Relation& table) {
  TUSK_TRY(RequireSelect(access_.Of(table)));
  auto snapshot = ConsistentSnapshot(table);
  if (IsOutOfSpace(snapshot.status())) return RowsWithUnflushed(table, snapshot.status());
  TUSK_TRY(snapshot.status());
  if (HasAttachedPartitions((*snapshot)->metadata) && !granted_) return RowsOfPartitions(*snapshot, table.folder);
  return RowsAt(std::move(*snapshot), table.folder, table.name);
}

// The table's own files, of which it has none unless another engine has written some, give the columns their types.
Result<engine::Found> NameResolver::RowsOfPartitions(const tables::SnapshotPtr& table, const std::string& folder) {
  std::string columns, converted;
  for (const tables::Field& field : table->metadata.fields) {
    const Sql column = SqlName(field.name);
    const std::string shown = ShownType(field), comma = columns.empty() ? "" : ", ";
    columns += comma + column.sql();
    converted += comma + (shown.empty() ? column.sql() : FormatSql("CAST({} AS {}) AS {}", column, RawSql(shown), column));
  }
  TUSK_ASSIGN(std::string source, SourceOf(folder));
  std::string query =
      "SELECT " + converted + " FROM " + Mark({reads_scales_ ? table : WithoutScales(table), folder, false, std::move(source)});
  for (const AttachedPartition& partition : AttachedPartitionsOf(table->metadata))
    query += FormatSql(" UNION ALL SELECT {} FROM {}.{}", RawSql(columns), SqlName(partition.table.schema),
                       SqlName(partition.table.name + std::string(reads_scales_ ? kWithScales : "")));
  return engine::Found(engine::SubQuery{std::move(query)});
}

Result<engine::Found> NameResolver::RowsWithUnflushed(const catalog::Relation& table, const Status& no_space) {
  // Marked first, so that a later part of the statement never takes the snapshot for one that has all rows.
  rowlog::Position& end = unflushed_ends_[table.folder];
  TUSK_ASSIGN(auto snapshot, ReadConsistently(table, Ingested::kFlushedOnly));
  const auto marks = rowlog::MarksOf(*snapshot);
  // Dead letters wait in the row log of another table.
  if (!marks || rowlog::TableOfDeadLetters(table.folder, snapshot->metadata)) return no_space;
  if (!in_statement_ || end == 0) {
    TUSK_ASSIGN(const auto found,
                rowlog::EndOf(catalog_.files(), rowlog::LogFolder(table.folder, snapshot->metadata.id), *marks));
    end = found.value_or(marks->moved);
  }
  if (!reads_scales_) snapshot = WithoutScales(snapshot);
  TUSK_ASSIGN(const std::string rows, QueryOfUnflushedRows(engine_, catalog_.shared_files(), table.folder, snapshot, end));
  return RowsAt(std::move(snapshot), table.folder, table.name, rows);
}

// With the types that users see.
Result<engine::Found> NameResolver::RowsAt(tables::SnapshotPtr snapshot, const std::string& folder, const std::string& name,
                                           const std::string& more_rows) {
  TUSK_TRY(CheckHasOwnRows(snapshot->metadata, name));
  TUSK_ASSIGN(std::string source, SourceOf(folder));
  engine::TableData data{snapshot, folder, false, std::move(source)};
  const auto& fields = snapshot->metadata.fields;
  const bool plain = std::all_of(fields.begin(), fields.end(), [](const auto& field) { return ShownType(field).empty(); });
  if (plain && !reads_scales_ && !granted_ && more_rows.empty()) return engine::Found(std::move(data));
  std::string list, columns;
  for (const tables::Field& field : fields) {
    const Sql column = SqlName(field.name);
    const std::string shown = ShownType(field);
    list += list.empty() ? "" : ", ";
    columns += (columns.empty() ? "" : ", ") + column.sql();
    if (granted_ && !granted_->contains(field.name)) {
      // Without an alias, the error itself stands in the plans that need the column, where EXPLAIN finds it.
      list += DeniedColumn(name, shown.empty() ? engine::EngineType(field.type) : shown);
    } else {
      list += shown.empty() ? column.sql() : FormatSql("CAST({} AS {}) AS {}", column, RawSql(shown), column);
    }
  }
  if (!reads_scales_) data.snapshot = WithoutScales(snapshot);
  std::string rows = Mark(std::move(data));
  if (!more_rows.empty()) rows = "(SELECT * FROM " + rows + " UNION ALL " + more_rows + ")";
  std::string query = "SELECT " + list + " FROM " + rows;
  if (granted_) query = FormatSql("SELECT * FROM ({}) AS granted({})", RawSql(query), RawSql(columns));
  return engine::Found(engine::SubQuery{std::move(query)});
}

// `denied`: why the reader at hand cannot read the table's files.
template <class T>
Result<T> NameResolver::ByColumns(const catalog::Relation& table, const Status& denied, const std::function<Result<T>()>& read) {
  const Status out_of_reach =
      ConcurrentUpdate("Somebody has dropped " + table.name + ", and only that user can read its former rows.");
  if (table.owner == reader()) return table.is_former ? out_of_reach : denied;
  auto files = files_of_(table.owner);
  if (!files.ok()) return denied;
  // The grants and the rows must come from the same directory.
  const Result<TableOwner> owner = FindTableOwner(**files, "", files_of_, table.folder);
  NoteIfReadFailure(owner.status());
  if (!owner.ok() || owner->name != table.owner) return table.is_former ? out_of_reach : denied;
  const auto files_before = catalog_.shared_files();
  catalog_.UseFiles(owner->files);
  const auto snapshot = catalog_.Snapshot(table.folder);
  NoteIfReadFailure(snapshot.status());
  std::set<std::string> columns = snapshot.ok() ? ColumnsFor(reader(), (*snapshot)->metadata) : std::set<std::string>();
  // A table in its owner's trash has kept its privileges, but others cannot reach it.
  const auto list = table.is_former && snapshot.ok()
                        ? catalog::ReadAccessList(catalog_.files(), table.folder, catalog::ObjectType::kTable)
                        : NotFound("");
  if (list.ok() && (catalog::PrivilegesOf(*list, reader()) & catalog::privilege::kSelect) != 0) {
    for (const tables::Field& field : (*snapshot)->metadata.fields) columns.insert(field.name);
  }
  Result<T> result = table.is_former && !snapshot.ok() ? out_of_reach : denied;
  if (!columns.empty()) {
    const std::string reader_before = std::exchange(reader_, table.owner);
    granted_ = std::move(columns);
    result = read();
    granted_.reset();
    reader_ = reader_before;
  }
  catalog_.UseFiles(files_before);
  return result;
}

Result<tables::SnapshotPtr> NameResolver::Described(const catalog::Relation& table) {
  auto own = Snapshot(table);
  if (!IsDenied(own.status())) return own;
  const Result<bool> holds = access_.Holds(access_.Of(table), reader(), catalog::AllPrivileges(catalog::ObjectType::kTable));
  NoteIfReadFailure(holds.status());
  if (holds.ok() && *holds) return SnapshotEvenUnreadable(table);
  return ByColumns<tables::SnapshotPtr>(table, own.status(), [&] { return Committed(table); });
}

Result<engine::Found> NameResolver::Resolve(const std::string& schema, const std::string& name) {
  if (name.starts_with(kDfs)) return ByPath(name);
  TUSK_ASSIGN(const auto found, Find({schema, name}));
  if (!found && name.find('@') != name.npos) return Earlier(schema, name);
  if (!found && !schema.empty()) return NoRelation({schema, name});
  if (!found) {
    TUSK_TRY(Get({schema, name}).status());  // which names the nearest
    return engine::Found();
  }
  TUSK_TRY(ViewLoan(*this, files_of_, reader_).ConfineTo(*found));
  if (found->is_table() || found->Is(catalog::Definition::Kind::kFiles))
    read_relations_[{found->schema, found->name}] = found->folder;
  if (found->is_table()) {
    auto rows = RowsOf(*found);
    const bool owner_may = view_ != nullptr && reader_.empty() && view_->owner != reader();
    if (!IsDenied(rows.status()) || owner_may) return rows;
    return ByColumns<engine::Found>(*found, rows.status(), [&] { return RowsOf(*found); });
  }
  const catalog::Definition& definition = *found->definition;
  if (definition.kind == catalog::Definition::Kind::kSequence) {
    TUSK_TRY(RequireSelect(access_.Of(*found)));
    TUSK_ASSIGN(const auto position, PositionOf(catalog_.files(), definition.location));
    return engine::Found(engine::SubQuery{"SELECT CAST(" + std::to_string(position.value) +
                                          " AS BIGINT) AS last_value, CAST(0 AS BIGINT) AS log_cnt, " +
                                          (position.given ? "true" : "false") + " AS is_called"});
  }
  if (IsForeignTable(*found)) return RowsOfForeignTable(*found);
  if (definition.kind == catalog::Definition::Kind::kFiles) return FilesOf(definition);
  return TextOf(*found);
}

NameResolver::View NameResolver::ViewOf(const catalog::Relation& found) const {
  // Where others can write the text, or have put the owner's file there, it says nothing about what the owner wants.
  constexpr uint16_t kWrittenByOthers = 022;
  const auto is_word = [&] { return (found.permission & kWrittenByOthers) == 0 && catalog_.IsSigned(found); };
  const bool reads_as_user = std::ranges::any_of(found.definition->options,
                                                 [](const auto& option) { return option.first == catalog::kReadsAsUserOption; });
  // A text that lends nothing does not get the rights of an outer view either.
  const bool lends = !reads_as_user && (found.owner == reader() || is_word());
  View view{lends ? found.owner : caller_.user, ParseSearchPath(found.definition->search_path, found.owner)};
  if (found.schema == catalog::kTemporary) view.path.insert(view.path.begin(), found.schema);
  return view;
}

Result<engine::Found> NameResolver::TextOf(const catalog::Relation& found) {
  TUSK_ASSIGN(const analyzer::Relation view, AnalyzeStoredView(*this, found));
  return engine::Found(engine::SubQuery{"SELECT * FROM " + view.sql});
}

// "orders@17" is the table at that version, "orders@2026-05-01 12:00" at that time.
Result<engine::Found> NameResolver::Earlier(const std::string& schema, const std::string& name) {
  const size_t at = name.rfind('@');
  const std::string when = name.substr(at + 1);
  TUSK_ASSIGN(const auto relation, GetTable({schema, name.substr(0, at)}));
  TUSK_TRY(ViewLoan(*this, files_of_, reader_).ConfineTo(relation));
  TUSK_TRY(RequireSelect(access_.Of(relation)));
  read_relations_[{relation.schema, relation.name}] = relation.folder;
  dfs::FileSystem& files = catalog_.files();
  Result<tables::SnapshotPtr> snapshot = tables::SnapshotPtr();
  if (!when.empty() && when.find_first_not_of("0123456789") == when.npos) {
    snapshot = tables::AtVersion(files, relation.folder, catalog_.format(), std::strtoll(when.c_str(), nullptr, 10));
  } else {
    const auto rows = engine_.RunOnOwnConnection(FormatSql("SELECT epoch_ms(CAST({} AS TIMESTAMPTZ))", SqlString(when)), {});
    TUSK_TRY(rows.status());
    TUSK_TRY((*rows)->Next().status());
    snapshot = tables::AtTime(files, relation.folder, catalog_.format(),
                              std::strtoll((*rows)->Text(0, 0).value_or("0").c_str(), nullptr, 10));
  }
  if (IsReadFailure(snapshot.status())) return snapshot.status();
  if (!snapshot.ok())
    return Refuse(sqlstate::kUndefinedTable, "relation \"" + name + "\" does not exist: " + snapshot.status().message());
  return RowsAt(std::move(*snapshot), relation.folder, relation.name);
}

// Files of a view's text are read on behalf of its owner, if the user cannot.
Result<std::string> NameResolver::UrlOf(const std::string& location) {
  TUSK_ASSIGN(const std::string path, PathOfLocation(catalog_.files(), location));
  TUSK_ASSIGN(const std::string fixed, PartBeforePattern(catalog_.files(), path));
  if (view_ != nullptr && reader_.empty()) {
    const Status readable = catalog_.files().CheckAccess(fixed, kRead);
    if (readable.code() == Code::kPermissionDenied) return readable;
  }
  TUSK_ASSIGN(const std::string source, SourceOf(fixed));
  return source + path;
}

Result<engine::Found> NameResolver::RowsInFile(const std::string& path) {
  TUSK_ASSIGN(auto found, FilesOf({.kind = catalog::Definition::Kind::kFiles, .location = path}));
  const std::string name = path.substr(path.rfind('/') + 1);
  std::get<engine::SubQuery>(found).alias = name.substr(0, name.find('.'));
  return found;
}

Result<engine::Found> NameResolver::FilesOf(const catalog::Definition& definition) {
  if (IsKafkaTable(definition)) {
    TUSK_ASSIGN(std::string query, QueryOfKafkaTable(definition));
    return engine::Found(engine::SubQuery{std::move(query)});
  }
  TUSK_ASSIGN(const std::string url, UrlOf(definition.location));
  const MarkTable mark = [this](engine::TableData data) { return Mark(std::move(data)); };
  TUSK_ASSIGN(PlannedFileQuery planned, PlanFileQuery(engine_, catalog_.files(), FileQueryOf(definition, url), mark));
  return engine::Found(engine::SubQuery{std::move(planned.sql)});
}

Result<engine::Found> NameResolver::RowsOfForeignTable(const catalog::Relation& table) {
  if (!query_of_foreign_table_) return RefuseForeignTable(table, "reading it outside of a SQL session");
  TUSK_TRY(RequireSelect(access_.Of(table)));
  TUSK_ASSIGN(std::string query, query_of_foreign_table_(table, view_ != nullptr ? view_->owner : caller_.user));
  return engine::Found(engine::SubQuery{std::move(query)});
}

Result<engine::Found> NameResolver::ByPath(const std::string& path) {
  // A folder with a table's log is that table.
  if (lent_.contains(path.substr(0, path.find('/', kDfs.size())))) return engine::Found();
  TUSK_TRY(ViewLoan(*this, files_of_, reader_).ConfineToLocation(path, reader_));
  TUSK_ASSIGN(const std::string folder, PathOfLocation(catalog_.files(), path));
  TUSK_ASSIGN(const auto alternatives, files::ExpandLocation(catalog_.files(), folder));
  if (files::IsGlobPattern(folder) || alternatives.front() != folder) return RowsInFile(path);
  const auto status = catalog_.files().Stat(folder);
  if (status.status().code() == Code::kPermissionDenied || IsReadFailure(status.status())) return status.status();
  if (!status.ok())
    return ToStatus({std::string(sqlstate::kUndefinedFile), "cannot read " + path + ": " + status.status().message()});
  if (!status->is_directory) return RowsInFile(path);
  TUSK_ASSIGN(const bool has_log, catalog_.files().Exists(folder + "/_delta_log"));
  if (has_log) {
    TUSK_TRY(RequireSelect({.name = path, .path = folder}));
    auto snapshot = Committed({"", path, 1, "", 0755, folder}, Ingested::kAll);
    if (IsOutOfSpace(snapshot.status())) return RowsWithUnflushed({"", path, 1, "", 0755, folder}, snapshot.status());
    TUSK_TRY(snapshot.status());
    return RowsAt(std::move(*snapshot), folder, path);
  }
  return FilesOf({.kind = catalog::Definition::Kind::kFiles, .location = folder});
}

}  // namespace tusk::sql::warehouse
