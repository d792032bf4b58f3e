#include "sqlgateway/language/analyzer/overloads.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "sqlgateway/language/analyzer/coercion.h"

namespace tusk::sql::analyzer {
namespace {

using functions::Parameter;
using functions::Polymorphism;
using functions::Signature;

bool IsUnknownType(const types::Type& type) { return type.Is(types::oid::kUnknown); }

// Returns the parameter of each argument, or nothing if their number or names do not fit.
std::optional<std::vector<size_t>> MatchArguments(const Signature& signature, std::span<const CallArgument> arguments) {
  const std::vector<Parameter>& parameters = signature.parameters;
  if (arguments.size() > parameters.size() && !signature.is_variadic) return std::nullopt;
  std::vector<size_t> indexes;
  std::vector<bool> given(parameters.size());
  for (size_t i = 0; i < arguments.size(); ++i) {
    size_t index = std::min(i, parameters.size() - 1);
    if (!arguments[i].name.empty()) {
      index = static_cast<size_t>(std::ranges::find(parameters, arguments[i].name, &Parameter::name) - parameters.begin());
      if (index == parameters.size() || given[index]) return std::nullopt;
    }
    given[index] = true;
    indexes.push_back(index);
  }
  for (size_t i = 0; i < parameters.size(); ++i) {
    if (!given[i] && parameters[i].default_sql.empty()) return std::nullopt;
  }
  return indexes;
}

bool BindElement(const types::Type& type, TypeBindings* bindings) {
  if (!bindings->element) bindings->element = type;
  return types::IsSameType(*bindings->element, type);
}

bool BindCompatible(const std::vector<types::Type>& candidates, int dimensions, TypeBindings* bindings) {
  CommonType common = CommonTypeOf(candidates);
  const auto fits = [&](const types::Type& type) { return CanCoerce(type, common.type, CastContext::kImplicit); };
  if (common.mismatch >= 0 || !std::ranges::all_of(candidates, fits)) return false;
  if (!common.type.is_array()) {
    bindings->compatible_array = common.type;
    bindings->compatible_array->dimensions = dimensions;
  }
  bindings->compatible = std::move(common.type);
  return true;
}

// Returns whether each argument can be cast implicitly to its parameter, and binds the pseudo-types.
bool BindArguments(std::span<const types::Type> arguments, Overload* overload) {
  TypeBindings& bindings = overload->bindings;
  std::vector<types::Type> compatible;
  bool needs_array = false;
  int dimensions = 1;
  for (size_t i = 0; i < arguments.size(); ++i) {
    const Parameter& parameter = overload->signature->parameters[overload->parameters[i]];
    const types::Type array = VectorAsArray(arguments[i]);
    needs_array = needs_array || parameter.polymorphism == Polymorphism::kCompatibleArray;
    if (IsUnknownType(arguments[i])) continue;
    switch (parameter.polymorphism) {
      case Polymorphism::kAny: break;
      case Polymorphism::kNone:
        if (!CanCoerce(arguments[i], parameter.type, CastContext::kImplicit)) return false;
        break;
      case Polymorphism::kNonArray:
        if (array.is_array()) return false;
        [[fallthrough]];
      case Polymorphism::kElement:
        if (!BindElement(arguments[i], &bindings)) return false;
        break;
      case Polymorphism::kArray:
        if (!array.is_array() || !BindElement(types::ElementOf(array), &bindings)) return false;
        if (!bindings.array) bindings.array = array;
        break;
      case Polymorphism::kCompatible: compatible.push_back(arguments[i]); break;
      case Polymorphism::kCompatibleArray:
        if (!array.is_array()) return false;
        compatible.push_back(types::ElementOf(array));
        dimensions = std::max(dimensions, array.dimensions);
        break;
    }
  }
  return BindCompatible(compatible, dimensions, &bindings) && (!needs_array || bindings.compatible_array);
}

const Parameter& ParameterAt(const Overload& overload, size_t argument) {
  return overload.signature->parameters[overload.parameters[argument]];
}

bool IsExactly(const Parameter& parameter, const types::Type& type) {
  return parameter.polymorphism == Polymorphism::kNone && types::IsSameType(parameter.type, type);
}

char ParameterCategory(const Parameter& parameter) {
  return parameter.polymorphism == Polymorphism::kNone ? CategoryOf(parameter.type) : 'P';
}

void KeepHighest(std::vector<Overload>* overloads, const std::function<int(const Overload&)>& score) {
  int highest = 0;
  for (const Overload& overload : *overloads) highest = std::max(highest, score(overload));
  std::erase_if(*overloads, [&](const Overload& overload) { return score(overload) < highest; });
}

// An unknown argument is taken for a string if some overload allows that, and otherwise for the category that all of them want.
void KeepCategoriesOfUnknowns(std::span<const types::Type> arguments, std::vector<Overload>* overloads) {
  std::vector<Overload> kept = *overloads;
  for (size_t i = 0; i < arguments.size(); ++i) {
    if (!IsUnknownType(arguments[i])) continue;
    const auto category_at = [i](const Overload& overload) { return ParameterCategory(ParameterAt(overload, i)); };
    const bool has_string = std::ranges::count(*overloads, 'S', category_at) > 0;
    const char category = has_string ? 'S' : category_at(overloads->front());
    if (!has_string && static_cast<size_t>(std::ranges::count(*overloads, category, category_at)) != overloads->size()) return;
    const auto is_preferred = [&](const Overload& overload) {
      return category_at(overload) == category && IsPreferred(ParameterAt(overload, i).type);
    };
    const bool has_preferred = std::ranges::any_of(*overloads, is_preferred);
    std::erase_if(kept, [&](const Overload& overload) {
      return has_preferred ? !is_preferred(overload) : category_at(overload) != category;
    });
  }
  if (!kept.empty()) *overloads = std::move(kept);
}

// If all known arguments have one type, the unknown ones may have it too.
void KeepForSameType(std::span<const types::Type> arguments, std::vector<Overload>* overloads) {
  const auto known = std::ranges::find_if_not(arguments, IsUnknownType);
  const auto agrees = [&](const types::Type& type) { return IsUnknownType(type) || types::IsSameType(type, *known); };
  if (known == arguments.end() || !std::ranges::all_of(arguments, agrees)) return;
  const std::vector<types::Type> assumed(arguments.size(), *known);
  std::vector<Overload> kept;
  for (const Overload& overload : *overloads) {
    Overload trial{overload.signature, overload.parameters};
    if (BindArguments(assumed, &trial)) kept.push_back(overload);
  }
  if (kept.size() == 1) *overloads = std::move(kept);
}

const Signature* FindExactOperator(std::span<const Signature> signatures, std::span<const types::Type> arguments) {
  if (arguments.size() != 2) return nullptr;
  // An unknown operand is assumed to have the type of the other.
  const types::Type &left = arguments[IsUnknownType(arguments[0]) ? 1 : 0],
                    &right = arguments[IsUnknownType(arguments[1]) ? 0 : 1];
  for (const Signature& signature : signatures) {
    if (signature.kind == Signature::Kind::kOperator && signature.parameters.size() == 2 && left.oid != types::oid::kRecord &&
        IsExactly(signature.parameters[0], left) && IsExactly(signature.parameters[1], right))
      return &signature;
  }
  return nullptr;
}

}  // namespace

std::optional<types::Type> TypeBindings::TypeOf(const Parameter& parameter) const {
  switch (parameter.polymorphism) {
    case Polymorphism::kNone: return parameter.type;
    case Polymorphism::kElement:
    case Polymorphism::kNonArray: return element;
    case Polymorphism::kArray: return array || !element ? array : types::ArrayOf(*element);
    case Polymorphism::kCompatible: return compatible;
    case Polymorphism::kCompatibleArray: return compatible_array;
    case Polymorphism::kAny: break;
  }
  return std::nullopt;
}

std::vector<Overload> ResolveOverload(std::span<const Signature> signatures, std::span<const CallArgument> call) {
  std::vector<types::Type> arguments;
  for (const CallArgument& argument : call) arguments.push_back(types::BaseOf(argument.type));
  if (const Signature* const exact = FindExactOperator(signatures, arguments)) return {{exact, {0, 1}}};
  std::vector<Overload> overloads;
  for (const Signature& signature : signatures) {
    auto parameters = MatchArguments(signature, call);
    if (!parameters) continue;
    Overload overload{&signature, std::move(*parameters)};
    if (BindArguments(arguments, &overload)) overloads.push_back(std::move(overload));
  }
  for (const bool counts_preferred : {false, true}) {
    KeepHighest(&overloads, [&](const Overload& overload) {
      int matches = 0;
      for (size_t i = 0; i < arguments.size(); ++i) {
        const Parameter& parameter = ParameterAt(overload, i);
        const bool is_preferred = IsPreferred(parameter.type) && ParameterCategory(parameter) == CategoryOf(arguments[i]);
        matches += !IsUnknownType(arguments[i]) && (IsExactly(parameter, arguments[i]) || (counts_preferred && is_preferred));
      }
      return matches;
    });
  }
  if (overloads.size() > 1) KeepCategoriesOfUnknowns(arguments, &overloads);
  if (overloads.size() > 1) KeepForSameType(arguments, &overloads);
  KeepHighest(&overloads, [](const Overload& overload) { return overload.signature->is_variadic ? 0 : 1; });
  return overloads;
}

}  // namespace tusk::sql::analyzer
