#include "common/base/random.h"
#include "common/base/try.h"
#include "sqlgateway/warehouse/field_properties.h"
#include "sqlgateway/warehouse/sequences.h"
#include "sqlgateway/worker/authorize.h"
#include "sqlgateway/worker/operations/operations.h"
#include "sqlgateway/worker/table_parts.h"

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
  auto rules = catalog::RulesOf(options, before);
  if (!rules.ok()) return Refuse(sqlstate::kInvalidParameter, rules.status().message());
  return rules;
}

}  // namespace

Status DefineSequence(Work& work, const std::string& schema, const std::string& name, const dialect::Options& options) {
  TUSK_ASSIGN(const catalog::SequenceRules rules, Rules(options));
  const std::string folder = catalog::SequenceFolder(
      schema == catalog::kTemporary ? work.catalog.FolderOf(schema) : work.catalog.warehouse(), std::to_string(SecureRandom64()));
  TUSK_TRY(warehouse::SetPosition(work.catalog.files(), folder, {rules.start, false}));
  work.transaction.Add(
      {warehouse::NameChange::Kind::kDefine, schema, name, "", "", catalog::ToJson(DefinitionOf(folder, rules)), false});
  return RestrictNewRelation(work, schema, name, catalog::ObjectType::kSequence, folder);
}

Result<std::string> FreeSequenceName(Work& work, const std::string& schema, const std::string& table, const std::string& column) {
  const std::string name = table + "_" + column + "_seq";
  for (int number = 0;; ++number) {
    const std::string candidate = name + (number == 0 ? "" : std::to_string(number));
    TUSK_ASSIGN(const auto taken, work.names.Find({schema, candidate}));
    if (!taken) return candidate;
  }
}

Result<Outcome> Run(Work& work, const dialect::CreateSequence& create) {
  TUSK_TRY(catalog::CheckName(create.name.name));
  TUSK_ASSIGN(const std::string schema, work.names.SchemaForNew(create.name, create.temporary));
  TUSK_ASSIGN(const auto existing, work.names.Find({schema, create.name.name}));
  if (existing) {
    if (!create.if_not_exists) return Refuse(sqlstate::kDuplicateTable, "relation \"" + create.name.name + "\" already exists");
    work.Notice("relation \"" + create.name.name + "\" already exists, skipping");
    return Outcome{"CREATE SEQUENCE"};
  }
  TUSK_TRY(DefineSequence(work, schema, create.name.name, create.options));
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
  for (const auto& [name, value] : alter.options) {
    if (name != "restart") continue;
    const int64_t at = value == "true" ? rules.start : std::strtoll(value.c_str(), nullptr, 10);
    if (at < rules.lowest || at > rules.highest)
      return Refuse(sqlstate::kInvalidParameter, "RESTART value (" + value + ") must lie between MINVALUE and MAXVALUE");
    TUSK_TRY(warehouse::SetPosition(work.catalog.files(), sequence.definition->location, {at, false}));
  }
  if (rules != before) {
    work.transaction.Add({warehouse::NameChange::Kind::kDefine, sequence.schema, sequence.name, "", "",
                          catalog::ToJson(DefinitionOf(sequence.definition->location, rules)), true});
  }
  return Outcome{done.tag};
}

}  // namespace tusk::sql::worker
