#include "sqlgateway/execution/engine/codecs/packed_rows.h"

#include <cstring>
#include <utility>

#include <duckdb/common/vector/flat_vector.hpp>
#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/common/vector/string_vector.hpp>
#include <duckdb/common/vector/struct_vector.hpp>
#include <duckdb/function/table_function.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include "common/base/byte_codec.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/functions/numeric_vectors.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/execution/engine/types.h"
#include "sqlgateway/storage/rowlog/packed_row.h"

namespace tusk::sql::engine {
namespace {

using duckdb::FlatVector;
using duckdb::idx_t;
using duckdb::ListVector;
using duckdb::PhysicalType;
using duckdb::Vector;
using rowlog::Presence;

constexpr size_t kMaxChunkBytes = 16 << 20;  // wide rows come fewer at a time

[[noreturn]] void RaiseDamaged() {
  Raise(Refuse(sqlstate::kDataCorrupted, "a row in the table's _row_log does not have the table's columns"));
}

template <class T>
T ReadFixed(ByteReader& in) {
  T value{};
  const char* const at = in.Rest().data();
  if (in.Skip(sizeof value)) std::memcpy(&value, at, sizeof value);
  return value;
}

template <class T, class From>
void Store(Vector& vector, idx_t row, From value) {
  FlatVector::GetDataMutableUnsafe<T>(vector)[row] = static_cast<T>(value);
}

Presence ReadValue(ByteReader& in, Vector& vector, idx_t row);

void ReadPackedInteger(ByteReader& in, Vector& vector, idx_t row) {
  const __int128 value = vector.GetType().id() == duckdb::LogicalTypeId::DECIMAL ? ReadFixed<__int128>(in) : in.Signed();
  switch (vector.GetType().InternalType()) {
    case PhysicalType::BOOL: return Store<bool>(vector, row, value);
    case PhysicalType::INT8: return Store<int8_t>(vector, row, value);
    case PhysicalType::INT16: return Store<int16_t>(vector, row, value);
    case PhysicalType::INT32: return Store<int32_t>(vector, row, value);
    case PhysicalType::INT64: return Store<int64_t>(vector, row, value);
    case PhysicalType::INT128:
      return Store<duckdb::hugeint_t>(vector, row,
                                      duckdb::hugeint_t(static_cast<int64_t>(value >> 64), static_cast<uint64_t>(value)));
    default: RaiseDamaged();
  }
}

// The value gets zeros at its end until it has `scale` decimals.
void ReadPackedNumeric(ByteReader& in, Vector& vector, idx_t row, uint64_t scale) {
  if (scale > types::kMaxNumericScale) RaiseDamaged();
  types::Numeric value = types::TrimScale(types::Numeric(ReadFixed<__int128>(in), kStoredNumericScale));
  if (std::cmp_greater(scale, value.scale())) value = types::Rescale(value, static_cast<int>(scale));
  RaiseIfError(NumericWriter(vector.GetType()).Write(value, ValueOut(vector, row)));
}

void ReadFields(ByteReader& in, Vector& vector, idx_t row) {
  for (Vector& field : duckdb::StructVector::GetEntries(vector)) ReadValue(in, field, row);
}

void ReadList(ByteReader& in, Vector& vector, idx_t row) {
  const uint64_t count = in.Number(), first = ListVector::GetListSize(vector);
  if (count > in.left()) RaiseDamaged();
  ListVector::Reserve(vector, first + count);
  ListVector::SetListSize(vector, first + count);
  Vector& elements = ListVector::GetChildMutable(vector);
  const bool is_map = vector.GetType().id() == duckdb::LogicalTypeId::MAP;
  for (idx_t at = first; at < first + count; ++at) is_map ? ReadFields(in, elements, at) : void(ReadValue(in, elements, at));
  Store<duckdb::list_entry_t>(vector, row, duckdb::list_entry_t(first, count));
}

Presence ReadValue(ByteReader& in, Vector& vector, idx_t row) {
  const auto presence = in.left() == 0 ? Presence::kDefault : static_cast<Presence>(in.Number());
  if (presence != Presence::kValue && presence != Presence::kScaledValue) return FlatVector::SetNull(vector, row, true), presence;
  const uint64_t scale = presence == Presence::kScaledValue ? in.Number() : 0;
  if (IsUnboundedNumeric(vector.GetType())) {
    ReadPackedNumeric(in, vector, row, scale);
    return presence;
  }
  switch (vector.GetType().InternalType()) {
    case PhysicalType::VARCHAR: {
      const std::string_view text = in.Text();
      Store<duckdb::string_t>(vector, row, duckdb::StringVector::AddStringOrBlob(vector, text.data(), text.size()));
      break;
    }
    case PhysicalType::FLOAT: Store<float>(vector, row, ReadFixed<double>(in)); break;
    case PhysicalType::DOUBLE: Store<double>(vector, row, ReadFixed<double>(in)); break;
    case PhysicalType::STRUCT: ReadFields(in, vector, row); break;
    case PhysicalType::LIST: ReadList(in, vector, row); break;
    default: ReadPackedInteger(in, vector, row);
  }
  return presence;
}

duckdb::LogicalType TypeOfPackedColumn(const std::string& name) {
  if (name.ends_with("[]")) return duckdb::LogicalType::LIST(TypeOfPackedColumn(name.substr(0, name.size() - 2)));
  return name == UnboundedNumeric().GetAlias() ? UnboundedNumeric() : FromDelta(name);
}

struct PackedInfo final : duckdb::TableFunctionInfo {
  std::shared_ptr<const PackedRows> source;
  std::function<OpenPackedRows(uint64_t number)> find_lent;
};
struct PackedBind final : duckdb::TableFunctionData {
  OpenPackedRows open;
  bool SupportStatementCache() const override { return false; }
};
struct PackedState final : duckdb::GlobalTableFunctionState {
  PackedRows source;
  std::string_view entries;
  int64_t number = 0;
  bool ended = false;
};

duckdb::unique_ptr<duckdb::FunctionData> BindPacked(duckdb::ClientContext&, duckdb::TableFunctionBindInput& input,
                                                    duckdb::vector<duckdb::LogicalType>& types,
                                                    duckdb::vector<duckdb::Identifier>& names) {
  auto bind = duckdb::make_uniq<PackedBind>();
  const auto& info = input.table_function.function_info->Cast<PackedInfo>();
  if (!input.inputs.empty()) {
    bind->open = info.find_lent(std::strtoull(input.inputs[0].ToString().c_str(), nullptr, 10));
  } else if (info.source->next) {
    bind->open = [source = info.source] { return *source; };
  }
  if (!bind->open) Raise(Refuse(sqlstate::kUndefinedFunction, "function tusk_packed_rows does not exist"));
  const std::vector<std::string> column_types = bind->open().types;
  for (size_t i = 0; i < column_types.size(); ++i) {
    names.emplace_back("v" + std::to_string(i));
    types.push_back(TypeOfPackedColumn(column_types[i]));
    names.emplace_back("d" + std::to_string(i));
    types.emplace_back(duckdb::LogicalType::BOOLEAN);
  }
  names.emplace_back("change");
  types.emplace_back(duckdb::LogicalType::UTINYINT);
  names.emplace_back("n");
  types.emplace_back(duckdb::LogicalType::BIGINT);
  return bind;
}

duckdb::unique_ptr<duckdb::GlobalTableFunctionState> BeginPacked(duckdb::ClientContext&, duckdb::TableFunctionInitInput& input) {
  auto state = duckdb::make_uniq<PackedState>();
  state->source = input.bind_data->Cast<PackedBind>().open();
  return state;
}

void ScanPacked(duckdb::ClientContext&, duckdb::TableFunctionInput& input, duckdb::DataChunk& output) {
  auto& state = input.global_state->Cast<PackedState>();
  const PackedRows& source = state.source;
  idx_t rows = 0;
  for (size_t bytes = 0; rows < STANDARD_VECTOR_SIZE && bytes < kMaxChunkBytes && !state.ended;) {
    if (state.entries.empty()) {
      state.entries = source.next();
      state.ended = state.entries.empty();
      continue;
    }
    const auto entry = rowlog::TakeEntry(&state.entries);
    if (!entry) RaiseDamaged();
    const int64_t number = state.number++;
    if (entry->dead) continue;
    ByteReader in(entry->row);
    for (size_t i = 0; i < source.types.size(); ++i)
      Store<bool>(output.data[2 * i + 1], rows, ReadValue(in, output.data[2 * i], rows) == Presence::kDefault);
    if (!in.AtEnd()) RaiseDamaged();
    Store<uint8_t>(output.data[2 * source.types.size()], rows, static_cast<uint8_t>(entry->change));
    Store<int64_t>(output.data.back(), rows++, number);
    bytes += entry->row.size();
  }
  output.SetChildCardinality(rows);
}

}  // namespace

void AddPackedRows(duckdb::DatabaseInstance& database, std::shared_ptr<const PackedRows> source,
                   std::function<OpenPackedRows(uint64_t number)> find_lent) {
  const auto info = duckdb::make_shared_ptr<PackedInfo>();
  info->source = std::move(source);
  info->find_lent = std::move(find_lent);
  const auto add = [&](const char* name, const duckdb::vector<duckdb::LogicalType>& arguments) {
    duckdb::TableFunction function(duckdb::Identifier(name), arguments, ScanPacked, BindPacked, BeginPacked);
    function.function_info = info;
    duckdb::ExtensionLoader(database, "tusk").RegisterFunction(std::move(function));
  };
  add("tusk_packed_rows", {});
  add("tusk_lent_rows", {duckdb::LogicalType::VARCHAR});
}

}  // namespace tusk::sql::engine
