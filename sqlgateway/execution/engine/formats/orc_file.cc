// Reads an ORC file into vectors, with Apache's library. docs/sql/formats.md lists the types.
#include <algorithm>
#include <cstdlib>
#include <list>

#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/common/vector/struct_vector.hpp>
#include <orc/Exceptions.hh>
#include <orc/OrcFile.hh>
#include "common/base/byte_codec.h"
#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/text/calendar.h"
#include "sqlgateway/execution/engine/codecs/codec.h"
#include "sqlgateway/execution/engine/formats/typed_file.h"
#include "sqlgateway/storage/files/julian_calendar.h"

namespace tusk::sql::engine {
namespace {

constexpr uint64_t kMaxOrcBufferBytes = 1 << 30;
// The decimals of Hive 0.11 have no declared scale. Later versions of Hive read them with this one.
constexpr uint8_t kHive11Scale = 10;

// A damaged length must not take all of the machine's memory.
class BoundedOrcMemory final : public orc::MemoryPool {
 public:
  char* malloc(uint64_t size) override {
    if (size > kMaxOrcBufferBytes) throw orc::ParseError("a buffer would be larger than 1 GiB");
    return static_cast<char*>(::operator new(size));
  }
  void free(char* memory) override { ::operator delete(memory); }
};

// The library reports an error of the file system as an exception of its own, so the status is kept aside.
class OrcDfsInput final : public orc::InputStream {
 public:
  OrcDfsInput(std::unique_ptr<dfs::InputStream> in, Status* failure) : in_(std::move(in)), failure_(failure) {}

  uint64_t getLength() const override { return in_->length(); }
  uint64_t getNaturalReadSize() const override { return 1 << 20; }
  const std::string& getName() const override { return in_->file().path; }
  void read(void* buffer, uint64_t length, uint64_t offset) override {
    if (offset > in_->length() || length > in_->length() - offset) throw orc::ParseError("it refers to bytes behind its end");
    const Result<size_t> count = in_->ReadAt(offset, {static_cast<std::byte*>(buffer), length});
    if (!count.ok()) *failure_ = count.status();
    if (!count.ok() || *count < length) throw orc::ParseError("it ends before its length");
  }

