#include "sqlgateway/execution/engine/functions/array_elements.h"

#include <algorithm>
#include <utility>

#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/execution/expression_executor.hpp>
#include <duckdb/function/create_sort_key.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include <duckdb/planner/expression/bound_reference_expression.hpp>
#include <duckdb/planner/expression_binder.hpp>
#include "sqlgateway/execution/engine/codecs/codecs.h"

namespace tusk::sql::engine {
namespace {

using duckdb::FlatVector;
using duckdb::LogicalType;
using duckdb::LogicalTypeId;
using duckdb::Vector;

// The expression that applies the collation of the elements' type, without which 1.0 and 1.00 would differ.
struct ElementCollation final : duckdb::FunctionData {
  explicit ElementCollation(duckdb::unique_ptr<duckdb::Expression> collated) : expression(std::move(collated)) {}
  duckdb::unique_ptr<duckdb::FunctionData> Copy() const override {
    return duckdb::make_uniq<ElementCollation>(expression->Copy());
  }
  bool Equals(const duckdb::FunctionData& other) const override {
    return expression->Equals(*other.Cast<ElementCollation>().expression);
  }

  const duckdb::unique_ptr<duckdb::Expression> expression;
};

LogicalType CommonElementType(duckdb::ClientContext& client, const LogicalType& a, const LogicalType& b) {
  if (a == b || b.id() == LogicalTypeId::SQLNULL) return a;
  // A common DECIMAL would change the number of decimals that one of the two shows.
  if (TypeOfEngine(a).Is(types::oid::kNumeric) && TypeOfEngine(b).Is(types::oid::kNumeric)) {
    const CodecContext context(&client);
    return MakeCodec({types::oid::kNumeric}, context)->EngineType();
  }
  return LogicalType::MaxLogicalType(client, a, b);
}

}  // namespace

LogicalType UnifyElements(duckdb::ResolveScalarFunctionTypesInput& input, std::initializer_list<size_t> arrays,
                          std::initializer_list<size_t> elements) {
  const auto type_of = [&input](size_t index) {
    const LogicalType& type = input.GetArguments()[index]->GetReturnType();
    if (type.id() == LogicalTypeId::UNKNOWN) throw duckdb::ParameterNotResolvedException();
    return duckdb::ArrayType::ConvertToList(type);
  };
  LogicalType common = LogicalType::SQLNULL;
  for (const size_t index : arrays) {
    const LogicalType type = type_of(index);
    if (type.id() != LogicalTypeId::LIST && type.id() != LogicalTypeId::SQLNULL)
      Raise(sqlstate::kDatatypeMismatch, "an array function cannot take a value of type " + type.ToString());
    common = CommonElementType(input.GetClientContext(), common, InnermostType(type));
  }
  for (const size_t index : elements) common = CommonElementType(input.GetClientContext(), common, type_of(index));
  if (common.id() == LogicalTypeId::SQLNULL) common = LogicalType::VARCHAR;
  if (common.id() == LogicalTypeId::LIST) Raise(sqlstate::kDatatypeMismatch, "an element of an array cannot be an array");
  auto& arguments = input.GetBoundFunction().GetArguments();
  for (const size_t index : arrays) arguments[index] = NestedListType(common, std::max<size_t>(ListLevels(type_of(index)), 1));
  for (const size_t index : elements) arguments[index] = common;
  return common;
}

duckdb::unique_ptr<duckdb::FunctionData> BindElementKeys(duckdb::BindScalarFunctionInput& input) {
  const LogicalType type = InnermostType(input.GetBoundFunction().GetArguments()[0]);
  duckdb::unique_ptr<duckdb::Expression> element = duckdb::make_uniq<duckdb::BoundReferenceExpression>(type, duckdb::idx_t{0});
  duckdb::ExpressionBinder::PushCollation(input.GetClientContext(), element, type);
  return duckdb::make_uniq<ElementCollation>(std::move(element));
}

std::vector<PooledArray> ElementPool::AddArrays(const Vector& arrays, size_t count, bool allow_ragged) {
  const size_t levels = ListLevels(arrays.GetType());
  const size_t distinct = arrays.GetVectorType() == duckdb::VectorType::CONSTANT_VECTOR ? std::min<size_t>(count, 1) : count;
  FlattenAllLevels(arrays);
  std::vector<PooledArray> pooled(count);
  std::vector<size_t> rows;
  for (size_t row = 0; row < count; ++row) {
    if (row >= distinct) {
      pooled[row] = pooled[0];
    } else if (!FlatVector::IsNull(arrays, row)) {
      const size_t begin = size_ + rows.size();
      pooled[row] = {false, ReadArrayShape(arrays, row, levels, &rows), begin};
      if (pooled[row].shape.is_ragged && !allow_ragged) Raise(RaggedArray());
    }
  }
  if (rows.empty()) return pooled;
  duckdb::SelectionVector selection(rows.size());
  for (size_t i = 0; i < rows.size(); ++i) selection.set_index(i, rows[i]);
  elements_.Append(InnermostElements(arrays, levels), selection, rows.size(), duckdb::VectorAppendMode::ALLOW_RESIZE);
  size_ += rows.size();
  return pooled;
}

size_t ElementPool::AddValues(const Vector& values, size_t count) {
  elements_.Append(values, count, duckdb::VectorAppendMode::ALLOW_RESIZE);
  return std::exchange(size_, size_ + count);
}

std::vector<std::string> ElementPool::MakeKeys(duckdb::ExpressionState& state) const {
  const duckdb::Expression& collation =
      *state.expr.Cast<duckdb::BoundFunctionExpression>().BindInfo()->Cast<ElementCollation>().expression;
  duckdb::ExpressionExecutor executor(state.GetContext(), collation);
  const duckdb::OrderModifiers order(duckdb::OrderType::ASCENDING, duckdb::OrderByNullType::NULLS_LAST);
  std::vector<std::string> keys;
  keys.reserve(size_);
  while (keys.size() < size_) {
    const size_t count = std::min<size_t>(size_ - keys.size(), STANDARD_VECTOR_SIZE);
    duckdb::DataChunk part;
    part.data.emplace_back(elements_, keys.size(), keys.size() + count);
    part.SetChildCardinality(count);
    Vector collated(collation.GetReturnType(), count), sort_keys(LogicalType::BLOB, count);
    executor.ExecuteExpression(part, collated);
    collated.Flatten();
    duckdb::CreateSortKeyHelpers::CreateSortKey(collated, count, order, sort_keys);
    for (ValueIn key(sort_keys); key.row < count; ++key.row) keys.emplace_back(key.Bytes());
  }
  return keys;
}

ValueOut BeginResult(Vector& out, size_t count) {
  out.SetVectorType(duckdb::VectorType::FLAT_VECTOR);
  FlatVector::SetSize(out, count);
  return ValueOut(out);
}

ArrayWriter::ArrayWriter(Vector& out, size_t count) : row_(BeginResult(out, count)), levels_(ListLevels(out.GetType())) {
  // Finish copies the picks to the start of the innermost vector.
  for (Vector* lists = &out; lists->GetType().id() == LogicalTypeId::LIST; lists = &duckdb::ListVector::GetChildMutable(*lists))
    duckdb::ListVector::SetListSize(*lists, 0);
}

void ArrayWriter::PickAll(const PooledArray& array) {
  for (size_t index = array.begin; index < array.end(); ++index) Pick(index);
}

void ArrayWriter::EndNull() { FlatVector::SetNull(row_.vector, row_.row++, true); }

void ArrayWriter::EndArray(std::span<const size_t> lengths) {
  constexpr size_t kEmpty[] = {0};
  const bool is_empty = std::exchange(ended_picks_, picks_.size()) == picks_.size();
  if (!is_empty && lengths.size() != levels_) Raise(WrongDimensions(lengths.size(), levels_));
  AppendArray(row_, is_empty ? std::span<const size_t>(kEmpty) : lengths);
  ++row_.row;
}

void ArrayWriter::EndOneDimension() {
  const size_t lengths[] = {picks_.size() - ended_picks_};
  EndArray(lengths);
}

void ArrayWriter::EndWithCopy(const PooledArray& array) {
  PickAll(array);
  array.is_null ? EndNull() : EndArray(std::span(array.shape.lengths).first(array.shape.dimensions));
}

void ArrayWriter::Finish(const ElementPool& pool) {
  if (picks_.empty()) return;
  Vector* innermost = &row_.vector;
  for (size_t level = 0; level < levels_; ++level) innermost = &duckdb::ListVector::GetChildMutable(*innermost);
  duckdb::SelectionVector selection(picks_.size());
  std::ranges::copy(picks_, selection.data());
  duckdb::VectorOperations::Copy(pool.elements(), *innermost, selection, picks_.size(), 0, 0);
}

std::vector<std::optional<int32_t>> IntegerArgument(const Vector& values, size_t count) {
  values.Flatten();
  std::vector<std::optional<int32_t>> integers(count);
  for (ValueIn value(values); value.row < count; ++value.row) {
    if (!FlatVector::IsNull(values, value.row)) integers[value.row] = value.Get<int32_t>();
  }
  return integers;
}

}  // namespace tusk::sql::engine
