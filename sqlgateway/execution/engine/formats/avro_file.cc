// Reads an Avro container file into vectors. docs/sql/formats.md lists the types.
#include <algorithm>
#include <functional>

#include <duckdb/common/types/uuid.hpp>
#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/common/vector/struct_vector.hpp>
#include "common/avro/container.h"
#include "common/avro/datum_json.h"
#include "common/avro/evolution.h"
#include "common/avro/resolution.h"
#include "common/base/try.h"
#include "common/text/calendar.h"
#include "sqlgateway/execution/engine/codecs/codec.h"
#include "sqlgateway/execution/engine/formats/typed_file.h"
#include "sqlgateway/storage/files/julian_calendar.h"
#include "sqlgateway/values/types/uuid_text.h"

namespace tusk::sql::engine {
namespace {

// Wide rows come fewer at a time.
constexpr size_t kMaxAvroChunkBytes = 16 << 20;
constexpr size_t kMaxAvroChunkItems = 64 << 20;

// How the values of one node of the schema become those of a vector.
struct AvroColumn {
  const avro::Node* node = nullptr;
  duckdb::LogicalType type{};
  // A record that contains itself, or nothing, has no struct type.
  bool is_json = false;
  // The fields of a record, the items of an array or map, or the branches of a union.
  std::vector<AvroColumn> parts{};
  // A union with several types besides null is a struct. This is the index of a branch's member in it.
  std::optional<size_t> member{};
};

duckdb::LogicalType AvroScalarType(const avro::Node& node) {
  using duckdb::LogicalType;
  switch (node.logical) {
    case avro::Logical::kDecimal:
      return node.precision > 38 ? LogicalType::VARCHAR
                                 : LogicalType::DECIMAL(static_cast<uint8_t>(node.precision), static_cast<uint8_t>(node.scale));
    case avro::Logical::kUuid: return LogicalType::UUID;
    case avro::Logical::kDate: return LogicalType::DATE;
    case avro::Logical::kTime: return LogicalType::TIME;
    case avro::Logical::kTimestamp: return LogicalType::TIMESTAMP_TZ;
    case avro::Logical::kLocalTimestamp: return LogicalType::TIMESTAMP;
    case avro::Logical::kDuration: return LogicalType::INTERVAL;
    case avro::Logical::kNone: break;
  }
  switch (node.kind) {
    case avro::Kind::kNull: return LogicalType::SQLNULL;
    case avro::Kind::kBoolean: return LogicalType::BOOLEAN;
    case avro::Kind::kInt: return LogicalType::INTEGER;
    case avro::Kind::kLong: return LogicalType::BIGINT;
    case avro::Kind::kFloat: return LogicalType::FLOAT;
    case avro::Kind::kDouble: return LogicalType::DOUBLE;
    case avro::Kind::kBytes:
    case avro::Kind::kFixed: return LogicalType::BLOB;
    default: return LogicalType::VARCHAR;
  }
}

class AvroColumnPlanner {
 public:
  Result<AvroColumn> Plan(const avro::Node& node, int depth) {
    if (depth > kMaxFieldDepth || ++count_ > avro::kMaxSchemaNodes)
      return Refuse(sqlstate::kTooComplex, "its Avro schema is too large or too deeply nested");
    AvroColumn column{&node, AvroScalarType(node)};
    if (node.kind == avro::Kind::kRecord) {
      column.is_json = node.fields.empty() || std::ranges::count(open_records_, &node) > 0;
      if (column.is_json) column.type = duckdb::LogicalType::JSON();
      if (!column.is_json) TUSK_TRY(PlanRecord(&column, depth));
    } else if (node.kind == avro::Kind::kUnion) {
      TUSK_TRY(PlanUnion(&column, depth));
    } else if (node.items != nullptr) {
      TUSK_ASSIGN(column.parts.emplace_back(), Plan(*node.items, depth + 1));
      const duckdb::LogicalType& items = column.parts[0].type;
      column.type = node.kind == avro::Kind::kMap ? duckdb::LogicalType::MAP(duckdb::LogicalType::VARCHAR, items)
                                                  : duckdb::LogicalType::LIST(items);
    }
    return column;
  }

