#include "common/text/encoding.h"

#include <iconv.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "common/base/json_text.h"
#include "common/text/ascii.h"

namespace tusk::text {
namespace {

constexpr size_t kEncodingSampleBytes = 512, kMaxUtf8SequenceBytes = 4;

// `byte` is at least 0x80. The five bytes that Windows-1252 leaves undefined keep their value (WHATWG Encoding, index windows-1252).
void AppendWindows1252(unsigned char byte, std::string* out) {
  static constexpr char32_t kFrom0x80[] = {0x20AC, 0x81,   0x201A, 0x192,  0x201E, 0x2026, 0x2020, 0x2021, 0x2C6,  0x2030, 0x160,
                                           0x2039, 0x152,  0x8D,   0x17D,  0x8F,   0x90,   0x2018, 0x2019, 0x201C, 0x201D, 0x2022,
                                           0x2013, 0x2014, 0x2DC,  0x2122, 0x161,  0x203A, 0x153,  0x9D,   0x17E,  0x178};
  AppendUtf8(byte < 0xA0 ? kFrom0x80[byte - 0x80] : char32_t{byte}, out);
}

// Whether text that begins with a byte beyond ASCII makes no sense in Windows-1252. It looks at kMaxUtf8SequenceBytes bytes.
bool IsImplausibleAsWestern(std::string_view text) {
  constexpr std::string_view kUndefined = "\x81\x8D\x8F\x90\x9D";
  // These are rare in Western text, and begin the kana and many kanji of Shift JIS.
  constexpr std::string_view kLeadBytes = "\x82\x83\x88\x89\x8B\x8C\x98";
  // Quotation marks, dashes, the ellipsis, the bullet, the no-break space and the signs for the euro and degrees.
  constexpr std::string_view kPunctuation = "\x80\x84\x85\x91\x92\x93\x94\x95\x96\x97\xA0\xAB\xB0\xBB";
  const auto is_in = [](std::string_view set, char c) { return set.find(c) != set.npos; };
  if (is_in(kUndefined, text[0])) return true;
  if (text.size() < 3) return false;
  if (is_in(kLeadBytes, text[0]) && is_in(kLeadBytes, text[2])) return true;
  // Other scripts have whole words beyond ASCII. A Western word has three such letters in a row at most, and then goes on in ASCII.
  const auto is_letter_or_symbol = [&](char c) { return static_cast<unsigned char>(c) >= 0x80 && !is_in(kPunctuation, c); };
  const bool is_repeated = text[0] == text[1] && text[1] == text[2];
  const bool goes_on_in_ascii = text.size() > 3 && ToLower(text[3]) >= 'a' && ToLower(text[3]) <= 'z';
  return std::ranges::all_of(text.substr(0, 3), is_letter_or_symbol) && !is_repeated && !goes_on_in_ascii;
}

// Turns "ISO_8859-1" into "iso88591".
std::string CanonicalEncodingName(std::string_view name) {
  std::string canonical = ToLower(name);
  std::erase_if(canonical, [](char c) { return !IsDigit(c) && (c < 'a' || c > 'z'); });
  return canonical;
}

Status NotInEncoding(const std::string& encoding, uint64_t offset) {
  return InvalidArgument("the text is not " + encoding + " at byte " + std::to_string(offset) +
                         "; name its encoding, such as encoding = 'utf-8'");
}

// The bytes that could still have become a character count as one sequence (Unicode 15, section 3.9). For Java, so does a surrogate.
size_t InvalidUtf8Length(std::string_view bytes) {
  std::string prefix(bytes.substr(0, 3));
  if (prefix[0] == '\xED') prefix[0] = '\xEC';
  while (prefix.size() > 1 && Utf8SequenceLength(prefix + "\x80\x80") < prefix.size()) prefix.pop_back();
  return prefix.size();
}

}  // namespace

struct TextDecoder::Iconv {
  explicit Iconv(const std::string& from) : name(from), handle(::iconv_open("UTF-8", from.c_str())) {}
  ~Iconv() {
    if (ok()) ::iconv_close(handle);
  }
  Iconv(const Iconv&) = delete;
  bool ok() const { return handle != reinterpret_cast<iconv_t>(-1); }

