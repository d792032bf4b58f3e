#include "sqlgateway/language/analyzer/model_inputs.h"

#include <algorithm>
#include <set>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/sql_functions.h"
#include "sqlgateway/language/dialect/parse.h"
#include "sqlgateway/language/dialect/references.h"
#include "sqlgateway/language/dialect/result_columns.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

using InputKind = ModelColumn::Kind;
using TransformItem = dialect::CreateModelClauses::TransformItem;

bool IsModelNumber(const types::Type& type) {
  const uint32_t oid = types::BaseOf(type).oid;
  return !type.is_array() && (IsInteger(types::BaseOf(type)) || oid == types::oid::kFloat4 || oid == types::oid::kFloat8 ||
                              oid == types::oid::kNumeric);
}

bool IsPointInTime(const types::Type& type) {
  const types::Type base = types::BaseOf(type);
  return base.Is(types::oid::kDate) || base.Is(types::oid::kTimestamp) || base.Is(types::oid::kTimestampTz);
}

std::optional<InputKind> InputKindOf(const types::Type& type) {
  if (IsModelNumber(type)) return InputKind::kNumber;
  if (CategoryTypeOf(type)) return InputKind::kCategory;
  if (type.dimensions != 1) return std::nullopt;
  const types::Type element = types::ElementOf(type);
  if (element.Is(types::oid::kText) || element.Is(types::oid::kVarchar)) return InputKind::kCategories;
  const bool is_pair = HasFields(element) && element.fields.size() == 2 && CategoryTypeOf(element.fields[0].type) &&
                       IsModelNumber(element.fields[1].type);
  return is_pair ? std::optional(InputKind::kWeightedCategories) : std::nullopt;
}

types::Type TrainedTypeOf(const ModelColumn& column) { return types::ParseTypeText(column.type).value_or(types::Type()); }

Result<std::string> ModelNumber(Scope& scope, Value value) {
  TUSK_ASSIGN(const Value number, Coerce(scope, std::move(value), {types::oid::kFloat8}, CastContext::kExplicit));
  return "CAST(" + number.sql + " AS DOUBLE)";
}

Result<std::string> WeightedCategories(Scope& scope, const std::string& name, const Value& list) {
  const Value pair{"k_pair", types::ElementOf(list.type)};
  TUSK_ASSIGN(const std::string category, CategoryText(scope, FieldOf(pair, 0)));
  TUSK_ASSIGN(const std::string weight, ModelNumber(scope, FieldOf(pair, 1)));
  const std::string is_null =
      ErrorExpression(sqlstate::kInvalidParameter, "column \"" + name + "\" has a category whose weight is NULL");
  return "list_transform(" + list.sql + ", lambda k_pair: struct_pack(k := " + category + ", v := coalesce(" + weight + ", " +
         is_null + ")))";
}

// A value of another type could have another text for the same category, which would then count as unseen.
Result<std::string> ConvertModelInput(Scope& scope, const ModelColumn& column, Value value) {
  const types::Type trained = TrainedTypeOf(column);
  if (column.kind == InputKind::kCategory) {
    if (trained.Is(types::oid::kFloat8) && IsModelNumber(value.type)) {
      TUSK_ASSIGN(value, Coerce(scope, std::move(value), trained, CastContext::kExplicit));
    }
    if (CategoryTypeOf(value.type).value_or(types::Type()).oid == trained.oid) return CategoryText(scope, std::move(value));
  } else if (InputKindOf(value.type) == column.kind) {
    if (column.kind == InputKind::kNumber) return ModelNumber(scope, std::move(value));
    return column.kind == InputKind::kCategories ? "CAST(" + value.sql + " AS VARCHAR[])"
                                                 : WeightedCategories(scope, column.name, value);
  }
  const std::string wanted = column.kind == InputKind::kNumber               ? "a number"
                             : column.kind == InputKind::kWeightedCategories ? "an array of categories with their weights"
                                                                             : types::DisplayName(trained);
  return Fail(scope, sqlstate::kDatatypeMismatch,
              "column \"" + column.name + "\" is of type " + types::DisplayName(value.type) + ", but the model takes " + wanted,
              -1, "Add an explicit cast.");
}

Status AtPosition(const Status& status, size_t position) {
  SqlError error = FromStatus(status);
  error.position = position;
  return ToStatus(error);
}

