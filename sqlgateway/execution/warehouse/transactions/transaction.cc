#include "sqlgateway/execution/warehouse/transactions/transaction.h"

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/byte_codec.h"
#include "common/base/invariants.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/storage/catalog/catalog.h"
#include "sqlgateway/storage/tables/protocol_rules.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {
namespace {

constexpr std::string_view kHidden = "/.transaction-";

void Put(const std::map<std::string, std::string>& map, ByteWriter* out) {
  out->Number(map.size());
  for (const auto& [key, value] : map) out->Text(key), out->Text(value);
}
void Take(ByteReader* in, std::map<std::string, std::string>* map) {
  for (uint64_t left = in->Number(); left > 0 && in->ok(); --left) {
    const std::string key(in->Text());
    (*map)[key] = in->Text();
  }
}
void Put(const std::vector<std::string>& list, ByteWriter* out) {
  out->Number(list.size());
  for (const std::string& text : list) out->Text(text);
}
void Take(ByteReader* in, std::vector<std::string>* list) {
  for (uint64_t left = in->Number(); left > 0 && in->ok(); --left) list->emplace_back(in->Text());
}

void Put(const tables::DataFile& file, ByteWriter* out) {
  out->Text(file.path);
  out->Number(file.partition.size());
  for (const auto& [column, value] : file.partition) {
    out->Text(column);
    out->Number(value ? 1 : 0);
    out->Text(value.value_or(""));
  }
  out->Number(file.size);
  out->Signed(file.modified_ms);
  out->Text(file.stats);
  out->Text(file.deletion_vector);
  out->Text(file.logged_path);
}
tables::DataFile TakeFile(ByteReader* in) {
  tables::DataFile file;
  file.path = in->Text();
  for (uint64_t left = in->Number(); left > 0 && in->ok(); --left) {
    const std::string column(in->Text());
    const bool there = in->Number() == 1;
    const std::string value(in->Text());
    file.partition[column] = there ? std::optional(value) : std::nullopt;
  }
  file.size = in->Number();
  file.modified_ms = in->Signed();
  file.stats = in->Text();
  file.deletion_vector = in->Text();
  file.logged_path = in->Text();
  return file;
}

void Put(const tables::Metadata& metadata, ByteWriter* out) {
  for (const std::string* text : {&metadata.id, &metadata.name, &metadata.description}) out->Text(*text);
  out->Number(metadata.fields.size());
  for (const tables::Field& field : metadata.fields) {
    out->Text(field.name);
    out->Text(field.type);
    out->Number(field.nullable ? 1 : 0);
    Put(field.metadata, out);
  }
  Put(metadata.partition_columns, out);
  Put(metadata.configuration, out);
  out->Signed(metadata.created_ms);
}
tables::Metadata TakeMetadata(ByteReader* in) {
  tables::Metadata metadata;
  for (std::string* text : {&metadata.id, &metadata.name, &metadata.description}) *text = in->Text();
  for (uint64_t left = in->Number(); left > 0 && in->ok(); --left) {
    tables::Field field;
    field.name = in->Text();
    field.type = in->Text();
    field.nullable = in->Number() == 1;
    Take(in, &field.metadata);
    metadata.fields.push_back(std::move(field));
  }
  Take(in, &metadata.partition_columns);
  Take(in, &metadata.configuration);
  metadata.created_ms = in->Signed();
  return metadata;
}

void Put(const tables::Protocol& protocol, ByteWriter* out) {
  out->Signed(protocol.reader);
  out->Signed(protocol.writer);
  Put(protocol.reader_features, out);
  Put(protocol.writer_features, out);
}

void Put(const std::map<std::string, TableUse>& uses, ByteWriter* out) {
  out->Number(uses.size());
  for (const auto& [folder, use] : uses) {
    out->Text(folder);
    out->Text(use.table_id);
    out->Signed(use.version);
    out->Number(use.is_locked ? 1 : 0);
    out->Number(use.is_retired ? 1 : 0);
    out->Number(use.generation);
    for (const bool flag : {use.is_overtaken, use.is_truncated}) out->Number(flag ? 1 : 0);
    out->Signed(use.generation_version);
    out->Signed(use.version_under_lock);
  }
}
void Take(ByteReader* in, std::map<std::string, TableUse>* uses) {
  for (uint64_t left = in->Number(); left > 0 && in->ok(); --left) {
    TableUse& use = (*uses)[std::string(in->Text())];
    use.table_id = in->Text();
    use.version = in->Signed();
    use.is_locked = in->Number() == 1;
    use.is_retired = in->Number() == 1;
    use.generation = in->Number();
    for (bool* flag : {&use.is_overtaken, &use.is_truncated}) *flag = in->Number() == 1;
    use.generation_version = in->Signed();
    use.version_under_lock = in->Signed();
  }
}

void Put(const TransactionState& state, ByteWriter* out) {
  out->Number(state.has_queried ? 1 : 0);
  out->Signed(state.snapshot_ms);
  out->Number(state.doubtful_versions.size());
  for (const auto& [folder, version] : state.doubtful_versions) out->Text(folder), out->Signed(version);
  out->Text(state.frozen_by);
  out->Number(state.has_warned ? 1 : 0);
  out->Number(state.shapes_version ? 1 : 0);
  if (state.shapes_version) out->Text(*state.shapes_version);
  out->Number(state.settings.size());
  for (const SettingChange& change : state.settings) {
    out->Text(change.name);
    out->Number(change.is_local ? 1 : 0);
    out->Number(change.before ? 1 : 0);
    if (change.before) out->Text(*change.before);
  }
}
TransactionState TakeTransactionState(ByteReader* in) {
  TransactionState state;
  state.has_queried = in->Number() == 1;
  state.snapshot_ms = in->Signed();
  for (uint64_t left = in->Number(); left > 0 && in->ok(); --left) {
    std::string folder(in->Text());
    state.doubtful_versions.emplace_back(std::move(folder), in->Signed());
  }
  state.frozen_by = in->Text();
  state.has_warned = in->Number() == 1;
  if (in->Number() == 1) state.shapes_version = std::string(in->Text());
  for (uint64_t left = in->Number(); left > 0 && in->ok(); --left) {
    SettingChange& change = state.settings.emplace_back();
    change.name = in->Text();
    change.is_local = in->Number() == 1;
    if (in->Number() == 1) change.before = std::string(in->Text());
  }
  return state;
}

// What rows are written for. The default of a numbered column follows the name of its schema, which OpenTarget sees to.
std::string ShapeOf(const tables::Snapshot& snapshot) {
  tables::Metadata metadata = snapshot.metadata;
  for (tables::Field& field : metadata.fields) {
    if (field.metadata.contains(std::string(field_property::kSequence)))
      field.metadata.erase(std::string(field_property::kDefault));
  }
  ByteWriter out;
  Put(metadata, &out);
  Put(snapshot.protocol, &out);
  return out.Take();
}

bool HasLockedFiles(const tables::Snapshot& snapshot, const TableChange& change) {
  const auto is_locked = [&change](const tables::DataFile& file) {
    const auto locked = change.locked.find(file.path);
    return locked != change.locked.end() && locked->second == tables::DeletionVectorId(file.deletion_vector);
  };
  return static_cast<size_t>(std::ranges::count_if(snapshot.files, is_locked)) == change.locked.size();
}

Status CheckChangeInvariants(const TableChange& change) {
  Invariants check("the uncommitted changes of " + change.folder);
  const std::set<std::string> removed(change.removed.begin(), change.removed.end());
  check.Require(removed.size() == change.removed.size(), "a file is removed once");
  check.Require(change.base >= 0 || removed.empty(), "a new table has no file to remove");
  std::set<std::string> written;
  for (const tables::DataFile& file : change.added) written.insert(file.path);
  for (const tables::DataFile& file : change.readded) {
    written.insert(file.path);
    check.Require(removed.contains(file.path), "a file with a new deletion vector replaces its old version");
  }
  check.Require(written.size() == change.added.size() + change.readded.size(), "a file is added once");
  for (const auto& [path, vector] : change.removed_vectors) {
    check.Require(removed.contains(path), "only the deletion vectors of removed files are noted");
  }
  if (!change.base_snapshot) return check.status();
  check.Require(change.base_snapshot->version == change.base, "the snapshot is that of the base version");
  // Such a change keeps its base while its statements see newer files.
  if (change.NeedsLogToRebase()) return check.status();
  size_t found = 0;
  for (const tables::DataFile& file : change.base_snapshot->files) found += removed.count(file.path);
  check.Require(found == removed.size(), "the removed files are in the base version");
  return check.status();
}

}  // namespace

