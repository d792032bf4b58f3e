// PostgreSQL's string_agg. Unlike the engine's, it takes a delimiter from each row, and also joins bytea values.
#include <algorithm>
#include <cstring>
#include <new>

#include <duckdb/function/aggregate_function.hpp>
#include <duckdb/function/function_set.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include "sqlgateway/execution/engine/functions/string_calls.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::engine {
namespace {

// The aggregate's arena frees nothing, so a state grows by further pieces. The bytes of a piece follow this header.
struct JoinedPiece {
  JoinedPiece* next;
  uint32_t size, capacity;

  char* bytes() { return reinterpret_cast<char*>(this + 1); }
};

// Each value is stored after its delimiter, so that two states are combined by appending one to the other.
struct JoinedStrings {
  // These are null until the first row.
  JoinedPiece *first, *last;
  size_t size, first_delimiter_size;
};

struct JoinStrings {
  static void Append(JoinedStrings& state, const char* bytes, size_t size, duckdb::ArenaAllocator& arena) {
    constexpr size_t kSmallestPiece = 16, kLargestSpareBytes = 64 << 10;
    if (state.last == nullptr || state.last->size + size > state.last->capacity) {
      RaiseIfError(strings::CheckValueSize(state.size + size));
      const size_t capacity = std::max(size, std::clamp(state.size, kSmallestPiece, kLargestSpareBytes));
      auto* const piece =
          new (arena.AllocateAligned(sizeof(JoinedPiece) + capacity)) JoinedPiece{nullptr, 0, static_cast<uint32_t>(capacity)};
      (state.last == nullptr ? state.first : state.last->next) = piece;
      state.last = piece;
    }
    std::memcpy(state.last->bytes() + state.last->size, bytes, size);
    state.last->size += static_cast<uint32_t>(size);
    state.size += size;
  }

  template <class State>
  static void Initialize(State& state) {
    state = {};
  }
  template <class Value, class Delimiter, class State, class Operation_>
  static void Operation(State& state, const Value& value, const Delimiter& delimiter, duckdb::AggregateBinaryInput& input) {
    if (state.first == nullptr) state.first_delimiter_size = delimiter.GetSize();
    Append(state, delimiter.GetData(), delimiter.GetSize(), input.input.allocator);
    Append(state, value.GetData(), value.GetSize(), input.input.allocator);
  }
  template <class State, class Operation_>
  static void Combine(const State& source, State& target, duckdb::AggregateInputData& input) {
    if (target.first == nullptr) target.first_delimiter_size = source.first_delimiter_size;
    for (JoinedPiece* piece = source.first; piece != nullptr; piece = piece->next)
      Append(target, piece->bytes(), piece->size, input.allocator);
  }
  template <class Joined, class State>
  static void Finalize(State& state, Joined& target, duckdb::AggregateFinalizeData& data) {
    if (state.first == nullptr) return data.ReturnNull();
    target = duckdb::StringVector::EmptyString(data.result, state.size - state.first_delimiter_size);
    char* out = target.GetDataWriteable();
    // Append never divides its bytes, so the first delimiter is in the first piece.
    for (JoinedPiece* piece = state.first; piece != nullptr; piece = piece->next)
      out =
          std::copy(piece->bytes() + (piece == state.first ? state.first_delimiter_size : 0), piece->bytes() + piece->size, out);
    target.Finalize();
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
