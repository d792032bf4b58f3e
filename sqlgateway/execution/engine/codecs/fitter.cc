#include "sqlgateway/execution/engine/codecs/fitter.h"

#include <utility>

#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/common/vector/struct_vector.hpp>
#include <duckdb/common/vector_operations/vector_operations.hpp>
#include "common/base/try.h"
#include "sqlgateway/execution/engine/codecs/codecs.h"
#include "sqlgateway/execution/engine/functions/array_shape.h"

namespace tusk::sql::engine {

using duckdb::LogicalType;
using duckdb::LogicalTypeId;
using duckdb::StructType;

Fitter::Fitter(const types::Type& type, const LogicalType& actual, bool is_explicit, const CodecContext& context)
    : is_explicit_(is_explicit) {
  if (type.is_array() && actual.id() == LogicalTypeId::LIST) {
    PlanElements(type, actual, context);
  } else if (type.Is(types::oid::kRecord) && StructType::IsStruct(actual) &&
             StructType::GetChildCount(actual) == type.fields.size()) {
    PlanFields(type, actual, context);
  } else {
    PlanScalar(type, actual, context);
  }
}

void Fitter::PlanElements(const types::Type& type, const LogicalType& actual, const CodecContext& context) {
  const Fitter& element = parts_.emplace_back(ListLevels(actual) > 1 ? type : types::ElementOf(type),
                                              duckdb::ListType::GetChildType(actual), is_explicit_, context);
  source_type_ = LogicalType::LIST(element.source_type_);
  result_type_ = LogicalType::LIST(element.result_type_);
  if (!element.is_cast()) step_ = Step::kElements;
}

void Fitter::PlanFields(const types::Type& type, const LogicalType& actual, const CodecContext& context) {
  auto sources = StructType::GetChildTypes(actual);
  duckdb::child_list_t<LogicalType> results;
  for (size_t i = 0; i < sources.size(); ++i) {
    const Fitter& field = parts_.emplace_back(type.fields[i].type, sources[i].second, is_explicit_, context);
    sources[i].second = field.source_type_;
    results.emplace_back(duckdb::Identifier(types::EngineFieldName(type.fields, i)), field.result_type_);
  }
  source_type_ =
      actual.id() == LogicalTypeId::TUPLE ? LogicalType::TUPLE(std::move(sources)) : LogicalType::STRUCT(std::move(sources));
  result_type_ = LogicalType::STRUCT(std::move(results));
  // The engine's cast would match the fields by their names.
  step_ = Step::kFields;
}

void Fitter::PlanScalar(const types::Type& type, const LogicalType& actual, const CodecContext& context) {
  codec_ = MakeCodec(type, context);
  result_type_ = codec_->EngineType();
  source_type_ = codec_->Reads(actual) ? actual : result_type_;
  if (actual.id() == LogicalTypeId::VARCHAR && !actual.HasAlias() && result_type_ != LogicalType::VARCHAR) {
    source_type_ = LogicalType::VARCHAR;
    step_ = Step::kInput;
  } else if (codec_->NeedsFit(source_type_)) {
    step_ = Step::kFit;
  } else if (type.oid == types::oid::kNumeric && type.modifier < 0) {
    result_type_ = source_type_;
  } else {
    source_type_ = result_type_;
  }
}

Status Fitter::Fit(const ValueIn& value, const ValueOut& out) {
  if (duckdb::FlatVector::IsNull(value.vector, value.row))
    return duckdb::FlatVector::SetNull(out.vector, out.row, true), OkStatus();
  switch (step_) {
    case Step::kCopy: duckdb::VectorOperations::Copy(value.vector, out.vector, value.row + 1, value.row, out.row); break;
    case Step::kInput: return codec_->Input(value.Bytes(), out);
    case Step::kFit: return codec_->Fit(value, is_explicit_, out);
    case Step::kElements: {
      const auto& entry = value.Get<duckdb::list_entry_t>();
      const size_t lengths[] = {entry.length};
      ValueIn element(duckdb::ListVector::GetChild(value.vector), entry.offset);
      for (ValueOut to = AppendArray(out, lengths); element.row < entry.offset + entry.length; ++element.row, ++to.row)
        TUSK_TRY(parts_[0].Fit(element, to));
      break;
    }
    case Step::kFields:
      for (size_t i = 0; i < parts_.size(); ++i) {
        TUSK_TRY(parts_[i].Fit(ValueIn(duckdb::StructVector::GetEntries(value.vector)[i], value.row),
                               ValueOut(duckdb::StructVector::GetEntries(out.vector)[i], out.row)));
      }
      break;
  }
  return OkStatus();
}

}  // namespace tusk::sql::engine
