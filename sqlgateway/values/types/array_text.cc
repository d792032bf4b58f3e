#include "sqlgateway/values/types/array_text.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/protocol/value_bytes.h"

namespace tusk::sql::types {
namespace {

bool IsArraySpace(char c) { return c == ' ' || (c >= '\t' && c <= '\r'); }

class ArrayTextParser {
 public:
  explicit ArrayTextParser(std::string_view text) : text_(text) {}

  Result<ArrayElements> Parse() && {
    TUSK_ASSIGN(const std::vector<Bounds> declared, ParseBounds());
    if (!Take('{')) return Malformed("Array value must start with \"{\" or dimension information.");
    TUSK_TRY(ParseLevel(0));
    SkipSpaces();
    if (at_ != text_.size()) return Malformed("Junk after closing right brace.");
    if (array_.elements.empty()) array_.lengths.clear();
    const auto has_length = [](const Bounds& bounds, size_t length) {
      return int64_t{bounds.upper} - bounds.lower + 1 == static_cast<int64_t>(length);
    };
    if (!declared.empty() && !std::ranges::equal(declared, array_.lengths, has_length))
      return Malformed("Specified array dimensions do not match array contents.");
    for (const Bounds& bounds : declared) {
      if (bounds.lower != 1) return UnsupportedLowerBound(bounds.lower);
    }
    return std::move(array_);
  }

 private:
  struct Bounds {
    int32_t lower = 1, upper = 0;
  };
  static constexpr size_t kUnknown = SIZE_MAX;

  Status Malformed(std::string detail) const {
    return ToStatus({std::string(sqlstate::kInvalidText), "malformed array literal: " + QuoteForError(text_), std::move(detail)});
  }
  Status Unexpected() const {
    if (at_ >= text_.size()) return Malformed("Unexpected end of input.");
    const bool is_mark = std::string_view("{},\\").find(text_[at_]) != std::string_view::npos;
    return Malformed(is_mark ? std::string("Unexpected \"") + text_[at_] + "\" character." : "Unexpected array element.");
  }
  Status Uneven() const { return Malformed("Multidimensional arrays must have sub-arrays with matching dimensions."); }

  void SkipSpaces() {
    while (at_ < text_.size() && IsArraySpace(text_[at_])) ++at_;
  }
  bool TakeHere(char c) {
    if (at_ == text_.size() || text_[at_] != c) return false;
    ++at_;
    return true;
  }
  bool Take(char c) {
    SkipSpaces();
    return TakeHere(c);
  }
  bool TakeBound(int32_t* bound) {
    TakeHere('+');
    const auto [end, error] = std::from_chars(text_.data() + at_, text_.data() + text_.size(), *bound);
    at_ = static_cast<size_t>(end - text_.data());
    return error == std::errc();
  }

  // Reads the optional prefix, such as [1:2][3]=.
  Result<std::vector<Bounds>> ParseBounds() {
    std::vector<Bounds> declared;
    while (Take('[')) {
      if (declared.size() == kMaxArrayDimensions) return TooManyDimensions(declared.size() + 1);
      Bounds& bounds = declared.emplace_back();
      if (!TakeBound(&bounds.upper)) return Malformed("\"[\" must introduce explicitly-specified array dimensions.");
      if (TakeHere(':')) {
        bounds.lower = bounds.upper;
        if (!TakeBound(&bounds.upper)) return Malformed("Missing array dimension value.");
      }
      if (!TakeHere(']')) return Malformed("Missing \"]\" after array dimensions.");
      if (bounds.upper < bounds.lower) return Refuse("2202E", "upper bound cannot be less than lower bound");
    }
    if (!declared.empty() && !Take('=')) return Malformed("Missing \"=\" after array dimensions.");
    return declared;
  }

  // Reads what follows an opening brace, up to its closing one.
  Status ParseLevel(size_t level) {
    if (level == kMaxArrayDimensions) return TooManyDimensions(level + 1);
    if (array_.lengths.size() == level) array_.lengths.push_back(kUnknown);
    size_t length = 0;
    if (!Take('}')) {
      do {
        TUSK_TRY(Take('{') ? ParseLevel(level + 1) : ParseElement(level));
        ++length;
      } while (Take(','));
      if (!Take('}')) return Unexpected();
    }
    if (array_.lengths[level] != kUnknown && array_.lengths[level] != length) return Uneven();
    array_.lengths[level] = length;
    return !array_.elements.empty() && element_level_ + 1 != array_.lengths.size() ? Uneven() : OkStatus();
  }

  Status ParseElement(size_t level) {
    std::optional<std::string> element;
    TUSK_TRY(TakeHere('"') ? ParseQuoted(&element.emplace()) : ParseUnquoted(&element));
    if (level + 1 != array_.lengths.size() || (!array_.elements.empty() && level != element_level_)) return Uneven();
    element_level_ = level;
    array_.elements.push_back(std::move(element));
    return OkStatus();
  }

  Status ParseQuoted(std::string* element) {
    while (!TakeHere('"')) {
      TakeHere('\\');
      if (at_ == text_.size()) return Unexpected();
      *element += text_[at_++];
    }
    return OkStatus();
  }

