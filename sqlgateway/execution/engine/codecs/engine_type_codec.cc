#include "sqlgateway/execution/engine/codecs/engine_type_codec.h"

#include <boost/json/serialize.hpp>
#include <cmath>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/engine/errors.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalType;
using duckdb::LogicalTypeId;
using duckdb::Value;

void AppendJsonString(const std::string& text, std::string* out) {
  *out += boost::json::serialize(boost::json::string_view(text));
}

void AppendMapAsJson(const Value& value, std::string* out) {
  const LogicalType& type = value.type();
  if (value.IsNull()) return void(*out += "null");
  if (type.id() == LogicalTypeId::MAP) {
    const char* separator = "";
    *out += '{';
    for (const Value& entry : duckdb::MapValue::GetChildren(value)) {
      const auto& pair = duckdb::StructValue::GetChildren(entry);
      *out += std::exchange(separator, ", ");
      AppendJsonString(pair[0].ToString(), out);
      *out += ": ";
      AppendMapAsJson(pair[1], out);
    }
    *out += '}';
  } else if (type.id() == LogicalTypeId::BOOLEAN || (type.IsNumeric() && std::isfinite(value.GetValue<double>()))) {
    *out += value.ToString();
  } else {
    AppendJsonString(value.ToString(), out);
  }
}

class EngineTypeCodec final : public Codec {
 public:
  EngineTypeCodec(LogicalType type, const CodecContext& context) : type_(std::move(type)), context_(context) {}

  LogicalType EngineType() const override { return type_; }

  Status Input(std::string_view text, const ValueOut& out) override {
    const auto cast = [&](const Value& value) { return Try<Value>([&] { return value.CastAs(*context_.client(), type_); }); };
    const Value plain{std::string(text)};
    // A map is read as the JSON that Output writes, or else in the engine's notation, {a=1}.
    Result<Value> value = cast(type_.id() == LogicalTypeId::MAP ? plain.WithType(LogicalType::JSON()) : plain);
    if (!value.ok() && type_.id() == LogicalTypeId::MAP) value = cast(plain);
    TUSK_TRY(value.status());
    out.vector.SetValue(out.row, *value);
    return OkStatus();
  }
  Status Receive(std::string_view bytes, const ValueOut& out) override {
    TUSK_TRY(CheckUtf8(bytes));
    return Input(bytes, out);
  }
  void Output(const ValueIn& value, std::string* out) override {
    const Value found = value.vector.GetValue(value.row);
    type_.id() == LogicalTypeId::MAP ? AppendMapAsJson(found, out) : void(*out += found.ToString());
  }
  void Send(const ValueIn& value, std::string* out) override { Output(value, out); }

 private:
  const LogicalType type_;
  const CodecContext& context_;
};

}  // namespace

std::unique_ptr<Codec> MakeEngineTypeCodec(LogicalType type, const CodecContext& context) {
  return std::make_unique<EngineTypeCodec>(std::move(type), context);
}

}  // namespace tusk::sql::engine
