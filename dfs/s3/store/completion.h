// Checks the list of parts with which a client completes an upload, and computes the object's ETag and checksum.
//
// Source: Amazon S3 User Guide, "Checking object integrity".
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "dfs/s3/store/record.h"
#include "dfs/s3/wire/documents.h"

namespace tusk::dfs::s3gateway {

using StoredParts = std::map<uint64_t, VersionedFile>;

// Returns the record with which an upload begins.
Result<Record> RecordOfNewUpload(const S3Request& request);

// Returns the object's record. The request's headers may state its size and checksum.
Result<Record> RecordOfCompletion(const S3Request& request, const Record& upload, const std::vector<ListedPart>& listed,
                                  const StoredParts& stored);
// Returns the ETag that an object of these parts has.
std::string EtagOfParts(const std::vector<ListedPart>& listed);

}  // namespace tusk::dfs::s3gateway
