// Converts values to a type and applies its modifier, in arrays and records to each part.
//
// Text is read by the type's codec. Any other value that the codec cannot read is cast by the engine first. An array keeps its
// dimensions, and a numeric without a modifier keeps its representation.
//
// Thread: one.
#pragma once

#include <memory>
#include <vector>

#include "sqlgateway/execution/engine/codecs/codec.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::engine {

class Fitter {
 public:
  // `actual` is the engine type of the values.
  Fitter(const types::Type& type, const duckdb::LogicalType& actual, bool is_explicit, const CodecContext& context);

  // The type to which values must be cast before Fit.
  const duckdb::LogicalType& source_type() const { return source_type_; }
  const duckdb::LogicalType& result_type() const { return result_type_; }
  // Whether that cast is all that has to be done.
  bool is_cast() const { return step_ == Step::kCopy; }

  // The value may be NULL.
  Status Fit(const ValueIn& value, const ValueOut& out);

 private:
  enum class Step { kCopy, kInput, kFit, kElements, kFields };

  void PlanElements(const types::Type& type, const duckdb::LogicalType& actual, const CodecContext& context);
  void PlanFields(const types::Type& type, const duckdb::LogicalType& actual, const CodecContext& context);
  void PlanScalar(const types::Type& type, const duckdb::LogicalType& actual, const CodecContext& context);

  bool is_explicit_;
  Step step_ = Step::kCopy;
  duckdb::LogicalType source_type_, result_type_;
  std::unique_ptr<Codec> codec_;
  std::vector<Fitter> parts_;
};

}  // namespace tusk::sql::engine