std::string NewHiddenPath(const std::string& schema_folder) {
  return schema_folder + std::string(kHidden) + std::to_string(SecureRandom64());
}

bool IsHiddenPath(const std::string& folder) { return folder.find(kHidden) != folder.npos; }

Status ConcurrentUpdate(std::string detail) {
  return ToStatus({std::string(sqlstate::kSerialization), "could not serialize access due to concurrent update",
                   std::move(detail), "Run the transaction again."});
}

// Comments, indexes and options are left out, because PostgreSQL changes them without waiting for readers.
uint64_t GenerationOfTable(const tables::Snapshot& table) {
  ByteWriter out;
  out.Text(table.metadata.id);
  for (const tables::Field& field : table.metadata.fields) {
    out.Text(field.name);
    out.Text(field.type);
    out.Number(field.nullable ? 1 : 0);
  }
  for (const tables::Constraint& check : tables::Constraints(table.metadata)) out.Text(check.name);
  // A default partition takes the rows that no other one does, so each new partition changes where a row belongs.
  const std::vector<AttachedPartition> partitions = AttachedPartitionsOf(table.metadata);
  if (std::ranges::any_of(partitions, [](const AttachedPartition& partition) { return partition.bound.IsDefault(); })) {
    for (const AttachedPartition& partition : partitions) out.Text(partition.bound_text);
  }
  const auto mark = table.transactions.find(kReplacedRowsMark);
  out.Signed(mark == table.transactions.end() ? 0 : mark->second);
  return std::hash<std::string>()(out.Take()) | 1;
}

