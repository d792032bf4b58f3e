#include "sqlgateway/execution/engine/formats/avro_export.h"

#include <mutex>
#include <utility>

#include <duckdb/common/file_system.hpp>
#include <duckdb/common/types/column/column_data_collection.hpp>
#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/common/vector/struct_vector.hpp>
#include <duckdb/execution/execution_context.hpp>
#include <duckdb/function/copy_function.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include <duckdb/parser/parsed_data/copy_info.hpp>
#include "common/avro/container.h"
#include "common/base/json_text.h"
#include "common/text/calendar.h"
#include "sqlgateway/execution/engine/codecs/codecs.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"

namespace tusk::sql::engine {
namespace {

// Writes the values of a column, or of a part of a nested column. Each type is in a union with null.
class AvroExportedColumn {
  using Id = duckdb::LogicalTypeId;

 public:
  // `records` counts the record types, which need distinct names.
  AvroExportedColumn(const duckdb::LogicalType& type, const CodecContext& context, size_t* records)
      : id_(type.HasAlias() ? Id::VARCHAR : type.id()) {
    if (id_ == Id::STRUCT) {
      DescribeRecord(type, context, records);
    } else if (id_ == Id::LIST) {
      schema_ = R"({"type":"array","items":)" +
                parts_.emplace_back(duckdb::ListType::GetChildType(type), context, records).NullableSchema() + "}";
    } else if (id_ == Id::MAP) {
      parts_.emplace_back(duckdb::MapType::KeyType(type), context, records).WriteAsText(duckdb::MapType::KeyType(type), context);
      schema_ = R"({"type":"map","values":)" +
                parts_.emplace_back(duckdb::MapType::ValueType(type), context, records).NullableSchema() + "}";
    } else if (schema_ = ScalarSchema(type, records); schema_.empty()) {
      WriteAsText(type, context);
    }
  }

  const std::string& schema() const { return schema_; }

  void Take(const CodecContext& context, duckdb::Vector& values, size_t count) {
    if (text_.codec != nullptr) return void(values_.emplace(text_.Prepare(context, values, count)));
    FlattenAllLevels(values);
    values_.emplace(duckdb::Vector::Ref(values));
    if (parts_.empty()) return;
    duckdb::Vector& entries = id_ == Id::STRUCT ? values : duckdb::ListVector::GetChildMutable(values);
    if (id_ != Id::STRUCT) count = duckdb::ListVector::GetListSize(values);
    for (size_t i = 0; i < parts_.size(); ++i)
      parts_[i].Take(context, id_ == Id::LIST ? entries : duckdb::StructVector::GetEntries(entries)[i], count);
  }

  // For the record of a whole row.
  void TakeFields(const CodecContext& context, duckdb::DataChunk& chunk) {
    for (size_t i = 0; i < parts_.size(); ++i) parts_[i].Take(context, chunk.data[i], chunk.size());
  }

  void AppendFields(size_t row, std::string* out) {
    for (AvroExportedColumn& field : parts_) field.AppendNullable(row, out);
  }

 private:
  std::string NullableSchema() const { return R"(["null",)" + schema_ + "]"; }

  void WriteAsText(const duckdb::LogicalType& type, const CodecContext& context) {
    text_ = MakeOutputCodec(TypeOfEngine(type), type, context);
    schema_ = id_ == Id::UUID ? R"({"type":"string","logicalType":"uuid"})" : R"("string")";
  }

  void DescribeRecord(const duckdb::LogicalType& type, const CodecContext& context, size_t* records) {
    schema_ = R"({"type":"record","name":"Record)" + (*records == 0 ? "" : std::to_string(*records)) + R"(","fields":[)";
    ++*records;
    for (const auto& [identifier, part] : duckdb::StructType::GetChildTypes(type)) {
      const std::string& name = identifier.GetIdentifierName();
      if (!avro::IsValidName(name)) {
        Raise(sqlstate::kInvalidParameter, "\"" + name + "\" is not a valid name for an Avro field",
              "With AS, give it a name of ASCII letters, digits and underscores that does not begin with a digit.");
      }
      schema_ += (parts_.empty() ? R"({"name":)" : R"(,{"name":)") + QuoteJson(name) + R"(,"default":null,"type":)";
      schema_ += parts_.emplace_back(part, context, records).NullableSchema() + "}";
    }
    schema_ += "]}";
  }

