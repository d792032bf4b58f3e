#include "common/xlsx/xml_part.h"

#include <charconv>
#include <utility>

#include "common/base/try.h"

namespace tusk::xlsx {
namespace {

constexpr size_t kMaxXmlDepth = 64, kMaxBytesBetweenTags = 2 << 20;

std::string_view WithoutPrefix(std::string_view name) { return name.substr(name.find(':') + 1); }

}  // namespace

std::string_view Attributes::operator[](std::string_view name) const {
  for (const char** pair = pairs_; *pair != nullptr; pair += 2) {
    if (WithoutPrefix(pair[0]) == name && !std::string_view(pair[0]).starts_with("xmlns:")) return pair[1];
  }
  return "";
}

std::optional<uint32_t> ParseIndex(std::string_view digits) {
  uint32_t number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  return error == std::errc() && end == digits.data() + digits.size() ? std::optional(number) : std::nullopt;
}

XmlPart::XmlPart(MemberReader read, XmlHandlers handlers)
    : read_(std::move(read)), handlers_(std::move(handlers)), parser_(XML_ParserCreate(nullptr)) {
  XML_SetUserData(parser_, this);
  XML_SetStartElementHandler(
      parser_, [](void* self, const char* name, const char** pairs) { static_cast<XmlPart*>(self)->OnTag(name, pairs); });
  XML_SetEndElementHandler(parser_, [](void* self, const char* name) { static_cast<XmlPart*>(self)->OnTag(name, nullptr); });
  XML_SetCharacterDataHandler(parser_, [](void* self, const char* text, int size) {
    static_cast<XmlPart*>(self)->text_.append(text, static_cast<size_t>(size));
  });
  XML_SetStartDoctypeDeclHandler(parser_, [](void* self, const char*, const char*, const char*, int) {
    static_cast<XmlPart*>(self)->Fail(Corruption("the workbook's XML has a DOCTYPE, which its format forbids"));
  });
}

XmlPart::~XmlPart() { XML_ParserFree(parser_); }

void XmlPart::Fail(Status status) {
  failure_ = std::move(status);
  XML_StopParser(parser_, XML_FALSE);
}

// An end tag has no list of attributes.
void XmlPart::OnTag(std::string_view name, const char** attributes) {
  if (!failure_.ok()) return;
  depth_ = attributes != nullptr ? depth_ + 1 : depth_ - 1;
  if (depth_ > kMaxXmlDepth) return Fail(Corruption("the workbook's XML is nested too deeply"));
  Status handled = attributes != nullptr ? handlers_.begin(WithoutPrefix(name), Attributes(attributes))
                   : handlers_.end       ? handlers_.end(WithoutPrefix(name), text_)
                                         : OkStatus();
  if (!handled.ok()) Fail(std::move(handled));
  text_.clear();
  bytes_since_tag_ = 0;
}

Result<bool> XmlPart::ParseMore() {
  TUSK_TRY(failure_);
  if (has_ended_) return false;
  TUSK_ASSIGN(const std::string piece, read_());
  has_ended_ = piece.empty();
  bytes_since_tag_ += piece.size();
  if (bytes_since_tag_ > kMaxBytesBetweenTags) return Corruption("the workbook has a text or a tag of more than 2 MiB");
  if (XML_Parse(parser_, piece.data(), static_cast<int>(piece.size()), has_ended_ ? 1 : 0) == XML_STATUS_OK) return true;
  TUSK_TRY(failure_);
  return Corruption(std::string("the workbook's XML is damaged: ") + XML_ErrorString(XML_GetErrorCode(parser_)));
}

}  // namespace tusk::xlsx
