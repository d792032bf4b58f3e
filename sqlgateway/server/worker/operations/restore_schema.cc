// Gives a name to a copy of a schema's directory, whose original may still exist.
//
// Invariant: no change of the copy reaches a table or a sequence outside it.
// Recovery:  the copy is checked, then rewritten where nobody sees it, and then renamed in one step. Each rewrite can be repeated.
#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/files/foreign_tables.h"
#include "sqlgateway/execution/warehouse/names/object_oids.h"
#include "sqlgateway/execution/warehouse/names/renamed_references.h"
#include "sqlgateway/execution/warehouse/names/search_path.h"
#include "sqlgateway/execution/warehouse/privileges/privilege_changes.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/sequences.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/server/worker/hive/database_attributes.h"
#include "sqlgateway/server/worker/marked_commit.h"
#include "sqlgateway/server/worker/operations/undo.h"
#include "sqlgateway/server/worker/operations/unnamed_schema.h"
#include "sqlgateway/server/worker/table_parts.h"
#include "sqlgateway/storage/catalog/file_names.h"
#include "sqlgateway/storage/catalog/passwords.h"
#include "sqlgateway/storage/files/hive_table.h"
#include "sqlgateway/storage/tables/keys.h"
#include "sqlgateway/views/view_options.h"

namespace tusk::sql::worker {
namespace {

using CopiedKind = catalog::Definition::Kind;

// A directory whose rewriting has begun has its inode, a blank and the new name in this attribute.
constexpr char kRestoringAttribute[] = "user.tusk.restoring";

// Returns the sequences that an expression in the engine's dialect advances. One that it computes has an empty name.
std::vector<dialect::Name> SequencesAdvancedBy(const std::string& sql) {
  std::vector<dialect::Name> sequences;
  dialect::Scanner scanner(sql);
  bool expects_name = false;
  for (dialect::Token token = scanner.Next(); token.kind != dialect::Token::Kind::kEnd; token = scanner.Next()) {
    const std::string_view text = scanner.TextOf(token);
    if (token.kind == dialect::Token::Kind::kText) {
      if (!std::exchange(expects_name, false) || !text.starts_with('\'') || text.size() < 2) continue;
      std::string name;
      for (size_t i = 1; i + 1 < text.size(); i += text[i] == '\'' ? 2 : 1) name += text[i];
      sequences.back() = warehouse::ParseQualifiedName(name);
    } else if (text.find("nextval") != text.npos || text.find("setval") != text.npos) {
      sequences.emplace_back();
      expects_name = true;
    }
  }
  return sequences;
}

// Gives `to` the owner, the group and the privileges of `from`. A definition gets its owner as its author only if it had that.
Status CopyOwnership(dfs::FileSystem& files, const dfs::FileStatus& from, const std::string& to) {
  TUSK_ASSIGN(const dfs::FileStatus made, files.Stat(to));
  if (made.group != from.group) TUSK_TRY(files.SetOwner(to, "", from.group));
  TUSK_TRY(warehouse::CopyPrivileges(files, from.path, to));
  TUSK_ASSIGN(const std::vector<dfs::Xattr> attributes, files.GetXattrs(from.path, {}));
  const auto is_signature = [&from](const dfs::Xattr& one) { return one.name == catalog::kAuthor && one.value == from.owner; };
  return std::ranges::any_of(attributes, is_signature) ? OkStatus() : files.RemoveXattr(to, std::string(catalog::kAuthor));
}

// Large because each kind of object has its own ties.
class SchemaCopy {
 public:
  SchemaCopy(Work& work, std::string name, std::string original)
      : work_(work), files_(work.catalog.files()), name_(std::move(name)), original_(std::move(original)) {}

  Status Read(const std::string& directory) {
    TUSK_ASSIGN(const auto entries, files_.List(directory));
    for (const dfs::FileStatus& entry : entries) {
      const std::string name = catalog::NameOfFile(dfs::PathName(entry.path));
      if (!name.empty() && !entry.symlink.empty()) LeaveOut(name, entry, "it is a link to " + entry.symlink);
      auto object = ReadUnnamedObject(files_, work_.catalog.format(), name_, entry);
      if (!object.ok())
        return object.status().WithContext("cannot restore " + name + "; delete " + entry.path + " to go on without it");
      if (!*object) continue;
      if (const std::string reason = WhyItIsShared(**object); !reason.empty()) {
        LeaveOut(name, entry, reason);
      } else {
        objects_[name] = {**object, **object};
      }
    }
    return OkStatus();
  }

