#include "common/base/try.h"
#include "sqlgateway/execution/engine/codecs/codec.h"
#include "sqlgateway/execution/engine/codecs/output_settings.h"
#include "sqlgateway/execution/engine/functions/string_calls.h"
#include "sqlgateway/values/strings/binary_strings.h"
#include "sqlgateway/values/strings/character_types.h"
#include "sqlgateway/values/strings/json_document.h"
#include "sqlgateway/values/strings/jsonb.h"
#include "sqlgateway/values/types/tsvector_text.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::engine {
namespace {

// The codec of text, and the base of the other types whose binary form is their text form.
class PlainTextCodec : public Codec {
 public:
  duckdb::LogicalType EngineType() const override { return duckdb::LogicalType::VARCHAR; }
  Status Input(std::string_view text, const ValueOut& out) override {
    out.SetBytes(text);
    return OkStatus();
  }
  Status Receive(std::string_view bytes, const ValueOut& out) override {
    TUSK_TRY(CheckUtf8(bytes));
    return Input(bytes, out);
  }
  void Output(const ValueIn& value, std::string* out) override { out->append(value.Bytes()); }
  void Send(const ValueIn& value, std::string* out) override { Output(value, out); }
};

// The codec of varchar(n) and char(n).
class BoundedTextCodec final : public PlainTextCodec {
 public:
  BoundedTextCodec(int32_t modifier, bool is_padded) : length_(modifier < 4 ? -1 : modifier - 4), is_padded_(is_padded) {}

  Status Input(std::string_view text, const ValueOut& out) override { return FitText(text, false, out); }
  void Output(const ValueIn& value, std::string* out) override {
    is_padded_ ? strings::AppendPadded(value.Bytes(), length_, out) : PlainTextCodec::Output(value, out);
  }
  bool NeedsFit(const duckdb::LogicalType& /*type*/) const override { return length_ >= 0; }
  Status Fit(const ValueIn& value, bool is_explicit, const ValueOut& out) override {
    return FitText(value.Bytes(), is_explicit, out);
  }

 private:
  Status FitText(std::string_view text, bool is_explicit, const ValueOut& out) const {
    TUSK_ASSIGN(const std::string_view fitted,
                (is_padded_ ? strings::FitBpchar : strings::FitVarchar)(text, length_, is_explicit));
    out.SetBytes(fitted);
    return OkStatus();
  }

  const int32_t length_;
  const bool is_padded_;
};

class UnboundedBpcharCodec final : public PlainTextCodec {
 public:
  duckdb::LogicalType EngineType() const override { return BpcharType(); }
};

class NameCodec final : public PlainTextCodec {
 public:
  Status Input(std::string_view text, const ValueOut& out) override {
    return PlainTextCodec::Input(strings::TruncateName(text), out);
  }
  Status Receive(std::string_view bytes, const ValueOut& out) override {
    if (strings::TruncateName(bytes) != bytes) return Refuse("42622", "identifier too long", "A name can have at most 63 bytes.");
    return PlainTextCodec::Receive(bytes, out);
  }
};

// The codec of the one-byte type "char".
class SingleByteCodec final : public PlainTextCodec {
 public:
  Status Input(std::string_view text, const ValueOut& out) override {
    return PlainTextCodec::Input(strings::ParseChar(text), out);
  }
  Status Receive(std::string_view bytes, const ValueOut& out) override {
    if (bytes.size() != 1) return InvalidBinary("\"char\"");
    return PlainTextCodec::Input(strings::CharFromByte(static_cast<uint8_t>(bytes[0])), out);
  }
  void Output(const ValueIn& value, std::string* out) override { strings::AppendChar(value.Bytes(), out); }
  void Send(const ValueIn& value, std::string* out) override {
    out->push_back(static_cast<char>(strings::ByteOfChar(value.Bytes())));
  }
};

class ByteaCodec final : public Codec {
 public:
  explicit ByteaCodec(bool escapes) : escapes_(escapes) {}

