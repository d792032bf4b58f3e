// The messages between a task and its Python worker (python/tusk/_runtime/protocol.py).
//
// A message is its size, the number of its parts, their sizes, and the parts. All numbers have 64 bits in the machine's byte
// order. A column of byte strings takes two parts: the sizes and the bytes. The first number of the first part is the kind.
//
//   kRun      to the worker: {kind, stage, clock, watermark, begins a batch, ends a batch}; watermarks; then for each record
//             its port, time, step, key (column) and value (column). A step is the number of watermarks before the record.
//   kFetch    to the task: {kind, table}; keys (column)
//   kEntries  to the worker: {kind}; keys, cells and values (columns)
//   kResult   to the task: {kind, next clock timer, next event timer, late records, dropped records}; for each changed entry its
//             table, key, cell and value; for each output the times, steps, keys and values of its records
//   kFailure  to the task: {kind}; a report
//
// Errors: readers return false for other bytes.
// Thread: values.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::python {

inline constexpr int64_t kProtocolVersion = 1;
enum MessageKind : int64_t { kRun, kEntries, kFetch, kResult, kFailure };

using Parts = std::vector<std::string_view>;
using Numbers = std::vector<int64_t>;

inline std::string_view BytesOf(std::span<const int64_t> numbers) {
  return {reinterpret_cast<const char*>(numbers.data()), numbers.size_bytes()};
}

struct Column {
  Numbers sizes{};
  std::string bytes{};
  void Add(std::string_view value) {
    sizes.push_back(static_cast<int64_t>(value.size()));
    bytes.append(value);
  }
};

// Returns the whole message, with its size in front.
std::string EncodeMessage(const Parts& parts);
// `body` is a message without its size. The results of the readers point into their input.
bool ReadParts(std::string_view body, Parts* parts);
bool ReadNumbers(std::string_view part, Numbers* numbers);
bool ReadColumn(std::string_view sizes, std::string_view bytes, Parts* values);

}  // namespace tusk::python
