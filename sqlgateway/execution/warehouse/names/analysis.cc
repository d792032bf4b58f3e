#include "sqlgateway/execution/warehouse/names/analysis.h"

#include <algorithm>
#include <map>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/file_tables.h"
#include "sqlgateway/execution/warehouse/files/foreign_tables.h"
#include "sqlgateway/execution/warehouse/names/user_objects.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/model_property.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/language/analyzer/view_catalog.h"
#include "sqlgateway/language/dialect/parse.h"
#include "sqlgateway/language/dialect/source.h"
#include "sqlgateway/language/dialect/system_names.h"
#include "sqlgateway/storage/tables/keys.h"

namespace tusk::sql::warehouse {
namespace {

using RelationKind = analyzer::Relation::Kind;

// The engine's UINTEGER is an oid only in the system catalog.
types::Type WithoutOid(types::Type type) {
  if (type.oid == types::oid::kOid) return {.oid = types::oid::kInt8, .dimensions = type.dimensions, .engine_type = "UINTEGER"};
  for (types::Field& field : type.fields) field.type = WithoutOid(field.type);
  return type;
}

Result<dialect::Statement> ParseOne(engine::Engine& engine, const std::string& text) {
  TUSK_ASSIGN(auto parsed, dialect::Parse(text, [&](const std::string& query) { return engine.IsQuery(query); }));
  if (parsed.size() != 1) return Refuse(sqlstate::kSyntaxError, "one statement is expected here");
  return std::move(parsed[0]);
}

// The releases left every query with an extension such as QUALIFY to the engine, so it may use what only the engine knows, such as
// a lambda. Returns the statement in that form if the analyzer has refused it and the engine can bind its query.
std::optional<dialect::Statement> FallBackToEngine(engine::Engine& engine, const dialect::Statement& statement,
                                                   const Status& analysis) {
  if (analysis.ok()) return std::nullopt;
  const std::string code = FromStatus(analysis).code;
  if (code == sqlstate::kNoPermission || (!code.starts_with("42") && code != sqlstate::kNotSupported)) return std::nullopt;
  return dialect::WithEngineQuery(
      statement, [&](const std::string& query) { return engine.IsQuery(query) && engine.DescribeApart(query, false).ok(); });
}

enum class Scales { kLeftOut, kRead };

// The names of one statement, or of one view's query.
class StatementCatalog final : public analyzer::Catalog, public analyzer::ViewCatalog {
 public:
  // `view` is a result of NameResolver::MarkView, or empty.
  explicit StatementCatalog(NameResolver& names, Scales scales = Scales::kLeftOut, std::string view = "", int depth = 0)
      : names_(names), scales_(scales), view_(std::move(view)), depth_(depth) {}

  Result<analyzer::Relation> FindRelation(const dialect::Name& name) override {
    if (std::string system = dialect::SystemRelation(name.schema, name.name); !system.empty())
      return SystemRelation(std::move(system), name);
    NameResolver::Shape shape;
    std::string mark;
    const std::string& outer = stored_texts_ == 0 ? view_ : view_without_rights_;
    TUSK_TRY(names_.InView(outer, [&]() -> Status {
      TUSK_ASSIGN(shape, names_.ShapeOf(name));
      if (shape.relation && shape.relation->Is(catalog::Definition::Kind::kView)) mark = names_.MarkView(*shape.relation);
      return OkStatus();
    }));
    if (!mark.empty()) return View(*shape.relation, mark);
    const std::string schema = outer + name.schema;
    const auto in_schema = [&schema](const std::string& table) {
      return (schema.empty() ? SqlName(table) : SqlName(schema, table)).sql();
    };
    const std::string sql = in_schema(name.name);
    const bool is_current_table = shape.snapshot && shape.relation->name == name.name;
    const bool is_foreign = shape.relation && IsForeignTable(*shape.relation);
    TUSK_ASSIGN(analyzer::Relation relation, is_current_table ? Table({*shape.relation, shape.snapshot})
                                             : is_foreign     ? ForeignTable(*shape.relation)
                                                              : Described(sql, shape));
    const bool reads_scales = scales_ == Scales::kRead && shape.snapshot && KeepsScales(shape.snapshot->metadata);
    relation.sql = reads_scales ? in_schema(name.name + std::string(kWithScales)) : sql;
    if (shape.snapshot && IsModel(shape.snapshot->metadata)) {
      relation.model = is_current_table ? ModelTextOf(shape.snapshot->metadata) : EarlierModelText(schema, name.name);
      relation.model_table = sql;
    }
    // The sizes of the partitions, which decide whether the statement runs as stages, are known once the engine has met them.
    if (relation.has_partitions) TUSK_TRY(Describe("SELECT * FROM " + sql, true).status());
    return relation;
  }