 private:
  Status PlanRecord(AvroColumn* column, int depth) {
    TypedFields fields;
    open_records_.push_back(column->node);
    for (const avro::Field& field : column->node->fields) {
      TUSK_ASSIGN(column->parts.emplace_back(), Plan(*field.type, depth + 1));
      TUSK_TRY(AddTypedField(field.name, column->parts.back().type, &fields));
    }
    open_records_.pop_back();
    column->type = duckdb::LogicalType::STRUCT(std::move(fields));
    return OkStatus();
  }

  Status PlanUnion(AvroColumn* column, int depth) {
    const auto& branches = column->node->branches;
    const bool is_struct =
        std::ranges::count_if(branches, [](const avro::Node* branch) { return branch->kind != avro::Kind::kNull; }) > 1;
    TypedFields members;
    for (const avro::Node* branch : branches) {
      TUSK_ASSIGN(AvroColumn part, Plan(*branch, is_struct ? depth + 1 : depth));
      if (branch->kind != avro::Kind::kNull) {
        const std::string_view name = avro::TypeName(*branch), short_name = avro::WithoutNamespace(name);
        const auto has_short_name = [&](const avro::Node* other) {
          return avro::WithoutNamespace(avro::TypeName(*other)) == short_name;
        };
        if (is_struct) part.member = members.size();
        TUSK_TRY(AddTypedField(std::string(std::ranges::count_if(branches, has_short_name) > 1 ? name : short_name), part.type,
                               &members));
      }
      column->parts.push_back(std::move(part));
    }
    column->type = is_struct         ? duckdb::LogicalType::STRUCT(members)
                   : members.empty() ? duckdb::LogicalType::SQLNULL
                                     : members[0].second;
    return OkStatus();
  }

  std::vector<const avro::Node*> open_records_;
  size_t count_ = 0;
};

// Errors are left in the decoder.
class AvroValueReader {
 public:
  AvroValueReader(avro::Decoder& in, bool is_julian) : in_(in), is_julian_(is_julian) {}

  // The usual column, a number or a text that may be NULL, is read here without a further call.
  [[gnu::always_inline]] void ReadField(const AvroColumn& column, const ValueOut& out) {
    const AvroColumn* value = &column;
    if (column.node->kind == avro::Kind::kUnion) {
      const size_t branch = in_.Index(column.parts.size());
      if (!in_.ok()) return;
      value = &column.parts[branch];
      if (value->member) return ReadBranch(*value, out.vector, out.row);
    }
    const avro::Node& node = *value->node;
    if (node.logical != avro::Logical::kNone) return Check(ReadLogical(node, out));
    if (node.kind == avro::Kind::kLong) return out.Set(in_.Long());
    if (node.kind == avro::Kind::kInt) return out.Set(in_.Int());
    if (node.kind == avro::Kind::kDouble) return out.Set(in_.Raw<double>());
    if (node.kind == avro::Kind::kString) return out.SetBytes(in_.Bytes());
    Read(*value, out.vector, out.row);
  }

