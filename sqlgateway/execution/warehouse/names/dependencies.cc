#include "sqlgateway/execution/warehouse/names/dependencies.h"

#include <utility>

#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/names/engine_references.h"
#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"
#include "sqlgateway/execution/warehouse/names/user_objects.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/language/dialect/system_names.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/storage/catalog/catalog_versions.h"
#include "sqlgateway/storage/tables/keys.h"

namespace tusk::sql::warehouse {
namespace {

using TextRole = StoredText::Role;
using ReferenceKind = dialect::Reference::Kind;

// Returns whether the text has changed.
bool EditText(const TextEditor& edit, TextRole role, const std::string& part, std::string* text,
              const std::string& search_path = {}) {
  if (text->empty()) return false;
  StoredText stored{role, part, *text, search_path};
  edit(&stored);
  return std::exchange(*text, stored.text) != stored.text;
}

bool EditName(const TextEditor& edit, TextRole role, const std::string& part, dialect::Name* name) {
  std::string text = QualifiedName(*name);
  if (!EditText(edit, role, part, &text)) return false;
  *name = ParseQualifiedName(text);
  return true;
}

void EditFunction(catalog::UserFunction* function, const TextEditor& edit) {
  const std::string signature = SignatureOf(*function);
  for (auto* list : {&function->parameters, &function->result_columns}) {
    for (catalog::FunctionParameter& parameter : *list) {
      EditText(edit, TextRole::kSignature, signature, &parameter.type);
      EditText(edit, TextRole::kParameterDefault, signature, &parameter.default_text);
    }
  }
  EditText(edit, TextRole::kSignature, signature, &function->result_type);
  if (function->has_standard_body) EditText(edit, TextRole::kFunctionBody, signature, &function->text);
}

void EditConstraints(tables::Metadata* metadata, const TextEditor& edit) {
  for (Check& check : ChecksOf(*metadata)) {
    if (EditText(edit, TextRole::kCheck, check.name, &check.text)) PutCheck(check, metadata);
  }
  for (tables::Index& index : tables::IndexesOf(*metadata)) {
    bool is_changed = EditText(edit, TextRole::kIndex, index.name, &index.predicate_text);
    for (tables::IndexElement& element : index.elements)
      is_changed |= EditText(edit, TextRole::kIndex, index.name, &element.text);
    if (is_changed) tables::PutIndex(index, metadata);
  }
  for (tables::ForeignKey& key : tables::ForeignKeysOf(*metadata)) {
    dialect::Name table{key.referenced_schema, key.referenced_table};
    if (!EditName(edit, TextRole::kForeignKey, key.name, &table)) continue;
    key.referenced_schema = table.schema;
    key.referenced_table = table.name;
    tables::PutForeignKey(key, metadata);
  }
}

dialect::Name NameIn(const dialect::Reference& reference) {
  return reference.kind == ReferenceKind::kSequence ? ParseQualifiedName(reference.name.name) : reference.name;
}

ObjectId::Kind KindReferredTo(const dialect::Reference& reference) {
  return reference.kind == ReferenceKind::kType       ? ObjectId::Kind::kType
         : reference.kind == ReferenceKind::kFunction ? ObjectId::Kind::kFunction
                                                      : ObjectId::Kind::kRelation;
}

// Returns the object that a name without a schema means. Built-in objects come before those of the path.
std::optional<catalog::Relation> ResolveReference(NameResolver& names, const dialect::Reference& reference,
                                                  const std::vector<std::string>& path) {
  const dialect::Name name = NameIn(reference);
  if (reference.kind == ReferenceKind::kType) {
    if (types::FindBuiltInType(name.name) != nullptr) return std::nullopt;
    const auto type = FindUserType(names, name, &path);
    return type.ok() ? *type : std::nullopt;
  }
  if (reference.kind == ReferenceKind::kFunction) {
    const auto files = FindUserFunctions(names, name, &path);
    return files.ok() && !files->empty() ? std::optional(files->front()) : std::nullopt;
  }
  return dialect::SystemRelation("", name.name).empty() ? FindInPath(names, name, path) : std::nullopt;
}

std::vector<dialect::Reference> ReferencesInAnySyntax(engine::Engine& engine, const StoredText& text) {
  std::vector<dialect::Reference> references = ReferencesOf(text);
  return references.empty() && text.role == TextRole::kQuery ? RelationsInEngineQuery(engine, text.text) : references;
}

class DependentFinder {
 public:
  DependentFinder(NameResolver& names, const ObjectId& object) : names_(names), object_(object) {}
  std::vector<Dependent> Take() { return std::move(found_); }

