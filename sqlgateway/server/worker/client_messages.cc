#include "sqlgateway/server/worker/client_messages.h"

#include "common/base/byte_codec.h"

namespace tusk::sql::worker {
namespace {

int16_t ReadShort(ByteReader* in) {
  const std::string_view bytes = in->Rest().substr(0, 2);
  if (!in->Skip(2)) return 0;
  return static_cast<int16_t>(static_cast<uint8_t>(bytes[0]) << 8 | static_cast<uint8_t>(bytes[1]));
}
int32_t ReadLong(ByteReader* in) {
  const std::string_view bytes = in->Rest().substr(0, 4);
  return in->Skip(4) ? static_cast<int32_t>(BigEndian32(bytes)) : 0;
}
std::string ReadName(ByteReader* in) {
  const size_t end = in->Rest().find('\0');
  const std::string text(in->Rest().substr(0, end));
  in->Skip(end == std::string_view::npos ? in->left() + 1 : end + 1);
  return text;
}

}  // namespace

std::optional<ParseRequest> DecodeParse(std::string_view body) {
  ByteReader in(body);
  ParseRequest request{ReadName(&in), {ReadName(&in), {}}};
  for (int left = static_cast<uint16_t>(ReadShort(&in)); left > 0 && in.ok(); --left)
    request.statement.parameter_types.push_back(static_cast<uint32_t>(ReadLong(&in)));
  if (!in.AtEnd()) return std::nullopt;
  return request;
}

std::optional<BindRequest> DecodeBind(std::string_view body) {
  ByteReader in(body);
  BindRequest request{ReadName(&in), ReadName(&in)};
  for (int left = static_cast<uint16_t>(ReadShort(&in)); left > 0 && in.ok(); --left) request.formats.push_back(ReadShort(&in));
  for (int left = static_cast<uint16_t>(ReadShort(&in)); left > 0 && in.ok(); --left) {
    std::optional<std::string>& value = request.values.emplace_back();
    const int32_t length = ReadLong(&in);
    if (length < 0) continue;
    value = in.Rest().substr(0, static_cast<size_t>(length));
    if (!in.Skip(static_cast<size_t>(length))) return std::nullopt;
  }
  for (int left = ReadShort(&in); left > 0 && in.ok(); --left) request.result_formats.push_back(ReadShort(&in));
  if (!in.AtEnd()) return std::nullopt;
  return request;
}

TargetRequest DecodeTarget(std::string_view body) {
  ByteReader in(body);
  return {ReadName(&in), ReadLong(&in)};
}

}  // namespace tusk::sql::worker