  Result<analyzer::Relation> FindTarget(const dialect::Name& name) override {
    if (!dialect::SystemRelation(name.schema, name.name).empty())
      return Refuse(sqlstate::kNoPermission, "permission denied: \"" + name.name + "\" is a system catalog");
    const auto found = names_.Find(name);
    if (found.ok() && *found && IsForeignTable(**found)) return ForeignTable(**found);
    if (found.ok() && *found && (*found)->Is(catalog::Definition::Kind::kView))
      return Refuse(sqlstate::kNotSupported, "changing rows through the view \"" + name.name + "\" is not supported",
                    "Change its table.");
    const bool is_table = found.ok() && *found && (*found)->is_table();
    TUSK_ASSIGN(const catalog::Relation table, is_table ? Result<catalog::Relation>(**found) : names_.GetTable(name));
    auto snapshot = names_.ConsistentSnapshot(table);
    if (!snapshot.ok() && !names_.moved()) snapshot = names_.SnapshotEvenUnreadable(table);
    TUSK_TRY(snapshot.status());
    return Table(WithSequences({table, std::move(*snapshot)}));
  }

  Result<std::vector<types::Field>> Describe(const std::string& engine_query, bool reads_data) override {
    TUSK_ASSIGN(const std::vector<engine::Column> columns, names_.engine().DescribeApart(engine_query, !reads_data));
    std::vector<types::Field> fields;
    for (const engine::Column& column : columns)
      fields.push_back({column.name, WithoutOid(types::FromEngineType(column.engine_type))});
    return fields;
  }

  Result<std::shared_ptr<const types::UserType>> FindType(const dialect::Name& name) override {
    if (const auto known = types_.find(name); known != types_.end()) return known->second;
    std::shared_ptr<const types::UserType> type;
    TUSK_TRY(names_.InView(view_, [&]() -> Status {
      TUSK_ASSIGN(type,
                  LoadUserType(names_, name, [this](const std::string& text) { return analyzer::ResolveTypeName(text, *this); }));
      return OkStatus();
    }));
    return types_[name] = type;
  }

  Result<std::vector<analyzer::SqlFunction>> FindFunctions(const dialect::Name& name) override {
    if (const auto known = functions_.find(name); known != functions_.end()) return known->second;
    std::vector<catalog::Relation> files;
    TUSK_TRY(names_.InView(view_, [&]() -> Status {
      TUSK_ASSIGN(files, FindUserFunctions(names_, name));
      return OkStatus();
    }));
    std::vector<analyzer::SqlFunction> functions;
    std::vector<std::vector<std::string>> signatures;
    for (const catalog::Relation& file : files) {
      for (const catalog::UserFunction& stored : file.definition->functions) {
        std::vector<std::string> signature;
        for (const catalog::FunctionParameter& parameter : stored.parameters) signature.push_back(parameter.type);
        // A function hides those with the same arguments that come later in the search path.
        if (std::ranges::count(signatures, signature) > 0) continue;
        signatures.push_back(std::move(signature));
        TUSK_ASSIGN(analyzer::SqlFunction function, FunctionOf(name.name, stored));
        functions.push_back(std::move(function));
      }
    }
    return functions_[name] = functions;
  }

  void EnterStoredText() override { ++stored_texts_; }
  void LeaveStoredText() override { --stored_texts_; }

  Result<types::Type> TypeOfField(const tables::Field& field) {
    types::Type type = ColumnType(field);
    if (FieldProperty(field, field_property::kTypeName).empty()) type = WithoutOid(std::move(type));
    const std::optional<UserTypeUse> use = UserTypeOf(field);
    if (!use) return type;
    // The values can be read even if their type cannot.
    const auto user = FindType(use->name);
    if (IsReadFailure(user.status())) return user.status();
    if (user.ok() && *user) type.user = *user;
    return type;
  }