  // `stored` is a Definition or a table's Metadata.
  template <class Stored>
  void Search(const catalog::Relation& holder, Stored stored) {
    size_t index = 0;
    EditTexts(&stored, [&](const StoredText* text) {
      std::vector<dialect::Reference> references = ReferencesToObject(holder, *text);
      if (!references.empty()) found_.push_back({holder, *text, index, std::move(references)});
      ++index;
    });
  }

 private:
  std::vector<dialect::Reference> ReferencesToObject(const catalog::Relation& holder, const StoredText& text) {
    const std::string& wanted = object_.name.name;
    // Most texts need not be parsed. A name with a quote is spelled differently in them.
    if (wanted.find_first_of("\"'") == wanted.npos && text.text.find(wanted) == text.text.npos) return {};
    std::vector<dialect::Reference> references;
    for (dialect::Reference& reference : ReferencesInAnySyntax(names_.engine(), text)) {
      if (reference.kind == ReferenceKind::kColumn) continue;
      dialect::Name name = NameIn(reference);
      if (object_.kind != ObjectId::Kind::kSchema && (KindReferredTo(reference) != object_.kind || name.name != wanted)) continue;
      if (name.schema.empty() && text.role == TextRole::kQuery) {
        if (const auto found = ResolveReference(names_, reference, PathOfStoredQuery(holder, text.search_path)))
          name.schema = found->schema;
      }
      if (name.schema != object_.name.schema) continue;
      reference.name = std::move(name);
      references.push_back(std::move(reference));
    }
    return references;
  }