 private:
  const std::unique_ptr<dfs::InputStream> in_;
  Status* const failure_;
};

// A number or a nested message of Protocol Buffers.
struct ProtoField {
  uint64_t number = 0;
  std::string_view bytes{};
};

// The library has parsed the same message, but does not expose all fields of a file's footer.
std::optional<ProtoField> FindProtoField(std::string_view message, uint64_t wanted) {
  for (ByteReader in(message); in.ok() && in.left() > 0;) {
    const uint64_t tag = in.Number(), wire_type = tag & 7;
    ProtoField field;
    if (wire_type == 0) field.number = in.Number();
    if (wire_type == 2) field.bytes = in.Text();
    if (wire_type == 1 || wire_type == 5) in.Skip(wire_type == 1 ? 8 : 4);
    if (tag >> 3 == wanted) return field;
  }
  return std::nullopt;
}

Result<duckdb::LogicalType> TypeOfOrc(const orc::Type& type, int depth);

Result<TypedFields> FieldsOfOrc(const orc::Type& type, int depth) {
  TypedFields fields;
  for (uint64_t i = 0; i < type.getSubtypeCount(); ++i) {
    TUSK_ASSIGN(const duckdb::LogicalType part, TypeOfOrc(*type.getSubtype(i), depth + 1));
    TUSK_TRY(AddTypedField(type.getKind() == orc::STRUCT ? type.getFieldName(i) : "member" + std::to_string(i), part, &fields));
  }
  if (fields.empty()) return Refuse(sqlstate::kNotSupported, "an ORC struct without fields is not supported");
  return fields;
}

Result<duckdb::LogicalType> TypeOfOrc(const orc::Type& type, int depth) {
  const auto plain = [](duckdb::LogicalTypeId id) { return duckdb::LogicalType(id); };
  using Id = duckdb::LogicalTypeId;
  if (depth > kMaxFieldDepth) return Refuse(sqlstate::kTooComplex, "its ORC schema is too deeply nested");
  switch (type.getKind()) {
    case orc::BOOLEAN: return plain(Id::BOOLEAN);
    case orc::BYTE:
    case orc::SHORT: return plain(Id::SMALLINT);
    case orc::INT: return plain(Id::INTEGER);
    case orc::LONG: return plain(Id::BIGINT);
    case orc::FLOAT: return plain(Id::FLOAT);
    case orc::DOUBLE: return plain(Id::DOUBLE);
    case orc::STRING:
    case orc::VARCHAR:
    case orc::CHAR: return plain(Id::VARCHAR);
    case orc::BINARY: return plain(Id::BLOB);
    case orc::DATE: return plain(Id::DATE);
    case orc::TIMESTAMP: return plain(Id::TIMESTAMP);
    case orc::TIMESTAMP_INSTANT: return plain(Id::TIMESTAMP_TZ);
    case orc::DECIMAL:
      if (type.getPrecision() == 0) return duckdb::LogicalType::DECIMAL(38, kHive11Scale);
      if (type.getPrecision() > 38 || type.getScale() > type.getPrecision()) break;
      return duckdb::LogicalType::DECIMAL(static_cast<uint8_t>(type.getPrecision()), static_cast<uint8_t>(type.getScale()));
    case orc::LIST:
    case orc::MAP:
    case orc::STRUCT:
    case orc::UNION: {
      TUSK_ASSIGN(TypedFields parts, FieldsOfOrc(type, depth));
      if (type.getKind() == orc::LIST) return duckdb::LogicalType::LIST(parts[0].second);
      if (type.getKind() == orc::MAP) return duckdb::LogicalType::MAP(parts[0].second, parts.back().second);
      return duckdb::LogicalType::STRUCT(std::move(parts));
    }
  }
  return Refuse(sqlstate::kNotSupported, "the ORC type " + type.toString() + " is not supported");
}

// Copies the first `count` values of a batch to a flat vector.
class OrcBatchCopier {
 public:
  OrcBatchCopier(const orc::Type& type, orc::ColumnVectorBatch& batch, size_t count, bool is_julian, duckdb::Vector& vector)
      : type_(type), batch_(batch), count_(count), is_julian_(is_julian), vector_(vector) {}

  Status Copy() {
    if (count_ > batch_.capacity) return Corruption("the ORC file is damaged: a column has too few values");
    TUSK_TRY(CopyValues());
    for (size_t row = 0; batch_.hasNulls && row < count_; ++row) {
      if (IsNull(row)) duckdb::FlatVector::SetNull(vector_, row, true);
    }
    return OkStatus();
  }

 private:
  bool IsNull(size_t row) const { return batch_.hasNulls && batch_.notNull.data()[row] == 0; }
  template <class Batch>
  Batch& As() const {
    return dynamic_cast<Batch&>(batch_);
  }
  Status CopyPart(uint64_t index, orc::ColumnVectorBatch& batch, size_t count, duckdb::Vector& vector) const {
    return OrcBatchCopier(*type_.getSubtype(index), batch, count, is_julian_, vector).Copy();
  }

  template <class Call>
  Status ForEachValue(const Call& call) const {
    for (ValueOut out(vector_); out.row < count_; ++out.row) {
      if (!IsNull(out.row)) TUSK_TRY(call(out));
    }
    return OkStatus();
  }

  template <class T, class Batch>
  Status CopyNumbers() const {
    const auto* const from = As<Batch>().data.data();
    return ForEachValue([from](const ValueOut& out) {
      const auto value = static_cast<T>(from[out.row]);
      out.Set(value);
      return std::floating_point<T> || value == from[out.row]
                 ? OkStatus()
                 : Corruption("the ORC file is damaged: an integer does not fit its type");
    });
  }

