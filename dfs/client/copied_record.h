// Gives the copy of an S3 object its record (dfs/protocol/object_record.h), and so its ETag and metadata. Everything that copies
// attributes writes the record through these functions, because a copy has another version than its source.
//
// Invariant: a record is bound to a file only if its bytes are known to be those that the record describes. Either the copier
// proves that, or the file is read and has the record's ETag. Otherwise the record is stored, but does not count.
// Errors: those of FileSystem.
// Thread: any; calls block.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"

namespace tusk::dfs {

struct RecordProof {
  // Returns true if the file is known to have the bytes that the record describes, so that it need not be read.
  std::function<Result<bool>()> is_exact_copy = [] { return false; };
  // This is told of the bytes that are read. An error stops the reading.
  std::function<Status(uint64_t bytes)> progress = [](uint64_t) { return OkStatus(); };
};

// Takes the record out of a file's attributes. It is empty if there is none.
std::string ExtractObjectRecord(std::vector<Xattr>* xattrs);

// Returns whether the file has a record that counts.
Result<bool> HasBoundRecord(FileSystem& files, const std::string& path);

// Proves that a file which was written from `source` has the bytes that `record` describes. `source` is the status from before
// its bytes were read.
Result<bool> IsExactCopy(FileSystem& from, const FileStatus& source, std::string_view record, FileSystem& to,
                         const std::string& path);

// A record that cannot be bound does not replace one that is.
Status WriteCopiedRecord(FileSystem& files, const std::string& path, const std::string& record, const RecordProof& proof);

// Gives a file or directory that was just written from `source` its record, if it has one.
Status CopyObjectRecord(FileSystem& from, const FileStatus& source, FileSystem& to, const std::string& path);

// Does what FileSystem::SetXattr does, for a program that may be copying attributes and knows nothing of records.
Status SetCopiedXattr(FileSystem& files, const std::string& path, const Xattr& xattr, XattrWrite how);

}  // namespace tusk::dfs
