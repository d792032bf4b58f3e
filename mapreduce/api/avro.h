// Avro container files as the input and the output of a job.
//
//   struct Warm {
//     using Input = AvroInput<Reading>;
//     using Output = AvroOutput;
//     static constexpr bool kMapOnly = true;
//     void Map(const Reading& reading, Out<Avro<Reading>, Nothing>& out) { if (reading.temp > 20) out(reading); }
//   };
//
// The struct is the reader's schema, see mapreduce/records/avro_record.h. Its views are valid until Map returns.
// Thread: as mapreduce/api/job.h.
#pragma once

#include <algorithm>

#include "common/avro/datum_json.h"
#include "common/base/try.h"
#include "mapreduce/api/job.h"
#include "mapreduce/io/avro_files.h"
#include "mapreduce/records/avro_record.h"

namespace tusk::mr {

// An encoded record, which can be a key or a value whatever its fields are. Keys are grouped and sorted by their bytes.
template <HasColumns T>
class Avro {
 public:
  using Record = T;

  Avro() = default;
  // This is implicit, so that out(record) works.
  Avro(const T& record) { AvroForm<T>::Put(record, &datum_); }

  // Views in the result point into this object.
  T Get() const {
    avro::Decoder in(datum_);
    return AvroForm<T>::Get(in);
  }
  std::string Json() const {
    static const avro::Schema schema = avro::Schema::Parse(AvroSchemaOf<T>()).value();
    avro::Decoder in(datum_);
    std::string json;
    avro::AppendJson(schema.root(), in, avro::UnionStyle::kBare, &json);
    return json;
  }

  template <class Self>
  static auto Parts(Self& self) {
    return std::tie(self.datum_);
  }

 private:
  std::string datum_;
};

template <class T>
struct TextForm<Avro<T>> {
  static size_t MaxBytes(const Avro<T>& value) { return value.Json().size(); }
  static char* Put(const Avro<T>& value, char* to) { return codec_internal::PutBytes(value.Json(), to); }
};

template <HasColumns Record>
class AvroReader {
 public:
  AvroReader(dfs::FileSystem& fs, const InputSplit& split, TaskProgress& progress)
      : split_(split), progress_(progress), status_(Open(fs)) {}

  bool Next() {
    if (!status_.ok()) return false;
    const Result<bool> found = progress_.killed() ? Cancelled("the attempt was told to stop") : cursor_->Next(&datum_);
    if (!found.ok()) status_ = found.status();
    if (!found.ok() || !*found) return false;
    avro::Decoder in(datum_);
    record_ = AvroForm<Record>::Get(in);
    bytes_ += datum_.size();
    if (++records_ % kRecordsPerReport == 0) ReportProgress();
    if (!in.ok()) status_ = in.status().WithContext("cannot read " + split_.path);
    return in.ok();
  }
  template <class F>
  void Apply(F&& call) {
    call(record_);
  }
  const Status& status() const { return status_; }
  uint64_t records() const { return records_; }
  uint64_t bytes() const { return bytes_; }

 private:
  static constexpr uint64_t kRecordsPerReport = 256;

  Status Open(dfs::FileSystem& fs) {
    TUSK_ASSIGN(auto in, OpenInput(fs, split_));
    TUSK_ASSIGN(cursor_, AvroCursor::Open(std::move(in), split_.path, AvroSchemaOf<Record>(), split_.offset,
                                          split_.offset + split_.length));
    return OkStatus();
  }
  void ReportProgress() {
    progress_.Set(
        std::min(1.0, static_cast<double>(cursor_->position().block - split_.offset) / static_cast<double>(split_.length + 1)));
  }

  const InputSplit split_;
  TaskProgress& progress_;
  std::unique_ptr<AvroCursor> cursor_;
  std::string datum_;
  Record record_{};
  uint64_t records_ = 0, bytes_ = 0;
  Status status_;
};

// Map(const Record& record, Out&).
template <HasColumns Record>
struct AvroInput {
  static constexpr bool kPairs = false;
  static constexpr InputTraits kTraits{};
  using Key = Record;
  using Reader = AvroReader<Record>;
  static Reader Make(dfs::FileSystem& fs, const InputSplit& split, TaskProgress& progress) { return {fs, split, progress}; }
};

// The job emits Out<Avro<Record>, Nothing>.
struct AvroOutput {
  template <class K, class V>
  static consteval OutputTraits Traits() {
    static_assert(
        requires { typename K::Record; } && std::is_same_v<V, Nothing>,
        "With AvroOutput, the job's Out is Out<Avro<Record>, Nothing>.");
    return {Framing::kRecords, "an Avro record", "nothing", &MakeEncoder<typename K::Record>, ".avro"};
  }

 private:
  template <class Record>
  static std::unique_ptr<compress::Encoder> MakeEncoder(const compress::Format* compression) {
    return MakeAvroEncoder(AvroSchemaOf<Record>(), compression);
  }
};

}  // namespace tusk::mr