  Status CopyValues() {
    switch (type_.getKind()) {
      case orc::BOOLEAN: return CopyNumbers<bool, orc::LongVectorBatch>();
      case orc::BYTE:
      case orc::SHORT: return CopyNumbers<int16_t, orc::LongVectorBatch>();
      case orc::INT: return CopyNumbers<int32_t, orc::LongVectorBatch>();
      case orc::LONG: return CopyNumbers<int64_t, orc::LongVectorBatch>();
      case orc::FLOAT: return CopyNumbers<float, orc::DoubleVectorBatch>();
      case orc::DOUBLE: return CopyNumbers<double, orc::DoubleVectorBatch>();
      case orc::DATE: return CopyDates();
      case orc::TIMESTAMP:
      case orc::TIMESTAMP_INSTANT: return CopyTimestamps();
      case orc::DECIMAL: return CopyDecimals();
      case orc::LIST:
        return CopyEntries(As<orc::ListVectorBatch>().offsets.data(), nullptr, *As<orc::ListVectorBatch>().elements);
      case orc::MAP:
        return CopyEntries(As<orc::MapVectorBatch>().offsets.data(), As<orc::MapVectorBatch>().keys.get(),
                           *As<orc::MapVectorBatch>().elements);
      case orc::UNION: return CopyUnions();
      case orc::STRUCT:
        for (size_t i = 0; i < type_.getSubtypeCount(); ++i)
          TUSK_TRY(CopyPart(i, *As<orc::StructVectorBatch>().fields[i], count_, duckdb::StructVector::GetEntries(vector_)[i]));
        return OkStatus();
      default: return CopyStrings();
    }
  }

  Status CopyStrings() const {
    char* const* const starts = As<orc::StringVectorBatch>().data.data();
    const int64_t* const lengths = As<orc::StringVectorBatch>().length.data();
    return ForEachValue([=](const ValueOut& out) {
      if (static_cast<uint64_t>(lengths[out.row]) > kMaxOrcBufferBytes)
        return Corruption("the ORC file is damaged: a string has an invalid length");
      return out.SetBytes({starts[out.row], static_cast<size_t>(lengths[out.row])}), OkStatus();
    });
  }

  Status CopyDates() const {
    const int64_t* const from = As<orc::LongVectorBatch>().data.data();
    return ForEachValue([&](const ValueOut& out) {
      const int64_t days =
          is_julian_ && std::in_range<int32_t>(from[out.row]) ? files::RebaseJulianDay(from[out.row]) : from[out.row];
      out.Set(static_cast<int32_t>(days));
      return CheckDateRange(days);
    });
  }

  Status CopyTimestamps() const {
    constexpr int64_t kMaxSeconds = INT64_MAX / text::kSecondMicros - 1, kSecondNanos = 1'000'000'000;
    const int64_t* const seconds = As<orc::TimestampVectorBatch>().data.data();
    const int64_t* const nanos = As<orc::TimestampVectorBatch>().nanoseconds.data();
    return ForEachValue([&](const ValueOut& out) {
      const int64_t second = seconds[out.row], nano = nanos[out.row];
      if (second > kMaxSeconds || second < -kMaxSeconds / 2 || nano >= kSecondNanos || nano <= -kSecondNanos)
        return CheckTimestampRange(INT64_MAX);
      int64_t micros = second * text::kSecondMicros + nano / 1000;
      if (is_julian_) micros += (files::RebaseJulianDay(text::DayOf(micros)) - text::DayOf(micros)) * text::kDayMicros;
      out.Set(micros);
      return CheckTimestampRange(micros);
    });
  }

  Status CopyDecimals() const {
    if (const auto* const narrow = dynamic_cast<const orc::Decimal64VectorBatch*>(&batch_))
      return ForEachValue(
          [from = narrow->values.data()](const ValueOut& out) { return SetDecimal(out.vector, out.row, from[out.row]); });
    return ForEachValue([from = As<orc::Decimal128VectorBatch>().values.data()](const ValueOut& out) {
      return SetDecimal(out.vector, out.row,
                        static_cast<__int128>(from[out.row].getHighBits()) << 64 | from[out.row].getLowBits());
    });
  }

