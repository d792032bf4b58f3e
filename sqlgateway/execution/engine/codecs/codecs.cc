#include "sqlgateway/execution/engine/codecs/codecs.h"

#include <charconv>
#include <utility>

#include <duckdb/common/types/uuid.hpp>
#include <duckdb/common/vector/list_vector.hpp>
#include <duckdb/common/vector/struct_vector.hpp>
#include <duckdb/common/vector_operations/vector_operations.hpp>
#include "common/base/try.h"
#include "sqlgateway/execution/engine/codecs/engine_type_codec.h"
#include "sqlgateway/execution/engine/codecs/nested_codecs.h"
#include "sqlgateway/execution/engine/types.h"
#include "sqlgateway/values/types/uuid_text.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalType;
using duckdb::LogicalTypeId;
using duckdb::StructType;

class UuidCodec final : public Codec {
 public:
  LogicalType EngineType() const override { return LogicalType::UUID; }

  Status Input(std::string_view text, const ValueOut& out) override {
    TUSK_ASSIGN(const types::Uuid uuid, types::ParseUuid(text));
    out.Set(duckdb::BaseUUID::FromBlob(uuid.data()));
    return OkStatus();
  }
  Status Receive(std::string_view bytes, const ValueOut& out) override {
    if (bytes.size() != sizeof(types::Uuid)) return InvalidBinary("uuid");
    out.Set(duckdb::BaseUUID::FromBlob(duckdb::const_data_ptr_cast(bytes.data())));
    return OkStatus();
  }
  void Output(const ValueIn& value, std::string* out) override { types::AppendUuid(Read(value), out); }
  void Send(const ValueIn& value, std::string* out) override {
    const types::Uuid uuid = Read(value);
    out->append(uuid.begin(), uuid.end());
  }

 private:
  static types::Uuid Read(const ValueIn& value) {
    types::Uuid uuid{};
    duckdb::BaseUUID::ToBlob(value.Get<duckdb::hugeint_t>(), uuid.data());
    return uuid;
  }
};

// Writes a value of regclass or the like, which the analyzer has turned into its oid, a space and its name.
class NamedObjectCodec final : public Codec {
 public:
  LogicalType EngineType() const override { return LogicalType::VARCHAR; }

  Status Input(std::string_view, const ValueOut&) override { return InvalidBinary("oid"); }
  Status Receive(std::string_view, const ValueOut&) override { return InvalidBinary("oid"); }
  void Output(const ValueIn& value, std::string* out) override { out->append(value.Bytes().substr(value.Bytes().find(' ') + 1)); }
  void Send(const ValueIn& value, std::string* out) override {
    const std::string_view text = value.Bytes();
    uint32_t oid = 0;
    std::from_chars(text.data(), text.data() + text.size(), oid);
    for (int shift = 24; shift >= 0; shift -= 8) out->push_back(static_cast<char>(oid >> shift));
  }
};

bool IsNamedObject(const types::Type& type, const LogicalType& actual) {
  const types::BuiltInType* const known = types::FindBuiltInType(type.oid);
  return actual.id() == LogicalTypeId::VARCHAR && known != nullptr && known->name.starts_with("reg") && !type.is_array();
}

bool IsCatalogVector(const types::Type& type) {
  return type.oid == types::oid::kInt2Vector || type.oid == types::oid::kOidVector;
}

bool IsEngineStruct(const types::Type& type) { return type.oid == types::oid::kEngine && type.engine_type.starts_with("STRUCT"); }

std::unique_ptr<Codec> MakeScalarCodec(const types::Type& type, const CodecContext& context) {
  for (const auto make : {MakeNumberCodec, MakeStringCodec, MakeTimeCodec}) {
    if (auto codec = make(type.oid, type.modifier, context)) return codec;
  }
  if (type.oid == types::oid::kUuid) return std::make_unique<UuidCodec>();
  if (IsCatalogVector(type)) {
    const uint32_t element = type.oid == types::oid::kInt2Vector ? types::oid::kInt2 : types::oid::kOid;
    return MakeCatalogVectorCodec(MakeScalarCodec({element}, context), element);
  }
  // The other types of the system catalog are object identifiers or text.
  const std::string engine_type = types::EngineTypeOf(type);
  if (engine_type == "UINTEGER" && type.oid != types::oid::kOid) return MakeScalarCodec({types::oid::kOid}, context);
  if (engine_type == "VARCHAR" && type.oid != types::oid::kText) return MakeScalarCodec({types::oid::kText}, context);
  return MakeEngineTypeCodec(ParseType(*context.client(), engine_type), context);
}

uint32_t ElementOidOf(const types::Type& array) {
  const auto known = types::TypeOfOid(types::ClientOid(array));
  return known ? known->oid : types::ClientOid(types::ElementOf(array));
}

// Returns the type of the elements of a list or of a fixed-size array, or null for any other type.
const LogicalType* ListElementOf(const LogicalType& type) {
  if (type.id() == LogicalTypeId::LIST) return &duckdb::ListType::GetChildType(type);
  return type.id() == LogicalTypeId::ARRAY ? &duckdb::ArrayType::GetChildType(type) : nullptr;
}

