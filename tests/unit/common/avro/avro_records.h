// Reads Avro files in memory, for tests and the fuzzer. Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "common/avro/container.h"
#include "common/avro/datum_json.h"
#include "common/base/try.h"

namespace tusk::avro {

inline Result<ContainerReader> OpenInMemory(std::string_view file, bool is_growing = false) {
  const auto read = [file](uint64_t offset, std::span<std::byte> buffer) -> Result<size_t> {
    return file.copy(reinterpret_cast<char*>(buffer.data()), buffer.size(), offset);
  };
  return ContainerReader::Open(read, file.size(), is_growing);
}

// Appends the records of a range as JSON.
inline Status ReadRange(std::string_view file, uint64_t begin, uint64_t end, std::vector<std::string>* records,
                        bool is_growing = false) {
  TUSK_ASSIGN(ContainerReader reader, OpenInMemory(file, is_growing));
  TUSK_TRY(reader.Restrict(begin, end));
  while (true) {
    TUSK_ASSIGN(const std::optional<Block> block, reader.Next());
    if (!block) return OkStatus();
    Decoder in(block->data);
    for (uint64_t i = 0; i < block->count && in.ok(); ++i)
      AppendJson(reader.header().schema.root(), in, UnionStyle::kNamed, &records->emplace_back());
    TUSK_TRY(CheckBlockEnd(in));
  }
}

}  // namespace tusk::avro
