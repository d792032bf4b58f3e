#include "ingest/write_api/rows/json_rows.h"

#include <utility>

#include "common/base/json_text.h"
#include "common/text/base64.h"
#include "ingest/write_api/rows/base64.h"
#include "ingest/write_api/rows/fit_value.h"

namespace tusk::sql::ingest {
namespace {

constexpr size_t kMaxDeadLetterBytes = 32 << 20;  // names of fields are not on the wire, and may be most of it

class JsonWalk {
 public:
  // `members`: room for the fields of the structs at hand.
  JsonWalk(const JsonReader& reader, bool ignores_unknown, std::vector<const JsonNode*>& members, RowSink& sink)
      : reader_(reader), ignores_unknown_(ignores_unknown), members_(members), sink_(sink) {}

  void Fields(const Column& owner, const JsonNode& object) {
    const size_t first = members_.size(), count = owner.children.size();
    members_.resize(first + count);
    size_t likely = 0;  // most rows have the order of the columns
    for (const JsonNode* key = object.first(); key != object.next(); key = key->next()->next()) {
      const std::string_view name = reader_.TextOf(*key);
      const int place = likely < count && owner.children[likely].name == name ? static_cast<int>(likely) : owner.PlaceOf(name);
      if (place >= 0) {
        if (std::exchange(members_[first + place], key->next()) != nullptr)
          sink_.Fail("The row has two values for " + owner.children[place].path + "; leave one out.");
        likely = place + 1;
      } else if (!ignores_unknown_) {
        sink_.Fail((owner.path.empty() ? "The table has no column " : "The field " + owner.path + " has no field ") +
                   QuoteJson(name.substr(0, 100)) + "; add it, or leave it out of the row.");
      }
    }
    for (size_t i = 0; i < count; ++i)
      members_[first + i] == nullptr ? sink_.Default(owner.children[i]) : Value(owner.children[i], *members_[first + i]);
    members_.resize(first);
  }

  void Value(const Column& column, const JsonNode& node) {
    const std::string_view text = reader_.TextOf(node);
    if (node.kind == JsonNode::Kind::kNull) return sink_.Null(column);
    if (column.is_nested())
      return node.kind == JsonNode::Kind::kString ? ReadJsonText(column, text, sink_) : Nested(column, node);
    switch (node.kind) {
      case JsonNode::Kind::kFalse:
      case JsonNode::Kind::kTrue:
        return sink_.Value(column, {.type = Scalar::Type::kBool, .integer = node.kind == JsonNode::Kind::kTrue});
      case JsonNode::Kind::kNumber: return sink_.Value(column, {.type = Scalar::Type::kNumber, .text = text});
      case JsonNode::Kind::kString:
        return column.kind == Column::Kind::kBytes ? Bytes(column, text) : sink_.Value(column, {.text = text});
      default: break;
    }
    std::string whole;
    reader_.AppendAsJson(node, &whole);
    sink_.Value(column, {.text = whole});
  }

  void Nested(const Column& column, const JsonNode& node) {
    const bool is_object = node.kind == JsonNode::Kind::kObject;
    if (column.kind == Column::Kind::kStruct && is_object) {
      sink_.BeginStruct(column);
      Fields(column, node);
    } else if (column.kind == Column::Kind::kList && node.kind == JsonNode::Kind::kArray) {
      sink_.BeginList(column, node.count);
      for (const JsonNode* element = node.first(); element != node.next(); element = element->next())
        Value(column.children.front(), *element);
    } else if (column.is_map && is_object) {
      sink_.BeginList(column, node.count);
      const Column& entry = column.children.front();
      for (const JsonNode* key = node.first(); key != node.next(); key = key->next()->next()) {
        sink_.BeginStruct(entry);
        Value(entry.children[0], *key);
        Value(entry.children[1], *key->next());
        sink_.End(entry);
      }
    } else {
      return sink_.Fail("The field " + column.path + " is " + column.TypeName() + " and takes a JSON " +
                        (column.kind == Column::Kind::kList ? "array." : "object."));
    }
    sink_.End(column);
  }

 private:
  void Bytes(const Column& column, std::string_view text) {
    const auto bytes = FromBase64(text);
    if (!bytes) return sink_.Fail("The field " + column.path + " is BYTES and takes Base64 in JSON.");
    sink_.Value(column, {.type = Scalar::Type::kBytes, .text = *bytes});
  }

  const JsonReader& reader_;
  const bool ignores_unknown_;
  std::vector<const JsonNode*>& members_;
  RowSink& sink_;
};

class JsonSink final : public RowSink {
 public:
  void Null(const Column& column) override { Begin(column) += "null"; }
  void Default(const Column&) override {}
  void Value(const Column& column, const Scalar& value) override { AppendJson(column, value, &Begin(column)); }
  void BeginList(const Column& column, size_t) override { Begin(column) += '['; }
  void BeginStruct(const Column& column) override { Begin(column) += '{'; }
  void End(const Column& column) override { text_ += column.kind == Column::Kind::kList ? ']' : '}'; }
  void Fail(std::string) override { failed_ = true; }

  std::optional<std::string> Take() { return failed_ ? std::nullopt : std::optional(std::move(text_) + "}"); }

 private:
  std::string& Begin(const Column& column) {
    if (text_.size() > kMaxDeadLetterBytes) text_ = "{", failed_ = true;
    if (text_.back() != '{' && text_.back() != '[') text_ += ',';
    if (!column.name.empty()) text_ += QuoteJson(column.name) + ":";
    return text_;
  }

  std::string text_ = "{";
  bool failed_ = false;
};

}  // namespace

void JsonRows::Read(size_t row, RowSink& sink) {
  if (const Status read = reader_.Read(rows_[row]); !read.ok()) return sink.Fail("The row is not JSON: " + read.message() + ".");
  if (reader_.root().kind != JsonNode::Kind::kObject)
    return sink.Fail("The row is JSON, but no object with the names of columns.");
  JsonWalk(reader_, ignores_unknown_, members_, sink).Fields(schema_.row, reader_.root());
}

void ReadJsonText(const Column& column, std::string_view text, RowSink& sink) {
  JsonReader reader;
  if (const Status read = reader.Read(text); !read.ok())
    return sink.Fail("The field " + column.path + " is " + column.TypeName() + ", and its text is not JSON: " + read.message() +
                     ".");
  std::vector<const JsonNode*> members;
  JsonWalk(reader, false, members, sink).Nested(column, reader.root());
}

std::string RowAsJson(RowSource& rows, size_t row) {
  JsonSink sink;
  rows.Read(row, sink);
  if (auto text = sink.Take(); text && CheckJson(*text).ok()) return std::move(*text);
  const std::string_view raw = rows.Raw(row);
  if (JsonReader reader; reader.Read(raw).ok() && reader.root().kind == JsonNode::Kind::kObject) return std::string(raw);
  return R"({"unreadable":")" + text::ToBase64(raw) + "\"}";
}

}  // namespace tusk::sql::ingest