  // `keys` is null for a list.
  Status CopyEntries(const int64_t* offsets, orc::ColumnVectorBatch* keys, orc::ColumnVectorBatch& values) const {
    if (count_ == 0) return OkStatus();
    const auto total = static_cast<size_t>(offsets[count_]);
    if (offsets[0] != 0 || !std::is_sorted(offsets, offsets + count_ + 1) || total > values.capacity)
      return Corruption("the ORC file is damaged: a list has an invalid length");
    for (ValueOut out(vector_); out.row < count_; ++out.row)
      out.Set(duckdb::list_entry_t(static_cast<size_t>(offsets[out.row]),
                                   static_cast<size_t>(offsets[out.row + 1] - offsets[out.row])));
    duckdb::ListVector::Reserve(vector_, total);
    duckdb::ListVector::SetListSize(vector_, total);
    duckdb::Vector& entries = duckdb::ListVector::GetChildMutable(vector_);
    if (keys == nullptr) return CopyPart(0, values, total, entries);
    TUSK_TRY(CopyPart(0, *keys, total, duckdb::StructVector::GetEntries(entries)[0]));
    return CopyPart(1, values, total, duckdb::StructVector::GetEntries(entries)[1]);
  }

  // Each child of the batch has only the values of its own rows.
  Status CopyUnions() const {
    const auto& unions = As<orc::UnionVectorBatch>();
    auto& members = duckdb::StructVector::GetEntries(vector_);
    for (size_t tag = 0; tag < members.size(); ++tag) {
      const auto has_tag = [&](size_t row) { return !IsNull(row) && unions.tags.data()[row] == tag; };
      size_t own = 0;
      for (size_t row = 0; row < count_; ++row) own += has_tag(row) ? 1 : 0;
      duckdb::Vector values(members[tag].GetType(), own + 1);
      duckdb::FlatVector::SetSize(values, own + 1);
      TUSK_TRY(CopyPart(tag, *unions.children[tag], own, values));
      duckdb::FlatVector::SetNull(values, own, true);
      duckdb::SelectionVector rows(count_ + 1);
      for (size_t row = 0, next = 0; row < count_; ++row) rows.set_index(row, has_tag(row) ? next++ : own);
      members[tag].Copy(values, rows, count_, 0, 0, count_);
    }
    return OkStatus();
  }

  const orc::Type& type_;
  orc::ColumnVectorBatch& batch_;
  const size_t count_;
  const bool is_julian_;
  duckdb::Vector& vector_;
};

class OrcFile final : public TypedFile {
 public:
  Status Open(std::unique_ptr<dfs::InputStream> in) {
    return Guarded([&]() -> Status {
      reader_ = orc::createReader(std::make_unique<OrcDfsInput>(std::move(in), &failure_),
                                  orc::ReaderOptions().setMemoryPool(memory_).setErrorStream(warnings_));
      TUSK_TRY(ReadFooter());
      if (has_fields()) {
        TUSK_ASSIGN(fields_, reader_->getType().getSubtypeCount() == 0 ? TypedFields() : FieldsOfOrc(reader_->getType(), 0));
      } else {
        TUSK_ASSIGN(const duckdb::LogicalType type, TypeOfOrc(reader_->getType(), 0));
        fields_.emplace_back(duckdb::Identifier("value"), type);
      }
      const bool is_acid =
          std::ranges::all_of(std::array{"operation", "originalTransaction", "bucket", "rowId", "row"},
                              [this](const char* name) { return FindTypedField(fields_, name) < fields_.size(); });
      if (!is_acid) return OkStatus();
      return Refuse(sqlstate::kNotSupported, "it belongs to a transactional (ACID) table of Hive, which is not supported",
                    "In Hive, copy the rows to an external table.");
    });
  }

  const TypedFields& fields() const override { return fields_; }