void TableChange::Rebase(tables::SnapshotPtr newer) {
  base = newer->version;
  base_snapshot = std::move(newer);
  verified.clear();
}

std::string Transaction::Encode() const {
  if (empty() && !state_.has_queried && state_.settings.empty()) return {};
  ByteWriter out;
  Put(state_, &out);
  out.Number(tables_.size());
  for (const TableChange& change : tables_) {
    for (const std::string* text : {&change.schema, &change.name, &change.folder, &change.base_shape, &change.operation,
                                    &change.statement, &change.table_id, &change.sources})
      out.Text(*text);
    out.Signed(change.base);
    out.Number(change.depends_on_all_rows ? 1 : 0);
    out.Number(change.replaces_rows ? 1 : 0);
    for (const auto* files : {&change.added, &change.readded, &change.change_files}) {
      out.Number(files->size());
      for (const auto& file : *files) Put(file, &out);
    }
    Put(change.removed_vectors, &out);
    Put(change.locked, &out);
    Put(change.removed, &out);
    Put(change.verified, &out);
    out.Number(change.metadata ? 1 : 0);
    if (change.metadata) Put(*change.metadata, &out);
    out.Number(change.protocol ? 1 : 0);
    if (change.protocol) Put(*change.protocol, &out);
  }
  out.Number(names_.size());
  for (const NameChange& change : names_) {
    out.Number(static_cast<uint64_t>(change.kind));
    for (const std::string* text : {&change.schema, &change.name, &change.new_schema, &change.new_name, &change.definition})
      out.Text(*text);
    out.Number(change.replace ? 1 : 0);
    out.Number(change.replaced_oid);
  }
  out.Number(rights_.size());
  for (const PrivilegeChange& change : rights_) {
    out.Number(static_cast<uint64_t>(change.kind));
    for (const std::string* text : {&change.schema, &change.name, &change.folder, &change.user, &change.defaults_of})
      out.Text(*text);
    out.Number(change.privileges);
    out.Number(static_cast<uint64_t>(change.type));
  }
  out.Text(remote_catalog_);
  Put(uses_, &out);
  out.Number(lenders_.size());
  for (const auto& [folder, lender] : lenders_) {
    out.Text(folder);
    out.Text(lender.owner);
    out.Number(lender.directory.value());
  }
  reads_.Write(&out);
  return out.Take();
}