  void Read(const AvroColumn& column, duckdb::Vector& vector, size_t row) {
    const avro::Node& node = *column.node;
    if (node.logical != avro::Logical::kNone) return Check(ReadLogical(node, ValueOut(vector, row)));
    switch (node.kind) {
      case avro::Kind::kNull: return duckdb::FlatVector::SetNull(vector, row, true);
      case avro::Kind::kBoolean: return ValueOut(vector, row).Set(in_.Boolean());
      case avro::Kind::kInt: return ValueOut(vector, row).Set(in_.Int());
      case avro::Kind::kLong: return ValueOut(vector, row).Set(in_.Long());
      case avro::Kind::kFloat: return ValueOut(vector, row).Set(in_.Raw<float>());
      case avro::Kind::kDouble: return ValueOut(vector, row).Set(in_.Raw<double>());
      case avro::Kind::kBytes:
      case avro::Kind::kString:
      case avro::Kind::kFixed: return ValueOut(vector, row).SetBytes(ReadBytes(node));
      case avro::Kind::kEnum:
        if (const size_t symbol = in_.Index(node.symbols.size()); in_.ok()) ValueOut(vector, row).SetBytes(node.symbols[symbol]);
        return;
      case avro::Kind::kRecord: return ReadRecord(column, vector, row);
      case avro::Kind::kArray:
      case avro::Kind::kMap: return ReadItems(column, vector, row);
      case avro::Kind::kUnion:
        if (const size_t branch = in_.Index(column.parts.size()); in_.ok()) ReadBranch(column.parts[branch], vector, row);
        return;
    }
  }

 private:
  void Check(Status status) {
    if (!status.ok()) in_.Fail(std::move(status));
  }

  std::string_view ReadBytes(const avro::Node& node) {
    return node.kind == avro::Kind::kFixed ? in_.Fixed(node.size) : in_.Bytes();
  }

  void ReadRecord(const AvroColumn& column, duckdb::Vector& vector, size_t row) {
    if (column.is_json) {
      std::string json;
      avro::AppendJson(*column.node, in_, avro::UnionStyle::kBare, &json);
      return ValueOut(vector, row).SetBytes(json);
    }
    if (!in_.BeginRecord(*column.node, 0)) return;
    auto& fields = duckdb::StructVector::GetEntries(vector);
    for (size_t i = 0; i < column.parts.size(); ++i) Read(column.parts[i], fields[i], row);
  }

  void ReadBranch(const AvroColumn& branch, duckdb::Vector& vector, size_t row) {
    if (!branch.member) return Read(branch, vector, row);
    auto& members = duckdb::StructVector::GetEntries(vector);
    for (size_t i = 0; i < members.size(); ++i)
      i == *branch.member ? Read(branch, members[i], row) : duckdb::FlatVector::SetNull(members[i], row, true);
  }

  void ReadItems(const AvroColumn& column, duckdb::Vector& vector, size_t row) {
    const size_t first = duckdb::ListVector::GetListSize(vector);
    size_t end = first;
    for (size_t count = in_.ItemCount(); count > 0; count = in_.ItemCount()) {
      if (end + count > kMaxAvroChunkItems)
        return in_.Fail(Refuse(sqlstate::kTooComplex, "its arrays or maps have too many items"));
      duckdb::ListVector::Reserve(vector, end + count);
      duckdb::ListVector::SetListSize(vector, end + count);
      duckdb::Vector& items = duckdb::ListVector::GetChildMutable(vector);
      for (; count > 0 && in_.ok(); --count, ++end) {
        if (column.node->kind == avro::Kind::kArray) {
          Read(column.parts[0], items, end);
          continue;
        }
        auto& entry = duckdb::StructVector::GetEntries(items);
        ValueOut(entry[0], end).SetBytes(in_.Bytes());
        Read(column.parts[0], entry[1], end);
      }
    }
    ValueOut(vector, row).Set(duckdb::list_entry_t(first, end - first));
  }

