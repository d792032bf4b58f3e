#include "ingest/databases/capture/enum_types.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/names/renamed_references.h"

namespace tusk::databases::capture {
namespace {

constexpr size_t kMaxFormerLabels = 1000;
constexpr const char* kCreatorOption = "subscription";
constexpr const char* kTextColumnHint = "Add the column to the subscription's option text_columns.";

Status AddStoredLabels(Workspace& workspace, const SourceColumn& column, const std::string& stored,
                       std::vector<std::string>* labels) {
  const size_t limit = labels->size() + kMaxFormerLabels;
  TUSK_ASSIGN(const auto rows,
              warehouse::ReadAllRows(workspace.context(),
                                     FormatSql("SELECT DISTINCT v FROM ({}) AS s(v) WHERE v IS NOT NULL ORDER BY 1 LIMIT {}",
                                               RawSql(stored), limit)));
  if (rows.size() == limit)
    return sql::Refuse(sql::sqlstate::kNotSupported, "column \"" + column.name + "\" has too many old values for an enum type",
                       kTextColumnHint);
  for (const auto& row : rows) {
    const std::string label = row.at(0).value_or("");
    if (std::ranges::count(*labels, label) == 0) labels->push_back(label);
  }
  return OkStatus();
}

// Another subscription's type may gain labels, but keeps its order. A user's type stays as it is.
bool MayChangeType(const sql::catalog::Definition& type, const std::string& subscription_id, std::vector<std::string> labels) {
  if (type.options.empty() || type.options.front().first != kCreatorOption) return false;
  std::erase_if(labels, [&type](const std::string& label) { return std::ranges::count(type.type.labels, label) == 0; });
  return type.options.front().second == subscription_id || labels == type.type.labels;
}

}  // namespace

std::vector<std::string> MergeLabels(const std::vector<std::string>& known, std::vector<std::string> of_source) {
  auto next = of_source.begin();
  for (const std::string& label : known) {
    const auto found = std::ranges::find(of_source, label);
    next = (found != of_source.end() ? found : of_source.insert(next, label)) + 1;
  }
  return of_source;
}

Status DefineEnumType(Workspace& workspace, const std::string& subscription_id, const SourceColumn& column,
                      const std::string& stored) {
  using Definition = sql::catalog::Definition;
  warehouse::Context& context = workspace.context();
  const sql::dialect::Name file{column.enum_type.schema, std::string(sql::catalog::kTypeFile) + column.enum_type.name};
  TUSK_TRY(workspace.CreateSchemaIfMissing(file.schema));
  TUSK_ASSIGN(const auto found, context.names.Find(file));
  const bool exists = found && found->definition;
  Definition definition =
      exists ? *found->definition : Definition{.kind = Definition::Kind::kType, .options = {{kCreatorOption, subscription_id}}};
  std::vector<std::string> labels = MergeLabels(definition.type.labels, column.labels);
  if (!stored.empty()) TUSK_TRY(AddStoredLabels(workspace, column, stored, &labels));
  if (exists && definition.type.is_enum && definition.type.labels == labels) return OkStatus();
  if (!MayChangeType(definition, subscription_id, labels)) {
    return sql::Refuse(
        sql::sqlstate::kDuplicateObject,
        "column \"" + column.name + "\" needs the type " + column.enum_type.Text() + ", which exists with other labels",
        kTextColumnHint);
  }
  definition.type.labels = std::move(labels);
  context.transaction.Add(exists ? warehouse::Redefinition(*found, definition, {})
                                 : warehouse::NameChange{warehouse::NameChange::Kind::kDefine, file.schema, file.name, "", "",
                                                         sql::catalog::ToJson(definition)});
  return OkStatus();
}

}  // namespace tusk::databases::capture