  // Decides what each object is to be, and changes no file.
  Status Plan() {
    ProposedSchema proposed(work_, name_);
    for (auto& [name, object] : objects_) {
      if (object.planned.definition) FollowName(object.stored.file.owner, &*object.planned.definition);
      if (object.planned.table) {
        tables::Metadata metadata = object.planned.table->metadata;
        FollowName(object.stored.file.owner, &metadata);
        CutTies(name, &metadata);
        SetPlanned(std::move(metadata), &object);
      }
      proposed.Add(object.planned);
    }
    for (auto& [name, object] : objects_) {
      if (object.planned.table) TUSK_TRY(PlanExpressions(&object));
    }
    // A view that is left out takes those with it that read it.
    for (size_t before = 0; std::exchange(before, objects_.size()) != objects_.size();) TUSK_TRY(LeaveOutMisfits(&proposed));
    return OkStatus();
  }

  Status Rewrite() {
    for (auto& [name, object] : objects_) {
      if (object.planned.Is(CopiedKind::kSequence)) TUSK_TRY(MakeOwnPosition(&object.planned));
      if (object.planned.definition) TUSK_TRY(MakeOwnPasswords(&object.planned));
    }
    for (const auto& [name, object] : objects_) {
      if (object.planned.table) TUSK_TRY(AdvanceSequencesOf(object.planned));
    }
    for (const auto& [name, object] : objects_) {
      if (object.planned.definition != object.stored.definition) TUSK_TRY(WriteDefinition(object.planned));
      if (!object.planned.table) continue;
      TUSK_TRY(CommitUnnamedTable(work_, object.stored, object.planned.table->metadata, "RESTORE"));
      TUSK_TRY(files_.Delete(views::StateDirectory(object.stored.folder), true, dfs::Trash::kSkip).status());
    }
    for (const std::string& path : left_out_) TUSK_TRY(files_.Delete(path, false, dfs::Trash::kUse).status());
    return OkStatus();
  }

 private:
  struct Object {
    UnnamedObject stored, planned;
    bool is_unchecked = false;
  };

  // The copy has only a second name for such a table.
  static std::string WhyItIsShared(const UnnamedObject& object) {
    if (!object.definition) return {};
    const catalog::Definition& definition = *object.definition;
    if (object.Is(CopiedKind::kFiles) && definition.format == warehouse::kForeignTableFormat) return "it is a foreign table";
    if (object.Is(CopiedKind::kTable) || (object.Is(CopiedKind::kFiles) && files::IsHiveTable(definition.options)))
      return "a change of it would reach the files in " + definition.location;
    return {};
  }

  void LeaveOut(const std::string& name, const dfs::FileStatus& file, const std::string& reason) {
    work_.Notice(name + " is left out, because " + reason);
    left_out_.push_back(file.path);
  }

  bool Has(const dialect::Name& name) const { return name.schema == name_ && objects_.contains(name.name); }

  static void SetPlanned(tables::Metadata metadata, Object* object) {
    if (metadata == object->planned.table->metadata) return;
    auto table = std::make_shared<tables::Snapshot>(*object->planned.table);
    table->metadata = std::move(metadata);
    object->planned.table = std::move(table);
  }

  static dialect::Name NameOfReference(const dialect::Reference& reference) {
    return reference.kind == dialect::Reference::Kind::kSequence ? warehouse::ParseQualifiedName(reference.name.name)
                                                                 : reference.name;
  }