  Status ReadLogical(const avro::Node& node, const ValueOut& out) {
    switch (node.logical) {
      case avro::Logical::kDecimal: return ReadDecimal(node, out);
      case avro::Logical::kUuid: return ReadUuid(node, out);
      case avro::Logical::kDuration: return ReadDuration(out);
      case avro::Logical::kDate: {
        const int64_t days = is_julian_ ? files::RebaseJulianDay(in_.Int()) : in_.Int();
        out.Set(static_cast<int32_t>(days));
        return CheckDateRange(days);
      }
      default: break;
    }
    const int64_t micros = avro::RescaleTime(in_.Long(), node.units_per_second, text::kSecondMicros).value_or(INT64_MAX);
    out.Set(micros);
    if (node.logical == avro::Logical::kTime)
      return micros >= 0 && micros <= text::kDayMicros ? OkStatus() : Refuse(sqlstate::kDatetimeOutOfRange, "time out of range");
    if (is_julian_ && micros < files::kFirstGregorianDay * text::kDayMicros)
      return Refuse(sqlstate::kNotSupported,
                    "a timestamp before 1582-10-15 in the Julian calendar of its writer cannot be read exactly");
    return CheckTimestampRange(micros);
  }

  Status ReadDecimal(const avro::Node& node, const ValueOut& out) {
    const std::string_view bytes = ReadBytes(node);
    if (out.type().id() == duckdb::LogicalTypeId::DECIMAL) {
      if (const auto unscaled = avro::DecimalValue(bytes)) return SetDecimal(out.vector, out.row, *unscaled);
    } else if (const auto text = avro::DecimalText(bytes, node)) {
      return out.SetBytes(*text), OkStatus();
    }
    return Refuse(sqlstate::kNumberOutOfRange, "a decimal has more digits than its precision");
  }

  Status ReadUuid(const avro::Node& node, const ValueOut& out) {
    const std::string_view bytes = ReadBytes(node);
    types::Uuid uuid{};
    if (node.kind == avro::Kind::kString) {
      TUSK_ASSIGN(uuid, types::ParseUuid(bytes));
    } else {
      std::ranges::copy(bytes, uuid.begin());
    }
    return out.Set(duckdb::BaseUUID::FromBlob(uuid.data())), OkStatus();
  }

  Status ReadDuration(const ValueOut& out) {
    duckdb::interval_t interval{};
    interval.months = in_.Raw<int32_t>();
    interval.days = in_.Raw<int32_t>();
    interval.micros = int64_t{in_.Raw<uint32_t>()} * 1000;
    out.Set(interval);
    // Avro's numbers are unsigned.
    return interval.months >= 0 && interval.days >= 0 ? OkStatus()
                                                      : Refuse(sqlstate::kDatetimeOutOfRange, "interval out of range");
  }

  avro::Decoder& in_;
  const bool is_julian_;
};

// Spark and Hive record their calendar in the header. Older versions of both record nothing, and Hive takes every
// such file for one of theirs.
bool HasJulianDates(const avro::Header& header, bool is_hive_table) {
  const auto value = [&header](std::string_view key) {
    return header.metadata.contains(key) ? header.metadata.find(key)->second : "";
  };
  if (is_hive_table && value("org.apache.spark.version").empty() && value("writer.proleptic").empty()) return true;
  return header.metadata.contains("org.apache.spark.legacyDateTime") || value("org.apache.spark.version").starts_with("2.") ||
         value("writer.proleptic") == "false";
}

// Returns nullopt if the file is read with its own schema.
Result<std::optional<avro::Schema>> ReaderSchemaFor(const avro::Header& header, const files::FileOptions& options) {
  const std::string& json = options.avro_schema.empty() ? options.avro_defaults : options.avro_schema;
  if (json.empty() || json == header.schema_json()) return std::optional<avro::Schema>();
  TUSK_ASSIGN(const avro::Schema given, avro::Schema::Parse(json));
  return options.avro_schema.empty() ? avro::ExtendSchema(header.schema, given) : given;
}

class AvroFile final : public TypedFile {
 public:
  AvroFile(std::unique_ptr<dfs::InputStream> in, avro::ContainerReader blocks)
      : in_(std::move(in)), blocks_(std::move(blocks)), schema_(blocks_.header().schema) {}

