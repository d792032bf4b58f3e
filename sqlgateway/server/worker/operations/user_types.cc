#include <algorithm>
#include <set>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/names/user_objects.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/row_conditions.h"
#include "sqlgateway/execution/warehouse/transactions/table_locks.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/drop.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/operations/user_objects.h"
#include "sqlgateway/server/worker/table_parts.h"

namespace tusk::sql::worker {
namespace {

using TypeChange = dialect::AlterType::Kind;

constexpr size_t kMaxLabelBytes = 63;

Status CheckLabel(const std::string& label) {
  if (label.size() <= kMaxLabelBytes) return OkStatus();
  return ToStatus({"42602", "invalid enum label \"" + label + "\"", "Labels must be 63 bytes or less."});
}

Status NoType(const dialect::Name& name) {
  return Refuse(sqlstate::kUndefinedObject, "type \"" + name.name + "\" does not exist");
}

dialect::Name NameOfType(const catalog::Relation& file) { return {file.schema, file.name.substr(catalog::kTypeFile.size())}; }

// Returns the file of a type that the user owns, or nothing if there is no such type.
Result<std::optional<catalog::Relation>> FindOwnType(Work& work, const dialect::Name& name, bool must_be_domain) {
  TUSK_ASSIGN(auto file, warehouse::FindUserType(work.names, name));
  if (!file) return file;
  if (must_be_domain && file->definition->type.is_enum)
    return Refuse(sqlstate::kWrongObjectType, "\"" + name.name + "\" is not a domain");
  file->name.insert(0, catalog::kTypeFile);
  const Status as_owner = RequireOwner(work, *file);
  if (!as_owner.ok() && FromStatus(as_owner).code == sqlstate::kNoPermission)
    return Refuse(sqlstate::kNoPermission, "must be owner of type " + name.name);
  TUSK_TRY(as_owner);
  return file;
}

Result<dialect::Name> FreeTypeFile(Work& work, const dialect::Name& name) {
  TUSK_ASSIGN(dialect::Name file, FileForNewObject(work, catalog::kTypeFile, name));
  TUSK_ASSIGN(const auto type, work.names.Find(file));
  TUSK_ASSIGN(const auto relation, work.names.FindEvenUnreadable({file.schema, name.name}));
  if (type || relation) return Refuse(sqlstate::kDuplicateObject, "type \"" + name.name + "\" already exists");
  return file;
}

Status DefineType(Work& work, const dialect::Name& name, catalog::UserType type) {
  TUSK_ASSIGN(const dialect::Name file, FreeTypeFile(work, name));
  work.transaction.Add({warehouse::NameChange::Kind::kDefine, file.schema, file.name, "", "",
                        catalog::ToJson({.kind = catalog::Definition::Kind::kType, .type = std::move(type)})});
  return OkStatus();
}

Status SetDomainDefault(Work& work, const std::string& text, catalog::UserType* domain) {
  domain->default_text.clear();
  if (text.empty()) return OkStatus();
  TUSK_ASSIGN(const types::Type base, warehouse::ResolveTypeName(work, domain->base_type));
  TUSK_ASSIGN(const StoredExpression value, TranslateExpression(work, text, {}, base));
  domain->default_text = value.text;
  // The engine reads literals when it binds them.
  return work.engine.Describe("SELECT " + value.sql).status();
}

Status AddDomainCheck(Work& work, const std::string& name, const dialect::CheckConstraint& check, catalog::UserType* domain) {
  TUSK_ASSIGN(const types::Type base, warehouse::ResolveTypeName(work, domain->base_type));
  TUSK_ASSIGN(const StoredExpression condition, TranslateCondition(work, check.text, {{"value", base}}));
  catalog::DomainCheck added{check.name, condition.text};
  const auto is_taken = [&] { return std::ranges::count(domain->checks, added.name, &catalog::DomainCheck::name) > 0; };
  if (is_taken())
    return Refuse(sqlstate::kDuplicateObject, "constraint \"" + check.name + "\" for domain \"" + name + "\" already exists");
  for (int number = 0; added.name.empty() || is_taken(); ++number)
    added.name = name + "_check" + (number == 0 ? "" : std::to_string(number));
  domain->checks.push_back(std::move(added));
  return OkStatus();
}

Status AlterLabels(Work& work, const dialect::AlterType& alter, const dialect::Name& name, std::vector<std::string>* labels) {
  const bool renames = alter.kind == TypeChange::kRenameLabel;
  const std::string& added = renames ? alter.text : alter.subject;
  TUSK_TRY(CheckLabel(added));
  const std::optional<std::string> old = renames ? alter.subject : alter.neighbor;
  const bool exists = std::ranges::count(*labels, added) > 0;
  if (exists && alter.may_skip) return work.Notice("enum label \"" + added + "\" already exists, skipping"), OkStatus();
  const auto place = old ? std::ranges::find(*labels, *old) : labels->end();
  if (old && place == labels->end()) return Refuse(sqlstate::kInvalidParameter, "\"" + *old + "\" is not an existing enum label");
  if (exists) return Refuse(sqlstate::kDuplicateObject, "enum label \"" + added + "\" already exists");
  if (!renames) return labels->insert(old && alter.after ? place + 1 : place, added), OkStatus();
  // Rows and stored texts hold the labels themselves.
  if (const Dependents users = warehouse::DependentsOf(work.names, {warehouse::ObjectId::Kind::kType, name}); !users.empty()) {
    return ToStatus({std::string(sqlstate::kNotSupported), "RENAME VALUE is not supported for a type that is in use",
                     DescribeDependent(work, users.front()) + " depends on type " + name.name,
                     "Add the new value, and update the rows."});
  }
  *place = added;
  return OkStatus();
}

Status AlterDomainCheck(Work& work, const dialect::AlterType& alter, std::vector<catalog::DomainCheck>* checks) {
  const auto found = std::ranges::find(*checks, alter.subject, &catalog::DomainCheck::name);
  if (found == checks->end()) {
    const std::string missing = "constraint \"" + alter.subject + "\" of domain \"" + alter.name.name + "\" does not exist";
    return alter.may_skip ? (work.Notice(missing + ", skipping"), OkStatus()) : Refuse(sqlstate::kUndefinedObject, missing);
  }
  if (alter.kind == TypeChange::kDropCheck) checks->erase(found);
  if (alter.kind != TypeChange::kRenameCheck) return OkStatus();
  if (std::ranges::count(*checks, alter.text, &catalog::DomainCheck::name) > 0)
    return Refuse(sqlstate::kDuplicateObject,
                  "constraint \"" + alter.text + "\" for domain \"" + alter.name.name + "\" already exists");
  found->name = alter.text;
  return OkStatus();
}

// Checks the columns of this domain, and of the domains over it, against its new constraints.
Status VerifyDomain(Work& work, const dialect::Name& domain, std::set<dialect::Name>* seen) {
  if (!seen->insert(domain).second) return OkStatus();
  for (const warehouse::Dependent& user : warehouse::DependentsOf(work.names, {warehouse::ObjectId::Kind::kType, domain})) {
    if (user.text.role == warehouse::StoredText::Role::kDomainBase) TUSK_TRY(VerifyDomain(work, NameOfType(user.holder), seen));
    if (user.text.role != warehouse::StoredText::Role::kColumnType) continue;
    TUSK_ASSIGN(const warehouse::Target table, warehouse::OpenTarget(work, {user.holder.schema, user.holder.name}));
    TUSK_ASSIGN(const size_t column, warehouse::ColumnNumber(table.snapshot->metadata, user.holder.name, user.text.part));
    TUSK_ASSIGN(const std::string condition, warehouse::UserTypeCondition(work, table.snapshot->metadata.fields[column]));
    TUSK_TRY(warehouse::ReadAllRows(work, "SELECT count(*) FROM " + warehouse::RowSource(work, table) + " WHERE " + condition)
                 .status());
    warehouse::LockCheckedRows(work, table.relation, *table.snapshot);
  }
  return OkStatus();
}

}  // namespace

std::string StoredTypeName(const types::Type& type) {
  if (!type.user) return types::DisplayName(type, true);
  const int own_dimensions = type.user->kind == types::UserType::Kind::kDomain ? type.user->base.dimensions : 0;
  return warehouse::QualifiedName({type.user->schema, type.user->name}) + (type.dimensions > own_dimensions ? "[]" : "");
}

Result<dialect::Name> FileForNewObject(Work& work, std::string_view prefix, const dialect::Name& name) {
  TUSK_ASSIGN(std::string schema, work.names.SchemaForNew(name));
  std::string file = std::string(prefix) + name.name;
  if (!catalog::IsFileOf(prefix, file))
    return Refuse(
        "42602",
        "\"" + name.name + "\" cannot be a name here: it becomes a file of the DFS, so it has no slash and at most 240 bytes");
  return dialect::Name{std::move(schema), std::move(file)};
}

Status RunCreateEnum(Work& work, const dialect::CreateEnum& create) {
  std::set<std::string> seen;
  for (const std::string& label : create.labels) {
    TUSK_TRY(CheckLabel(label));
    if (!seen.insert(label).second) return Refuse(sqlstate::kUnique, "enum label \"" + label + "\" is listed more than once");
  }
  return DefineType(work, create.name, {.labels = create.labels});
}

Status RunCreateDomain(Work& work, const dialect::CreateDomain& create) {
  TUSK_ASSIGN(const types::Type base, warehouse::ResolveTypeName(work, create.base_type));
  if (base.oid == types::oid::kRecord || base.oid == types::oid::kVoid || base.oid == types::oid::kUnknown)
    return Refuse(sqlstate::kDatatypeMismatch, "\"" + create.base_type + "\" is not a valid base type for a domain");
  catalog::UserType domain{.is_enum = false, .base_type = StoredTypeName(base), .not_null = create.not_null};
  const bool inherits_default = create.default_text.empty() && types::IsDomain(base);
  TUSK_TRY(SetDomainDefault(work, inherits_default ? base.user->default_text : create.default_text, &domain));
  for (const dialect::CheckConstraint& check : create.checks) TUSK_TRY(AddDomainCheck(work, create.name.name, check, &domain));
  return DefineType(work, create.name, std::move(domain));
}

Status RunAlterType(Work& work, const dialect::AlterType& alter) {
  const bool is_about_labels = alter.kind == TypeChange::kAddLabel || alter.kind == TypeChange::kRenameLabel;
  TUSK_ASSIGN(const auto file, FindOwnType(work, alter.name, !is_about_labels));
  if (!file) return NoType(alter.name);
  catalog::Definition definition = *file->definition;
  catalog::UserType& type = definition.type;
  if (is_about_labels && !type.is_enum) return Refuse(sqlstate::kWrongObjectType, alter.name.name + " is not an enum");
  switch (alter.kind) {
    case TypeChange::kAddLabel:
    case TypeChange::kRenameLabel: TUSK_TRY(AlterLabels(work, alter, NameOfType(*file), &type.labels)); break;
    case TypeChange::kSetDefault: TUSK_TRY(SetDomainDefault(work, alter.text, &type)); break;
    case TypeChange::kSetNotNull:
    case TypeChange::kDropNotNull: type.not_null = alter.kind == TypeChange::kSetNotNull; break;
    case TypeChange::kAddCheck:
      if (alter.check.text.empty()) return Refuse(sqlstate::kSyntaxError, "only a CHECK constraint can be added to a domain");
      TUSK_TRY(AddDomainCheck(work, alter.name.name, alter.check, &type));
      break;
    default: TUSK_TRY(AlterDomainCheck(work, alter, &type.checks));
  }
  if (definition == *file->definition) return OkStatus();
  ReplaceDefinition(work, *file, definition);
  std::set<dialect::Name> seen;
  if (alter.kind == TypeChange::kAddCheck || alter.kind == TypeChange::kSetNotNull)
    TUSK_TRY(VerifyDomain(work, NameOfType(*file), &seen));
  return RetranslateTables(work);
}

Status RenameOrCommentType(Work& work, const dialect::AlterObject& alter) {
  using Change = dialect::AlterObject::Change;
  TUSK_ASSIGN(const auto file, FindOwnType(work, alter.object.name, alter.kind == dialect::ObjectKind::kDomain));
  if (!file) return NoType(alter.object.name);
  if (alter.change == Change::kOwner) return ChangeOwnerLater(work, file->schema, &*file, alter.value);
  if (alter.change == Change::kComment) {
    catalog::Definition definition = *file->definition;
    definition.comment = alter.value;
    return ReplaceDefinition(work, *file, definition), OkStatus();
  }
  const warehouse::ObjectId type{warehouse::ObjectId::Kind::kType, NameOfType(*file)};
  dialect::Name name = type.name;
  (alter.change == Change::kRename ? name.name : name.schema) = alter.value;
  if (name == type.name && alter.change == Change::kSetSchema) return OkStatus();
  TUSK_ASSIGN(const dialect::Name new_file, FreeTypeFile(work, name));
  const Dependents dependents = warehouse::DependentsOf(work.names, type);
  TUSK_TRY(RequireMayRewrite(work, dependents, "rename type " + type.name.name));
  work.transaction.Add({warehouse::NameChange::Kind::kRename, file->schema, file->name, new_file.schema, new_file.name});
  return FollowRename(work, dependents, type, name);
}

Status DropTypes(Work& work, const dialect::DropObjects& drop) {
  Dropper dropper(work, drop.cascade);
  std::vector<dialect::Name> names;
  for (const dialect::ObjectName& object : drop.objects) {
    TUSK_ASSIGN(const auto file, FindOwnType(work, object.name, drop.kind == dialect::ObjectKind::kDomain));
    if (!file && !drop.if_exists) return NoType(object.name);
    if (!file) {
      work.Notice("type \"" + object.name.name + "\" does not exist, skipping");
      continue;
    }
    dropper.Expect({file->schema, file->name});
    names.push_back(NameOfType(*file));
  }
  for (const dialect::Name& name : names) TUSK_TRY(dropper.DropType(name));
  return OkStatus();
}

}  // namespace tusk::sql::worker