  duckdb::LogicalType EngineType() const override { return duckdb::LogicalType::BLOB; }
  Status Input(std::string_view text, const ValueOut& out) override {
    TUSK_ASSIGN(const std::string bytes, strings::ParseBytea(text));
    return Receive(bytes, out);
  }
  Status Receive(std::string_view bytes, const ValueOut& out) override {
    out.SetBytes(bytes);
    return OkStatus();
  }
  void Output(const ValueIn& value, std::string* out) override {
    (escapes_ ? strings::AppendEscapedBytea : strings::AppendBytea)(value.Bytes(), out);
  }
  void Send(const ValueIn& value, std::string* out) override { out->append(value.Bytes()); }

 private:
  const bool escapes_;
};

class JsonCodec final : public PlainTextCodec {
 public:
  duckdb::LogicalType EngineType() const override { return duckdb::LogicalType::JSON(); }
  Status Input(std::string_view text, const ValueOut& out) override {
    TUSK_TRY(strings::JsonDocument::Parse(text, strings::JsonDocument::Escapes::kAny));
    return PlainTextCodec::Input(text, out);
  }
};

// The binary form of jsonb is a version number, followed by the text form.
class JsonbCodec final : public PlainTextCodec {
 public:
  duckdb::LogicalType EngineType() const override { return JsonbType(); }
  Status Input(std::string_view text, const ValueOut& out) override {
    TUSK_ASSIGN(const std::string normal, strings::NormalizeJsonb(text));
    return PlainTextCodec::Input(normal, out);
  }
  Status Receive(std::string_view bytes, const ValueOut& out) override {
    return bytes.starts_with(kVersion) ? PlainTextCodec::Receive(bytes.substr(1), out) : InvalidBinary("jsonb");
  }
  void Send(const ValueIn& value, std::string* out) override { out->append(1, kVersion).append(value.Bytes()); }

 private:
  static constexpr char kVersion = 1;
};

class TsVectorCodec final : public PlainTextCodec {
 public:
  Status Input(std::string_view text, const ValueOut& out) override {
    TUSK_ASSIGN(const types::TsVector vector, types::ParseTsVector(text));
    return PlainTextCodec::Input(types::TsVectorText(vector), out);
  }
  Status Receive(std::string_view bytes, const ValueOut& out) override {
    TUSK_ASSIGN(const types::TsVector vector, types::DecodeTsVector(bytes));
    return PlainTextCodec::Receive(types::TsVectorText(vector), out);
  }
  void Send(const ValueIn& value, std::string* out) override {
    out->append(types::EncodeTsVector(ValueOrRaise(types::ParseTsVector(value.Bytes()))));
  }
};

}  // namespace

std::unique_ptr<Codec> MakeStringCodec(uint32_t oid, int32_t modifier, const CodecContext& context) {
  switch (oid) {
    case types::oid::kText: return std::make_unique<PlainTextCodec>();
    case types::oid::kVarchar: return std::make_unique<BoundedTextCodec>(modifier, false);
    case types::oid::kBpchar:
      if (modifier < 0) return std::make_unique<UnboundedBpcharCodec>();
      return std::make_unique<BoundedTextCodec>(modifier, true);
    case types::oid::kName: return std::make_unique<NameCodec>();
    case types::oid::kChar: return std::make_unique<SingleByteCodec>();
    case types::oid::kBytea: return std::make_unique<ByteaCodec>(OutputSettingsOf(context.client()).escapes_bytea);
    case types::oid::kJson: return std::make_unique<JsonCodec>();
    case types::oid::kJsonb: return std::make_unique<JsonbCodec>();
    case types::kTsVectorOid: return std::make_unique<TsVectorCodec>();
    default: return nullptr;
  }
}

void AddStringFunctions(duckdb::DatabaseInstance& database) {
  AddTextFunctions(database);
  AddStringAggregate(database);
  AddPatternFunctions(database);
  AddBpcharType(database);
  AddJsonbType(database);
  AddJsonFunctions(database);
}

}  // namespace tusk::sql::engine