  const std::string name;
  const iconv_t handle;
};

TextDecoder::TextDecoder() = default;
TextDecoder::TextDecoder(TextDecoder&&) noexcept = default;
TextDecoder::~TextDecoder() = default;

Result<TextDecoder> TextDecoder::Make(std::string_view encoding) {
  constexpr std::string_view kLatinNames[] = {"latin1", "iso88591", "windows1252", "cp1252", "ansi"};
  const std::string name = CanonicalEncodingName(encoding);
  TextDecoder decoder;
  decoder.needs_detection_ = decoder.may_become_latin_ = name.empty();
  decoder.is_latin_ = std::ranges::count(kLatinNames, std::string_view(name)) > 0;
  if (name.empty() || name == "utf8" || decoder.is_latin_) return decoder;
  decoder.iconv_ = std::make_unique<Iconv>(std::string(encoding));
  if (!decoder.iconv_->ok())
    return InvalidArgument("there is no encoding \"" + std::string(encoding) +
                           "\"; utf-8, utf-16, latin-1 and those of iconv -l are known");
  return decoder;
}

Status TextDecoder::Decode(std::string_view bytes, bool last, std::string* out) {
  pending_ += bytes;
  if (needs_detection_) {
    if (!last && pending_.size() < kEncodingSampleBytes) return OkStatus();
    Detect();
  }
  return utf16_ ? DecodeUtf16(last, out) : iconv_ ? DecodeWithIconv(last, out) : DecodeUtf8(last, out);
}

void TextDecoder::Detect() {
  needs_detection_ = false;
  if (const auto order = SniffUtf16(pending_)) utf16_.emplace(*order);
  offset_ = ByteOrderMarkBytes(pending_);
  pending_.erase(0, offset_);
}

Status TextDecoder::DecodeUtf8(bool last, std::string* out) {
  const std::string_view input = pending_;
  size_t at = 0, written = 0;
  while (at < input.size()) {
    const auto byte = static_cast<unsigned char>(input[at]);
    if (byte < 0x80) {
      ++at;
      continue;
    }
    if (const size_t length = Utf8SequenceLength(input.substr(at)); length > 0) {
      // Once the text has been taken for Windows-1252, the flag remains to show that this is a guess.
      may_become_latin_ = may_become_latin_ && is_latin_;
      at += length;
      continue;
    }
    // The next piece may complete the sequence.
    if (!last && input.size() - at < kMaxUtf8SequenceBytes) break;
    is_latin_ = is_latin_ || may_become_latin_;
    if (!is_latin_)
      return InvalidArgument("the text is UTF-8, but not at byte " + std::to_string(offset_ + at) +
                             "; if it is of several encodings, say encoding = 'latin-1'");
    if (may_become_latin_ && IsImplausibleAsWestern(input.substr(at)))
      return InvalidArgument("the text is not UTF-8, and does not look like Windows-1252 at byte " +
                             std::to_string(offset_ + at) +
                             "; name its encoding, such as encoding = 'shift_jis', 'windows-1251' or 'windows-1252'");
    out->append(input.substr(written, at - written));
    AppendWindows1252(byte, out);
    written = ++at;
  }
  out->append(input.substr(written, at - written));
  offset_ += at;
  pending_.erase(0, at);
  return OkStatus();
}

Status TextDecoder::DecodeUtf16(bool last, std::string* out) {
  utf16_->Decode(pending_, last, out);
  pending_.clear();
  if (const auto error = utf16_->first_error()) return NotInEncoding(utf16_->name(), offset_ + *error);
  return OkStatus();
}

Status TextDecoder::DecodeWithIconv(bool last, std::string* out) {
  char* from = pending_.data();
  size_t left = pending_.size();
  char buffer[16 << 10];
  while (left > 0) {
    char* to = buffer;
    size_t space = sizeof buffer;
    const size_t converted = ::iconv(iconv_->handle, &from, &left, &to, &space);
    const int error = errno;
    out->append(buffer, static_cast<size_t>(to - buffer));
    if (converted != static_cast<size_t>(-1) || error == E2BIG) continue;
    // The next piece may complete the character.
    if (error == EINVAL && !last) break;
    return NotInEncoding(iconv_->name, offset_ + pending_.size() - left);
  }
  offset_ += pending_.size() - left;
  pending_.erase(0, pending_.size() - left);
  return OkStatus();
}

std::string RepairUtf8(std::string_view bytes) {
  std::string text;
  while (!bytes.empty()) {
    const size_t length = Utf8SequenceLength(bytes);
    if (length > 0) {
      text += bytes.substr(0, length);
    } else {
      AppendWindows1252(static_cast<unsigned char>(bytes[0]), &text);
    }
    bytes.remove_prefix(std::max<size_t>(length, 1));
  }
  return text;
}

std::string ReplaceInvalidUtf8(std::string_view bytes) {
  std::string text;
  while (!bytes.empty()) {
    const size_t length = Utf8SequenceLength(bytes);
    text += length > 0 ? bytes.substr(0, length) : "\xEF\xBF\xBD";
    bytes.remove_prefix(length > 0 ? length : InvalidUtf8Length(bytes));
  }
  return text;
}

}  // namespace tusk::text