  // Returns nothing for a type that is written in its text form.
  std::string ScalarSchema(const duckdb::LogicalType& type, size_t* records) const {
    switch (id_) {
      case Id::BOOLEAN: return R"("boolean")";
      case Id::TINYINT:
      case Id::SMALLINT:
      case Id::INTEGER: return R"("int")";
      case Id::UINTEGER:
      case Id::BIGINT: return R"("long")";
      case Id::FLOAT: return R"("float")";
      case Id::DOUBLE: return R"("double")";
      case Id::BLOB: return R"("bytes")";
      case Id::DATE: return R"({"type":"int","logicalType":"date"})";
      case Id::TIME: return R"({"type":"long","logicalType":"time-micros"})";
      case Id::TIMESTAMP: return R"({"type":"long","logicalType":"local-timestamp-micros"})";
      case Id::TIMESTAMP_TZ: return R"({"type":"long","logicalType":"timestamp-micros"})";
      case Id::INTERVAL:
        return R"({"type":"fixed","size":12,"logicalType":"duration","name":"Duration)" + std::to_string((*records)++) + "\"}";
      case Id::DECIMAL:
        return R"({"type":"bytes","logicalType":"decimal","precision":)" + std::to_string(duckdb::DecimalType::GetWidth(type)) +
               R"(,"scale":)" + std::to_string(duckdb::DecimalType::GetScale(type)) + "}";
      default: return "";
    }
  }

  void AppendNullable(size_t row, std::string* out) {
    const bool is_null = duckdb::FlatVector::IsNull(*values_, row);
    avro::AppendLong(is_null ? 0 : 1, out);
    if (!is_null) Append(ValueIn(*values_, row), out);
  }

  static __int128 IntegerOf(const ValueIn& value) {
    switch (value.type().InternalType()) {
      case duckdb::PhysicalType::INT8: return value.Get<int8_t>();
      case duckdb::PhysicalType::INT16: return value.Get<int16_t>();
      case duckdb::PhysicalType::INT32: return value.Get<int32_t>();
      case duckdb::PhysicalType::UINT32: return value.Get<uint32_t>();
      case duckdb::PhysicalType::INT64: return value.Get<int64_t>();
      default: return static_cast<__int128>(value.Get<duckdb::hugeint_t>().upper) << 64 | value.Get<duckdb::hugeint_t>().lower;
    }
  }

  [[noreturn]] static void RaiseUnwritable(const std::string& what) {
    Raise(sqlstate::kInvalidParameter, "Avro cannot hold " + what, "Cast the column to text.");
  }

  void Append(const ValueIn& value, std::string* out) {
    if (text_.codec != nullptr) {
      buffer_.clear();
      text_.codec->Output(value, &buffer_);
      return avro::AppendBytes(buffer_, out);
    }
    switch (id_) {
      case Id::BOOLEAN: return out->push_back(value.Get<bool>() ? 1 : 0);
      case Id::FLOAT: return avro::AppendFloat(value.Get<float>(), out);
      case Id::DOUBLE: return avro::AppendFloat(value.Get<double>(), out);
      case Id::BLOB: return avro::AppendBytes(value.Bytes(), out);
      case Id::DECIMAL: return avro::AppendDecimal(IntegerOf(value), out);
      case Id::INTERVAL: return AppendDuration(value.Get<duckdb::interval_t>(), out);
      case Id::STRUCT: return AppendFields(value.row, out);
      case Id::LIST:
      case Id::MAP: return AppendEntries(value.Get<duckdb::list_entry_t>(), out);
      default: break;
    }
    const auto number = static_cast<int64_t>(IntegerOf(value));
    const int64_t infinity = id_ == Id::DATE ? INT32_MAX : INT64_MAX;
    if (value.type().IsTemporal() && (number == infinity || number == -infinity))
      RaiseUnwritable("an infinite date or timestamp");
    if (id_ == Id::TIME && number == text::kDayMicros) RaiseUnwritable("the time 24:00:00");
    avro::AppendLong(number, out);
  }