  // A view that was made with loose types, as all views of earlier releases were, needs them again.
  Result<analyzer::Relation> View(const catalog::Relation& view, const std::string& mark) {
    constexpr int kMaxViewDepth = 64;
    if (depth_ == kMaxViewDepth)
      return Refuse("42P17", "view \"" + view.name + "\" is defined in terms of itself, or views are nested more than 64 deep");
    TUSK_ASSIGN(const dialect::Statement statement, ParseOne(names_.engine(), view.definition->text));
    if (statement.syntax == nullptr) names_.UsePathOfView(mark);
    std::vector<std::string> columns;
    for (const catalog::DefinedColumn& column : view.definition->columns) columns.push_back(column.name);
    StatementCatalog inner(names_, scales_, mark, depth_ + 1);
    inner.view_without_rights_ = names_.MarkView(ReadingAsUser(view));
    Result<analyzer::Relation> relation = analyzer::AnalyzeView(statement, columns, {}, inner);
    if (!relation.ok() && !inner.has_broken_view_)
      relation = analyzer::AnalyzeView(statement, columns, {.has_loose_types = true}, inner);
    has_engine_query_ |= statement.has_engine_query || inner.has_engine_query_;
    if (!relation.ok() && statement.source && statement.source->has_extensions) names_.UsePathOfView(mark);
    if (const auto raw = FallBackToEngine(names_.engine(), statement, relation.status())) {
      relation = analyzer::AnalyzeView(*raw, columns, {}, inner);
      has_engine_query_ = true;
    }
    if (relation.ok()) {
      relation->schema = view.schema;
      relation->oid = view.oid;
      return relation;
    }
    has_broken_view_ = true;
    SqlError error = FromStatus(relation.status());
    if (inner.has_broken_view_ || !error.code.starts_with("42") || error.code == sqlstate::kNoPermission) return relation;
    return Refuse(error.code, error.message, "The query of the view \"" + view.name + "\" has this error. " + error.hint);
  }

  // Whether the query of a view has bypassed the analyzer.
  bool has_engine_query() const { return has_engine_query_; }

 private:
  static catalog::Relation ReadingAsUser(catalog::Relation view) {
    view.definition = std::make_shared<const catalog::Definition>(
        catalog::Definition{.search_path = view.definition->search_path, .options = {{catalog::kReadsAsUserOption, "true"}}});
    return view;
  }

  // Returns an empty text if the user's own rights do not suffice to read that version.
  std::string EarlierModelText(const std::string& schema, const std::string& name) {
    const Result<engine::Found> found = names_.ForEngine(schema, name);
    const auto* const table = found.ok() ? std::get_if<engine::TableData>(&*found) : nullptr;
    return table != nullptr ? ModelTextOf(table->snapshot->metadata) : "";
  }

  Result<analyzer::Relation> SystemRelation(std::string sql, const dialect::Name& name) {
    TUSK_ASSIGN(const std::vector<engine::Column> columns, names_.engine().DescribeApart("SELECT * FROM " + sql, true));
    analyzer::Relation relation{RelationKind::kSystem, std::move(sql), name.schema.empty() ? "pg_catalog" : name.schema};
    for (const engine::Column& column : columns) {
      const std::optional<types::Type> declared = types::ParseTypeText(dialect::SystemColumnType(relation.sql, column.name));
      relation.columns.push_back({column.name, declared ? *declared : types::FromEngineType(column.engine_type)});
    }
    return relation;
  }

  Result<analyzer::Relation> Table(const Target& table) {
    const tables::Metadata& metadata = table.snapshot->metadata;
    analyzer::Relation relation{
        .schema = table.relation.schema, .oid = table.relation.oid, .has_partitions = !AttachedPartitionsOf(metadata).empty()};
    relation.tables.push_back({{table.relation.schema, table.relation.name}});
    for (const AttachedPartition& partition : AttachedPartitionsOf(metadata)) relation.tables.push_back({partition.table});
    for (const tables::Field& field : metadata.fields) {
      TUSK_ASSIGN(types::Type type, TypeOfField(field));
      relation.columns.push_back(
          {field.name, std::move(type), FieldProperty(field, field_property::kDefault), IdentityOf(field) == 'a'});
    }
    for (const tables::Index& index : tables::IndexesOf(metadata)) {
      if (index.kind != tables::Index::Kind::kPrimaryKey) continue;
      for (const tables::IndexElement& element : index.elements) relation.primary_key.push_back(element.column);
    }
    return relation;
  }

