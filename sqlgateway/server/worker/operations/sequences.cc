#include <algorithm>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/privileges/initial_privileges.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/sequences.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/dependents.h"
#include "sqlgateway/server/worker/operations/drop.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/operations/sequences.h"
#include "sqlgateway/server/worker/table_parts.h"

namespace tusk::sql::worker {
namespace {

catalog::Definition DefinitionOf(const std::string& folder, const catalog::SequenceRules& rules) {
  // What SELECT * FROM a sequence shows.
  return {.kind = catalog::Definition::Kind::kSequence,
          .location = folder,
          .options = catalog::ToOptions(rules),
          .columns = {{"last_value", "BIGINT"}, {"log_cnt", "BIGINT"}, {"is_called", "BOOLEAN"}}};
}

Result<catalog::SequenceRules> Rules(const dialect::Options& options, const catalog::SequenceRules* before = nullptr) {
  for (const auto& [name, value] : options) {
    if (std::ranges::count(options, name, &dialect::Options::value_type::first) > 1)
      return Refuse(sqlstate::kSyntaxError, "conflicting or redundant options");
    if (name == "sequence_name") return Refuse(sqlstate::kSyntaxError, "invalid sequence option SEQUENCE NAME");
    if (name == "cache" && std::strtoll(value.c_str(), nullptr, 10) < 1)
      return Refuse(sqlstate::kInvalidParameter, "CACHE (" + value + ") must be greater than zero");
  }
  auto rules = catalog::RulesOf(options, before);
  if (!rules.ok()) return Refuse(sqlstate::kInvalidParameter, rules.status().message());
  return rules;
}

// Returns the parts of a qualified name that is the value of an option.
std::vector<std::string> NamePartsOf(const std::string& value) {
  std::vector<std::string> parts(1);
  for (const char c : value) c == '\n' ? void(parts.emplace_back()) : parts.back().push_back(c);
  return parts;
}

// Returns the value of RESTART, if it is among the options.
Result<std::optional<int64_t>> RestartValue(const dialect::Options& options, const catalog::SequenceRules& rules) {
  const auto restart = std::ranges::find(options, "restart", &dialect::Options::value_type::first);
  if (restart == options.end()) return std::optional<int64_t>();
  TUSK_ASSIGN(const catalog::SequenceRules restarted, Rules({{"start", restart->second}}, &rules));
  return std::optional(restarted.start);
}

Status SetSequenceOwner(Work& work, const dialect::Name& name, const dialect::Options& options, bool is_new) {
  const auto option = std::ranges::find(options, "owned_by", &dialect::Options::value_type::first);
  if (option == options.end()) return OkStatus();
  TUSK_ASSIGN(const catalog::Relation sequence, work.names.Get(name));
  const std::vector<std::string> parts = NamePartsOf(option->second);
  if (parts.size() == 1 && parts[0] != "none")
    return Refuse(sqlstate::kSyntaxError, "invalid OWNED BY option", "Specify OWNED BY table.column or OWNED BY NONE.");
  if (const auto owner = is_new ? std::nullopt : FindSequenceOwner(work, sequence)) {
    if (warehouse::IdentityOf(owner->field) != '\0' && warehouse::OwnedSequencesOf(owner->field).front() == name.name)
      return Refuse(sqlstate::kNotSupported, "cannot change ownership of identity sequence");
    const auto disown = [&](tables::Field* field) -> Status {
      if (warehouse::FieldProperty(*field, warehouse::field_property::kSequence) == name.name)
        TUSK_TRY(SetColumnDefault(work, FormatSql("nextval({})", SqlString(warehouse::QualifiedName(name))), field));
      warehouse::SetOwnedBy(name.name, false, field);
      return OkStatus();
    };
    TUSK_TRY(EditColumn(work, owner->table, owner->field.name, disown));
  }
  if (parts.size() == 1) return OkStatus();
  const size_t last = parts.size() - 1;
  TUSK_ASSIGN(const catalog::Relation table, work.names.GetTable({last > 1 ? parts[last - 2] : "", parts[last - 1]}));
  if (table.schema != name.schema) return Refuse("55000", "sequence must be in same schema as table it is linked to");
  return EditColumn(work, {table.schema, table.name}, parts[last], [&name](tables::Field* field) {
    warehouse::SetOwnedBy(name.name, true, field);
    return OkStatus();
  });
}

Status DefineSequence(Work& work, const std::string& schema, const std::string& name, const dialect::Options& options,
                      bool is_of_column) {
  TUSK_ASSIGN(const catalog::SequenceRules rules, Rules(options));
  const std::string folder = catalog::SequenceFolder(
      schema == catalog::kTemporary ? work.catalog.FolderOf(schema) : work.catalog.warehouse(), std::to_string(SecureRandom64()));
  TUSK_ASSIGN(const std::optional<int64_t> first, RestartValue(options, rules));
  work.transaction.Add(
      {warehouse::NameChange::Kind::kDefine, schema, name, "", "", catalog::ToJson(DefinitionOf(folder, rules)), false});
  TUSK_TRY(warehouse::SetInitialPrivileges(work, {schema, name, catalog::ObjectType::kSequence, folder, is_of_column}));
  return warehouse::SetPosition(work.catalog.files(), folder, {first.value_or(rules.start), false});
}

Result<std::string> FreeSequenceName(Work& work, const std::string& schema, const std::string& table, const std::string& column) {
  const std::string name = table + "_" + column + "_seq";
  for (int number = 0;; ++number) {
    const std::string candidate = name + (number == 0 ? "" : std::to_string(number));
    TUSK_ASSIGN(const auto taken, work.names.FindEvenUnreadable({schema, candidate}));
    if (!taken) return candidate;
  }
}

Status CheckCanBeNumbered(const tables::Field& field) {
  const types::Type type = warehouse::ColumnType(field);
  if (!warehouse::UserTypeOf(field) && (type.Is(types::oid::kInt2) || type.Is(types::oid::kInt4) || type.Is(types::oid::kInt8)))
    return OkStatus();
  return Refuse(sqlstate::kInvalidParameter, "identity column type must be smallint, integer, or bigint");
}

}  // namespace

std::optional<SequenceOwner> FindSequenceOwner(Work& work, const catalog::Relation& sequence) {
  std::vector<catalog::Relation> relations = work.names.All();
  // The table's name usually begins that of the sequence.
  std::stable_partition(relations.begin(), relations.end(),
                        [&sequence](const catalog::Relation& table) { return sequence.name.starts_with(table.name); });
  for (const catalog::Relation& table : relations) {
    if (table.schema != sequence.schema || !table.is_table()) continue;
    const auto snapshot = work.names.Snapshot(table);
    if (!snapshot.ok()) continue;
    for (const tables::Field& field : (*snapshot)->metadata.fields) {
      if (std::ranges::count(warehouse::OwnedSequencesOf(field), sequence.name) > 0)
        return SequenceOwner{{table.schema, table.name}, field};
    }
  }
  return std::nullopt;
}

Status EditColumn(Work& work, const dialect::Name& table, const std::string& column,
                  const std::function<Status(tables::Field*)>& edit) {
  return EditTable(work, table, "ALTER TABLE", [&](tables::Metadata* metadata) -> Status {
    TUSK_ASSIGN(const size_t number, warehouse::ColumnNumber(*metadata, table.name, column));
    return edit(&metadata->fields[number]);
  });
}

Status NumberBySequence(Work& work, const dialect::Name& table, dialect::Options options, tables::Field* field) {
  TUSK_TRY(CheckCanBeNumbered(*field));
  const types::Type type = warehouse::ColumnType(*field);
  TUSK_ASSIGN(std::string sequence, FreeSequenceName(work, table.schema, table.name, field->name));
  if (const auto named = std::ranges::find(options, "sequence_name", &dialect::Options::value_type::first);
      named != options.end()) {
    const std::vector<std::string> parts = NamePartsOf(named->second);
    if (parts.size() > 1 && parts[parts.size() - 2] != table.schema)
      return Refuse("55000", "sequence must be in same schema as table it is linked to");
    sequence = parts.back();
    TUSK_TRY(catalog::CheckName(sequence));
    TUSK_ASSIGN(const auto taken, work.names.FindEvenUnreadable({table.schema, sequence}));
    if (taken) return Refuse(sqlstate::kDuplicateTable, "relation \"" + sequence + "\" already exists");
    options.erase(named);
  }
  options.insert(options.begin(), {"as", types::DisplayName(type)});
  TUSK_TRY(DefineSequence(work, table.schema, sequence, options, true));
  warehouse::SetFieldProperty(warehouse::field_property::kSequence, sequence, field);
  warehouse::SetDefault(warehouse::NextValueExpression(table.schema, sequence), "", field);
  return OkStatus();
}

Status AlterIdentity(Work& work, const dialect::AlterAction& action, const dialect::Name& table, tables::Field* field) {
  using Kind = dialect::AlterAction::Kind;
  const std::string column = "column \"" + field->name + "\" of relation \"" + table.name + "\"";
  const auto wrong_state = [&column](const std::string& what) { return Refuse("55000", column + what); };
  const bool is_identity = warehouse::IdentityOf(*field) != '\0';
  if (action.kind == Kind::kAddIdentity) {
    TUSK_TRY(CheckCanBeNumbered(*field));
    if (field->nullable) return wrong_state(" must be declared NOT NULL before identity can be added");
    if (is_identity) return wrong_state(" is already an identity column");
    if (warehouse::DefaultOf(*field) != "NULL") return wrong_state(" already has a default value");
    warehouse::SetIdentity(action.added.identity, field);
    return NumberBySequence(work, table, action.options, field);
  }
  if (!is_identity && action.if_exists) return work.Notice(column + " is not an identity column, skipping"), OkStatus();
  if (!is_identity) return wrong_state(" is not an identity column");
  const dialect::Name sequence{table.schema, warehouse::FieldProperty(*field, warehouse::field_property::kSequence)};
  if (action.kind == Kind::kSetIdentity) {
    if (action.added.identity != '\0') warehouse::SetIdentity(action.added.identity, field);
    return Run(work, dialect::AlterSequence{sequence, false, action.options}).status();
  }
  warehouse::SetIdentity('\0', field);
  TUSK_TRY(SetColumnDefault(work, "", field));
  warehouse::SetOwnedBy(sequence.name, false, field);
  return Dropper(work, false).DropOwnedSequence(sequence);
}

Result<Outcome> Run(Work& work, const dialect::CreateSequence& create) {
  TUSK_TRY(catalog::CheckName(create.name.name));
  TUSK_ASSIGN(const std::string schema, work.names.SchemaForNew(create.name, create.temporary));
  TUSK_ASSIGN(const auto existing, work.names.FindEvenUnreadable({schema, create.name.name}));
  if (existing) {
    if (!create.if_not_exists) return Refuse(sqlstate::kDuplicateTable, "relation \"" + create.name.name + "\" already exists");
    work.Notice("relation \"" + create.name.name + "\" already exists, skipping");
    return Outcome{"CREATE SEQUENCE"};
  }
  TUSK_TRY(DefineSequence(work, schema, create.name.name, create.options, false));
  TUSK_TRY(SetSequenceOwner(work, {schema, create.name.name}, create.options, true));
  return Outcome{"CREATE SEQUENCE"};
}

Result<Outcome> Run(Work& work, const dialect::AlterSequence& alter) {
  const Outcome done{"ALTER SEQUENCE"};
  TUSK_ASSIGN(const auto found, work.names.Find(alter.name));
  if (!found && alter.if_exists)
    return work.Notice("relation \"" + alter.name.name + "\" does not exist, skipping"), Outcome{done.tag};
  TUSK_ASSIGN(const catalog::Relation sequence, work.names.Get(alter.name));
  if (!sequence.Is(catalog::Definition::Kind::kSequence))
    return Refuse(sqlstate::kWrongObjectType, "\"" + sequence.name + "\" is not a sequence");
  TUSK_TRY(RequireOwner(work, sequence));
  TUSK_ASSIGN(const catalog::SequenceRules before, Rules(sequence.definition->options));
  TUSK_ASSIGN(const catalog::SequenceRules rules, Rules(alter.options, &before));
  TUSK_ASSIGN(const std::optional<int64_t> restart, RestartValue(alter.options, rules));
  TUSK_TRY(SetSequenceOwner(work, {sequence.schema, sequence.name}, alter.options, false));
  if (restart) TUSK_TRY(warehouse::SetPosition(work.catalog.files(), sequence.definition->location, {*restart, false}));
  if (restart && work.state.transaction != 'I' && !work.names.IsChangedHere({sequence.schema, sequence.name})) {
    work.notices.push_back({"01000", "ROLLBACK will not undo the restart of sequence \"" + sequence.name + "\"", "",
                            "After a rollback, use setval so that no number is given twice."});
  }
  if (rules != before) {
    catalog::Definition definition = *sequence.definition;
    definition.options = catalog::ToOptions(rules);
    ReplaceDefinition(work, sequence, definition);
  }
  return Outcome{done.tag};
}

}  // namespace tusk::sql::worker
