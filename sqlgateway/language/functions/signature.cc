#include "sqlgateway/language/functions/signature.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "common/text/ascii.h"

namespace tusk::sql::functions {
namespace {

using SignatureKind = Signature::Kind;

constexpr auto kSignatureKinds = std::to_array<std::pair<std::string_view, SignatureKind>>({
    {"function", SignatureKind::kFunction},
    {"operator", SignatureKind::kOperator},
    {"compare", SignatureKind::kOperator},
    {"aggregate", SignatureKind::kAggregate},
    {"ordered", SignatureKind::kOrderedAggregate},
    {"window", SignatureKind::kWindow},
    {"set", SignatureKind::kSet},
    {"cast", SignatureKind::kCast},
    {"stored", SignatureKind::kStored},
});
constexpr auto kPseudoTypes = std::to_array<std::pair<std::string_view, Polymorphism>>({
    {"any", Polymorphism::kAny},
    {"anyelement", Polymorphism::kElement},
    {"anynonarray", Polymorphism::kNonArray},
    {"anyarray", Polymorphism::kArray},
    {"anycompatible", Polymorphism::kCompatible},
    {"anycompatiblearray", Polymorphism::kCompatibleArray},
});
constexpr auto kCastContexts = std::to_array<std::pair<std::string_view, CastContext>>(
    {{"implicit", CastContext::kImplicit}, {"assignment", CastContext::kAssignment}, {"explicit", CastContext::kExplicit}});

template <class Table>
auto FindKeyword(const Table& table, std::string_view word) -> std::optional<typename Table::value_type::second_type> {
  for (const auto& [name, value] : table) {
    if (name == word) return value;
  }
  return std::nullopt;
}

// Removes the text up to the first of the separators, and returns it.
std::string_view TakeUntil(std::string_view* text, std::string_view separators) {
  const size_t end = std::min(text->find_first_of(separators), text->size());
  const std::string_view taken = text::Trim(text->substr(0, end));
  *text = text::Trim(text->substr(std::min(end + 1, text->size())));
  return taken;
}

// Removes `(...)` from the start, and returns what is inside.
std::optional<std::string_view> TakeParentheses(std::string_view* text) {
  int depth = 0;
  for (size_t i = 0; i < text->size() && text->front() == '('; ++i) {
    depth += (*text)[i] == '(' ? 1 : (*text)[i] == ')' ? -1 : 0;
    if (depth > 0) continue;
    const std::string_view inside = text::Trim(text->substr(1, i - 1));
    *text = text::Trim(text->substr(i + 1));
    return inside;
  }
  return std::nullopt;
}

// [NAME] TYPE [default SQL]
std::optional<Parameter> ReadParameter(std::string_view text) {
  constexpr std::string_view kDefault = " default ";
  Parameter parameter;
  if (const size_t at = text.find(kDefault); at != text.npos) {
    parameter.default_sql = text.substr(at + kDefault.size());
    text = text.substr(0, at);
  }
  if (text.find(' ') != text.npos) parameter.name = TakeUntil(&text, " ");
  if (const auto pseudo = FindKeyword(kPseudoTypes, text)) {
    parameter.polymorphism = *pseudo;
    return parameter;
  }
  std::optional<types::Type> type = types::ParseTypeText(text);
  if (!type) return std::nullopt;
  parameter.type = std::move(*type);
  return parameter;
}

bool ReadParameters(std::string_view list, std::vector<Parameter>* parameters, bool* is_variadic) {
  constexpr std::string_view kVariadic = "variadic ";
  while (!list.empty()) {
    std::string_view one = TakeUntil(&list, ",;");
    if (one.empty()) continue;
    *is_variadic = one.starts_with(kVariadic);
    std::optional<Parameter> parameter = ReadParameter(*is_variadic ? one.substr(kVariadic.size()) : one);
    if (!parameter) return false;
    if (*is_variadic) parameter->type.dimensions = 0;
    parameters->push_back(std::move(*parameter));
  }
  return true;
}

// -> TYPE or -> (NAME TYPE, ...)
bool ReadResult(std::string_view text, Signature* signature) {
  if (!text.starts_with("->")) return false;
  text = text::Trim(text.substr(2));
  bool is_variadic = false;
  if (const auto columns = TakeParentheses(&text)) {
    if (!ReadParameters(*columns, &signature->columns, &is_variadic) || signature->columns.empty()) return false;
    signature->result = signature->columns.size() == 1 ? signature->columns[0] : Parameter{.type = {types::oid::kRecord}};
    return true;
  }
  const std::optional<Parameter> result = ReadParameter(text);
  if (result) signature->result = *result;
  return result.has_value();
}

bool HaveSameParameters(const Signature& a, const Signature& b) {
  const auto same = [](const Parameter& x, const Parameter& y) {
    return x.polymorphism == y.polymorphism && types::IsSameType(x.type, y.type);
  };
  return a.kind == b.kind && a.is_variadic == b.is_variadic && std::ranges::equal(a.parameters, b.parameters, same);
}

}  // namespace

SignatureTable::SignatureTable(std::string_view text) {
  std::string declaration;
  const auto finish = [&] {
    if (!declaration.empty() && !Add(declaration)) errors_.push_back(declaration);
    declaration.clear();
  };
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n')), trimmed = text::Trim(line);
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (trimmed.empty() || trimmed.starts_with('#')) continue;
    line.starts_with(' ') ? declaration.push_back(' ') : finish();
    declaration += trimmed;
  }
  finish();
}