  bool has_placeholder_names() const override {
    for (size_t i = 0; i < fields_.size(); ++i) {
      if (!fields_[i].first.GetIdentifierName().starts_with("_col")) return false;
    }
    return !fields_.empty();
  }

  Status Select(const std::vector<size_t>& fields, uint64_t begin, uint64_t end) override {
    selected_ = fields;
    return Guarded([&] {
      orc::RowReaderOptions options;
      if (has_fields()) options.include(std::list<uint64_t>(fields.begin(), fields.end()));
      options.range(begin, std::min<uint64_t>(end, INT64_MAX) - begin).forcedScaleOnHive11Decimal(kHive11Scale);
      rows_ = reader_->createRowReader(options);
      batch_ = rows_->createRowBatch(STANDARD_VECTOR_SIZE);
      return OkStatus();
    });
  }

  Result<size_t> Read(duckdb::DataChunk& rows) override {
    size_t count = 0;
    TUSK_TRY(Guarded([&]() -> Status {
      if (!rows_->next(*batch_)) return OkStatus();
      count = batch_->numElements;
      for (size_t i = 0; i < selected_.size(); ++i) {
        const orc::Type& type = has_fields() ? *reader_->getType().getSubtype(selected_[i]) : reader_->getType();
        orc::ColumnVectorBatch& values = has_fields() ? *dynamic_cast<orc::StructVectorBatch&>(*batch_).fields.at(i) : *batch_;
        if (const Status copied = OrcBatchCopier(type, values, count, is_julian_, rows.data[i]).Copy(); !copied.ok())
          return WithFieldName(fields_[selected_[i]].first.GetIdentifierName(), copied);
      }
      return OkStatus();
    }));
    return count;
  }

 private:
  bool has_fields() const { return reader_->getType().getKind() == orc::STRUCT; }

  template <class Call>
  Status Guarded(const Call& call) {
    try {
      return call();
    } catch (const duckdb::Exception&) {
      throw;
    } catch (const std::bad_alloc&) {
      return Refuse(sqlstate::kOutOfMemory, "there is not enough memory to read it");
    } catch (const std::exception& error) {
      return failure_.ok() ? Corruption("it cannot be read as ORC: " + QuoteJson(error.what())) : failure_;
    }
  }

  // The numbers are those of the messages FileTail and Footer in ORC's specification.
  Status ReadFooter() {
    constexpr uint64_t kFooter = 2, kEncryption = 10, kCalendar = 11, kUnknownCalendar = 0, kJulianGregorian = 1;
    if (reader_->getFormatVersion().getMajor() > 1)
      return Refuse(sqlstate::kNotSupported, "version " + reader_->getFormatVersion().toString() + " of ORC is not supported");
    const std::string tail = reader_->getSerializedFileTail();
    const std::string_view footer = FindProtoField(tail, kFooter).value_or(ProtoField()).bytes;
    // The library would return the masked values of encrypted columns.
    if (FindProtoField(footer, kEncryption))
      return Refuse(sqlstate::kNotSupported, "ORC files with encrypted columns are not supported");
    const uint64_t calendar = FindProtoField(footer, kCalendar).value_or(ProtoField()).number;
    is_julian_ = calendar == kJulianGregorian || (calendar == kUnknownCalendar && reader_->getWriterId() == orc::ORC_JAVA_WRITER);
    return OkStatus();
  }

  BoundedOrcMemory memory_;
  std::ostringstream warnings_;
  Status failure_;
  std::unique_ptr<orc::Reader> reader_;
  std::unique_ptr<orc::RowReader> rows_;
  std::unique_ptr<orc::ColumnVectorBatch> batch_;
  TypedFields fields_;
  std::vector<size_t> selected_;
  bool is_julian_ = false;
};

}  // namespace

Result<std::unique_ptr<TypedFile>> OpenOrcFile(std::unique_ptr<dfs::InputStream> in) {
  auto file = std::make_unique<OrcFile>();
  TUSK_TRY(file->Open(std::move(in)));
  return std::unique_ptr<TypedFile>(std::move(file));
}

}  // namespace tusk::sql::engine
