#include "workflow/oozie/xml.h"

#include <expat.h>

#include <memory>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/expat_line.h"
#include "workflow/model/flow.h"

namespace tusk::flow::oozie {
namespace {

constexpr size_t kMaxXmlDepth = 32, kMaxXmlElements = 100'000;

struct TreeBuilder {
  XML_Parser parser = nullptr;
  // The first element is a holder for the root.
  std::vector<Element> open{1};
  size_t elements = 0;
  std::string refusal{};

  void Stop(const char* reason) {
    refusal = reason;
    XML_StopParser(parser, XML_FALSE);
  }
  void Begin(std::string_view name, const char** attributes) {
    Element& element = open.emplace_back();
    element.name = name.substr(name.find(':') + 1);
    element.line = CurrentLine(parser);
    for (; *attributes != nullptr; attributes += 2) {
      const std::string_view attribute = attributes[0];
      if (!attribute.starts_with("xmlns") && !attribute.starts_with("xsi:")) element.attributes.emplace(attribute, attributes[1]);
    }
    if (open.size() > kMaxXmlDepth + 1) Stop("elements are nested more than 32 deep");
    if (++elements > kMaxXmlElements) Stop("there are more than 100000 elements");
  }
  void End() {
    Element element = std::move(open.back());
    open.pop_back();
    open.back().children.push_back(std::move(element));
  }
};

TreeBuilder& BuilderOf(void* data) { return *static_cast<TreeBuilder*>(data); }

std::string EscapeXml(std::string_view text, std::string_view special) {
  std::string escaped;
  for (const char c : text) escaped += special.find(c) == special.npos ? std::string(1, c) : "&#" + std::to_string(c) + ";";
  return escaped;
}

}  // namespace

const Element* Element::Find(std::string_view child) const {
  const auto found = std::ranges::find(children, child, &Element::name);
  return found == children.end() ? nullptr : &*found;
}

std::vector<const Element*> Element::All(std::string_view child) const {
  std::vector<const Element*> found;
  for (const Element& element : children) {
    if (element.name == child) found.push_back(&element);
  }
  return found;
}

std::string Element::Text() const { return std::string(text::Trim(text)); }

std::string Element::TextOf(std::string_view child) const {
  const Element* const found = Find(child);
  return found == nullptr ? "" : found->Text();
}

std::string Element::Attribute(std::string_view attribute) const {
  const auto found = attributes.find(attribute);
  return found == attributes.end() ? "" : std::string(text::Trim(found->second));
}

Status Element::Refuse(const std::string& message) const {
  return InvalidArgument("line " + std::to_string(line) + ": " + message);
}

Result<Element> ParseXml(std::string_view bytes) {
  if (bytes.size() > kMaxSourceBytes) return InvalidArgument("the file is larger than 4 MiB");
  const std::unique_ptr<XML_ParserStruct, void (*)(XML_Parser)> parser(XML_ParserCreate(nullptr), XML_ParserFree);
  TreeBuilder builder{.parser = parser.get()};
  XML_SetUserData(parser.get(), &builder);
  XML_SetElementHandler(
      parser.get(), [](void* data, const char* name, const char** attributes) { BuilderOf(data).Begin(name, attributes); },
      [](void* data, const char*) { BuilderOf(data).End(); });
  XML_SetCharacterDataHandler(parser.get(), [](void* data, const char* piece, int length) {
    BuilderOf(data).open.back().text.append(piece, static_cast<size_t>(length));
  });
  XML_SetStartDoctypeDeclHandler(parser.get(), [](void* data, const char*, const char*, const char*, int) {
    BuilderOf(data).Stop("<!DOCTYPE> is not allowed, as in Oozie");
  });
  if (XML_Parse(parser.get(), bytes.data(), static_cast<int>(bytes.size()), XML_TRUE) == XML_STATUS_OK)
    return std::move(builder.open[0].children[0]);
  if (builder.refusal.empty()) builder.refusal = std::string("invalid XML: ") + XML_ErrorString(XML_GetErrorCode(parser.get()));
  return InvalidArgument("line " + std::to_string(CurrentLine(parser.get())) + ": " + builder.refusal);
}

std::string WriteXml(const Element& element) {
  std::string out = "<" + element.name;
  for (const auto& [name, value] : element.attributes) out += " " + name + "=\"" + EscapeXml(value, "<&\"\t\r\n") + "\"";
  out += element.children.empty() ? ">" + EscapeXml(element.text, "<>&\r") : ">\n";
  for (const Element& child : element.children) out += WriteXml(child);
  return out + "</" + element.name + ">\n";
}

void AddConfiguration(const Element* configuration, Properties* properties) {
  if (configuration == nullptr) return;
  for (const Element* property : configuration->All("property")) {
    if (const Element* const value = property->Find("value")) (*properties)[property->TextOf("name")] = value->text;
  }
}

Element ConfigurationOf(const Properties& properties) {
  Element configuration{.name = "configuration"};
  for (const auto& [name, value] : properties) {
    Element property{.name = "property"};
    property.children.push_back({.name = "name", .text = name});
    property.children.push_back({.name = "value", .text = value});
    configuration.children.push_back(std::move(property));
  }
  return configuration;
}

Result<Properties> ParseConfiguration(std::string_view bytes) {
  TUSK_ASSIGN(const Element root, ParseXml(bytes));
  if (root.name != "configuration") return root.Refuse("expected <configuration>, found <" + root.name + ">");
  for (const Element& child : root.children) {
    if (child.name != "property") return child.Refuse("<" + child.name + "> is not supported in <configuration>");
  }
  Properties properties;
  AddConfiguration(&root, &properties);
  return properties;
}

}  // namespace tusk::flow::oozie