  // PostgreSQL's parser refuses a query in the engine's dialect, such as that of a Hive view, so its qualifiers are found as words.
  void FollowInEngineText(std::string* query) const {
    const std::string quoted = SqlName(original_).sql();
    dialect::Scanner scanner(*query);
    std::string followed;
    size_t copied = 0;
    dialect::Token before, token = scanner.Next();
    while (token.kind != dialect::Token::Kind::kEnd) {
      const dialect::Token next = scanner.Next();
      const bool is_original = scanner.Is(token, original_) || scanner.TextOf(token) == quoted;
      if (is_original && scanner.TextOf(before) != "." && scanner.TextOf(next) == ".") {
        followed += query->substr(copied, token.begin - copied) + SqlName(name_).sql();
        copied = token.end;
      }
      before = std::exchange(token, next);
    }
    query->replace(0, copied, followed);
  }

  void FollowInText(warehouse::StoredText* text) const {
    std::vector<dialect::Reference> references = warehouse::ReferencesOf(*text);
    if (references.empty() && text->role == warehouse::StoredText::Role::kQuery) return FollowInEngineText(&text->text);
    warehouse::Dependent dependent{.text = *text};
    for (dialect::Reference& reference : references) {
      if (reference.kind == dialect::Reference::Kind::kColumn) continue;
      reference.name = NameOfReference(reference);
      if (reference.name.schema == original_) dependent.references.push_back(std::move(reference));
    }
    if (dependent.references.empty()) return;
    text->text = warehouse::WithReplacements(dependent, [this](const dialect::Reference& reference) {
      return std::optional(warehouse::WrittenName(reference, {name_, reference.name.name}));
    });
  }

  void FollowInSearchPath(const std::string& owner, std::string* text) const {
    std::vector<std::string> path = warehouse::ParseSearchPath(*text, owner);
    if (std::ranges::count(path, original_) == 0) return;
    std::ranges::replace(path, original_, name_);
    *text = SqlNameList(path).sql();
  }

  // A view stores the oids of its columns' types, which follow from their names.
  void FollowInTypeOid(std::string* oid) const {
    for (auto file = objects_.lower_bound(std::string(catalog::kTypeFile)); file != objects_.end(); ++file) {
      if (!file->first.starts_with(catalog::kTypeFile)) return;
      const std::string type = file->first.substr(catalog::kTypeFile.size());
      for (const uint32_t of_array : {0u, 1u}) {
        if (*oid != std::to_string(warehouse::TypeOid(original_, type) + of_array)) continue;
        *oid = std::to_string(warehouse::TypeOid(name_, type) + of_array);
        return;
      }
    }
  }

  void FollowName(const std::string& owner, catalog::Definition* definition) const {
    if (name_ == original_) return;
    warehouse::EditTexts(definition, [this](warehouse::StoredText* text) { FollowInText(text); });
    FollowInSearchPath(owner, &definition->search_path);
    for (auto& [option, value] : definition->options) {
      if (option.starts_with("user_type.")) FollowInTypeOid(&value);
    }
    // After a rename, such a body would fail. Here it would use the original.
    for (catalog::UserFunction& function : definition->functions) {
      warehouse::StoredText body{warehouse::StoredText::Role::kFunctionBody, "", function.text};
      if (!function.has_standard_body) FollowInText(&body);
      function.text = std::move(body.text);
    }
    const std::string from = work_.catalog.FolderOf(original_);
    if (definition->kind == CopiedKind::kFiles && definition->location.starts_with(from + "/"))
      definition->location.replace(0, from.size(), work_.catalog.FolderOf(name_));
  }

  void FollowName(const std::string& owner, tables::Metadata* metadata) const {
    if (name_ == original_) return;
    warehouse::EditTexts(metadata, [this](warehouse::StoredText* text) { FollowInText(text); });
    if (auto view = warehouse::MaterializedViewOf(*metadata)) {
      FollowInSearchPath(owner, &view->search_path);
      warehouse::PutMaterializedView(*view, metadata);
    }
  }