OutputCodec MakeArrayOutputCodec(const types::Type& type, const LogicalType& actual, const CodecContext& context) {
  size_t dimensions = 0;
  const LogicalType* element = &actual;
  for (const LogicalType* inner = nullptr; (inner = ListElementOf(*element)) != nullptr; element = inner, ++dimensions) {
    if (IsCatalogVector(type) && dimensions > 0 && ListElementOf(*inner) == nullptr) break;
  }
  OutputCodec inner = MakeOutputCodec(types::ElementOf(type), *element, context);
  for (size_t i = 0; i < dimensions; ++i) inner.readable = LogicalType::LIST(inner.readable);
  return {MakeArrayCodec(std::move(inner.codec), dimensions, ElementOidOf(type)), inner.readable};
}

OutputCodec MakeRecordOutputCodec(const types::Type& type, const LogicalType& actual, const CodecContext& context) {
  auto children = StructType::GetChildTypes(actual);
  std::vector<RecordFieldCodec> fields;
  for (size_t i = 0; i < children.size(); ++i) {
    LogicalType& child = children[i].second;
    const types::Type field = type.fields.size() == children.size() ? type.fields[i].type : TypeOfEngine(child);
    OutputCodec inner = MakeOutputCodec(field, child, context);
    child = inner.readable;
    fields.push_back({children[i].first.GetIdentifierName(), types::ClientOid(field), std::move(inner.codec)});
  }
  return {MakeRecordCodec(std::move(fields)), actual.id() == LogicalTypeId::TUPLE ? LogicalType::TUPLE(std::move(children))
                                                                                  : LogicalType::STRUCT(std::move(children))};
}

}  // namespace

std::unique_ptr<Codec> MakeCodec(const types::Type& type, const CodecContext& context) {
  if (type.is_array())
    return MakeArrayCodec(MakeCodec(types::ElementOf(type), context), static_cast<size_t>(type.dimensions), ElementOidOf(type));
  if (type.fields.empty() || (type.oid != types::oid::kRecord && !IsEngineStruct(type))) return MakeScalarCodec(type, context);
  std::vector<RecordFieldCodec> fields;
  for (size_t i = 0; i < type.fields.size(); ++i) {
    const types::Type& field = type.fields[i].type;
    fields.push_back({types::EngineFieldName(type.fields, i), types::ClientOid(field), MakeCodec(field, context)});
  }
  return MakeRecordCodec(std::move(fields));
}

OutputCodec MakeOutputCodec(const types::Type& type, const LogicalType& actual, const CodecContext& context) {
  const bool is_left_to_engine = type.oid == types::oid::kEngine || (type.oid == types::oid::kRecord && type.fields.empty());
  if (ListElementOf(actual) != nullptr && type.is_array()) return MakeArrayOutputCodec(type, actual, context);
  if (StructType::IsStruct(actual) && (is_left_to_engine || type.oid == types::oid::kRecord))
    return MakeRecordOutputCodec(type, actual, context);
  if (is_left_to_engine) {
    const types::Type found = TypeOfEngine(actual);
    if (found.Is(types::oid::kEngine)) return {MakeEngineTypeCodec(actual, context), actual};
    return MakeOutputCodec(found, actual, context);
  }
  if (IsNamedObject(type, actual)) return {std::make_unique<NamedObjectCodec>(), actual};
  std::unique_ptr<Codec> codec = MakeCodec(type, context);
  LogicalType readable = codec->Reads(actual) ? actual : codec->EngineType();
  return {std::move(codec), std::move(readable)};
}

duckdb::Vector OutputCodec::Prepare(const CodecContext& context, duckdb::Vector& values, size_t count) const {
  if (values.GetType() == readable) {
    FlattenAllLevels(values);
    return duckdb::Vector::Ref(values);
  }
  duckdb::Vector cast(readable, count);
  duckdb::VectorOperations::Cast(*context.client(), values, cast, count);
  duckdb::FlatVector::SetSize(cast, count);
  FlattenAllLevels(cast);
  return cast;
}

Result<duckdb::Value> ReadConstant(Codec& codec, std::string_view bytes, bool is_binary) {
  if (!is_binary) TUSK_TRY(CheckUtf8(bytes));
  duckdb::Vector vector(codec.EngineType(), 1);
  duckdb::FlatVector::SetSize(vector, 1);
  TUSK_TRY(is_binary ? codec.Receive(bytes, ValueOut(vector)) : codec.Input(bytes, ValueOut(vector)));
  return codec.Constant(vector.GetValue(0));
}

types::Type TypeOfEngine(const LogicalType& type) {
  if (const LogicalType* const element = ListElementOf(type)) {
    if (element->id() == LogicalTypeId::USMALLINT) return {types::oid::kInt2Vector};
    return types::ArrayOf(TypeOfEngine(*element));
  }
  if (type.id() == LogicalTypeId::INTEGER_LITERAL) return {types::oid::kInt4};
  // The name of a VARCHAR may have a collation.
  if (type.id() == LogicalTypeId::VARCHAR && !type.HasAlias()) return {types::oid::kText};
  return types::FromEngineType(type.ToString());
}

void FlattenAllLevels(const duckdb::Vector& vector) {
  vector.Flatten();
  const duckdb::PhysicalType type = vector.GetType().InternalType();
  if (type == duckdb::PhysicalType::LIST) FlattenAllLevels(duckdb::ListVector::GetChild(vector));
  if (type != duckdb::PhysicalType::STRUCT) return;
  for (const duckdb::Vector& field : duckdb::StructVector::GetEntries(vector)) FlattenAllLevels(field);
}

}  // namespace tusk::sql::engine