  static Result<analyzer::Relation> ForeignTable(const catalog::Relation& table) {
    analyzer::Relation relation{.schema = table.schema, .oid = table.oid};
    relation.tables.push_back({{table.schema, table.name}});
    for (const catalog::DefinedColumn& column : table.definition->columns)
      relation.columns.push_back({column.name, TypeOfDefinedColumn(*table.definition, column)});
    return relation;
  }

  // Files, sequences and earlier versions of tables have the columns that the engine finds.
  Result<analyzer::Relation> Described(const std::string& sql, const NameResolver::Shape& shape) {
    TUSK_ASSIGN(const std::vector<types::Field> fields, Describe("SELECT * FROM " + sql, true));
    analyzer::Relation relation{.kind = RelationKind::kFiles};
    if (shape.relation && !shape.snapshot) {
      relation.schema = shape.relation->schema;
      relation.oid = shape.relation->oid;
    }
    for (const types::Field& field : fields) relation.columns.push_back({field.name, field.type});
    if (shape.relation && shape.relation->Is(catalog::Definition::Kind::kFiles)) {
      const catalog::Definition& definition = *shape.relation->definition;
      for (size_t i = 0; i < std::min(definition.columns.size(), relation.columns.size()); ++i) {
        const types::Type declared = TypeOfDefinedColumn(definition, definition.columns[i]);
        if (declared.modifier >= 0 || declared.oid == types::oid::kBpchar) relation.columns[i].type = declared;
      }
    }
    for (size_t i = 0; shape.snapshot && i < shape.snapshot->metadata.fields.size(); ++i) {
      const tables::Field& field = shape.snapshot->metadata.fields[i];
      const std::string shown = ShownType(field), stored = shown.empty() ? engine::EngineType(field.type) : shown;
      const auto column = std::ranges::find(relation.columns, field.name, &analyzer::RelationColumn::name);
      if (column == relation.columns.end() || types::TypeText(column->type) != types::TypeText(types::FromEngineType(stored)))
        continue;
      TUSK_ASSIGN(column->type, TypeOfField(field));
    }
    return relation;
  }

  Result<analyzer::SqlFunction> FunctionOf(const std::string& name, const catalog::UserFunction& stored) {
    analyzer::SqlFunction function{.name = name,
                                   .result = {types::oid::kRecord},
                                   .returns_set = stored.returns_set,
                                   .strict = stored.strict,
                                   .body = stored.text,
                                   .is_volatile = stored.volatility == "volatile"};
    for (const catalog::FunctionParameter& parameter : stored.parameters) {
      TUSK_ASSIGN(types::Type type, analyzer::ResolveTypeName(parameter.type, *this));
      function.arguments.push_back({parameter.name, std::move(type), parameter.default_text});
    }
    for (const catalog::FunctionParameter& column : stored.result_columns) {
      TUSK_ASSIGN(types::Type type, analyzer::ResolveTypeName(column.type, *this));
      function.result.fields.push_back({column.name, std::move(type)});
    }
    if (stored.result_columns.empty()) {
      TUSK_ASSIGN(function.result, analyzer::ResolveTypeName(stored.result_type, *this));
    }
    return function;
  }

