#include "sqlgateway/execution/engine/formats/field_conversion.h"

#include <algorithm>

#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/common/vector/struct_vector.hpp>
#include <duckdb/common/vector_operations/vector_operations.hpp>
#include "common/base/try.h"
#include "common/base/utf8.h"
#include "sqlgateway/execution/engine/formats/file_values.h"
#include "sqlgateway/execution/engine/formats/typed_file.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalType;
using duckdb::LogicalTypeId;

bool HoldsBytes(const LogicalType& type) { return type.id() == LogicalTypeId::VARCHAR || type.id() == LogicalTypeId::BLOB; }

Status FieldTypeMismatch(const LogicalType& from, const LogicalType& to, std::string hint = {}) {
  const auto name = [](const LogicalType& type) { return types::DisplayName(TypeOfEngine(type), true); };
  return Refuse(sqlstate::kDatatypeMismatch, "its type " + name(WithoutNullType(from)) + " cannot be read as " + name(to),
                std::move(hint));
}

std::optional<LogicalType> CommonStructType(const LogicalType& a, const LogicalType& b) {
  TypedFields fields = duckdb::StructType::GetChildTypes(a);
  for (const auto& [name, type] : duckdb::StructType::GetChildTypes(b)) {
    const size_t index = FindTypedField(fields, name.GetIdentifierName());
    if (index == fields.size()) fields.emplace_back(name, type);
    const auto common = CommonFieldType(fields[index].second, type);
    if (!common) return std::nullopt;
    fields[index].second = *common;
  }
  return LogicalType::STRUCT(std::move(fields));
}

std::optional<LogicalType> CommonDecimalType(const LogicalType& a, const LogicalType& b) {
  using duckdb::DecimalType;
  const int scale = std::max(DecimalType::GetScale(a), DecimalType::GetScale(b));
  const int width =
      scale + std::max(DecimalType::GetWidth(a) - DecimalType::GetScale(a), DecimalType::GetWidth(b) - DecimalType::GetScale(b));
  return width > 38 ? std::nullopt
                    : std::optional(LogicalType::DECIMAL(static_cast<uint8_t>(width), static_cast<uint8_t>(scale)));
}

// Whether the engine's cast gives PostgreSQL's result, or an error.
bool CastsExactly(const LogicalType& from, const LogicalType& to) {
  if (from.IsIntegral() && !to.HasAlias()) return to.IsNumeric();
  return CommonFieldType(from, to) == to;
}

}  // namespace

std::optional<LogicalType> CommonFieldType(const LogicalType& a, const LogicalType& b) {
  if (a.id() == LogicalTypeId::SQLNULL) return b;
  if (a == b || b.id() == LogicalTypeId::SQLNULL) return a;
  if (a.IsIntegral() && b.IsIntegral())
    return duckdb::GetTypeIdSize(a.InternalType()) > duckdb::GetTypeIdSize(b.InternalType()) ? a : b;
  const auto fits_double = [](const LogicalType& type) {
    return type.IsFloating() || (type.IsIntegral() && duckdb::GetTypeIdSize(type.InternalType()) <= 4);
  };
  if (fits_double(a) && fits_double(b)) return LogicalType(LogicalTypeId::DOUBLE);
  if (a.id() != b.id()) return std::nullopt;
  if (a.id() == LogicalTypeId::DECIMAL) return CommonDecimalType(a, b);
  if (a.id() == LogicalTypeId::STRUCT) return CommonStructType(a, b);
  if (a.InternalType() != duckdb::PhysicalType::LIST) return std::nullopt;
  const auto entry = CommonFieldType(duckdb::ListType::GetChildType(a), duckdb::ListType::GetChildType(b));
  if (!entry) return std::nullopt;
  return a.id() == LogicalTypeId::MAP ? LogicalType::MAP(*entry) : LogicalType::LIST(*entry);
}

LogicalType WithoutNullType(const LogicalType& type) {
  if (type.id() == LogicalTypeId::LIST) return LogicalType::LIST(WithoutNullType(duckdb::ListType::GetChildType(type)));
  if (type.id() == LogicalTypeId::MAP) return LogicalType::MAP(WithoutNullType(duckdb::ListType::GetChildType(type)));
  if (type.id() != LogicalTypeId::STRUCT) return type.id() == LogicalTypeId::SQLNULL ? LogicalType(LogicalTypeId::VARCHAR) : type;
  TypedFields fields = duckdb::StructType::GetChildTypes(type);
  for (auto& field : fields) field.second = WithoutNullType(field.second);
  return LogicalType::STRUCT(std::move(fields));
}

duckdb::Vector MakeNullVector(const LogicalType& type, size_t count) {
  duckdb::Vector nulls(type, std::max<size_t>(count, 1));
  duckdb::FlatVector::SetSize(nulls, count);
  for (size_t row = 0; row < count; ++row) duckdb::FlatVector::SetNull(nulls, row, true);
  return nulls;
}

