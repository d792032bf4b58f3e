#include "sqlgateway/execution/jobs/file_list_codec.h"

#include <utility>

namespace tusk::sql::jobs {

void EncodeFileList(const std::vector<tables::DataFile>& files, ByteWriter& out) {
  out.Number(files.size());
  for (const tables::DataFile& file : files) {
    out.Text(file.path);
    out.Number(file.size);
    out.Signed(file.modified_ms);
    out.Text(file.stats);
    out.Text(file.deletion_vector);
    out.Number(file.partition.size());
    for (const auto& [column, value] : file.partition) {
      out.Text(column);
      out.Number(value ? 1 : 0);
      out.Text(value.value_or(""));
    }
  }
}

std::vector<tables::DataFile> DecodeFileList(ByteReader& in) {
  std::vector<tables::DataFile> files;
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    tables::DataFile file;
    file.path = in.Text();
    file.size = in.Number();
    file.modified_ms = in.Signed();
    file.stats = in.Text();
    file.deletion_vector = in.Text();
    for (uint64_t values = in.Number(); values > 0 && in.ok(); --values) {
      const std::string column(in.Text());
      const bool has_value = in.Number() != 0;
      const std::string_view value = in.Text();
      file.partition[column] = has_value ? std::optional<std::string>(value) : std::nullopt;
    }
    files.push_back(std::move(file));
  }
  return files;
}

}  // namespace tusk::sql::jobs