  NameResolver& names_;
  const Scales scales_;
  const std::string view_;
  // A mark with the search path of `view_`, which lends nothing.
  std::string view_without_rights_;
  const int depth_;
  int stored_texts_ = 0;
  bool has_broken_view_ = false, has_engine_query_ = false;
  std::map<dialect::Name, std::shared_ptr<const types::UserType>> types_;
  std::map<dialect::Name, std::vector<analyzer::SqlFunction>> functions_;
};

// Calls `analyze` with a catalog and whether types are loose, and a second time if the session falls back to loose types.
template <class Function>
auto WithSessionTypes(Context& context, const Function& analyze) {
  StatementCatalog catalog(context.names, Scales::kRead);
  auto strict = analyze(catalog, context.has_loose_types);
  if (strict.ok() || context.has_loose_types || !context.falls_back_to_loose_types) return strict;
  const SqlError refusal = FromStatus(strict.status());
  if (!refusal.code.starts_with("42")) return strict;
  auto loose = analyze(catalog, true);
  if (!loose.ok()) return strict;
  WarnOfLooseTypes(context, refusal.message);
  return loose;
}

}  // namespace

std::unique_ptr<analyzer::Catalog> MakeAnalyzerCatalog(NameResolver& names) {
  return std::make_unique<StatementCatalog>(names, Scales::kRead);
}

void WarnOfLooseTypes(Context& context, const std::string& refusal) {
  SqlError warning{"01000", "PostgreSQL would refuse this statement: " + refusal};
  warning.hint =
      "Tusk has accepted it, as its earlier releases did. SET tusk.loose_types = off makes this an error, and on ends the "
      "warning.";
  if (std::ranges::count(context.notices, warning.message, &SqlError::message) == 0)
    context.notices.push_back(std::move(warning));
}

Result<analyzer::Analyzed> Analyze(Context& context, const dialect::Statement& statement, std::vector<types::Type> parameters) {
  Result<analyzer::Analyzed> analyzed = WithSessionTypes(context, [&](StatementCatalog& catalog, bool is_loose) {
    Result<analyzer::Analyzed> result = analyzer::Analyze(statement, {parameters, is_loose}, catalog);
    if (result.ok()) result->statement.has_engine_query |= catalog.has_engine_query();
    return result;
  });
  if (const auto raw = FallBackToEngine(context.engine, statement, analyzed.status()))
    return Analyze(context, *raw, std::move(parameters));
  return analyzed;
}

Result<analyzer::Analyzed> AnalyzeText(Context& context, const std::string& text) {
  TUSK_ASSIGN(const dialect::Statement statement, ParseOne(context.engine, text));
  Result<analyzer::Analyzed> analyzed = Analyze(context, statement);
  if (analyzed.ok()) return analyzed;
  // The client has not sent this text.
  SqlError error = FromStatus(analyzed.status());
  return std::exchange(error.position, 0) == 0 ? analyzed.status() : ToStatus(error);
}

Result<std::vector<types::Field>> ColumnsOfView(Context& context, const std::string& text) {
  TUSK_ASSIGN(const dialect::Statement statement, ParseOne(context.engine, text));
  if (statement.parameters > 0)
    return Refuse(sqlstate::kUndefinedParameter, "a view cannot have parameters", "Write the values.");
  Result<analyzer::Relation> view = WithSessionTypes(context, [&](StatementCatalog& catalog, bool is_loose) {
    return analyzer::AnalyzeView(statement, {}, {.has_loose_types = is_loose}, catalog);
  });
  if (const auto raw = FallBackToEngine(context.engine, statement, view.status())) {
    StatementCatalog catalog(context.names);
    view = analyzer::AnalyzeView(*raw, {}, {}, catalog);
  }
  if (!view.ok()) {
    const SqlError error = FromStatus(view.status());
    return error.position == 0 ? view.status() : Refuse(error.code, error.message, error.hint);
  }
  std::vector<types::Field> fields;
  for (const analyzer::RelationColumn& column : view->columns) fields.push_back({column.name, column.type});
  return fields;
}

Result<analyzer::Relation> AnalyzeStoredView(NameResolver& names, const catalog::Relation& view) {
  return StatementCatalog(names).View(view, names.MarkView(view));
}

Result<analyzer::Expression> AnalyzeExpression(Context& context, const std::string& text,
                                               const std::vector<types::Field>& columns, const std::optional<types::Type>& target,
                                               const std::string& row_alias) {
  return WithSessionTypes(context, [&](StatementCatalog& catalog, bool is_loose) {
    return analyzer::AnalyzeExpression(text, columns, target, {.has_loose_types = is_loose, .row_alias = row_alias}, catalog);
  });
}

Result<types::Type> ResolveTypeName(Context& context, const std::string& text) {
  StatementCatalog catalog(context.names);
  return analyzer::ResolveTypeName(text, catalog);
}

Result<std::vector<types::Field>> ColumnsOf(Context& context, const tables::Metadata& metadata) {
  StatementCatalog catalog(context.names);
  std::vector<types::Field> fields;
  for (const tables::Field& field : metadata.fields) {
    TUSK_ASSIGN(types::Type type, catalog.TypeOfField(field));
    fields.push_back({field.name, std::move(type)});
  }
  return fields;
}

}  // namespace tusk::sql::warehouse