Result<FieldConversion> FieldConversion::Make(const LogicalType& from, const types::Type& declared, const LogicalType& to,
                                              const ConversionRules& rules) {
  FieldConversion conversion(to, rules);
  if (from.id() == LogicalTypeId::SQLNULL) return conversion;
  const bool has_same_shape = from.IsNested() && from.id() == to.id();
  // The decimal in which tables store a numeric without a precision is inferred as that type, which holds every decimal.
  const bool takes_any_decimal =
      from.id() == LogicalTypeId::DECIMAL && declared.Is(types::oid::kNumeric) && declared.modifier < 0;
  if (!has_same_shape && !takes_any_decimal && rules.origin == ColumnOrigin::kInferred && CommonFieldType(from, to) != to)
    return FieldTypeMismatch(from, to, "The type was inferred from other files. Declare the columns in an external table.");
  if (!from.IsNested()) {
    TUSK_TRY(conversion.PlanScalar(from, declared));
  } else if (has_same_shape && from.id() == LogicalTypeId::STRUCT) {
    TUSK_TRY(conversion.PlanFields(from, declared));
  } else if (has_same_shape) {
    const LogicalType& entry = duckdb::ListType::GetChildType(to);
    types::Type element = declared.is_array() ? declared : types::ArrayOf(TypeOfEngine(entry));
    --element.dimensions;
    conversion.method_ = Method::kEntries;
    TUSK_TRY(conversion.AddPart(duckdb::ListType::GetChildType(from), element, entry));
  } else if (to.id() == LogicalTypeId::VARCHAR) {
    conversion.method_ = Method::kJson;
    TUSK_TRY(conversion.AddPart(from, TypeOfEngine(WithoutNullType(from)), WithoutNullType(from)));
    TUSK_TRY(conversion.AddPart(LogicalType::JSON(), declared, to));
  } else {
    return FieldTypeMismatch(from, to);
  }
  return conversion;
}

Status FieldConversion::AddPart(const LogicalType& from, const types::Type& declared, const LogicalType& to) {
  TUSK_ASSIGN(FieldConversion part, Make(from, declared, to, rules_));
  parts_.push_back(std::move(part));
  return OkStatus();
}

Status FieldConversion::PlanScalar(const LogicalType& from, const types::Type& declared) {
  const bool is_plain = !to_.HasAlias() && (declared.modifier < 0 || declared.oid == types::oid::kNumeric);
  const bool takes_any_bytes =
      declared.Is(types::oid::kText) || declared.Is(types::oid::kVarchar) || declared.Is(types::oid::kBytea);
  if (is_plain && (HoldsBytes(from) ? takes_any_bytes : from == to_)) return method_ = Method::kKeep, OkStatus();
  if (is_plain && !HoldsBytes(from) && CastsExactly(from, to_)) return method_ = Method::kCast, OkStatus();
  // A number could count days, seconds or milliseconds, and bytes could be any encoding of a value.
  const bool is_ambiguous =
      (from.IsNumeric() && to_.IsTemporal()) || (from.id() == LogicalTypeId::BLOB && to_.id() != LogicalTypeId::VARCHAR);
  const bool has_no_text = to_.IsNested() || declared.Is(types::oid::kBytea);
  if (is_ambiguous || (has_no_text && !HoldsBytes(from)))
    return FieldTypeMismatch(from, to_, "Declare the column with the file's type, and convert it in the query.");
  method_ = HoldsBytes(from) ? Method::kInput : Method::kOutputInput;
  input_ = MakeCodec(declared, rules_.context);
  if (!HoldsBytes(from)) output_ = MakeOutputCodec(TypeOfEngine(from), from, rules_.context);
  return OkStatus();
}

Status FieldConversion::PlanFields(const LogicalType& from, const types::Type& declared) {
  const TypedFields &given = duckdb::StructType::GetChildTypes(from), &wanted = duckdb::StructType::GetChildTypes(to_);
  method_ = Method::kFields;
  size_t matched = 0;
  for (size_t i = 0; i < wanted.size(); ++i) {
    const auto& [name, type] = wanted[i];
    const size_t source = sources_.emplace_back(FindTypedField(given, name.GetIdentifierName()));
    matched += source < given.size() ? 1 : 0;
    const Status added = AddPart(source < given.size() ? given[source].second : LogicalType(LogicalTypeId::SQLNULL),
                                 declared.fields.size() == wanted.size() ? declared.fields[i].type : TypeOfEngine(type), type);
    if (!added.ok()) return WithFieldName(name.GetIdentifierName(), added);
  }
  const bool may_drop_fields = rules_.origin == ColumnOrigin::kExternalTable && matched > 0;
  return matched == given.size() || may_drop_fields ? OkStatus() : FieldTypeMismatch(from, to_);
}

