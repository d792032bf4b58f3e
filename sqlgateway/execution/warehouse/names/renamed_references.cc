#include "sqlgateway/execution/warehouse/names/renamed_references.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/transactions/table_locks.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::warehouse {
namespace {

bool OnlyFollowsRenames(const Transaction& transaction, const NameChange& view) {
  return std::ranges::all_of(transaction.names(), [&view](const NameChange& other) {
    if (other.schema != view.schema || other.name != view.name) return true;
    return other.kind == NameChange::Kind::kDefine && !other.new_name.empty();
  });
}

// A view that is gone may have got another name, under which it would not follow.
bool KnowsAllDependentViews(Context& context) {
  Transaction own = std::exchange(context.transaction, Transaction());
  bool knows_all = true;
  for (const NameChange& rename : own.names()) {
    if (rename.kind != NameChange::Kind::kRename) continue;
    for (const Dependent& dependent : DependentsOf(context.names, {ObjectId::Kind::kRelation, {rename.schema, rename.name}})) {
      knows_all &= dependent.holder.is_table() || std::ranges::any_of(own.names(), [&dependent](const NameChange& change) {
                     return change.schema == dependent.holder.schema && change.name == dependent.holder.name;
                   });
    }
  }
  context.transaction = std::move(own);
  return knows_all;
}

// Returns nothing if the query may mean the relation without naming its schema.
std::optional<std::string> QueryAfterRename(const std::string& query, const NameChange& rename) {
  Dependent dependent{.text = {.text = query}};
  for (const dialect::Reference& reference : ReferencesOf(dependent.text)) {
    if (reference.kind == dialect::Reference::Kind::kSequence) return std::nullopt;
    if (reference.kind != dialect::Reference::Kind::kRelation || reference.name.name != rename.name) continue;
    if (reference.name.schema.empty()) return std::nullopt;
    if (reference.name.schema == rename.schema) dependent.references.push_back(reference);
  }
  return WithReplacements(dependent, [&rename](const dialect::Reference&) {
    return std::optional(QualifiedName({rename.new_schema, rename.new_name}));
  });
}

}  // namespace

std::string WithReplacements(const Dependent& dependent,
                             const std::function<std::optional<std::string>(const dialect::Reference&)>& replacement) {
  const bool has_from = dependent.text.role == StoredText::Role::kQuery || dependent.text.role == StoredText::Role::kFunctionBody;
  return dialect::ReplaceReferences(
      dependent.text.text, ReferencesOf(dependent.text), [&](const dialect::Reference& written) -> std::optional<std::string> {
        for (const dialect::Reference& reference : dependent.references) {
          const bool is_relation = reference.kind == dialect::Reference::Kind::kRelation;
          if (is_relation && written.kind == dialect::Reference::Kind::kColumn && written.qualifiers > 1 &&
              written.name.schema == reference.name.name)
            return FormatSql("{}.{}", dialect::ShortSqlName(written.name.schema),
                             written.name.name.empty() ? RawSql("*") : dialect::ShortSqlName(written.name.name));
          if (reference.begin != written.begin || reference.kind != written.kind) continue;
          const std::optional<std::string> text = replacement(reference);
          const bool keeps_name = text && text->ends_with(FormatSql(".{}", dialect::ShortSqlName(reference.name.name)));
          if (!text || !is_relation || !has_from || !reference.alias.empty() || keeps_name) return text;
          return FormatSql("{} AS {}", RawSql(*text), dialect::ShortSqlName(reference.name.name));
        }
        return std::nullopt;
      });
}

Result<std::optional<std::string>> RebaseDefinition(Context& context, const NameChange& change,
                                                    const std::optional<catalog::Relation>& stored) {
  const Status conflict =
      ConcurrentUpdate("Another transaction has changed " + context.catalog.FolderOf(change.schema, change.name) + ".");
  if (!OnlyFollowsRenames(context.transaction, change) || !KnowsAllDependentViews(context)) return conflict;
  TUSK_TRY(context.names.TakeReadFailure());
  if (!stored) return std::optional<std::string>();
  // Storing the view vouches for its text.
  if (!stored->Is(catalog::Definition::Kind::kView) || stored->owner != context.user || !context.catalog.IsSigned(*stored))
    return conflict;
  catalog::Definition definition = *stored->definition;
  for (const NameChange& rename : context.transaction.names()) {
    if (rename.kind != NameChange::Kind::kRename) continue;
    const std::optional<std::string> query = QueryAfterRename(definition.text, rename);
    if (!query) return conflict;
    definition.text = *query;
  }
  return std::optional(catalog::ToJson(definition));
}

NameChange Redefinition(const catalog::Relation& file, const catalog::Definition& definition, const dialect::Name& followed) {
  return {NameChange::Kind::kDefine,   file.schema, file.name, followed.schema, followed.name,
          catalog::ToJson(definition), true,        file.oid};
}

bool ReadsColumn(const dialect::Reference& reference, const std::string& column) {
  return reference.all_columns || reference.columns.contains(column);
}

std::optional<std::string> FormerColumns(const dialect::Reference& reference, const std::vector<std::string>& before,
                                         const std::vector<std::string>& after, bool have_moved) {
  std::string list;
  bool differs = have_moved;
  for (size_t i = 0; i < after.size(); ++i) {
    const bool is_read = i < before.size() && ReadsColumn(reference, before[i]);
    const bool is_new_name = i >= before.size() || before[i] != after[i];
    differs |= is_new_name && (is_read || ReadsColumn(reference, after[i]));
    if (!is_read) continue;
    list += list.empty() ? "" : ", ";
    // A bare name of a dropped column could be taken for an alias, or for a column of an outer query.
    if (have_moved) list += FormatSql("{}.", dialect::ShortSqlName(reference.name.name));
    const Sql name = dialect::ShortSqlName(after[i]);
    list += is_new_name ? FormatSql("{} AS {}", name, dialect::ShortSqlName(before[i])) : name.sql();
  }
  if (!differs || reference.kind != dialect::Reference::Kind::kRelation) return std::nullopt;
  return "(SELECT " + (list.empty() ? "1" : list) + " FROM " + QualifiedName(reference.name) + ")";
}

}  // namespace tusk::sql::warehouse