  Status Plan(const files::FileOptions& options) {
    is_julian_ = HasJulianDates(blocks_.header(), options.is_hive_table);
    TUSK_ASSIGN(const std::optional<avro::Schema> reader, ReaderSchemaFor(blocks_.header(), options));
    if (reader) {
      TUSK_ASSIGN(resolver_, avro::Resolver::Make(schema_, *reader));
      schema_ = *reader;
    }
    TUSK_ASSIGN(AvroColumn root, AvroColumnPlanner().Plan(schema_.root(), 0));
    const bool has_fields = root.node->kind == avro::Kind::kRecord && !root.is_json;
    fields_ = has_fields ? duckdb::StructType::GetChildTypes(root.type) : TypedFields{{duckdb::Identifier("value"), root.type}};
    columns_ = has_fields ? std::move(root.parts) : std::vector{std::move(root)};
    return OkStatus();
  }

  const TypedFields& fields() const override { return fields_; }

  Status Select(const std::vector<size_t>& fields, uint64_t begin, uint64_t end) override {
    selected_ = fields;
    return blocks_.Restrict(begin, end);
  }

  Result<size_t> Read(duckdb::DataChunk& rows) override {
    Outputs vectors(columns_.size());
    for (size_t i = 0; i < selected_.size(); ++i) vectors[selected_[i]].emplace(rows.data[i]);
    size_t count = 0;
    for (size_t bytes = 0; count < STANDARD_VECTOR_SIZE && bytes < kMaxAvroChunkBytes; ++count, --records_left_) {
      while (records_left_ == 0) {
        TUSK_TRY(avro::CheckBlockEnd(records_));
        TUSK_ASSIGN(const std::optional<avro::Block> block, blocks_.Next());
        if (!block) return count;
        records_ = avro::Decoder(block->data);
        records_left_ = block->count;
      }
      const size_t before = records_.left();
      TUSK_TRY(resolver_ ? ReadResolvedRow(vectors, count) : ReadRow(records_, vectors, count));
      bytes += resolver_ ? resolved_.size() : before - records_.left();
    }
    return count;
  }

 private:
  // For each field of the file; none if it is not selected.
  using Outputs = std::vector<std::optional<ValueOut>>;

  Status ReadResolvedRow(Outputs& vectors, size_t row) {
    resolved_.clear();
    resolver_->Resolve(records_, &resolved_);
    TUSK_TRY(records_.status());
    avro::Decoder in(resolved_);
    return ReadRow(in, vectors, row);
  }

  Status ReadRow(avro::Decoder& in, Outputs& vectors, size_t row) const {
    AvroValueReader reader(in, is_julian_);
    in.BeginRecord(schema_.root(), 0);
    for (size_t i = 0; i < columns_.size(); ++i) {
      if (std::optional<ValueOut>& out = vectors[i]) {
        out->row = row;
        reader.ReadField(columns_[i], *out);
      } else {
        in.Skip(*columns_[i].node);
      }
      if (!in.ok()) return WithFieldName(fields_[i].first.GetIdentifierName(), in.status());
    }
    return OkStatus();
  }

  const std::unique_ptr<dfs::InputStream> in_;
  avro::ContainerReader blocks_;
  avro::Schema schema_;
  bool is_julian_ = false;
  std::optional<avro::Resolver> resolver_;
  TypedFields fields_;
  std::vector<AvroColumn> columns_;
  std::vector<size_t> selected_;
  avro::Decoder records_;
  uint64_t records_left_ = 0;
  std::string resolved_;
};

}  // namespace

Result<std::unique_ptr<TypedFile>> OpenAvroFile(std::unique_ptr<dfs::InputStream> in, const files::FileOptions& options) {
  TUSK_ASSIGN(avro::ContainerReader blocks, avro::ContainerReader::Open(std::bind_front(&dfs::InputStream::ReadAt, in.get()),
                                                                        in->length(), in->file().under_construction));
  auto file = std::make_unique<AvroFile>(std::move(in), std::move(blocks));
  TUSK_TRY(file->Plan(options));
  return std::unique_ptr<TypedFile>(std::move(file));
}

}  // namespace tusk::sql::engine
