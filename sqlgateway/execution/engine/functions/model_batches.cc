#include "sqlgateway/execution/engine/functions/model_batches.h"

#include <cmath>
#include <cstdlib>
#include <limits>
#include <map>
#include <mutex>
#include <utility>

#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/common/vector/struct_vector.hpp>
#include <duckdb/function/table_function.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include "common/base/random.h"
#include "common/base/try.h"
#include "sqlgateway/execution/engine/codecs/codecs.h"
#include "sqlgateway/execution/engine/engine_rows.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/execution/engine/types.h"

namespace tusk::sql::engine {
namespace model_batches {
namespace {

using duckdb::FlatVector;
using duckdb::ListVector;
using duckdb::Vector;
using Id = duckdb::LogicalTypeId;

void RequireType(const Vector& vector, Id id) {
  if (vector.GetType().id() != id)
    Raise(sqlstate::kDatatypeMismatch, "a model cannot take a value of type " + vector.GetType().ToString());
}

std::optional<std::string_view> CategoryAt(const Vector& texts, size_t row) {
  return FlatVector::IsNull(texts, row) ? std::nullopt : std::optional(ValueIn(texts, row).Bytes());
}

void ReadLists(const Vector& lists, size_t rows, learning::Column* column) {
  const Vector& elements = ListVector::GetChild(lists);
  const bool has_weights = elements.GetType().id() == Id::STRUCT && duckdb::StructVector::GetEntries(elements).size() == 2;
  const Vector& texts = has_weights ? duckdb::StructVector::GetEntries(elements)[0] : elements;
  const Vector* const weights = has_weights ? &duckdb::StructVector::GetEntries(elements)[1] : nullptr;
  RequireType(texts, Id::VARCHAR);
  if (has_weights) RequireType(*weights, Id::DOUBLE);
  for (size_t row = 0; row < rows; ++row) {
    const duckdb::list_entry_t list =
        FlatVector::IsNull(lists, row) ? duckdb::list_entry_t{0, 0} : ValueIn(lists, row).Get<duckdb::list_entry_t>();
    for (size_t i = list.offset; i < list.offset + list.length; ++i) {
      if (!has_weights) {
        column->AddCategory(CategoryAt(texts, i));
        continue;
      }
      // A missing weight is refused as NaN is.
      const bool is_null = FlatVector::IsNull(*weights, i);
      column->AddWeightedCategory(CategoryAt(texts, i),
                                  is_null ? std::numeric_limits<double>::quiet_NaN() : ValueIn(*weights, i).Get<double>());
    }
    column->EndList();
  }
}

void ReadColumn(const Vector& vector, size_t rows, learning::Column* column) {
  FlattenAllLevels(vector);
  if (vector.GetType().id() == Id::LIST) return ReadLists(vector, rows, column);
  if (vector.GetType().id() == Id::DOUBLE) {
    const duckdb::ValidityMask& validity = FlatVector::Validity(vector);
    return column->AddNumbers({FlatVector::GetData<double>(vector), rows}, validity.GetData());
  }
  RequireType(vector, Id::VARCHAR);
  for (size_t row = 0; row < rows; ++row) column->AddCategory(CategoryAt(vector, row));
}

// `vector` has room for `count` values, of one of the types of a model's inputs.
void WriteColumn(const learning::Column& column, size_t count, Vector& vector) {
  const Id id = vector.GetType().id();
  if (id == Id::STRUCT) {
    for (Vector& field : duckdb::StructVector::GetEntries(vector)) WriteColumn(column, count, field);
    return;
  }
  if (id == Id::LIST) {
    const size_t elements = column.list_end(count - 1);
    ListVector::Reserve(vector, elements);
    ListVector::SetListSize(vector, elements);
    WriteColumn(column, elements, ListVector::GetChildMutable(vector));
  }
  for (ValueOut out(vector); out.row < count; ++out.row) {
    if (id == Id::LIST) {
      out.Set(duckdb::list_entry_t{column.list_begin(out.row), column.list_end(out.row) - column.list_begin(out.row)});
    } else if (id == Id::DOUBLE) {
      const double number = column.numbers()[out.row];
      std::isnan(number) ? FlatVector::SetNull(vector, out.row, true) : out.Set(number);
    } else {
      const std::optional<std::string_view> text = column.category(out.row);
      text ? out.SetBytes(*text) : FlatVector::SetNull(vector, out.row, true);
    }
  }
}

struct Loans {
  static Loans& All() {
    static Loans loans;
    return loans;
  }
  std::mutex mutex;
  std::map<uint64_t, const LentBatches*> by_number;
};

struct ScanData final : duckdb::TableFunctionData {
  const LentBatches* lent = nullptr;
};
struct ScanState final : duckdb::GlobalTableFunctionState {
  size_t next = 0;
};

duckdb::unique_ptr<duckdb::FunctionData> BindScan(duckdb::ClientContext& context, duckdb::TableFunctionBindInput& input,
                                                  duckdb::vector<duckdb::LogicalType>& types,
                                                  duckdb::vector<duckdb::Identifier>& names) {
  const std::lock_guard lock(Loans::All().mutex);
  const auto found = Loans::All().by_number.find(std::strtoull(input.inputs[0].ToString().c_str(), nullptr, 10));
  if (found == Loans::All().by_number.end()) Raise(sqlstate::kUndefinedObject, "no model is being trained on these rows");
  auto data = duckdb::make_uniq<ScanData>();
  data->lent = found->second;
  for (const std::string& type : data->lent->types()) {
    names.emplace_back("c" + std::to_string(types.size()));
    types.push_back(ParseType(context, type));
  }
  return data;
}

duckdb::unique_ptr<duckdb::GlobalTableFunctionState> BeginScan(duckdb::ClientContext&, duckdb::TableFunctionInitInput&) {
  return duckdb::make_uniq<ScanState>();
}

void Scan(duckdb::ClientContext&, duckdb::TableFunctionInput& input, duckdb::DataChunk& output) {
  const std::vector<learning::Batch>& batches = input.bind_data->Cast<ScanData>().lent->batches();
  size_t& next = input.global_state->Cast<ScanState>().next;
  if (next == batches.size()) return;
  const learning::Batch& batch = batches[next++];
  output.SetChildCardinality(batch.rows);
  for (size_t i = 0; i < batch.columns.size(); ++i) WriteColumn(batch.columns[i], batch.rows, output.data[i]);
}

}  // namespace
}  // namespace model_batches

learning::Batch BatchOf(std::span<const duckdb::Vector> columns, size_t rows) {
  learning::Batch batch{rows, std::vector<learning::Column>(columns.size())};
  for (size_t i = 0; i < columns.size(); ++i) model_batches::ReadColumn(columns[i], rows, &batch.columns[i]);
  return batch;
}

Result<bool> ReadBatches(Engine& engine, const std::string& sql, std::span<const Parameter> parameters,
                         const std::function<Result<bool>(learning::Batch)>& take) {
  TUSK_ASSIGN(const std::unique_ptr<Rows> rows, engine.Run(sql, parameters));
  return Try<bool>([&] {
    while (const auto chunk = static_cast<EngineRows&>(*rows).TakeChunk()) {
      if (!ValueOrRaise(take(BatchOf({chunk->data.data(), chunk->data.size()}, chunk->size())))) return false;
    }
    return true;
  });
}

LentBatches::LentBatches(const std::vector<learning::Batch>& batches, std::vector<std::string> types)
    : batches_(batches), types_(std::move(types)), number_(SecureRandom64()) {
  const std::lock_guard lock(model_batches::Loans::All().mutex);
  model_batches::Loans::All().by_number[number_] = this;
}

LentBatches::~LentBatches() {
  const std::lock_guard lock(model_batches::Loans::All().mutex);
  model_batches::Loans::All().by_number.erase(number_);
}

std::string LentBatches::Sql() const { return "tusk_ml_batches('" + std::to_string(number_) + "')"; }

void AddBatchScan(duckdb::DatabaseInstance& database) {
  duckdb::TableFunction scan(duckdb::Identifier("tusk_ml_batches"),
                             duckdb::vector<duckdb::LogicalType>{duckdb::LogicalType::VARCHAR}, model_batches::Scan,
                             model_batches::BindScan, model_batches::BeginScan);
  duckdb::ExtensionLoader(database, "tusk").RegisterFunction(std::move(scan));
}

}  // namespace tusk::sql::engine