  static void AppendDuration(const duckdb::interval_t& interval, std::string* out) {
    if (interval.months < 0 || interval.days < 0 || interval.micros % 1000 != 0 ||
        !std::in_range<uint32_t>(interval.micros / 1000))
      RaiseUnwritable("an interval that is negative, or that has microseconds or more than 1193 hours");
    const uint32_t parts[] = {static_cast<uint32_t>(interval.months), static_cast<uint32_t>(interval.days),
                              static_cast<uint32_t>(interval.micros / 1000)};
    out->append(reinterpret_cast<const char*>(parts), sizeof parts);
  }

  void AppendEntries(duckdb::list_entry_t entries, std::string* out) {
    if (entries.length > 0) avro::AppendLong(static_cast<int64_t>(entries.length), out);
    for (size_t row = entries.offset; row < entries.offset + entries.length; ++row) {
      if (id_ == Id::MAP) parts_[0].Append(ValueIn(*parts_[0].values_, row), out);
      parts_.back().AppendNullable(row, out);
    }
    avro::AppendLong(0, out);
  }

  Id id_;
  std::string schema_;
  OutputCodec text_;
  std::vector<AvroExportedColumn> parts_;
  std::optional<duckdb::Vector> values_;
  std::string buffer_;
};

struct AvroExportBind final : duckdb::TableFunctionData {
  duckdb::LogicalType row_type;
  std::string schema;
  // All files of a statement share the marker, because the engine may prepare a batch before it has chosen its file.
  std::string sync = avro::RandomSyncMarker();
  avro::BlockCodec codec = avro::BlockCodec::kSnappy;

  duckdb::unique_ptr<duckdb::FunctionData> Copy() const override { return duckdb::make_uniq<AvroExportBind>(*this); }
  bool Equals(const duckdb::FunctionData& other) const override { return this == &other; }
};

struct AvroBlocks final : duckdb::PreparedBatchData {
  std::string bytes;
  size_t rows = 0;
};

// Turns chunks into compressed blocks, in one thread.
class AvroBlockWriter final : public duckdb::LocalFunctionData {
 public:
  AvroBlockWriter(duckdb::ClientContext& client, const AvroExportBind& bind)
      : bind_(bind), context_(&client), row_(bind.row_type, context_, &record_types_) {}

  const std::string& schema() const { return row_.schema(); }

  void Append(duckdb::DataChunk& chunk, AvroBlocks* blocks) {
    row_.TakeFields(context_, chunk);
    for (size_t row = 0, first = 0; row < chunk.size(); ++row) {
      row_.AppendFields(row, &records_);
      if (records_.size() < avro::kBlockTargetBytes && row + 1 < chunk.size()) continue;
      RaiseIfError(avro::AppendBlock(row + 1 - first, records_, bind_.codec, bind_.sync, &blocks->bytes));
      records_.clear();
      first = row + 1;
    }
    blocks->rows += chunk.size();
  }

 private:
  const AvroExportBind& bind_;
  const CodecContext context_;
  size_t record_types_ = 0;
  AvroExportedColumn row_;
  std::string records_;
};

class AvroExportedFile final : public duckdb::GlobalFunctionData {
 public:
  AvroExportedFile(duckdb::ClientContext& client, const AvroExportBind& bind, const std::string& path)
      : file_(duckdb::FileSystem::GetFileSystem(client).OpenFile(
            path, duckdb::FileFlags::FILE_FLAGS_WRITE | duckdb::FileFlags::FILE_FLAGS_FILE_CREATE_NEW)) {
    AvroBlocks header;
    header.bytes = avro::EncodeHeader(bind.schema, bind.codec, bind.sync);
    Write(header);
  }

  void ReportTo(duckdb::CopyFunctionFileStatistics* statistics) { statistics_ = statistics; }

  void Write(AvroBlocks& blocks) {
    const std::lock_guard lock(mutex_);
    file_->Write(blocks.bytes.data(), blocks.bytes.size());
    rows_ += blocks.rows;
    bytes_ += blocks.bytes.size();
  }

  void Close() {
    file_->Close();
    if (statistics_ == nullptr) return;
    statistics_->row_count = rows_;
    statistics_->file_size_bytes = bytes_;
  }

