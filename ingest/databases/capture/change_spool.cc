#include "ingest/databases/capture/change_spool.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

#include "common/base/try.h"
#include "common/storage/temporary_files.h"

namespace tusk::databases::capture {
namespace {

// Only this process reads the file. A record has this header, a SpooledValue for each value, and then their texts.
struct SpooledChange {
  int64_t time_us = 0;
  uint32_t kind = 0, shape = 0, old_values = 0, values = 0;
};
struct SpooledValue {
  uint32_t kind = 0, bytes = 0;
};

Status SpoolFailure() {
  return IoError(std::string("cannot keep the changes of a table in /tmp during its copy: ") + std::strerror(errno));
}

Status ReadSpooled(FILE* file, void* to, size_t bytes) {
  return bytes == 0 || std::fread(to, bytes, 1, file) == 1 ? OkStatus() : SpoolFailure();
}

Status WriteSpooled(FILE* file, const void* from, size_t bytes) {
  return bytes == 0 || std::fwrite(from, bytes, 1, file) == 1 ? OkStatus() : SpoolFailure();
}

Status SendChange(ChangeSink& sink, ChangeKind kind, const SourceTable& table, Row old_row, Row row) {
  switch (kind) {
    case ChangeKind::kInsert: return sink.Insert(table, row);
    case ChangeKind::kUpdate: return sink.Update(table, old_row, row);
    case ChangeKind::kDelete: return sink.Delete(table, old_row);
    case ChangeKind::kUpsert: return sink.Upsert(table, row);
    case ChangeKind::kDeleteIfExists: return sink.DeleteIfExists(table, old_row);
    case ChangeKind::kTruncate: break;
  }
  return sink.Truncate(table.name);
}

}  // namespace

Status ChangeSpool::Add(ChangeKind kind, int64_t time_us, const SourceTable& table, Row old_row, Row row) {
  if (file_ == nullptr) file_.reset(tusk::storage::OpenUnnamedStream());
  if (file_ == nullptr) return SpoolFailure();
  const auto shape = static_cast<uint32_t>(std::ranges::find(shapes_, table) - shapes_.begin());
  if (shape == shapes_.size()) shapes_.push_back(table);
  std::vector<Value> values(old_row.begin(), old_row.end());
  values.insert(values.end(), row.begin(), row.end());
  const SpooledChange change{time_us, static_cast<uint32_t>(kind), shape, static_cast<uint32_t>(old_row.size()),
                             static_cast<uint32_t>(values.size())};
  TUSK_TRY(WriteSpooled(file_.get(), &change, sizeof change));
  for (const Value& value : values) {
    const SpooledValue spooled{static_cast<uint32_t>(value.kind), static_cast<uint32_t>(value.text.size())};
    TUSK_TRY(WriteSpooled(file_.get(), &spooled, sizeof spooled));
  }
  for (const Value& value : values) TUSK_TRY(WriteSpooled(file_.get(), value.text.data(), value.text.size()));
  ++records_;
  return OkStatus();
}

Status ChangeSpool::Replay(ChangeSink& sink) {
  if (records_ > 0 && std::fseek(file_.get(), 0, SEEK_SET) != 0) return SpoolFailure();
  std::vector<SpooledValue> spooled;
  std::vector<std::string> texts;
  std::vector<Value> values;
  for (int64_t time_us = 0; records_ > 0; --records_) {
    SpooledChange change;
    TUSK_TRY(ReadSpooled(file_.get(), &change, sizeof change));
    spooled.resize(change.values);
    texts.resize(change.values);
    values.resize(change.values);
    TUSK_TRY(ReadSpooled(file_.get(), spooled.data(), spooled.size() * sizeof(SpooledValue)));
    for (size_t i = 0; i < values.size(); ++i) {
      texts[i].resize(spooled[i].bytes);
      TUSK_TRY(ReadSpooled(file_.get(), texts[i].data(), texts[i].size()));
      values[i] = {static_cast<Value::Kind>(spooled[i].kind), texts[i]};
    }
    const SourceTable& table = shapes_.at(change.shape);
    if (!Has(table.name)) continue;
    if (change.time_us != time_us) sink.Begin(change.time_us);
    time_us = change.time_us;
    TUSK_TRY(SendChange(sink, static_cast<ChangeKind>(change.kind), table, Row(values).first(change.old_values),
                        Row(values).subspan(change.old_values)));
  }
  return OkStatus();
}

}  // namespace tusk::databases::capture
