#include "ingest/databases/binlog/transcoder.h"

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::databases::binlog {
namespace {

using CharacterBytes = size_t (*)(std::string_view);

uint8_t ByteOrZero(std::string_view bytes, size_t index) { return index < bytes.size() ? static_cast<uint8_t>(bytes[index]) : 0; }

template <size_t kHighByte>
size_t Utf16Bytes(std::string_view bytes) {
  return (ByteOrZero(bytes, kHighByte) & 0xFC) == 0xD8 ? 4 : 2;
}

size_t ShiftJisBytes(std::string_view bytes) {
  const uint8_t first = ByteOrZero(bytes, 0);
  return (first >= 0x81 && first <= 0x9F) || first >= 0xE0 ? 2 : 1;
}

size_t EucJpBytes(std::string_view bytes) { return ByteOrZero(bytes, 0) == 0x8F ? 3 : ByteOrZero(bytes, 0) > 0x80 ? 2 : 1; }

// Only in GB 18030 can a digit follow a lead byte.
size_t LeadByteBytes(std::string_view bytes) {
  return ByteOrZero(bytes, 0) <= 0x80 ? 1 : text::IsDigit(static_cast<char>(ByteOrZero(bytes, 1))) ? 4 : 2;
}

CharacterBytes CharacterBytesOf(std::string_view name) {
  if (name.starts_with("utf8")) return nullptr;
  if (name == "utf16") return Utf16Bytes<0>;
  if (name == "utf16le") return Utf16Bytes<1>;
  if (name == "ucs2") return [](std::string_view) -> size_t { return 2; };
  if (name == "utf32") return [](std::string_view) -> size_t { return 4; };
  if (name == "sjis" || name == "cp932") return ShiftJisBytes;
  if (name == "ujis" || name == "eucjpms") return EucJpBytes;
  if (name.starts_with("gb") || name == "big5" || name == "euckr") return LeadByteBytes;
  return [](std::string_view) -> size_t { return 1; };
}

}  // namespace

Transcoder::Transcoder(Catalog& catalog, std::string character_set)
    : catalog_(catalog), character_set_(std::move(character_set)), character_bytes_(CharacterBytesOf(character_set_)) {}

Result<std::string_view> Transcoder::ToUtf8(std::string_view bytes, std::string& buffer) {
  if (character_bytes_ == nullptr) return bytes;
  buffer.clear();
  while (!bytes.empty()) {
    const std::string_view character = bytes.substr(0, character_bytes_(bytes));
    bytes.remove_prefix(character.size());
    std::string& utf8 = character.size() == 1 ? single_bytes_[ByteOrZero(character, 0)] : longer_[std::string(character)];
    if (utf8.empty()) {
      TUSK_ASSIGN(utf8, catalog_.Evaluate("CONVERT(_" + character_set_ + " " + HexLiteral(character) + " USING utf8mb4)"));
      if (utf8.empty()) return FailedPrecondition(HexLiteral(character) + " is no character of " + character_set_);
    }
    buffer += utf8;
  }
  return std::string_view(buffer);
}

std::string HexLiteral(std::string_view bytes) {
  std::string bytea;
  AppendByteaText(bytes, bytea);
  return "X'" + bytea.substr(2) + "'";
}

}  // namespace tusk::databases::binlog