  Status ParseUnquoted(std::optional<std::string>* element) {
    std::string word;
    size_t length_without_spaces = 0;
    bool has_escape = false;
    while (at_ < text_.size() && text_[at_] != ',' && text_[at_] != '}') {
      const bool is_escaped = TakeHere('\\');
      if (at_ == text_.size() || (!is_escaped && (text_[at_] == '"' || text_[at_] == '{'))) return Unexpected();
      word += text_[at_++];
      has_escape |= is_escaped;
      if (is_escaped || !IsArraySpace(word.back())) length_without_spaces = word.size();
    }
    word.resize(length_without_spaces);
    if (word.empty()) return Unexpected();
    if (has_escape || !text::EqualsIgnoreCase(word, "null")) *element = std::move(word);
    return OkStatus();
  }

  const std::string_view text_;
  size_t at_ = 0;
  // The level of the elements so far. All elements of an array are on its deepest level.
  size_t element_level_ = 0;
  ArrayElements array_;
};

Status InvalidArrayBinary(std::string_view problem) {
  return Refuse("22P03", "incorrect binary data format for an array: " + std::string(problem));
}

}  // namespace

Result<ArrayElements> ParseArrayText(std::string_view text) { return ArrayTextParser(text).Parse(); }

size_t ArrayDimensions(std::string_view text) {
  const auto array = ParseArrayText(text);
  return array.ok() ? array->lengths.size() : 0;
}

void QuoteArrayElement(size_t begin, std::string* out) {
  const std::string_view element = std::string_view(*out).substr(begin);
  const auto is_special = [](char c) { return c == '{' || c == '}' || c == ',' || c == '"' || c == '\\' || IsArraySpace(c); };
  if (!element.empty() && std::ranges::none_of(element, is_special) && !text::EqualsIgnoreCase(element, "null")) return;
  const std::string plain(element);
  out->resize(begin);
  *out += '"';
  for (const char c : plain) {
    if (c == '"' || c == '\\') *out += '\\';
    *out += c;
  }
  *out += '"';
}

Result<ArrayElements> ParseArrayBinary(std::string_view bytes, uint32_t element_oid) {
  int32_t dimensions = 0, flags = 0, oid = 0;
  if (!TakeInt32(&bytes, &dimensions) || !TakeInt32(&bytes, &flags) || !TakeInt32(&bytes, &oid))
    return InvalidArrayBinary("the header is cut off");
  if (dimensions < 0) return InvalidArrayBinary("invalid number of dimensions");
  if (static_cast<size_t>(dimensions) > kMaxArrayDimensions) return TooManyDimensions(static_cast<size_t>(dimensions));
  if (flags != 0 && flags != 1) return InvalidArrayBinary("invalid array flags");
  // As in PostgreSQL, the OID of a type that a user has defined is not compared, because it differs between databases.
  constexpr uint32_t kFirstUserOid = 10'000;
  if (static_cast<uint32_t>(oid) != element_oid && static_cast<uint32_t>(oid) < kFirstUserOid) {
    return Refuse(sqlstate::kDatatypeMismatch, "binary data has array element type " + std::to_string(oid) +
                                                   " instead of expected " + std::to_string(element_oid));
  }
  ArrayElements array;
  uint64_t count = dimensions > 0;
  int32_t other_bound = 1;
  for (int32_t i = 0; i < dimensions; ++i) {
    int32_t length = 0, lower = 0;
    if (!TakeInt32(&bytes, &length) || !TakeInt32(&bytes, &lower) || length < 0) return InvalidArrayBinary("invalid dimension");
    count *= static_cast<uint64_t>(length);
    if (count > bytes.size() / 4) return InvalidArrayBinary("insufficient data left in message");
    if (lower != 1) other_bound = lower;
    array.lengths.push_back(static_cast<size_t>(length));
  }
  if (count == 0) array.lengths.clear();
  if (count > 0 && other_bound != 1) return UnsupportedLowerBound(other_bound);
  for (; count > 0; --count) {
    std::optional<std::string_view> element;
    if (!TakeValue(&bytes, &element)) return InvalidArrayBinary("insufficient data left in message");
    array.elements.emplace_back(element);
  }
  if (!bytes.empty()) return InvalidArrayBinary("data follows the last element");
  return array;
}

size_t BinaryArrayDimensions(std::string_view bytes) { return bytes.size() < 4 ? 0 : BigEndian32(bytes); }

void AppendArrayHeader(const std::vector<size_t>& lengths, bool has_null, uint32_t element_oid, std::string* out) {
  AppendBigEndian32(static_cast<uint32_t>(lengths.size()), out);
  AppendBigEndian32(has_null, out);
  AppendBigEndian32(element_oid, out);
  for (const size_t length : lengths) {
    AppendBigEndian32(static_cast<uint32_t>(length), out);
    AppendBigEndian32(1, out);
  }
}

Status TooManyDimensions(size_t dimensions) {
  return Refuse("54000", "number of array dimensions (" + std::to_string(dimensions) + ") exceeds the maximum allowed (6)");
}

Status UnsupportedLowerBound(int64_t bound) {
  return Refuse(sqlstate::kNotSupported, "an array with the lower bound " + std::to_string(bound) + " is not supported",
                "Subscripts start at 1.");
}

}  // namespace tusk::sql::types
