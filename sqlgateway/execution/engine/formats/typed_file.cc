#include "sqlgateway/execution/engine/formats/typed_file.h"

#include <algorithm>
#include <array>

#include "common/base/utf8.h"
#include "common/text/ascii.h"
#include "sqlgateway/execution/engine/codecs/codec.h"

namespace tusk::sql::engine {
namespace {

constexpr auto kDecimalLimits = [] {
  std::array<__int128, 39> limits{1};
  for (size_t digits = 1; digits < limits.size(); ++digits) limits[digits] = limits[digits - 1] * 10;
  return limits;
}();

// PostgreSQL's dates reach from 4714-11-24 BC to 5874897-12-31. These are days since 1970.
constexpr int64_t kFirstSqlDay = -2'440'588, kLastSqlDay = 2'145'042'905;

}  // namespace

Result<std::unique_ptr<TypedFile>> OpenTypedFile(std::unique_ptr<dfs::InputStream> in, const files::FileOptions& options) {
  return options.format == files::FileFormat::kAvro ? OpenAvroFile(std::move(in), options) : OpenOrcFile(std::move(in));
}

size_t FindTypedField(const TypedFields& fields, std::string_view name) {
  const auto has_name = [name](const auto& field) { return text::EqualsIgnoreCase(field.first.GetIdentifierName(), name); };
  return static_cast<size_t>(std::find_if(fields.begin(), fields.end(), has_name) - fields.begin());
}

Status AddTypedField(const std::string& name, const duckdb::LogicalType& type, TypedFields* fields) {
  if (name.empty()) return Refuse(sqlstate::kDuplicateColumn, "a field has no name");
  if (!IsUtf8(name) || name.find('\0') != name.npos)
    return Refuse(sqlstate::kBadEncoding, "the name of a field is not valid UTF-8");
  if (FindTypedField(*fields, name) < fields->size())
    return Refuse(sqlstate::kDuplicateColumn, "several fields have the name \"" + name + "\", apart from its letter case");
  fields->emplace_back(duckdb::Identifier(name), type);
  return OkStatus();
}

Status WithFieldName(const std::string& name, const Status& error) {
  SqlError named = FromStatus(error);
  named.message = "field \"" + name + "\": " + named.message;
  return ToStatus(named);
}

Status SetDecimal(duckdb::Vector& vector, size_t row, __int128 unscaled) {
  const __int128 limit = kDecimalLimits[duckdb::DecimalType::GetWidth(vector.GetType())];
  if (unscaled >= limit || unscaled <= -limit)
    return Refuse(sqlstate::kNumberOutOfRange, "a decimal has more digits than its precision");
  const ValueOut out(vector, row);
  switch (vector.GetType().InternalType()) {
    case duckdb::PhysicalType::INT16: out.Set(static_cast<int16_t>(unscaled)); break;
    case duckdb::PhysicalType::INT32: out.Set(static_cast<int32_t>(unscaled)); break;
    case duckdb::PhysicalType::INT64: out.Set(static_cast<int64_t>(unscaled)); break;
    default: out.Set(duckdb::hugeint_t(static_cast<int64_t>(unscaled >> 64), static_cast<uint64_t>(unscaled)));
  }
  return OkStatus();
}

Status CheckDateRange(int64_t days) {
  if (days >= kFirstSqlDay && days <= kLastSqlDay) return OkStatus();
  return Refuse(sqlstate::kDatetimeOutOfRange, "date out of range: " + std::to_string(days) + " days since 1970");
}

Status CheckTimestampRange(int64_t micros) {
  // The engine takes the largest number for infinity.
  if (micros >= kFirstSqlDay * 86'400'000'000 && micros < INT64_MAX) return OkStatus();
  return Refuse(sqlstate::kDatetimeOutOfRange, "timestamp out of range");
}

}  // namespace tusk::sql::engine