  void CutTies(const std::string& table, tables::Metadata* metadata) {
    for (const tables::ForeignKey& key : tables::ForeignKeysOf(*metadata)) {
      const dialect::Name referenced{key.referenced_schema, key.referenced_table};
      if (Has(referenced)) continue;
      work_.Notice("the foreign key " + key.name + " of " + table + " to " + warehouse::QualifiedName(referenced) +
                   " is left out");
      tables::EraseForeignKey(key.name, metadata);
    }
    std::vector<warehouse::AttachedPartition> partitions = warehouse::AttachedPartitionsOf(*metadata);
    const size_t detached = std::erase_if(partitions, [&](const warehouse::AttachedPartition& partition) {
      if (Has(partition.table)) return false;
      work_.Notice(table + " no longer has the partition " + warehouse::QualifiedName(partition.table));
      return true;
    });
    if (detached > 0) warehouse::SetAttachedPartitions(partitions, metadata);
    if (const auto parent = warehouse::PartitionParentOf(*metadata); parent && !Has(*parent)) {
      work_.Notice(table + " is no longer a partition of " + warehouse::QualifiedName(*parent));
      warehouse::SetPartitionParent(std::nullopt, metadata);
    }
    if (views::EraseViewOptions(metadata)) work_.Notice(table + " is no longer continuous, and keeps these rows until a REFRESH");
  }

  // Only the engine's text of a default shows the sequences that it uses through domains and functions.
  Status PlanExpressions(Object* object) {
    const std::string& table = object->planned.name.name;
    tables::Metadata metadata = object->planned.table->metadata;
    const auto cut = [&](tables::Field* field) {
      work_.Notice("column \"" + field->name + "\" of " + table + " loses its default, which uses a sequence outside the schema");
      return SetColumnDefault(work_, warehouse::UserTypeOf(*field) ? "NULL" : "", field);
    };
    const auto is_outside = [this](const dialect::Name& sequence) { return !Has(sequence); };
    const auto names_outside = [&](const dialect::Reference& reference) {
      return reference.kind == dialect::Reference::Kind::kSequence && is_outside(NameOfReference(reference));
    };
    // The sequence may be gone, and then the default could not be translated.
    for (tables::Field& field : metadata.fields) {
      if (std::ranges::any_of(dialect::ReferencesInExpression(warehouse::DefaultTextOf(field)), names_outside))
        TUSK_TRY(cut(&field));
    }
    Status fits = warehouse::RefersToOthers(metadata) ? TranslateExpressions(work_, &metadata) : OkStatus();
    if (fits.ok()) fits = CheckRowsStillFit(work_, TargetOf(object->planned));
    if (IsMisfit(fits)) {
      SqlError error = FromStatus(fits);
      error.hint = "Bring back what " + table + " depends on, or delete " + object->stored.folder + " to go on without it.";
      return ToStatus(error);
    }
    TUSK_TRY(fits);
    for (tables::Field& field : metadata.fields) {
      if (const std::string own = warehouse::FieldProperty(field, warehouse::field_property::kSequence); !own.empty()) {
        warehouse::SetFieldProperty(warehouse::field_property::kDefault, warehouse::NextValueExpression(name_, own), &field);
      } else if (std::ranges::any_of(SequencesAdvancedBy(warehouse::DefaultOf(field)), is_outside)) {
        TUSK_TRY(cut(&field));
      }
    }
    SetPlanned(std::move(metadata), object);
    return OkStatus();
  }

  Status LeaveOutMisfits(ProposedSchema* proposed) {
    std::vector<std::string> misfits;
    for (auto& [name, object] : objects_) {
      const Status fits = object.is_unchecked ? OkStatus() : CheckQueryStillFits(work_, object.planned);
      if (IsUnreadable(fits)) {
        WarnOfUnchecked(work_, name, fits);
        object.is_unchecked = true;
      } else if (!IsMisfit(fits)) {
        TUSK_TRY(fits);
      } else if (object.planned.table) {
        tables::Metadata metadata = object.planned.table->metadata;
        work_.Notice(name +
                     " becomes a table, because its query no longer fits: " + warehouse::MaterializedViewOf(metadata)->text);
        metadata.configuration.erase("tusk.materialized_view");
        SetPlanned(std::move(metadata), &object);
      } else {
        LeaveOut(name, object.stored.file, "its query no longer fits: " + object.planned.definition->text);
        proposed->RemoveView(object.planned.name);
        misfits.push_back(name);
      }
    }
    for (const std::string& name : misfits) objects_.erase(name);
    return OkStatus();
  }

  static warehouse::Target TargetOf(const UnnamedObject& table) {
    return {{table.name.schema, table.name.name, 0, table.file.owner, table.file.mode, table.folder}, table.table};
  }

