#include "sqlgateway/execution/jobs/plan_file.h"

#include <algorithm>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "sqlgateway/execution/jobs/file_list_codec.h"

namespace tusk::sql::jobs {
namespace {

constexpr size_t kRecordOffsetBytes = 8;

Status DamagedPlanFile() { return Corruption("the plan of a query is cut off; run the query again"); }

// The functions that scan files of other formats differ from ScanText only before "_scan".
bool ReadsWholeTable(const Fragment& fragment, uint64_t table) {
  return !fragment.divided.contains(table) &&
         fragment.sql.find("_scan(CAST('" + std::to_string(table) + "'") != std::string::npos;
}

BatchPlan WithoutDividedFiles(BatchPlan plan) {
  for (auto& entry : plan.tables) {
    const auto reads_whole = [&](const Fragment& fragment) { return ReadsWholeTable(fragment, entry.first); };
    if (std::ranges::none_of(plan.fragments, reads_whole)) entry.second = WithFiles(entry.second, {});
  }
  return plan;
}

}  // namespace

std::string EncodePlanFile(const BatchPlan& plan, const PlanSplits& splits) {
  ByteWriter records;
  records.Bytes(EncodePlan(WithoutDividedFiles(plan)));
  std::vector<uint64_t> offsets{0, records.view().size()};
  for (const std::vector<TaskSplits>& fragment : splits) {
    for (const TaskSplits& task : fragment) {
      for (const auto& [table, split] : task) {
        records.Text(split.condition);
        EncodeFileList(split.files, records);
      }
      offsets.push_back(records.view().size());
    }
  }
  std::string bytes;
  for (const uint64_t offset : offsets) AppendBigEndian(offsets.size() * kRecordOffsetBytes + offset, &bytes);
  bytes.append(records.view());
  return bytes;
}

std::map<uint64_t, engine::TableData> TablesOfTask(const BatchPlan& plan, const Fragment& fragment, const TaskSplits& splits) {
  std::map<uint64_t, engine::TableData> scanned;
  for (const auto& [number, split] : splits) scanned.emplace(number, WithFiles(plan.tables.at(number), split.files));
  for (const auto& [number, table] : plan.tables) {
    if (ReadsWholeTable(fragment, number)) scanned.emplace(number, table);
  }
  return scanned;
}

Result<PlanFile> PlanFile::Open(dfs::FileSystem& files, const std::string& path) {
  TUSK_ASSIGN(auto stream, files.Open(path));
  PlanFile file(std::move(stream));
  TUSK_ASSIGN(const std::string bytes, file.ReadRecord(0));
  TUSK_ASSIGN(file.plan_, DecodePlan(bytes));
  return file;
}

Result<TaskSplits> PlanFile::ReadSplits(uint32_t fragment, uint32_t task) const {
  TaskSplits splits;
  if (plan_.fragments[fragment].divided.empty()) return splits;
  uint64_t record = uint64_t{1} + task;
  for (uint32_t before = 0; before < fragment; ++before) record += plan_.fragments[before].tasks;
  TUSK_ASSIGN(const std::string bytes, ReadRecord(record));
  ByteReader in(bytes);
  for (const auto& [table, key] : plan_.fragments[fragment].divided) {
    splits[table].condition = in.Text();
    splits[table].files = DecodeFileList(in);
  }
  if (!in.AtEnd()) return DamagedPlanFile();
  return splits;
}

Result<std::string> PlanFile::ReadRecord(uint64_t number) const {
  TUSK_ASSIGN(const std::string offsets, ReadBytes(number * kRecordOffsetBytes, (number + 2) * kRecordOffsetBytes));
  return ReadBytes(BigEndian(offsets), BigEndian(std::string_view(offsets).substr(kRecordOffsetBytes)));
}

Result<std::string> PlanFile::ReadBytes(uint64_t begin, uint64_t end) const {
  if (begin > end || end > file_->length()) return DamagedPlanFile();
  std::string bytes(end - begin, '\0');
  TUSK_ASSIGN(const size_t count, file_->ReadAt(begin, std::as_writable_bytes(std::span(bytes))));
  if (count != bytes.size()) return DamagedPlanFile();
  return bytes;
}

}  // namespace tusk::sql::jobs