// Returns why a part of an expression would make a prediction depend on more than its own row, or an empty text.
Result<std::string> WhyNotRowwise(Catalog& catalog, const Node& node) {
  if (Is(&node, PG_QUERY__NODE__NODE_SUB_LINK)) return std::string("a subquery");
  if (!Is(&node, PG_QUERY__NODE__NODE_FUNC_CALL)) return std::string();
  const PgQuery__FuncCall& call = *node.func_call;
  const dialect::Name name = dialect::NameOf(List(call.n_funcname, call.funcname));
  if (name.schema != "pg_catalog") {
    TUSK_ASSIGN(const std::vector<SqlFunction> own, catalog.FindFunctions(name));
    if (!own.empty()) return "the function " + name.name + ", which can be replaced at any time";
  }
  // The analysis refuses the other functions of BigQuery ML by their names.
  if (!dialect::MlFunctionName(call).empty() || name.name == "struct") return std::string();
  const auto signatures = functions::BuiltIns().Find(name.name);
  bool is_scalar = !signatures.empty() && std::ranges::all_of(signatures, [](const auto& one) {
    return one.kind == functions::Signature::Kind::kFunction;
  });
  // The engine allows only its scalar functions in WHERE.
  if (signatures.empty() && call.over == nullptr) {
    const std::vector<std::string> nulls(call.n_args, "NULL");
    const auto described =
        catalog.Describe(FormatSql("SELECT 1 WHERE {}({}) IS NULL", SqlName(name.name), RawSql(text::Join(nulls))), false);
    is_scalar = described.ok() || FromStatus(described.status()).code != sqlstate::kGroupingError;
  }
  return is_scalar && call.over == nullptr ? "" : "the function " + name.name + ", which does not compute one value from one row";
}

// Returns a column with only its name and its expression.
Result<ModelColumn> ReadTransformExpression(Catalog& catalog, const TransformItem& item) {
  constexpr std::string_view kPrefix = "SELECT ";
  const auto parsed = dialect::Parse(std::string(kPrefix) + item.text, {});
  if (!parsed.ok())
    return AtPosition(parsed.status(),
                      item.position + std::max(FromStatus(parsed.status()).position, kPrefix.size() + 1) - kPrefix.size() - 1);
  const PgQuery__SelectStmt& select = *parsed->front().syntax->select_stmt;
  const Status misuse =
      Refuse(sqlstate::kSyntaxError, "an item of TRANSFORM must be a column, *, or an expression with AS and a name");
  if (select.n_target_list != 1) return AtPosition(misuse, item.position);
  const PgQuery__ResTarget& target = *select.target_list[0]->res_target;
  dialect::TranslationContext plain;
  dialect::Writer whole(&plain), only_target(&plain);
  whole.Query(select);
  only_target.Targets(List(1, select.target_list));
  const bool is_column =
      Is(target.val, PG_QUERY__NODE__NODE_COLUMN_REF) && !dialect::StringOf(target.val->column_ref->fields[0]).empty();
  if (whole.Take() != std::string(kPrefix) + only_target.Take() || (target.name[0] == '\0' && !is_column))
    return AtPosition(misuse, item.position);

  Result<std::string> reason = std::string();
  dialect::TranslationContext context{.source = {}, .replace = [&](const Node& node) -> std::optional<std::string> {
                                        if (reason.ok() && reason->empty()) reason = WhyNotRowwise(catalog, node);
                                        return std::nullopt;
                                      }};
  dialect::Writer writer(&context);
  writer.Expression(*target.val);
  TUSK_TRY(reason.status());
  if (context.error) return AtPosition(ToStatus(*context.error), item.position);
  if (!reason->empty())
    return AtPosition(Refuse(sqlstate::kNotSupported, "TRANSFORM cannot use " + *reason, "Compute this column in the query."),
                      item.position);
  return ModelColumn{.name = target.name[0] != '\0' ? target.name : dialect::ColumnNameOf(*target.val),
                     .expression = writer.Take()};
}

using InputValues = std::vector<std::pair<ModelColumn, Value>>;

// Each field of a record is an input of its own, as in BigQuery.
void AddInputValue(const ModelColumn& column, const Value& value, InputValues* all) {
  if (!HasFields(value.type)) return (void)all->emplace_back(column, value);
  for (size_t i = 0; i < value.type.fields.size(); ++i) {
    ModelColumn& part = all->emplace_back(column, FieldOf(value, i)).first;
    part.field = value.type.fields[i].name;
    part.name += "_" + part.field;
  }
}