  // A sequence has its position and its privileges in a directory outside the schema, which the copy shares with the original.
  Status MakeOwnPosition(UnnamedObject* sequence) {
    const std::string shared = sequence->definition->location;
    const std::string own = catalog::SequenceFolder(work_.catalog.warehouse(), std::to_string(SecureRandom64()));
    Result<catalog::SequencePosition> position = warehouse::PositionOf(files_, shared);
    const Code code = position.status().code();
    const bool is_lost = code == Code::kNotFound || code == Code::kCorruption || code == Code::kPermissionDenied;
    if (is_lost) {
      TUSK_ASSIGN(const catalog::SequenceRules rules, catalog::RulesOf(sequence->definition->options));
      position = catalog::SequencePosition{rules.start, false};
      work_.Notice("the sequence " + sequence->name.name + " has lost its position and its privileges");
    }
    TUSK_TRY(position.status());
    TUSK_TRY(files_.Mkdirs(own, false, dfs::NewMode{0700, 0700}));
    if (!is_lost) {
      TUSK_ASSIGN(const dfs::FileStatus original, files_.Stat(shared));
      if (original.owner == sequence->file.owner) TUSK_TRY(CopyOwnership(files_, original, own));
    }
    TUSK_TRY(warehouse::SetPosition(files_, own, *position));
    for (const std::string& path : {dfs::JoinDfsPath(own, catalog::NameOf(*position)), own})
      TUSK_TRY(files_.SetOwner(path, sequence->file.owner, ""));
    sequence->definition->location = own;
    return OkStatus();
  }

  // Passwords are outside the schema, too, and a change of the table's owner takes their directory with it.
  Status MakeOwnPasswords(UnnamedObject* table) {
    const std::string& warehouse = work_.catalog.warehouse();
    if (catalog::PasswordFolderOf(warehouse, *table->definition).empty()) return OkStatus();
    Result<catalog::Definition> whole = catalog::WithPasswords(files_, warehouse, table->file.owner, *table->definition);
    if (whole.status().code() == Code::kPermissionDenied) {
      work_.Notice("the table " + table->name.name + " has lost its passwords");
      whole = catalog::WithoutPasswords(*table->definition);
    }
    TUSK_TRY(whole.status());
    TUSK_TRY(catalog::StorePasswords(files_, warehouse, table->file.owner, &*whole).status());
    *table->definition = std::move(*whole);
    return OkStatus();
  }

  // The original may have been restarted or dropped since. The rows of a partition are numbered by the tables above it, too.
  Status AdvanceSequencesOf(const UnnamedObject& table) {
    if (table.table->files.empty()) return OkStatus();
    tables::SnapshotPtr numbering = table.table;
    for (size_t depth = 0; numbering && depth < objects_.size(); ++depth) {
      for (const tables::Field& field : numbering->metadata.fields) {
        for (const dialect::Name& name : SequencesAdvancedBy(warehouse::DefaultOf(field))) {
          const UnnamedObject* const sequence = Has(name) ? &objects_.at(name.name).planned : nullptr;
          if (sequence == nullptr || !sequence->Is(CopiedKind::kSequence)) continue;
          const std::string stored = warehouse::StoredRows(work_, TargetOf(table), table.table->files);
          TUSK_TRY(AdvanceSequence(work_, name.name, *sequence->definition, field.name,
                                   FormatSql("SELECT {} FROM {}", SqlName(field.name), RawSql(stored))));
        }
      }
      const auto parent = warehouse::PartitionParentOf(numbering->metadata);
      numbering = parent && Has(*parent) ? objects_.at(parent->name).planned.table : nullptr;
    }
    return OkStatus();
  }

  Status WriteDefinition(const UnnamedObject& object) {
    const std::string written = warehouse::NewHiddenPath(std::string(dfs::PathParent(object.file.path)));
    TUSK_TRY(dfs::WriteWholeFile(files_, written, catalog::ToJson(*object.definition),
                                 {.create_parents = false, .durable = true, .mode = dfs::NewMode{0600, 0600}}));
    TUSK_TRY(CopyOwnership(files_, object.file, written));
    return files_.Rename(written, object.file.path, dfs::Existing::kReplace);
  }