bool SignatureTable::Add(std::string_view declaration) {
  const std::string_view keyword = declaration.substr(0, declaration.find_first_of(" ("));
  const auto kind = FindKeyword(kSignatureKinds, keyword);
  const size_t open = declaration.find('(');
  if (!kind || open == declaration.npos) return false;
  std::string_view names = text::Trim(declaration.substr(keyword.size(), open - keyword.size()));
  std::string_view rest = declaration.substr(open);
  Signature signature{*kind};
  const auto list = TakeParentheses(&rest);
  if (!list || !ReadParameters(*list, &signature.parameters, &signature.is_variadic)) return false;
  const std::string_view result = TakeUntil(&rest, "=");
  signature.body = rest;
  if (keyword == "compare") {
    names = "= <> < <= > >=";
    signature.result.type = {types::oid::kBool};
    signature.is_native_comparison = rest.empty();
    if (rest.empty()) signature.body = "$1 $op $2";
  } else if (rest.empty() || (*kind != SignatureKind::kStored && !ReadResult(result, &signature))) {
    return false;
  }
  if (*kind == SignatureKind::kStored || *kind == SignatureKind::kCast) {
    if (signature.parameters.size() != 1) return false;
    const uint32_t source = types::ClientOid(signature.parameters[0].type);
    if (*kind == SignatureKind::kStored) return stored_.emplace(source, std::move(signature)).second;
    const auto context = FindKeyword(kCastContexts, names);
    if (!context) return false;
    signature.context = *context;
    const uint32_t target = types::ClientOid(signature.result.type);
    return casts_.emplace(std::pair(source, target), std::move(signature)).second;
  }
  bool is_new = !names.empty();
  while (!names.empty()) {
    std::vector<Signature>& overloads = by_name_[std::string(TakeUntil(&names, " "))];
    const bool repeats =
        std::ranges::any_of(overloads, [&](const Signature& other) { return HaveSameParameters(other, signature); });
    if (!repeats) overloads.push_back(signature);
    is_new = is_new && !repeats;
  }
  return is_new;
}

std::span<const Signature> SignatureTable::Find(std::string_view name) const {
  const auto found = by_name_.find(name);
  if (found == by_name_.end()) return {};
  return found->second;
}

const Signature* SignatureTable::FindCast(const types::Type& source, const types::Type& target) const {
  if (source.oid == types::oid::kEngine || target.oid == types::oid::kEngine) return nullptr;
  const auto found = casts_.find({types::ClientOid(source), types::ClientOid(target)});
  return found == casts_.end() ? nullptr : &found->second;
}

const Signature* SignatureTable::FindStored(uint32_t oid) const {
  const auto found = stored_.find(oid);
  return found == stored_.end() ? nullptr : &found->second;
}

const SignatureTable& BuiltIns() {
  static const SignatureTable table(SignatureFiles());
  return table;
}

}  // namespace tusk::sql::functions