  NameResolver& names_;
  const ObjectId& object_;
  std::vector<Dependent> found_;
};

}  // namespace

std::string QualifiedName(const dialect::Name& name) {
  return FormatSql("{}.{}", dialect::ShortSqlName(name.schema), dialect::ShortSqlName(name.name));
}

std::string WrittenName(const dialect::Reference& reference, const dialect::Name& name) {
  return reference.kind == ReferenceKind::kSequence ? text::QuoteSqlString(QualifiedName(name)) : QualifiedName(name);
}

std::string SignatureOf(const catalog::UserFunction& function) {
  std::string list;
  for (const catalog::FunctionParameter& parameter : function.parameters) list += (list.empty() ? "" : ", ") + parameter.type;
  return list;
}

void EditTexts(catalog::Definition* definition, const TextEditor& edit) {
  if (definition->kind == catalog::Definition::Kind::kView)
    EditText(edit, TextRole::kQuery, "", &definition->text, definition->search_path);
  EditText(edit, TextRole::kDomainBase, "", &definition->type.base_type);
  EditText(edit, TextRole::kDomainDefault, "", &definition->type.default_text);
  for (catalog::DomainCheck& check : definition->type.checks) EditText(edit, TextRole::kDomainCheck, check.name, &check.text);
  for (catalog::UserFunction& function : definition->functions) EditFunction(&function, edit);
}

void EditTexts(tables::Metadata* metadata, const TextEditor& edit) {
  auto view = MaterializedViewOf(*metadata);
  if (view && EditText(edit, TextRole::kQuery, "", &view->text, view->search_path)) PutMaterializedView(*view, metadata);
  for (tables::Field& field : metadata->fields) {
    auto type = UserTypeOf(field);
    if (type && EditName(edit, TextRole::kColumnType, field.name, &type->name)) SetUserType(type, &field);
    std::string text = DefaultTextOf(field);
    if (EditText(edit, TextRole::kDefault, field.name, &text))
      SetDefault(FieldProperty(field, field_property::kDefault), text, &field);
  }
  EditConstraints(metadata, edit);
  std::vector<AttachedPartition> partitions = AttachedPartitionsOf(*metadata);
  for (AttachedPartition& partition : partitions) {
    if (EditName(edit, TextRole::kPartition, "", &partition.table)) SetAttachedPartitions(partitions, metadata);
  }
  auto parent = PartitionParentOf(*metadata);
  if (parent && EditName(edit, TextRole::kPartitionParent, "", &*parent)) SetPartitionParent(parent, metadata);
}

std::vector<dialect::Reference> ReferencesOf(const StoredText& text) {
  std::string_view prefix = "SELECT ";
  switch (text.role) {
    case TextRole::kQuery:
    case TextRole::kFunctionBody: prefix = ""; break;
    case TextRole::kForeignKey:
    case TextRole::kPartition:
    case TextRole::kPartitionParent: prefix = "SELECT FROM "; break;
    case TextRole::kColumnType:
    case TextRole::kDomainBase:
    case TextRole::kSignature: prefix = "SELECT NULL::"; break;
    default: break;
  }
  return dialect::ReferencesAfter(prefix, text.text);
}

std::vector<std::string> RelationNamesIn(engine::Engine& engine, const StoredText& text) {
  std::vector<std::string> names;
  for (const dialect::Reference& reference : ReferencesInAnySyntax(engine, text)) {
    if (reference.kind != ReferenceKind::kColumn && KindReferredTo(reference) == ObjectId::Kind::kRelation)
      names.push_back(NameIn(reference).name);
  }
  return names;
}

bool RefersToOthers(tables::Metadata metadata) {
  bool refers = false;
  EditTexts(&metadata, [&refers](const StoredText* text) {
    refers |= text->role == TextRole::kQuery;
    if (refers) return;
    for (const dialect::Reference& reference : ReferencesOf(*text))
      refers |= reference.kind != ReferenceKind::kColumn && !NameIn(reference).schema.empty();
  });
  return refers;
}

bool HasEngineSyntax(const Dependent& dependent) {
  const StoredText& text = dependent.text;
  return text.role == TextRole::kQuery && !text.text.empty() && ReferencesOf(text).empty();
}

std::vector<Dependent> DependentsOf(NameResolver& names, const ObjectId& object) {
  const SearchRights rights(names);
  if (names.reads().dependents.empty()) {
    const auto versions = catalog::CatalogVersions::Read(names.catalog().files(), names.catalog().warehouse());
    names.NoteIfReadFailure(versions.status());
    names.reads().references_version = versions.ok() ? versions->Of(catalog::CatalogPart::kReferences) : std::nullopt;
    names.mentions().Invalidate();
  }
  DependentFinder finder(names, object);
  if (object.kind == ObjectId::Kind::kRelation) {
    for (const catalog::Relation& holder : ObjectsMentioning(names, object.name.name)) {
      if (!holder.is_table()) {
        finder.Search(holder, *holder.definition);
      } else if (const auto table = names.SnapshotEvenUnreadable(holder); table.ok()) {
        finder.Search(holder, (*table)->metadata);
      }
    }
  } else {
    for (const std::string_view prefix : {std::string_view(), catalog::kTypeFile, catalog::kFunctionFile}) {
      for (const catalog::Relation& holder : names.All(prefix)) {
        if (holder.definition && !holder.is_table()) finder.Search(holder, *holder.definition);
      }
    }
    for (const DependentTable& table : DependentTables(names)) finder.Search(table.relation, table.snapshot->metadata);
  }
  std::vector<Dependent> found = finder.Take();
  // An earlier search for the object may have missed what this one finds, so only the first one counts.
  std::set<uint32_t> oids;
  for (const Dependent& dependent : found) oids.insert(dependent.holder.oid);
  names.reads().dependents.try_emplace(object, std::move(oids));
  return found;
}

std::string QualifyNames(NameResolver& names, const StoredText& text, bool with_functions) {
  const std::vector<std::string> path = names.Path();
  return dialect::ReplaceReferences(
      text.text, ReferencesOf(text), [&](const dialect::Reference& reference) -> std::optional<std::string> {
        const bool is_wanted =
            reference.kind != ReferenceKind::kColumn && (with_functions || reference.kind != ReferenceKind::kFunction);
        if (!is_wanted || !NameIn(reference).schema.empty()) return std::nullopt;
        const auto found = ResolveReference(names, reference, path);
        if (!found) return std::nullopt;
        return WrittenName(reference, {found->schema, found->name});
      });
}

}  // namespace tusk::sql::warehouse