 private:
  std::mutex mutex_;
  const duckdb::unique_ptr<duckdb::FileHandle> file_;
  uint64_t rows_ = 0, bytes_ = 0;
  duckdb::CopyFunctionFileStatistics* statistics_ = nullptr;
};

duckdb::unique_ptr<duckdb::FunctionData> BindAvroExport(duckdb::ClientContext& client, duckdb::CopyFunctionBindInput& input,
                                                        const duckdb::vector<duckdb::Identifier>& names,
                                                        const duckdb::vector<duckdb::LogicalType>& types) {
  auto bind = duckdb::make_uniq<AvroExportBind>();
  const auto compression = input.info.options.find(duckdb::Identifier("compression"));
  if (compression != input.info.options.end() && !compression->second.empty()) {
    const std::string name = compression->second[0].ToString();
    const auto codec = avro::BlockCodecNamed(name == "uncompressed" ? "none" : name);
    if (!codec.ok()) Raise(sqlstate::kInvalidParameter, codec.status().message());
    bind->codec = *codec;
  }
  duckdb::child_list_t<duckdb::LogicalType> fields;
  for (size_t i = 0; i < types.size(); ++i) fields.emplace_back(names[i], types[i]);
  bind->row_type = duckdb::LogicalType::STRUCT(std::move(fields));
  bind->schema = AvroBlockWriter(client, *bind).schema();
  return bind;
}

duckdb::unique_ptr<duckdb::PreparedBatchData> PrepareAvroBatch(duckdb::ClientContext& client, duckdb::FunctionData& bind,
                                                               duckdb::GlobalFunctionData& /*file*/,
                                                               duckdb::unique_ptr<duckdb::ColumnDataCollection> rows) {
  AvroBlockWriter writer(client, bind.Cast<AvroExportBind>());
  auto blocks = duckdb::make_uniq<AvroBlocks>();
  for (duckdb::DataChunk& chunk : rows->Chunks()) writer.Append(chunk, blocks.get());
  return blocks;
}

}  // namespace

void AddAvroExport(duckdb::DatabaseInstance& database) {
  using Bind = duckdb::FunctionData;
  using File = duckdb::GlobalFunctionData;
  using Local = duckdb::LocalFunctionData;
  duckdb::CopyFunction function(duckdb::Identifier("avro"));
  function.extension = "avro";
  function.copy_to_bind = BindAvroExport;
  function.copy_to_initialize_global = [](duckdb::ClientContext& client, Bind& bind,
                                          const std::string& path) -> duckdb::unique_ptr<File> {
    return duckdb::make_uniq<AvroExportedFile>(client, bind.Cast<AvroExportBind>(), path);
  };
  function.copy_to_initialize_local = [](duckdb::ExecutionContext& context, Bind& bind) -> duckdb::unique_ptr<Local> {
    return duckdb::make_uniq<AvroBlockWriter>(context.client, bind.Cast<AvroExportBind>());
  };
  function.copy_to_get_written_statistics = [](duckdb::ClientContext&, Bind&, File& file,
                                               duckdb::CopyFunctionFileStatistics& statistics) {
    file.Cast<AvroExportedFile>().ReportTo(&statistics);
  };
  function.copy_to_sink = [](duckdb::ExecutionContext&, Bind&, File& file, Local& writer, duckdb::DataChunk& chunk) {
    AvroBlocks blocks;
    writer.Cast<AvroBlockWriter>().Append(chunk, &blocks);
    file.Cast<AvroExportedFile>().Write(blocks);
  };
  function.copy_to_combine = [](duckdb::ExecutionContext&, Bind&, File&, Local&) {};
  function.copy_to_finalize = [](duckdb::ClientContext&, Bind&, File& file) { file.Cast<AvroExportedFile>().Close(); };
  function.execution_mode = [](bool keeps_order, bool has_batch_index) {
    using enum duckdb::CopyFunctionExecutionMode;
    return !keeps_order ? PARALLEL_COPY_TO_FILE : has_batch_index ? BATCH_COPY_TO_FILE : REGULAR_COPY_TO_FILE;
  };
  function.prepare_batch = PrepareAvroBatch;
  function.flush_batch = [](duckdb::ClientContext&, Bind&, File& file, duckdb::PreparedBatchData& batch) {
    file.Cast<AvroExportedFile>().Write(batch.Cast<AvroBlocks>());
  };
  duckdb::ExtensionLoader(database, "tusk").RegisterFunction(std::move(function));
}

}  // namespace tusk::sql::engine