  Work& work_;
  dfs::FileSystem& files_;
  const std::string name_, original_;
  std::map<std::string, Object> objects_;
  std::vector<std::string> left_out_;
};

Status CheckNameOfRestoredSchema(Work& work, const std::string& name) {
  TUSK_TRY(catalog::CheckName(name));
  if (name.starts_with("pg_"))
    return ToStatus({"42939", "unacceptable schema name \"" + name + "\"", "The prefix \"pg_\" is reserved for system schemas."});
  TUSK_ASSIGN(const bool is_taken, work.names.SchemaExists(name));
  return is_taken ? Refuse(sqlstate::kDuplicateSchema, "schema \"" + name + "\" already exists", "Choose another name.")
                  : OkStatus();
}

// New Hive tables of the copy would be stored in the directories of the original's.
Status ForgetDatabaseLocation(Work& work, const std::string& path, const dfs::Xattr& attribute) {
  std::optional<DatabaseAttributes> database = ParseDatabaseAttributes(attribute.value);
  if (!database || database->location.empty()) return OkStatus();
  work.Notice("new Hive tables are no longer stored in " + std::exchange(database->location, ""));
  return work.catalog.files().SetXattr(path, {attribute.name, DatabaseAttributesJson(*database)}, dfs::XattrWrite::kAny);
}

}  // namespace

Status RestoreSchema(Work& work, const std::string& name, const std::string& directory, const std::string& original) {
  dfs::FileSystem& files = work.catalog.files();
  TUSK_TRY(CheckNameOfRestoredSchema(work, name));
  TUSK_ASSIGN(const std::string path, dfs::NormalizePath(directory));
  TUSK_ASSIGN(const std::string warehouse_path, dfs::NormalizePath(work.catalog.warehouse()));
  const Status misplaced =
      Refuse("22023", path + " is not a directory in " + warehouse_path + " whose name begins with .restored-");
  if (dfs::PathParent(path) != warehouse_path || !dfs::PathName(path).starts_with(".restored-")) return misplaced;
  TUSK_ASSIGN(const dfs::FileStatus file, files.StatLink(path));
  if (!file.is_directory) return misplaced;
  TUSK_TRY(work.names.access().RequireOwner(
      warehouse::Securable{catalog::ObjectType::kSchema, path, "", path, file.owner, "directory"}, work.user));
  TUSK_ASSIGN(const bool is_table, files.Exists(path + "/_delta_log"));
  if (is_table) return Refuse(sqlstate::kWrongObjectType, path + " is the directory of a table", "Use RESTORE TABLE.");

  const std::string inode = std::to_string(file.inode.value()) + " ";
  TUSK_ASSIGN(const std::vector<dfs::Xattr> attributes, files.GetXattrs(path, {}));
  for (const dfs::Xattr& attribute : attributes) {
    if (attribute.name != kRestoringAttribute || !attribute.value.starts_with(inode) || attribute.value == inode + name) continue;
    return Refuse("55000", "an earlier statement has begun to restore " + path + " as " + attribute.value.substr(inode.size()),
                  "Repeat that statement, or make a new copy.");
  }
  SchemaCopy copy(work, name, original);
  TUSK_TRY(copy.Read(path));
  TUSK_TRY(copy.Plan());
  TUSK_TRY(work.names.TakeReadFailure());
  TUSK_TRY(files.SetXattr(path, {kRestoringAttribute, inode + name}, dfs::XattrWrite::kAny));
  TUSK_TRY(copy.Rewrite());
  for (const dfs::Xattr& attribute : attributes) {
    if (attribute.name == "user.tusk.hive" && name != original) TUSK_TRY(ForgetDatabaseLocation(work, path, attribute));
  }
  TUSK_TRY(CommitWithMarker(work, {{path, work.catalog.FolderOf(name)}}));
  // If it stays, it does no harm, because a copy has another inode.
  (void)files.RemoveXattr(work.catalog.FolderOf(name), kRestoringAttribute).ok();
  return OkStatus();
}

}  // namespace tusk::sql::worker
