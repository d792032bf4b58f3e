#include "sqlgateway/language/analyzer/coercion.h"

#include <algorithm>

namespace tusk::sql::analyzer {
namespace {

namespace oid = types::oid;

bool CanCoerceFields(const types::Type& source, const types::Type& target, CastContext context) {
  const auto can = [context](const types::Field& from, const types::Field& to) { return CanCoerce(from.type, to.type, context); };
  return std::ranges::equal(source.fields, target.fields, can);
}

// PostgreSQL has one type for all records, but the engine needs one type for each field.
void UnifyFields(std::span<const types::Type> candidates, CommonType* common) {
  for (size_t field = 0; field < common->type.fields.size(); ++field) {
    std::vector<types::Type> field_types;
    for (size_t i = 0; i < candidates.size(); ++i) {
      const bool is_known = !candidates[i].Is(oid::kUnknown);
      if (is_known && candidates[i].fields.size() != common->type.fields.size()) {
        common->mismatch = static_cast<int>(i);
        return;
      }
      field_types.push_back(is_known ? candidates[i].fields[field].type : types::Type());
    }
    CommonType inner = CommonTypeOf(field_types);
    common->type.fields[field].type = std::move(inner.type);
    common->mismatch = std::max(common->mismatch, inner.mismatch);
  }
}

}  // namespace

char CategoryOf(const types::Type& type) {
  if (type.is_array()) return 'A';
  if (types::EnumOf(type) != nullptr) return 'E';
  const types::BuiltInType* const known = types::FindBuiltInType(type.oid);
  return known != nullptr ? known->category : 'P';
}

bool IsPreferred(const types::Type& type) {
  const types::BuiltInType* const known = types::FindBuiltInType(type.oid);
  return known != nullptr && known->preferred && !type.is_array() && !type.user;
}

bool IsString(const types::Type& type) { return CategoryOf(type) == 'S'; }

bool IsInteger(const types::Type& type) { return type.Is(oid::kInt2) || type.Is(oid::kInt4) || type.Is(oid::kInt8); }

bool IsObjectIdentifier(const types::Type& type) {
  const types::BuiltInType* const known = types::FindBuiltInType(type.oid);
  return known != nullptr && known->name.starts_with("reg") && !type.is_array();
}

types::Type VectorAsArray(const types::Type& type) {
  if (type.Is(oid::kInt2Vector)) return {oid::kInt2, -1, 1};
  return type.Is(oid::kOidVector) ? types::Type{oid::kOid, -1, 1} : type;
}

bool CanCoerce(const types::Type& source_or_domain, const types::Type& target_or_domain, CastContext context) {
  const types::Type source = types::BaseOf(source_or_domain), target = types::BaseOf(target_or_domain);
  if (source.Is(oid::kUnknown)) return true;
  if (target.Is(oid::kRecord) && target.fields.empty()) return !source.is_array() && CategoryOf(source) == 'P';
  if (types::IsSameType(source, target)) return source.oid != oid::kRecord || CanCoerceFields(source, target, context);
  if (const functions::Signature* const cast = functions::BuiltIns().FindCast(source, target);
      cast != nullptr && !source.user && !target.user)
    return cast->context <= context;
  if (VectorAsArray(source).is_array() && target.is_array())
    return CanCoerce(types::ElementOf(VectorAsArray(source)), types::ElementOf(target), context);
  if (context == CastContext::kImplicit)
    return source.oid == oid::kEngine && target.oid == oid::kEngine && !source.is_array() && !target.is_array();
  if (IsString(target)) return true;
  if (target.oid == oid::kEngine || source.oid == oid::kEngine) return true;
  return IsString(source) && context == CastContext::kExplicit;
}

CommonType CommonTypeOf(std::span<const types::Type> candidates) {
  CommonType common;
  const auto is_first = [&](const types::Type& type) { return types::IsSameType(type, candidates[0]); };
  const bool keeps_domain = std::ranges::all_of(candidates, is_first);
  bool is_known = false;
  for (size_t i = 0; i < candidates.size(); ++i) {
    types::Type next = keeps_domain ? candidates[i] : types::BaseOf(candidates[i]);
    if (next.Is(oid::kUnknown)) continue;
    if (next.oid != oid::kEngine) next.engine_type.clear();
    if (!std::exchange(is_known, true)) {
      common.type = std::move(next);
    } else if (types::IsSameType(next, common.type)) {
      if (next.modifier != common.type.modifier) common.type.modifier = -1;
      common.type.dimensions = std::max(common.type.dimensions, next.dimensions);
    } else if (CategoryOf(next) != CategoryOf(common.type)) {
      common.mismatch = static_cast<int>(i);
      return common;
    } else {
      if (!IsPreferred(common.type) && CanCoerce(common.type, next, CastContext::kImplicit) &&
          !CanCoerce(next, common.type, CastContext::kImplicit))
        common.type = std::move(next);
      common.type.modifier = -1;
    }
  }
  if (!is_known) common.type = {oid::kText};
  if (common.type.oid == oid::kRecord) UnifyFields(candidates, &common);
  return common;
}

}  // namespace tusk::sql::analyzer