Result<duckdb::Vector> FieldConversion::Convert(duckdb::Vector& values, size_t count) {
  if (method_ == Method::kNull || count == 0) return MakeNullVector(to_, count);
  switch (method_) {
    case Method::kKeep: {
      if (to_.id() == LogicalTypeId::VARCHAR) TUSK_TRY(CheckText(values, count));
      duckdb::Vector kept(to_, 1);
      kept.Reinterpret(values);
      return kept;
    }
    case Method::kCast: return Cast(values, to_, count);
    case Method::kJson: {
      TUSK_ASSIGN(duckdb::Vector checked, parts_[0].Convert(values, count));
      TUSK_ASSIGN(duckdb::Vector json, Cast(checked, LogicalType::JSON(), count));
      return parts_[1].Convert(json, count);
    }
    case Method::kEntries:
    case Method::kFields: return ConvertParts(values, count);
    default: return ConvertThroughText(values, count);
  }
}

Status FieldConversion::CheckText(duckdb::Vector& values, size_t count) const {
  for (ValueIn value(values); value.row < count; ++value.row) {
    if (duckdb::FlatVector::IsNull(values, value.row) || IsUtf8(value.Bytes())) continue;
    if (!rules_.lenient)
      return Refuse(sqlstate::kBadEncoding, "invalid byte sequence for encoding \"UTF8\"", "Declare the column as bytea.");
    duckdb::FlatVector::SetNull(values, value.row, true);
  }
  return OkStatus();
}

Result<duckdb::Vector> FieldConversion::Cast(duckdb::Vector& values, const LogicalType& type, size_t count) const {
  duckdb::Vector cast(type, count);
  std::string error;
  if (!duckdb::VectorOperations::TryCast(*rules_.context.client(), values, cast, count, &error) && !rules_.lenient)
    return Refuse(sqlstate::kNumberOutOfRange,
                  "a value is out of range for type " + types::DisplayName(TypeOfEngine(type), true));
  duckdb::FlatVector::SetSize(cast, count);
  FlattenAllLevels(cast);
  return cast;
}

Result<duckdb::Vector> FieldConversion::ConvertThroughText(duckdb::Vector& values, size_t count) {
  const duckdb::Vector readable =
      method_ == Method::kInput ? duckdb::Vector::Ref(values) : output_.Prepare(rules_.context, values, count);
  duckdb::Vector read(input_->EngineType(), count);
  duckdb::FlatVector::SetSize(read, count);
  const bool reads_dates = method_ == Method::kInput && HoldsDates(TypeOfEngine(to_));
  std::string buffer;
  for (ValueIn value(readable); value.row < count; ++value.row) {
    if (!duckdb::FlatVector::IsNull(readable, value.row)) {
      buffer.clear();
      if (method_ == Method::kOutputInput) output_.codec->Output(value, &buffer);
      Result<std::string_view> given = method_ == Method::kInput ? value.Bytes() : std::string_view(buffer);
      Status converted = CheckUtf8(*given);
      if (converted.ok() && reads_dates) given = RespellFileDate(*given, &buffer);
      if (converted.ok()) converted = given.ok() ? input_->Input(*given, ValueOut(read, value.row)) : given.status();
      if (converted.ok()) continue;
      if (!rules_.lenient) return converted;
    }
    duckdb::FlatVector::SetNull(read, value.row, true);
  }
  if (read.GetType() != to_) return Cast(read, to_, count);
  return read;
}

Result<duckdb::Vector> FieldConversion::ConvertParts(duckdb::Vector& values, size_t count) {
  duckdb::Vector result(to_, count);
  duckdb::FlatVector::SetSize(result, count);
  duckdb::FlatVector::CopyValidity(result, values, count);
  if (method_ == Method::kFields) {
    auto& given = duckdb::StructVector::GetEntries(values);
    for (size_t i = 0; i < parts_.size(); ++i) {
      TUSK_ASSIGN(const duckdb::Vector field, parts_[i].Convert(sources_[i] < given.size() ? given[sources_[i]] : values, count));
      duckdb::StructVector::GetEntries(result)[i].Reference(field);
    }
    return result;
  }
  const size_t total = duckdb::ListVector::GetListSize(values);
  TUSK_ASSIGN(const duckdb::Vector entries, parts_[0].Convert(duckdb::ListVector::GetChildMutable(values), total));
  if (to_.id() == LogicalTypeId::MAP &&
      !duckdb::FlatVector::Validity(duckdb::StructVector::GetEntries(entries)[0]).CheckAllValid(total))
    return Refuse(sqlstate::kInvalidParameter, "a map has a NULL key");
  duckdb::ListVector::Append(result, entries, total);
  for (ValueIn value(values); value.row < count; ++value.row)
    ValueOut(result, value.row)
        .Set(duckdb::FlatVector::IsNull(values, value.row) ? duckdb::list_entry_t(0, 0) : value.Get<duckdb::list_entry_t>());
  return result;
}

}  // namespace tusk::sql::engine