Result<Transaction> Transaction::Decode(std::string_view bytes) {
  Transaction transaction;
  if (bytes.empty()) return transaction;
  ByteReader in(bytes);
  transaction.state_ = TakeTransactionState(&in);
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    TableChange change;
    for (std::string* text : {&change.schema, &change.name, &change.folder, &change.base_shape, &change.operation,
                              &change.statement, &change.table_id, &change.sources})
      *text = in.Text();
    change.base = in.Signed();
    change.depends_on_all_rows = in.Number() == 1;
    change.replaces_rows = in.Number() == 1;
    for (auto* files : {&change.added, &change.readded, &change.change_files}) {
      for (uint64_t count = in.Number(); count > 0 && in.ok(); --count) files->push_back(TakeFile(&in));
    }
    Take(&in, &change.removed_vectors);
    Take(&in, &change.locked);
    Take(&in, &change.removed);
    Take(&in, &change.verified);
    if (in.Number() == 1) change.metadata = TakeMetadata(&in);
    if (in.Number() == 1) {
      change.protocol.emplace();
      change.protocol->reader = static_cast<int>(in.Signed());
      change.protocol->writer = static_cast<int>(in.Signed());
      Take(&in, &change.protocol->reader_features);
      Take(&in, &change.protocol->writer_features);
    }
    transaction.tables_.push_back(std::move(change));
  }
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    NameChange change;
    change.kind = static_cast<NameChange::Kind>(in.Number());
    for (std::string* text : {&change.schema, &change.name, &change.new_schema, &change.new_name, &change.definition})
      *text = in.Text();
    change.replace = in.Number() == 1;
    change.replaced_oid = static_cast<uint32_t>(in.Number());
    transaction.names_.push_back(std::move(change));
  }
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    PrivilegeChange change;
    change.kind = static_cast<PrivilegeChange::Kind>(in.Number());
    for (std::string* text : {&change.schema, &change.name, &change.folder, &change.user, &change.defaults_of}) *text = in.Text();
    change.privileges = static_cast<catalog::Privileges>(in.Number());
    change.type = static_cast<catalog::ObjectType>(in.Number());
    transaction.rights_.push_back(std::move(change));
  }
  transaction.remote_catalog_ = in.Text();
  Take(&in, &transaction.uses_);
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    const std::string folder(in.Text());
    Lender& lender = transaction.lenders_[folder];
    lender.owner = in.Text();
    lender.directory = dfs::InodeId(in.Number());
  }
  transaction.reads_ = CatalogReads::Read(&in);
  if (!in.AtEnd()) return Corruption("the changes of an open transaction cannot be read");
  return transaction;
}

std::optional<bool> Transaction::HasSchema(const std::string& name) const {
  std::optional<bool> has;
  for (const NameChange& change : names_) {
    if (change.schema != name) continue;
    if (change.kind == NameChange::Kind::kCreateSchema) has = true;
    if (change.kind == NameChange::Kind::kDropSchema) has = false;
  }
  return has;
}

void Transaction::Add(NameChange change) {
  using Kind = NameChange::Kind;
  const auto is_in = [&change](const auto& other) {
    return other.schema == change.schema && (change.kind == Kind::kDropSchema || other.name == change.name);
  };
  if (change.kind == Kind::kRename) {
    for (PrivilegeChange& rights : rights_) {
      if (!is_in(rights)) continue;
      rights.schema = change.new_schema;
      rights.name = change.new_name;
    }
  }
  if (change.kind == Kind::kDrop || change.kind == Kind::kDropSchema) std::erase_if(rights_, is_in);
  if (change.kind == Kind::kDropSchema) std::erase_if(tables_, is_in);
  if (change.kind == NameChange::Kind::kRename) {
    for (TableChange& table : tables_) {
      if (!IsHiddenPath(table.folder) || table.schema != change.schema || table.name != change.name) continue;
      table.schema = change.new_schema;  // nobody else has seen the other name
      table.name = change.new_name;
      return;
    }
  }
  names_.push_back(std::move(change));
}

TableChange* Transaction::Find(const std::string& folder) {
  for (TableChange& change : tables_) {
    if (change.folder == folder) return &change;
  }
  return nullptr;
}

TableChange& Transaction::Change(const std::string& schema, const std::string& name, const std::string& folder,
                                 const tables::SnapshotPtr& base) {
  if (TableChange* change = Find(folder)) return *change;
  TableChange change;
  change.schema = schema;
  change.name = name;
  change.folder = folder;
  change.base = base ? base->version : -1;
  change.base_snapshot = base;
  if (base) change.base_shape = ShapeOf(*base);
  if (base) change.table_id = base->metadata.id;
  return tables_.emplace_back(std::move(change));
}

