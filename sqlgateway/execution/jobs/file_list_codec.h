// The data files of a table, as a job's plan has them. Thread: pure functions.
#pragma once

#include <vector>

#include "common/base/byte_codec.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::jobs {

void EncodeFileList(const std::vector<tables::DataFile>& files, ByteWriter& out);
// The list is incomplete unless `in` is still ok afterwards.
std::vector<tables::DataFile> DecodeFileList(ByteReader& in);

}  // namespace tusk::sql::jobs
