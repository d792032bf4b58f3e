// Reads and writes the Avro container files of jobs and streams, whatever the type of their records.
//
// Errors: those of common/avro, with the path of the file.
// Thread: one.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "common/compress/format.h"
#include "dfs/client/file_system.h"

namespace tusk::mr {

// The place of a record: the offset of its block, and its index in that block. {0, 0} is the start of the file.
struct AvroPosition {
  uint64_t block = 0, record = 0;
};

class AvroCursor {
 public:
  // Reads the blocks of the range [begin, end) of the file, and resolves the file's schema against `reader_schema`.
  static Result<std::unique_ptr<AvroCursor>> Open(std::unique_ptr<dfs::InputStream> in, const std::string& path,
                                                  std::string_view reader_schema, uint64_t begin = 0, uint64_t end = UINT64_MAX);
  virtual ~AvroCursor() = default;

  // Replaces `datum` by the next record in the reader's schema. Returns false at the end.
  virtual Result<bool> Next(std::string* datum) = 0;
  // The position of the record that Next returns next.
  virtual AvroPosition position() const = 0;
  virtual Status Seek(AvroPosition position) = 0;
};

// Returns an encoder for staged records (staged_records.h) whose keys are data of the schema. `compression` may be null.
std::unique_ptr<compress::Encoder> MakeAvroEncoder(std::string_view schema, const compress::Format* compression);

// A stream's files all have one sync marker, because a file that one process has begun is continued by another.
std::string AvroStreamHeader(std::string_view schema);
// `blocks` is empty, or the result of earlier calls.
void AppendAvroStreamRecord(std::string_view datum, std::string* blocks);

}  // namespace tusk::mr