Status AddTransformItem(Scope& scope, const TransformItem& item, const std::vector<Column>& data, InputValues* all) {
  if (!item.text.empty()) {
    TUSK_ASSIGN(const ModelColumn column, ReadTransformExpression(scope.analysis.catalog, item));
    Result<Value> value = AnalyzeStoredExpression(scope, column.expression, data);
    if (value.ok()) value = Resolved(scope, *value);
    if (value.ok() && IsVolatile(*value))
      value = Refuse(sqlstate::kNotSupported, "TRANSFORM cannot use a function that returns another value at each call");
    if (!value.ok()) return AtPosition(value.status(), item.position);
    AddInputValue(column, *value, all);
    return OkStatus();
  }
  std::set<size_t> left_out;
  for (const std::string& name : item.exceptions) {
    const std::optional<size_t> found = FindModelName(NamesIn(data), name);
    if (!found)
      return AtPosition(Refuse(sqlstate::kUndefinedColumn, "column \"" + name + "\" of EXCEPT does not exist"), item.position);
    left_out.insert(*found);
  }
  for (size_t i = 0; i < data.size(); ++i) {
    if (!left_out.contains(i)) AddInputValue({.name = data[i].name, .input = data[i].name}, data[i].value, all);
  }
  return OkStatus();
}

Status CheckNamesDiffer(const std::vector<std::string>& names) {
  std::set<std::string> seen;
  for (const std::string& name : names) {
    if (name == "?column?")
      return Refuse(sqlstate::kSyntaxError, "a column of the training query has no name", "Name it with AS.");
    if (!seen.insert(name).second) return Refuse(sqlstate::kDuplicateColumn, "column \"" + name + "\" specified more than once");
  }
  return OkStatus();
}

// `kind` is what the column's role demands, if it has one.
Status ChooseInputKind(std::optional<InputKind> kind, const types::Type& type, ModelColumn* column) {
  const std::string has_type = "column \"" + column->name + "\" is of type " + types::DisplayName(type);
  if (kind == InputKind::kNumber && !IsModelNumber(type))
    return Refuse(sqlstate::kDatatypeMismatch, has_type + ", but must be a number");
  if (!kind) kind = InputKindOf(type);
  if (!kind || (kind == InputKind::kCategory && !CategoryTypeOf(type))) {
    return Refuse(sqlstate::kDatatypeMismatch, has_type + ", which a model cannot take",
                  "Compute a number, a text, a boolean, a date or an array of texts from it, as in extract(hour FROM ...).");
  }
  column->kind = *kind;
  column->type = kind == InputKind::kNumber     ? "float8"
                 : kind == InputKind::kCategory ? types::TypeText(CategoryTypeOf(type).value())
                                                : "text[]";
  return OkStatus();
}

// Returns the type that a literal or a parameter with this name stands for.
types::Type ExpectedInputType(const ModelDefinition& model, const std::string& name) {
  if (const auto found = FindModelName(NamesIn(model.input_types), name))
    return types::ParseTypeText(model.input_types[*found].type).value_or(types::Type{types::oid::kText});
  if (const auto found = FindModelName(NamesIn(model.features), name)) return TrainedTypeOf(model.features[*found]);
  return model.label && text::EqualsIgnoreCase(model.label->name, name) ? TrainedTypeOf(*model.label)
                                                                        : types::Type{types::oid::kText};
}

