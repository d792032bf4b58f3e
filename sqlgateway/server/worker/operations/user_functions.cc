#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/names/user_objects.h"
#include "sqlgateway/language/dialect/parse.h"
#include "sqlgateway/language/functions/signature.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/drop.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/operations/user_objects.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/server/worker/table_parts.h"

namespace tusk::sql::worker {
namespace {

constexpr std::string_view kBadFunctionDefinition = "42P13", kDuplicateFunction = "42723";

dialect::Name FileOfFunction(const dialect::Name& name) { return {name.schema, std::string(catalog::kFunctionFile) + name.name}; }

// The modifiers of a function's types mean nothing.
Result<types::Type> ResolveParameterType(Work& work, const std::string& written) {
  TUSK_ASSIGN(types::Type type, warehouse::ResolveTypeName(work, written));
  if (!type.user) type.modifier = -1;
  return type;
}

Result<std::vector<catalog::FunctionParameter>> StoredParameters(Work& work,
                                                                 const std::vector<dialect::FunctionParameter>& written) {
  std::vector<catalog::FunctionParameter> parameters;
  for (const dialect::FunctionParameter& parameter : written) {
    TUSK_ASSIGN(const types::Type type, ResolveParameterType(work, parameter.type));
    parameters.push_back({parameter.name, StoredTypeName(type)});
    if (parameter.default_text.empty()) continue;
    TUSK_ASSIGN(const StoredExpression value, TranslateExpression(work, parameter.default_text, {}, type));
    parameters.back().default_text = value.text;
  }
  return parameters;
}

Result<catalog::UserFunction> StoredFunction(Work& work, const dialect::CreateFunction& create) {
  catalog::UserFunction function{.returns_set = create.returns_set,
                                 .strict = create.strict,
                                 .volatility = create.volatility,
                                 .has_standard_body = create.has_standard_body};
  TUSK_ASSIGN(function.parameters, StoredParameters(work, create.parameters));
  TUSK_ASSIGN(function.result_columns, StoredParameters(work, create.result_columns));
  if (!create.result_type.empty()) {
    if (const auto table = work.names.Find(warehouse::ParseQualifiedName(create.result_type)); table.ok() && *table) {
      if (!warehouse::ResolveTypeName(work, create.result_type).ok())
        return Refuse(sqlstate::kNotSupported, "a function that returns the row type of a table is not supported",
                      "List the columns with RETURNS TABLE.");
    }
    TUSK_ASSIGN(const types::Type type, ResolveParameterType(work, create.result_type));
    function.result_type = StoredTypeName(type);
  }
  TUSK_ASSIGN(const auto body, dialect::Parse(create.text, {}));
  const auto* const query = body.size() == 1 ? std::get_if<dialect::Query>(&body.front().body) : nullptr;
  if (query == nullptr || query->into)
    return Refuse(sqlstate::kNotSupported, "a function whose body is not exactly one query is not supported");
  function.text = create.text;
  if (create.has_standard_body)
    function.text = warehouse::QualifyNames(work.names, {warehouse::StoredText::Role::kFunctionBody, "", create.text}, true);
  return function;
}

Status RequireFunctionOwner(Work& work, const catalog::Relation& file) {
  const Status as_owner = RequireOwner(work, file);
  if (as_owner.ok() || FromStatus(as_owner).code != sqlstate::kNoPermission) return as_owner;
  return Refuse(sqlstate::kNoPermission, "must be owner of function " + file.name.substr(catalog::kFunctionFile.size()),
                "All functions of one name in a schema have the same owner.");
}

Status CheckReplacement(const catalog::UserFunction& old, const catalog::UserFunction& function) {
  const auto refuse = [](const std::string& message) {
    return Refuse(kBadFunctionDefinition, message, "Use DROP FUNCTION first.");
  };
  if (old.result_type != function.result_type || old.result_columns != function.result_columns ||
      old.returns_set != function.returns_set)
    return refuse("cannot change return type of existing function");
  for (size_t i = 0; i < old.parameters.size(); ++i) {
    if (!old.parameters[i].name.empty() && old.parameters[i].name != function.parameters[i].name)
      return refuse("cannot change name of input parameter \"" + old.parameters[i].name + "\"");
    if (!old.parameters[i].default_text.empty() && function.parameters[i].default_text.empty())
      return refuse("cannot remove parameter defaults from existing function");
  }
  return OkStatus();
}

// Returns whether it has replaced an overload.
Result<bool> PutOverload(Work& work, const dialect::Name& name, catalog::UserFunction function, bool may_replace) {
  const dialect::Name file = FileOfFunction(name);
  TUSK_ASSIGN(const auto existing, work.names.Find(file));
  if (!existing) {
    work.transaction.Add({warehouse::NameChange::Kind::kDefine, file.schema, file.name, "", "",
                          catalog::ToJson({.kind = catalog::Definition::Kind::kFunctions, .functions = {std::move(function)}})});
    return false;
  }
  if (!existing->definition) return Refuse(sqlstate::kDataCorrupted, file.name + " in schema " + file.schema + " is a directory");
  catalog::Definition definition = *existing->definition;
  const auto old = std::ranges::find(definition.functions, warehouse::SignatureOf(function), warehouse::SignatureOf);
  const bool replaces = old != definition.functions.end();
  if (replaces && !may_replace)
    return Refuse(kDuplicateFunction, "function \"" + name.name + "\" already exists with same argument types");
  TUSK_TRY(RequireFunctionOwner(work, *existing));
  if (replaces) {
    TUSK_TRY(CheckReplacement(*old, function));
    function.comment = old->comment;
    *old = std::move(function);
  } else {
    definition.functions.push_back(std::move(function));
  }
  ReplaceDefinition(work, *existing, definition);
  return replaces;
}

struct FoundOverload {
  dialect::Name name;
  catalog::Relation file;
  size_t index = 0;
  const catalog::UserFunction& function() const { return file.definition->functions[index]; }
};

Result<FoundOverload> FindOwnOverload(Work& work, const dialect::ObjectName& object) {
  std::string signature;
  for (const std::string& written : object.parameter_types.value_or(std::vector<std::string>())) {
    TUSK_ASSIGN(const types::Type type, ResolveParameterType(work, written));
    signature += (signature.empty() ? "" : ", ") + StoredTypeName(type);
  }
  TUSK_ASSIGN(auto files, warehouse::FindUserFunctions(work.names, object.name));
  for (catalog::Relation& file : files) {
    const auto& functions = file.definition->functions;
    if (!object.parameter_types && functions.size() > 1) {
      return Refuse(sqlstate::kAmbiguousFunction, "function name \"" + object.name.name + "\" is not unique",
                    "Specify the argument list to select the function unambiguously.");
    }
    const auto found =
        object.parameter_types ? std::ranges::find(functions, signature, warehouse::SignatureOf) : functions.begin();
    if (found == functions.end()) continue;
    FoundOverload overload{{file.schema, file.name}, file, static_cast<size_t>(found - functions.begin())};
    overload.file.name.insert(0, catalog::kFunctionFile);
    TUSK_TRY(RequireFunctionOwner(work, overload.file));
    return overload;
  }
  return Refuse(sqlstate::kUndefinedFunction, "function " + object.name.name + "(" + signature + ") does not exist");
}

bool TakesArguments(const catalog::UserFunction& function, size_t count) {
  const auto required = std::ranges::count(function.parameters, std::string(), &catalog::FunctionParameter::default_text);
  return count >= static_cast<size_t>(required) && count <= function.parameters.size();
}

}  // namespace

Result<Dependents> DependentsOfOverload(Work& work, const dialect::Name& name, const std::string& signature,
                                        const std::string& verb) {
  TUSK_ASSIGN(const auto file, work.names.Find(FileOfFunction(name)));
  if (!file || !file->definition) return Dependents();
  const auto& overloads = file->definition->functions;
  const auto own = std::ranges::find(overloads, signature, warehouse::SignatureOf);
  if (own == overloads.end()) return Dependents();
  Dependents dependents = warehouse::DependentsOf(work.names, {warehouse::ObjectId::Kind::kFunction, name});
  for (warehouse::Dependent& dependent : dependents) {
    std::erase_if(dependent.references, [&own](const dialect::Reference& call) { return !TakesArguments(*own, call.arguments); });
    for (const dialect::Reference& call : dependent.references) {
      const auto takes = [&call](const catalog::UserFunction& other) { return TakesArguments(other, call.arguments); };
      if (std::ranges::count_if(overloads, takes) == 1 && (call.qualifiers > 0 || functions::BuiltIns().Find(name.name).empty()))
        continue;
      return ToStatus({std::string(sqlstate::kDependentObjects),
                       "cannot " + verb + " function " + name.name + "(" + signature + ") because other objects may depend on it",
                       DescribeDependent(work, dependent) + " calls this function or another of its name.",
                       "Drop that object first."});
    }
  }
  std::erase_if(dependents, [](const warehouse::Dependent& dependent) { return dependent.references.empty(); });
  return dependents;
}

Status RemoveOverload(Work& work, const dialect::Name& name, const std::string& signature) {
  TUSK_ASSIGN(const auto file, work.names.Find(FileOfFunction(name)));
  if (!file || !file->definition) return OkStatus();
  catalog::Definition definition = *file->definition;
  std::erase_if(definition.functions,
                [&signature](const auto& function) { return warehouse::SignatureOf(function) == signature; });
  if (!definition.functions.empty()) return ReplaceDefinition(work, *file, definition), OkStatus();
  work.transaction.Add(
      {.kind = warehouse::NameChange::Kind::kDrop, .schema = file->schema, .name = file->name, .replaced_oid = file->oid});
  return OkStatus();
}

Status RunCreateFunction(Work& work, const dialect::CreateFunction& create) {
  TUSK_ASSIGN(const dialect::Name file, FileForNewObject(work, catalog::kFunctionFile, create.name));
  TUSK_ASSIGN(const catalog::UserFunction function, StoredFunction(work, create));
  const dialect::Name name{file.schema, create.name.name};
  TUSK_ASSIGN(const bool has_replaced, PutOverload(work, name, function, create.replace));
  if (create.has_standard_body || SettingOf(work.state, "check_function_bodies") != "off") {
    std::string arguments;
    for (const catalog::FunctionParameter& parameter : function.parameters)
      arguments += (arguments.empty() ? "CAST(NULL AS " : ", CAST(NULL AS ") + parameter.type + ")";
    const Status analyzed =
        warehouse::AnalyzeText(work, "SELECT * FROM " + warehouse::QualifiedName(name) + "(" + arguments + ")").status();
    // The privileges that count are those of whoever calls the function.
    if (!analyzed.ok() && FromStatus(analyzed).code != sqlstate::kNoPermission) return analyzed;
  }
  return has_replaced ? RetranslateTables(work) : OkStatus();
}

Status RenameOrCommentFunction(Work& work, const dialect::AlterObject& alter) {
  using Change = dialect::AlterObject::Change;
  TUSK_ASSIGN(const FoundOverload found, FindOwnOverload(work, alter.object));
  if (alter.change == Change::kOwner) return ChangeOwnerLater(work, found.file.schema, &found.file, alter.value);
  if (alter.change == Change::kComment) {
    catalog::Definition definition = *found.file.definition;
    definition.functions[found.index].comment = alter.value;
    return ReplaceDefinition(work, found.file, definition), OkStatus();
  }
  dialect::Name name = found.name;
  (alter.change == Change::kRename ? name.name : name.schema) = alter.value;
  if (name == found.name && alter.change == Change::kSetSchema) return OkStatus();
  TUSK_ASSIGN(const dialect::Name file, FileForNewObject(work, catalog::kFunctionFile, name));
  TUSK_ASSIGN(const auto existing, work.names.Find(file));
  const std::string signature = warehouse::SignatureOf(found.function());
  TUSK_ASSIGN(const Dependents dependents, DependentsOfOverload(work, found.name, signature, "rename"));
  TUSK_TRY(RequireMayRewrite(work, dependents, "rename function " + found.name.name));
  TUSK_TRY(PutOverload(work, name, found.function(), false).status());
  if (!existing && found.file.owner != work.state.user) {
    work.transaction.Add({warehouse::PrivilegeChange::Kind::kOwner, file.schema, file.name, "", found.file.owner, 0,
                          catalog::ObjectType::kDefinition});
  }
  TUSK_TRY(FollowRename(work, dependents, {warehouse::ObjectId::Kind::kFunction, found.name}, name));
  return RemoveOverload(work, found.name, signature);
}

Status DropFunctions(Work& work, const dialect::DropObjects& drop) {
  Dropper dropper(work, drop.cascade);
  std::vector<FoundOverload> overloads;
  for (const dialect::ObjectName& object : drop.objects) {
    auto found = FindOwnOverload(work, object);
    if (!found.ok()) {
      const SqlError error = FromStatus(found.status());
      if (!drop.if_exists || (error.code != sqlstate::kUndefinedFunction && error.code != sqlstate::kUndefinedObject))
        return found.status();
      work.Notice(error.message + ", skipping");
      continue;
    }
    dropper.Expect({found->file.schema, found->file.name}, warehouse::SignatureOf(found->function()));
    overloads.push_back(std::move(*found));
  }
  for (const FoundOverload& overload : overloads)
    TUSK_TRY(dropper.DropFunction(overload.name, warehouse::SignatureOf(overload.function())));
  return OkStatus();
}

}  // namespace tusk::sql::worker