void Transaction::Forget(const std::string& folder) {
  if (const TableChange* made = Find(folder); made != nullptr && made->base < 0)
    std::erase_if(rights_,
                  [made](const PrivilegeChange& rights) { return rights.schema == made->schema && rights.name == made->name; });
  std::erase_if(tables_, [&](const TableChange& change) { return change.folder == folder; });
}

void Transaction::Clear() {
  tables_.clear();
  names_.clear();
  rights_.clear();
  uses_.clear();
  lenders_.clear();
  reads_ = {};
  remote_catalog_.clear();
}

bool Transaction::HasLastingChanges() const {
  const auto is_lasting = [](const auto& change) { return change.schema != catalog::kTemporary; };
  return std::ranges::any_of(tables_, is_lasting) || std::ranges::any_of(names_, is_lasting);
}

void Transaction::NoteRead(const std::string& folder, const tables::Snapshot& table) {
  const TableChange* const change = Find(folder);
  if (!state_.has_queried || (change != nullptr && change->base < 0)) return;
  TableUse& use = uses_[folder];
  if (use.version_under_lock < 0 && std::ranges::any_of(uses_, [](const auto& other) { return other.second.IsExclusive(); }))
    use.version_under_lock = table.version;
  if (use.is_locked && use.version >= 0) return;
  use.table_id = table.metadata.id;
  use.version = table.version;
}

void Transaction::NoteGeneration(const std::string& folder, const tables::Snapshot& committed) {
  if (!state_.has_queried) return;
  TableUse& use = uses_[folder];
  const uint64_t generation = GenerationOfTable(committed);
  use.is_overtaken |= use.generation != 0 && use.generation != generation;
  use.generation = generation;
  if (!use.is_overtaken) use.generation_version = committed.version;
}

Result<tables::SnapshotPtr> Transaction::See(const std::string& folder, tables::SnapshotPtr committed) {
  TableChange* const change = Find(folder);
  if (change == nullptr) return committed;
  if (committed && committed->metadata.id != change->table_id) return ConcurrentUpdate("Somebody has replaced " + folder + ".");
  const bool has_moved = committed && committed->version > change->base;
  if (has_moved && ShapeOf(*committed) != change->base_shape)
    return ConcurrentUpdate("Somebody has changed the columns or settings of " + folder +
                            ", for which this transaction has written.");
  if (has_moved && !HasLockedFiles(*committed, *change))
    return ConcurrentUpdate("Somebody has changed rows of " + folder +
                            ", which this transaction has read with FOR UPDATE or FOR SHARE.");
  auto seen = std::make_shared<tables::Snapshot>(committed ? *committed : tables::Snapshot());
  if (change->metadata) seen->metadata = *change->metadata;
  if (change->protocol) seen->protocol = *change->protocol;
  const std::set<std::string> removed(change->removed.begin(), change->removed.end());
  // A file may have got another deletion vector since: the same path, but other rows.
  bool same_rows = true;
  const size_t found = std::erase_if(seen->files, [&](const tables::DataFile& file) {
    if (!removed.contains(file.path)) return false;
    const auto vector = change->removed_vectors.find(file.path);
    same_rows = same_rows &&
                tables::DeletionVectorId(file.deletion_vector) == (vector == change->removed_vectors.end() ? "" : vector->second);
    return true;
  });
  if (has_moved && (found != removed.size() || !same_rows))
    return ConcurrentUpdate("Somebody has changed a file of " + folder + " in which this transaction has changed rows.");
  // The statement at hand sees what others have committed since, and its changes stand on that.
  if (has_moved && !change->NeedsLogToRebase()) change->Rebase(committed);
  seen->files.insert(seen->files.end(), change->added.begin(), change->added.end());
  seen->files.insert(seen->files.end(), change->readded.begin(), change->readded.end());
  std::sort(seen->files.begin(), seen->files.end(), [](const auto& a, const auto& b) { return a.path < b.path; });
  return tables::SnapshotPtr(std::move(seen));
}

Status Transaction::CheckInvariants() const {
  std::set<std::string> folders;
  for (const TableChange& change : tables_) {
    TUSK_TRY(CheckChangeInvariants(change));
    folders.insert(change.folder);
  }
  Invariants check("a transaction");
  check.Require(folders.size() == tables_.size(), "a table has one entry for all its changes");
  return check.status();
}

}  // namespace tusk::sql::warehouse