// An expression such as x / 2 or x::text depends on the type of x, so x gets the type of training, unless that changes its value.
Result<Value> AsInTraining(Scope& scope, const ModelDefinition::InputType& input, Value value) {
  std::optional<types::Type> trained = types::ParseTypeText(input.type);
  if (!trained || !trained->fields.empty() || types::TypeText(value.type) == input.type) return value;
  const std::string trained_as =
      "column \"" + input.name + "\" was of type " + types::DisplayName(*trained, true) + " in training";
  if (!IsModelNumber(*trained) || !IsModelNumber(value.type)) {
    trained->modifier = -1;
    if (CanCoerce(value.type, *trained, CastContext::kImplicit)) return Coerce(scope, std::move(value), *trained);
    return Refuse(sqlstate::kDatatypeMismatch, trained_as + ", but is of type " + types::DisplayName(value.type),
                  "Add an explicit cast.");
  }
  TUSK_ASSIGN(const Value converted, Coerce(scope, value, *trained, CastContext::kExplicit));
  if (trained->Is(types::oid::kFloat4) || trained->Is(types::oid::kFloat8)) return converted;
  TUSK_ASSIGN(const std::string before, ModelNumber(scope, value));
  TUSK_ASSIGN(const std::string after, ModelNumber(scope, converted));
  const std::string is_rounded = ErrorExpression(sqlstate::kInvalidParameter, trained_as + ", which cannot hold the value ",
                                                 "CAST(" + before + " AS VARCHAR)", "");
  return Renamed(converted, "(CASE WHEN " + before + " <> " + after + " THEN " + is_rounded + " ELSE " + converted.sql + " END)");
}

// A column that has exactly the name of another of the model's columns does not stand for this one.
std::optional<size_t> FindInputColumn(const ModelDefinition& model, const std::vector<Column>& data, const std::string& name) {
  const std::optional<size_t> found = FindModelName(NamesIn(data), name);
  if (!found || data[*found].name == name) return found;
  const std::string& other = data[*found].name;
  const bool is_taken = std::ranges::count(model.features, other, &ModelColumn::input) > 0 ||
                        (model.label && model.label->input == other) ||
                        std::ranges::count(model.input_types, other, &ModelDefinition::InputType::name) > 0;
  return is_taken ? std::nullopt : found;
}

Result<Value> TransformedValue(Scope& scope, const ModelDefinition& model, const ModelColumn& column,
                               const std::vector<Column>& data) {
  std::set<std::string> used;
  for (const dialect::Reference& reference : dialect::ReferencesInExpression(column.expression)) {
    if (reference.kind == dialect::Reference::Kind::kColumn) used.insert(reference.name.name);
  }
  std::vector<Column> inputs;
  for (const ModelDefinition::InputType& input : model.input_types) {
    const std::optional<size_t> found = used.contains(input.name) ? FindInputColumn(model, data, input.name) : std::nullopt;
    if (!found) continue;
    TUSK_ASSIGN(Value converted, AsInTraining(scope, input, data[*found].value));
    inputs.push_back({input.name, std::move(converted)});
  }
  Result<Value> value = AnalyzeStoredExpression(scope, column.expression, inputs);
  if (value.ok()) return Resolved(scope, std::move(*value));
  const SqlError error = FromStatus(value.status());
  return Refuse(error.code, error.message,
                "The model's TRANSFORM computes \"" + column.name + "\" as " + column.expression + ".");
}

}  // namespace

std::optional<size_t> FindModelName(const std::vector<std::string>& names, std::string_view name) {
  for (const bool is_exact : {true, false}) {
    const auto matches = [&](const std::string& one) { return is_exact ? one == name : text::EqualsIgnoreCase(one, name); };
    if (std::ranges::count_if(names, matches) == 1)
      return static_cast<size_t>(std::ranges::find_if(names, matches) - names.begin());
  }
  return std::nullopt;
}

std::optional<types::Type> CategoryTypeOf(const types::Type& type) {
  const types::Type base = types::BaseOf(type);
  if (base.is_array()) return std::nullopt;
  if (IsModelNumber(base)) return types::Type{IsInteger(base) ? types::oid::kInt8 : types::oid::kFloat8};
  if (IsString(base) || types::EnumOf(base) != nullptr) return types::Type{types::oid::kText};
  const bool is_own = base.oid == types::oid::kBool || base.oid == types::oid::kDate || base.oid == types::oid::kUuid;
  return is_own ? std::optional(types::Type{base.oid}) : std::nullopt;
}

Result<std::string> CategoryText(Scope& scope, Value value) {
  const types::Type type = CategoryTypeOf(value.type).value();
  TUSK_ASSIGN(value, Coerce(scope, std::move(value), type, CastContext::kExplicit));
  return "CAST(" + value.sql + " AS VARCHAR)";
}

Value CategoryValue(const std::string& sql, const ModelColumn& column) {
  const types::Type type = TrainedTypeOf(column);
  return {"CAST(" + sql + " AS " + types::EngineTypeOf(type) + ")", type};
}

