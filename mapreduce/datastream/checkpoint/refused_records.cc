#include "mapreduce/datastream/checkpoint/refused_records.h"

#include <cstdio>
#include <utility>

#include "mapreduce/datastream/checkpoint/bad_record.h"

namespace tusk::stream {

RefusedRecords::RefusedRecords(StreamFiles* files, std::string folder, uint64_t stream, uint64_t limit)
    : files_(*files), folder_(std::move(folder)), prefix_("refused-" + std::to_string(stream) + "-"), limit_(limit) {}

Result<std::unique_ptr<RefusedRecords>> RefusedRecords::Open(StreamFiles* files, const std::string& stream_folder,
                                                             uint64_t stream, uint64_t limit) {
  std::unique_ptr<RefusedRecords> refused(
      new RefusedRecords(files, BadRecords(stream_folder).options.at("folder"), stream, limit));
  TUSK_ASSIGN(const auto names, files->Names(refused->folder_));
  for (const std::string& name : names) {
    if (name.starts_with(refused->prefix_)) refused->names_.insert(name);
  }
  refused->count_ = refused->names_.size();
  return refused;
}

Status RefusedRecords::Add(const OutputOf& output, uint64_t batch, uint64_t index, std::string_view record,
                           const std::string& reason) {
  const std::lock_guard lock(mutex_);
  const RefusedRecord refused{TextOf(output.spec), batch, index, record, reason};
  const std::string name = prefix_ + std::to_string(output.node) + "-" + std::to_string(batch) + "-" + std::to_string(index);
  const uint64_t set_aside = count_ + skipped_input_;
  if (!names_.contains(name) && set_aside >= limit_) return StopAtRefusedRecord(refused, set_aside);
  // An earlier driver may have died while it wrote the file.
  const std::string path = folder_ + "/" + name;
  TUSK_TRY(files_.Delete(path));
  TUSK_ASSIGN(const auto file, files_.Create(path));
  TUSK_TRY(file->Append(RefusedRecordLine(refused)));
  TUSK_TRY(file->Close());
  names_.insert(name);
  count_ = names_.size();
  std::fprintf(stderr, "the sink \"%s\" refuses a record (%s), which is now in %s\n", refused.sink.c_str(), reason.c_str(),
               path.c_str());
  return OkStatus();
}

}  // namespace tusk::stream
