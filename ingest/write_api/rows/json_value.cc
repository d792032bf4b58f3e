#include "ingest/write_api/rows/json_value.h"

#include <boost/json/basic_parser_impl.hpp>
#include <vector>

#include "common/base/json_text.h"

namespace tusk::sql::ingest {
namespace {

using NodeKind = JsonNode::Kind;

// What Boost.JSON's parser calls, by its names.
struct NodeList {
  using Error = boost::json::error_code;
  using Text = boost::json::string_view;
  static constexpr size_t max_array_size = UINT32_MAX, max_object_size = UINT32_MAX, max_string_size = UINT32_MAX,
                          max_key_size = UINT32_MAX;

  bool on_document_begin(Error&) { return nodes.clear(), open.clear(), texts.clear(), taken = 0, true; }
  bool on_document_end(Error&) { return true; }
  bool on_array_begin(Error&) { return Begin(NodeKind::kArray); }
  bool on_array_end(size_t count, Error&) { return End(count); }
  bool on_object_begin(Error&) { return Begin(NodeKind::kObject); }
  bool on_object_end(size_t count, Error&) { return End(count); }
  bool on_string_part(Text text, size_t, Error&) { return Part(text); }
  bool on_string(Text text, size_t, Error&) { return Add(NodeKind::kString, text); }
  bool on_key_part(Text text, size_t, Error&) { return Part(text); }
  bool on_key(Text text, size_t, Error&) { return Add(NodeKind::kString, text); }
  bool on_number_part(Text text, Error&) { return Part(text); }
  bool on_int64(int64_t, Text text, Error&) { return Add(NodeKind::kNumber, text); }
  bool on_uint64(uint64_t, Text text, Error&) { return Add(NodeKind::kNumber, text); }
  bool on_double(double, Text text, Error&) { return Add(NodeKind::kNumber, text); }
  bool on_bool(bool value, Error&) { return Add(value ? NodeKind::kTrue : NodeKind::kFalse, {}); }
  bool on_null(Error&) { return Add(NodeKind::kNull, {}); }
  bool on_comment_part(Text, Error&) { return true; }
  bool on_comment(Text, Error&) { return true; }

  bool Part(Text text) { return texts.append(text.data(), text.size()), true; }
  bool Add(NodeKind kind, Text text) {
    Part(text);
    const uint32_t begin = std::exchange(taken, static_cast<uint32_t>(texts.size()));
    return nodes.push_back({.kind = kind, .begin = begin, .size = taken - begin}), true;
  }
  bool Begin(NodeKind kind) { return open.push_back(nodes.size()), Add(kind, {}); }
  bool End(size_t count) {
    nodes[open.back()].count = static_cast<uint32_t>(count);
    nodes[open.back()].nodes = static_cast<uint32_t>(nodes.size() - open.back());
    return open.pop_back(), true;
  }

  std::vector<JsonNode> nodes;
  std::vector<size_t> open;
  std::string texts;
  uint32_t taken = 0;  // of `texts`, by nodes
};

}  // namespace

struct JsonReader::Impl {
  boost::json::basic_parser<NodeList> parser{boost::json::parse_options{.max_depth = kMaxRowDepth}};
};

JsonReader::JsonReader() : impl_(std::make_unique<Impl>()) {}
JsonReader::~JsonReader() = default;

Status JsonReader::Read(std::string_view text) {
  boost::json::error_code error;
  impl_->parser.reset();
  const size_t read = impl_->parser.write_some(false, text.data(), text.size(), error);
  if (!error && read == text.size()) return OkStatus();
  return InvalidArgument((error ? error.message() : "more text") + " at byte " + std::to_string(read + 1));
}

const JsonNode& JsonReader::root() const { return impl_->parser.handler().nodes.front(); }

std::string_view JsonReader::TextOf(const JsonNode& node) const {
  return std::string_view(impl_->parser.handler().texts).substr(node.begin, node.size);
}

void JsonReader::AppendAsJson(const JsonNode& node, std::string* out) const {
  switch (node.kind) {
    case NodeKind::kNull: *out += "null"; return;
    case NodeKind::kFalse: *out += "false"; return;
    case NodeKind::kTrue: *out += "true"; return;
    case NodeKind::kNumber: *out += TextOf(node); return;
    case NodeKind::kString: return AppendQuotedJson(TextOf(node), out);
    default: break;
  }
  const bool is_object = node.kind == NodeKind::kObject;
  *out += is_object ? '{' : '[';
  size_t count = 0;
  for (const JsonNode* part = node.first(); part != node.next(); part = part->next(), ++count) {
    if (count > 0) *out += is_object && count % 2 == 1 ? ':' : ',';
    AppendAsJson(*part, out);
  }
  *out += is_object ? '}' : ']';
}

Status CheckJson(std::string_view text) { return JsonReader().Read(text); }

}  // namespace tusk::sql::ingest