std::string EngineTypeOf(ModelColumn::Kind kind) {
  if (kind == InputKind::kNumber || kind == InputKind::kCategory) return kind == InputKind::kNumber ? "DOUBLE" : "VARCHAR";
  return kind == InputKind::kCategories ? "VARCHAR[]" : "STRUCT(k VARCHAR, v DOUBLE)[]";
}

Result<TrainingQuery> AnalyzeTrainingQuery(Catalog& catalog, const dialect::Query& source,
                                           const std::vector<TransformItem>& transform, const ColumnRoles& roles) {
  Analysis analysis{catalog};
  Scope scope{analysis};
  TrainingQuery query;
  std::vector<Column> columns;
  for (const dialect::ResultColumn& column : source.columns->columns) {
    columns.push_back({column.name, {.type = column.type}});
    if (!transform.empty()) query.input_types.push_back({column.name, types::TypeText(column.type)});
  }
  TUSK_TRY(CheckNamesDiffer(NamesIn(columns)));
  const Select data = SelectFrom(scope, source.sql, std::move(columns));
  InputValues values;
  for (const TransformItem& item : transform.empty() ? std::vector<TransformItem>(1) : transform)
    TUSK_TRY(AddTransformItem(scope, item, data.targets, &values));
  for (const auto& [column, value] : values) query.columns.push_back(column);
  const std::vector<std::string> names = NamesIn(query.columns);
  TUSK_TRY(CheckNamesDiffer(names));

  std::vector<std::optional<InputKind>> kinds(names.size());
  for (const InputKind kind : {InputKind::kCategory, InputKind::kNumber}) {
    for (const std::string& name : kind == InputKind::kNumber ? roles.numbers : roles.categories) {
      if (const auto found = FindModelName(names, name)) kinds[*found] = kind;
    }
  }
  if (const auto found = FindModelName(names, roles.sequence)) {
    Value& value = values[*found].second;
    if (IsPointInTime(value.type)) value = {"epoch(" + value.sql + ")", {types::oid::kFloat8}};
    kinds[*found] = InputKind::kNumber;
  }
  std::vector<std::string> targets;
  for (size_t i = 0; i < values.size(); ++i) {
    TUSK_TRY(ChooseInputKind(kinds[i], values[i].second.type, &query.columns[i]));
    TUSK_ASSIGN(const std::string sql, ConvertModelInput(scope, query.columns[i], values[i].second));
    targets.push_back(sql + " AS c" + std::to_string(i));
  }
  query.sql = "SELECT " + text::Join(targets) + data.tail;
  return query;
}

Result<Select> AnalyzeModelData(Scope& scope, const Node& query, const ModelDefinition& model) {
  TUSK_ASSIGN(Select data, AnalyzeQuery(scope, query, UnknownTypes::kKeep));
  data = WithFreeTargets(scope, std::move(data));
  for (Column& column : data.targets) {
    if (!column.value.is_unknown()) continue;
    types::Type type = ExpectedInputType(model, column.name);
    type.modifier = -1;
    TUSK_ASSIGN(column.value, Coerce(scope, std::move(column.value), type));
  }
  return Wrapped(scope, std::move(data));
}

Result<std::string> ModelInputOf(Scope& scope, const ModelDefinition& model, const ModelColumn& column,
                                 const std::vector<Column>& data) {
  Value value;
  if (column.input.empty()) {
    TUSK_ASSIGN(value, TransformedValue(scope, model, column, data));
  } else if (const auto found = FindInputColumn(model, data, column.input)) {
    value = data[*found].value;
  } else if (std::ranges::count_if(data, [&](const Column& one) { return text::EqualsIgnoreCase(one.name, column.input); }) > 1) {
    return Refuse(sqlstate::kAmbiguousColumn, "the model's column \"" + column.input + "\" is in the rows more than once");
  } else {
    return Refuse(sqlstate::kUndefinedColumn, "the model needs the column \"" + column.input + "\", which the rows lack");
  }
  if (column.field.empty()) return ConvertModelInput(scope, column, std::move(value));
  const auto field = HasFields(value.type) ? FindModelName(NamesIn(value.type.fields), column.field) : std::nullopt;
  if (!field)
    return Refuse(sqlstate::kUndefinedColumn,
                  "the model needs a record with the field \"" + column.field + "\" for \"" + column.name + "\"");
  return ConvertModelInput(scope, column, FieldOf(value, *field));
}

}  // namespace tusk::sql::analyzer
