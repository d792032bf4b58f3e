#include "sqlgateway/execution/engine/scans/row_pages.h"

#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstring>
#include <string>

#include <duckdb/common/serializer/binary_deserializer.hpp>
#include <duckdb/common/serializer/binary_serializer.hpp>

#include "common/storage/temporary_files.h"

namespace tusk::sql::engine {
namespace {

constexpr int kMaxPageFiles = 500;
std::atomic<int> open_page_files = 0;

[[noreturn]] void FailAtPageFile() {
  const int error = errno;
  throw duckdb::IOException("cannot use the file of an index in " + storage::TemporaryParent() + ": " + std::strerror(error));
}

}  // namespace

RowPages::RowPages() : file_(open_page_files < kMaxPageFiles ? storage::OpenUnnamedStream() : nullptr) {
  if (file_ == nullptr) FailAtPageFile();
  ++open_page_files;
}

RowPages::~RowPages() {
  std::fclose(file_);
  --open_page_files;
}

void RowPages::Append(const duckdb::DataChunk& page) {
  buffer_.Rewind();
  duckdb::BinarySerializer writer(buffer_);
  writer.Begin();
  page.Serialize(writer, false);
  writer.End();
  if (std::fwrite(buffer_.GetData(), buffer_.GetPosition(), 1, file_) != 1) FailAtPageFile();
  offsets_.push_back(offsets_.back() + buffer_.GetPosition());
}

void RowPages::Finish() {
  if (std::fflush(file_) != 0) FailAtPageFile();
}

void RowPages::Prefetch(size_t number) const {
  const auto bytes = static_cast<off_t>(offsets_.at(number + 1) - offsets_[number]);
  (void)::posix_fadvise(::fileno(file_), static_cast<off_t>(offsets_[number]), bytes, POSIX_FADV_WILLNEED);
}

void RowPages::Read(size_t number, duckdb::DataChunk& page) const {
  std::vector<duckdb::data_t> bytes(offsets_.at(number + 1) - offsets_[number]);
  if (::pread(::fileno(file_), bytes.data(), bytes.size(), static_cast<off_t>(offsets_[number])) != std::ssize(bytes))
    FailAtPageFile();
  duckdb::MemoryStream stream(bytes.data(), bytes.size());
  duckdb::BinaryDeserializer reader(stream);
  page.Destroy();
  reader.Begin();
  page.Deserialize(reader);
  reader.End();
}

}  // namespace tusk::sql::engine
