#include <algorithm>

#include <duckdb/common/operator/cast_operators.hpp>
#include <duckdb/function/cast/cast_function_set.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include <duckdb/planner/collation_binding.hpp>
#include "sqlgateway/execution/engine/exact_numbers.h"
#include "sqlgateway/execution/engine/functions/number_functions.h"
#include "sqlgateway/execution/engine/functions/numeric_vectors.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/values/types/number_text.h"
#include "sqlgateway/values/types/numeric_bytes.h"

namespace tusk::sql::engine {
namespace {

using duckdb::DecimalType;
using duckdb::LogicalType;
using duckdb::LogicalTypeId;
using types::Numeric;

// `read` takes the vector's data and an index, and returns a Result<Numeric>.
template <class Read>
bool CastThroughNumeric(duckdb::Vector& source, duckdb::Vector& target, size_t count, duckdb::CastParameters& parameters,
                        const Read& read) {
  duckdb::UnifiedVectorFormat format;
  source.ToUnifiedFormat(format);
  const bool is_constant = source.GetVectorType() == duckdb::VectorType::CONSTANT_VECTOR;
  target.SetVectorType(duckdb::VectorType::FLAT_VECTOR);
  const NumericWriter writer(target.GetType());
  bool has_converted_all = true;
  for (ValueOut out(target); out.row < (is_constant ? 1 : count); ++out.row) {
    const size_t index = format.sel->get_index(out.row);
    if (format.validity.RowIsValid(index)) {
      const Result<Numeric> value = read(format.data, index);
      const Status written = value.ok() ? writer.Write(*value, out) : value.status();
      if (written.ok()) continue;
      if (parameters.error_message == nullptr) Raise(written);  // otherwise the caller allows the cast to fail
      *parameters.error_message = EncodeSqlError(FromStatus(written));
      has_converted_all = false;
    }
    duckdb::FlatVector::SetNull(target, out.row, true);
  }
  if (is_constant) target.SetVectorType(duckdb::VectorType::CONSTANT_VECTOR);
  return has_converted_all;
}

bool CastExactNumber(duckdb::Vector& source, duckdb::Vector& target, duckdb::idx_t count, duckdb::CastParameters& parameters) {
  const NumericReader reader(source.GetType());
  return CastThroughNumeric(source, target, count, parameters,
                            [&](duckdb::const_data_ptr_t data, size_t index) { return reader.Read(data, index); });
}

template <class Source>
bool CastToUnbounded(duckdb::Vector& source, duckdb::Vector& target, duckdb::idx_t count, duckdb::CastParameters& parameters) {
  return CastThroughNumeric(source, target, count, parameters,
                            [](duckdb::const_data_ptr_t data, size_t index) -> Result<Numeric> {
                              const Source& value = reinterpret_cast<const Source*>(data)[index];
                              if constexpr (std::is_same_v<Source, duckdb::string_t>) {
                                return types::ParseNumeric({value.GetData(), value.GetSize()});
                              } else if constexpr (std::is_same_v<Source, duckdb::hugeint_t>) {
                                return types::ParseNumeric(value.ToString());
                              } else if constexpr (std::is_floating_point_v<Source>) {
                                return types::FloatToNumeric(value);
                              } else {
                                return Numeric(value);
                              }
                            });
}

// The type in which DuckDB compares two exact numbers must hold both. A DECIMAL(38,s) is usually a sum, which is far smaller than its
// type allows. So it stays a DECIMAL, and if a value is too large after all, its cast fails.
bool NeedsUnboundedForm(const LogicalType& left, const LogicalType& right) {
  const auto is_exact = [](const LogicalType& type) { return type.id() == LogicalTypeId::DECIMAL || type.IsIntegral(); };
  if (IsUnboundedNumeric(left) || IsUnboundedNumeric(right)) return is_exact(left) || is_exact(right);
  if (left.id() != LogicalTypeId::DECIMAL || right.id() != LogicalTypeId::DECIMAL) return false;
  const int scale = std::max(DecimalType::GetScale(left), DecimalType::GetScale(right));
  // Stored expressions in DuckDB's dialect have quotients of up to 20 decimals, and rely on a DECIMAL.
  if (scale <= kStoredNumericScale || (scale <= kQuotientDigits && (IsQuotient(left) || IsQuotient(right)))) return false;
  const auto overflows = [scale](const LogicalType& type) {
    const int width = DecimalType::GetWidth(type), added = scale - DecimalType::GetScale(type);
    const bool may_be_sum = width == kMaxDecimalWidth && DecimalType::GetScale(type) < kStoredNumericScale;
    return may_be_sum ? added > 10 : width + added > kMaxDecimalWidth;
  };
  return overflows(left) || overflows(right);
}

bool CombineAsUnbounded(duckdb::LogicalTypeResolver&, const LogicalType&, const LogicalType&, LogicalType& result) {
  result = UnboundedNumeric();
  return true;
}

duckdb::vector<std::string> NumericCollation(duckdb::ClientContext&, const LogicalType& type, duckdb::CollationType) {
  return IsUnboundedNumeric(type) ? duckdb::vector<std::string>{"tusk_numeric_key"} : duckdb::vector<std::string>();
}

}  // namespace

void AddNumericType(duckdb::DatabaseInstance& database) {
  const LogicalType& numeric = UnboundedNumeric();
  duckdb::ExtensionLoader(database, "tusk").RegisterType(numeric.GetAlias(), numeric);
  ScalarFunctions(database).AddStrict(
      "tusk_numeric_key", {numeric}, LogicalType::BLOB,
      [](std::string_view bytes) { return bytes.substr(0, bytes.size() - types::kNumericScaleBytes); }, {.may_fail = false});
  duckdb::CollationBinding::Get(database).RegisterCollation(duckdb::CollationCallback(NumericCollation));

  auto& casts = duckdb::CastFunctionSet::Get(database);
  casts.RegisterCombineTypesRule({NeedsUnboundedForm, CombineAsUnbounded});
  // DuckDB's own functions get a DOUBLE for an unbounded number. All other casts are explicit, or follow from the rule above.
  constexpr int64_t kExplicit = -1, kLastResort = 500;
  const auto add = [&](const LogicalType& source, const LogicalType& target, duckdb::cast_function_t function) {
    casts.RegisterCastFunction(source, target, duckdb::BoundCastInfo(function),
                               target.id() == LogicalTypeId::DOUBLE ? kLastResort : kExplicit);
  };
  for (const LogicalTypeId id :
       {LogicalTypeId::DECIMAL, LogicalTypeId::SMALLINT, LogicalTypeId::INTEGER, LogicalTypeId::BIGINT}) {
    add(id, numeric, CastExactNumber);
    add(numeric, id, CastExactNumber);
  }
  for (const LogicalTypeId id : {LogicalTypeId::FLOAT, LogicalTypeId::DOUBLE, LogicalTypeId::VARCHAR})
    add(numeric, id, CastExactNumber);
  add(LogicalType::VARCHAR, numeric, CastToUnbounded<duckdb::string_t>);
  add(LogicalType::FLOAT, numeric, CastToUnbounded<float>);
  add(LogicalType::DOUBLE, numeric, CastToUnbounded<double>);
  add(LogicalType::TINYINT, numeric, CastToUnbounded<int8_t>);
  add(LogicalType::UBIGINT, numeric, CastToUnbounded<uint64_t>);
  add(LogicalType::HUGEINT, numeric, CastToUnbounded<duckdb::hugeint_t>);
  // The plan of a stage writes a constant as its bytes.
  add(LogicalType::BLOB, numeric, duckdb::DefaultCasts::ReinterpretCast);
}

}  // namespace tusk::sql::engine
