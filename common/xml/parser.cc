#include "common/xml/parser.h"

#include <charconv>
#include <utility>

#include "common/base/try.h"

namespace tusk::xml {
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

Parser::Parser(std::function<Result<std::string>()> read, Handlers handlers, std::string subject)
    : read_(std::move(read)), handlers_(std::move(handlers)), subject_(std::move(subject)), parser_(XML_ParserCreate(nullptr)) {
  XML_SetUserData(parser_, this);
  XML_SetStartElementHandler(
      parser_, [](void* self, const char* name, const char** pairs) { static_cast<Parser*>(self)->OnTag(name, pairs); });
  XML_SetEndElementHandler(parser_, [](void* self, const char* name) { static_cast<Parser*>(self)->OnTag(name, nullptr); });
  XML_SetCharacterDataHandler(parser_, [](void* self, const char* text, int size) {
    static_cast<Parser*>(self)->text_.append(text, static_cast<size_t>(size));
  });
  XML_SetStartDoctypeDeclHandler(parser_, [](void* self, const char*, const char*, const char*, int) {
    auto* const parser = static_cast<Parser*>(self);
    parser->Fail(Corruption(parser->subject_ + "'s XML has a DOCTYPE, which its format forbids"));
  });
}

Parser::~Parser() { XML_ParserFree(parser_); }

void Parser::Fail(Status status) {
  failure_ = std::move(status);
  XML_StopParser(parser_, XML_FALSE);
}

// An end tag has no list of attributes.
void Parser::OnTag(std::string_view name, const char** attributes) {
  if (!failure_.ok()) return;
  depth_ = attributes != nullptr ? depth_ + 1 : depth_ - 1;
  if (depth_ > kMaxXmlDepth) return Fail(Corruption(subject_ + "'s XML is nested too deeply"));
  Status handled = attributes != nullptr ? handlers_.begin(WithoutPrefix(name), Attributes(attributes))
                   : handlers_.end       ? handlers_.end(WithoutPrefix(name), text_)
                                         : OkStatus();
  if (!handled.ok()) Fail(std::move(handled));
  text_.clear();
  bytes_since_tag_ = 0;
}

Result<bool> Parser::ParseMore() {
  TUSK_TRY(failure_);
  if (has_ended_) return false;
  TUSK_ASSIGN(const std::string piece, read_());
  has_ended_ = piece.empty();
  bytes_since_tag_ += piece.size();
  if (bytes_since_tag_ > kMaxBytesBetweenTags) return Corruption(subject_ + " has a text or a tag of more than 2 MiB");
  if (XML_Parse(parser_, piece.data(), static_cast<int>(piece.size()), has_ended_ ? 1 : 0) == XML_STATUS_OK) return true;
  TUSK_TRY(failure_);
  return Corruption(subject_ + "'s XML is damaged: " + XML_ErrorString(XML_GetErrorCode(parser_)));
}

Status VisitElements(std::string_view xml, std::string subject,
                     const std::function<Status(const std::string& path, std::string_view text)>& visit) {
  std::string path;
  const auto read = [&xml]() -> Result<std::string> {
    const std::string_view piece = xml.substr(0, 64 << 10);
    xml.remove_prefix(piece.size());
    return std::string(piece);
  };
  const auto begin = [&path](std::string_view name, Attributes) {
    path.append("/").append(name);
    return OkStatus();
  };
  const auto end = [&](std::string_view, std::string_view text) {
    Status visited = visit(path, text);
    path.resize(path.rfind('/'));
    return visited;
  };
  Parser parser(read, {begin, end}, std::move(subject));
  for (;;) {
    TUSK_ASSIGN(const bool has_more, parser.ParseMore());
    if (!has_more) return OkStatus();
  }
}

}  // namespace tusk::xml
