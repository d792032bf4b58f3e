#include "mapreduce/submit/local_request.h"

#include <span>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/storage/check_close.h"
#include "mapreduce/client/job_spec_bytes.h"
#include "mapreduce/host/forked_work.h"
#include "mapreduce/task/job_spec.h"

namespace tusk::mr {
namespace {

constexpr char kLocalJobFile[] = "/job.spec";
constexpr char kLocalRequestFile[] = "/request";
constexpr uint64_t kMaxLocalRequestBytes = uint64_t{1} << 30;

// Nothing is synced, because the files end with the run.
Status WriteRunFile(const std::string& path, std::string_view bytes) {
  TUSK_ASSIGN(const auto file, storage::Disk::Posix().Open(path, storage::OpenMode::kTruncate));
  TUSK_TRY(file->WriteAt(0, std::as_bytes(std::span(bytes))));
  return storage::CheckClose(*file);
}

Result<std::string> ReadRunFile(const std::string& path) {
  return storage::ReadFile(storage::Disk::Posix(), path, kMaxLocalRequestBytes);
}

}  // namespace

Status WriteLocalJob(const std::string& directory, const JobDescription& job) {
  return WriteRunFile(directory + kLocalJobFile, JobSpecBytes(job));
}

Result<JobDescription> ReadLocalJob(const std::string& directory) {
  TUSK_ASSIGN(const std::string bytes, ReadRunFile(directory + kLocalJobFile));
  return ParseJobSpec(bytes);
}

Status WriteLocalRequest(const std::string& directory, const LocalRequest& request) {
  ByteWriter out;
  out.Text(request.attempt.ToString());
  out.Text(request.staging);
  out.Number(request.sort_bytes);
  out.Number(request.merge_bytes);
  out.Number(request.reduces_only ? 1 : 0);
  out.Text(request.reduced ? EncodeFilesAndCounters(*request.reduced) : "");
  for (const DeadlyRecord& record : request.deadly) {
    out.Text(record.place);
    out.Text(record.reason);
  }
  return WriteRunFile(directory + kLocalRequestFile, out.view());
}

Result<LocalRequest> ReadLocalRequest(const std::string& directory) {
  TUSK_ASSIGN(const std::string bytes, ReadRunFile(directory + kLocalRequestFile));
  ByteReader in(bytes);
  LocalRequest request;
  TUSK_ASSIGN(request.attempt, ParseAttemptId(in.Text()));
  request.staging = in.Text();
  request.sort_bytes = in.Number();
  request.merge_bytes = in.Number();
  request.reduces_only = in.Number() != 0;
  if (const std::string_view reduced = in.Text(); !reduced.empty()) request.reduced = DecodeFilesAndCounters(reduced);
  while (in.ok() && !in.AtEnd()) {
    DeadlyRecord& record = request.deadly.emplace_back();
    record.place = in.Text();
    record.reason = in.Text();
  }
  if (!in.ok()) return Corruption("the request in " + directory + " cannot be read");
  return request;
}

}  // namespace tusk::mr
