// PostgreSQL's string_agg. Unlike the engine's, it takes a delimiter from each row, and also joins bytea values.
#include <algorithm>
#include <cstring>

#include <duckdb/function/aggregate_function.hpp>
#include <duckdb/function/function_set.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include "sqlgateway/engine/string_calls.h"
#include "sqlgateway/strings/utf8.h"

namespace tusk::sql::engine {
namespace {

// Each value is stored after its delimiter, so that two states are combined by appending one to the other.
struct JoinedStrings {
  // The bytes are in the aggregate's arena. They are null until the first row.
  char* bytes;
  size_t size, capacity, first_delimiter_size;
};

struct JoinStrings {
  static void Append(JoinedStrings& state, const char* bytes, size_t size, duckdb::ArenaAllocator& arena) {
    if (state.bytes == nullptr || state.size + size > state.capacity) {
      RaiseIfError(strings::CheckValueSize(state.size + size));
      state.capacity = std::max({state.size + size, 2 * state.capacity, size_t{16}});
      char* const larger = reinterpret_cast<char*>(arena.Allocate(state.capacity));
      if (state.bytes != nullptr) std::memcpy(larger, state.bytes, state.size);
      state.bytes = larger;
    }
    std::memcpy(state.bytes + state.size, bytes, size);
    state.size += size;
  }

  template <class State>
  static void Initialize(State& state) {
    state = {};
  }
  template <class Value, class Delimiter, class State, class Operation_>
  static void Operation(State& state, const Value& value, const Delimiter& delimiter, duckdb::AggregateBinaryInput& input) {
    if (state.bytes == nullptr) state.first_delimiter_size = delimiter.GetSize();
    Append(state, delimiter.GetData(), delimiter.GetSize(), input.input.allocator);
    Append(state, value.GetData(), value.GetSize(), input.input.allocator);
  }
  template <class State, class Operation_>
  static void Combine(const State& source, State& target, duckdb::AggregateInputData& input) {
    if (source.bytes == nullptr) return;
    if (target.bytes == nullptr) target.first_delimiter_size = source.first_delimiter_size;
    Append(target, source.bytes, source.size, input.allocator);
  }
  template <class Joined, class State>
  static void Finalize(State& state, Joined& target, duckdb::AggregateFinalizeData& data) {
    if (state.bytes == nullptr) return data.ReturnNull();
    target = duckdb::StringVector::AddStringOrBlob(data.result, state.bytes + state.first_delimiter_size,
                                                   state.size - state.first_delimiter_size);
  }
  static bool IgnoreNull() { return true; }
};

}  // namespace

void AddStringAggregate(duckdb::DatabaseInstance& database) {
  using duckdb::string_t;
  duckdb::AggregateFunctionSet set(duckdb::Identifier("tusk_string_agg"));
  for (const duckdb::LogicalType type : {duckdb::LogicalType::VARCHAR, duckdb::LogicalType::BLOB}) {
    auto function =
        duckdb::AggregateFunction::BinaryAggregate<JoinedStrings, string_t, string_t, string_t, JoinStrings>(type, type, type);
    function.SetFallible();
    set.AddFunction(std::move(function));
  }
  duckdb::ExtensionLoader(database, "tusk").RegisterFunction(std::move(set));
}

}  // namespace tusk::sql::engine
