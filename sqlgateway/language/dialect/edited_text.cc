#include "sqlgateway/language/dialect/edited_text.h"

#include <algorithm>
#include <span>

#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

class EditedText {
 public:
  EditedText(std::string_view original, const std::vector<TextEdit>& edits) : edits_(edits) {
    size_t copied = 0;
    for (const TextEdit& edit : edits) {
      text_ += original.substr(copied, edit.begin - copied);
      begins_.push_back(text_.size());
      text_ += edit.text;
      copied = edit.end;
    }
    text_ += original.substr(copied);
  }

  const std::string& text() const { return text_; }

  int OriginalOf(int location) const {
    const auto byte = static_cast<size_t>(location);
    const auto before = static_cast<size_t>(std::ranges::upper_bound(begins_, byte) - begins_.begin());
    if (location < 0 || before == 0) return location;
    const TextEdit& edit = edits_[before - 1];
    const size_t distance = byte - begins_[before - 1];
    return static_cast<int>(distance < edit.text.size() ? edit.begin : edit.end + distance - edit.text.size());
  }

  // `position` is in characters from 1.
  int LocationOf(size_t position) const {
    size_t byte = 0;
    for (size_t seen = 0; byte < text_.size(); ++byte) {
      if ((text_[byte] & 0xC0) != 0x80 && ++seen == position) break;
    }
    return static_cast<int>(byte);
  }

  // Protobuf-c's descriptors lead to every node, so that no kind can be forgotten.
  void RestoreLocations(ProtobufCMessage* message) const {
    if (message == nullptr) return;
    for (const ProtobufCFieldDescriptor& field : std::span(message->descriptor->fields, message->descriptor->n_fields)) {
      if (field.type == PROTOBUF_C_TYPE_INT32 && std::string_view(field.name) == "location")
        FieldAt<int32_t>(message, field.offset) = OriginalOf(FieldAt<int32_t>(message, field.offset));
      if (field.type != PROTOBUF_C_TYPE_MESSAGE) continue;
      if (field.label == PROTOBUF_C_LABEL_REPEATED) {
        for (ProtobufCMessage* item :
             std::span(FieldAt<ProtobufCMessage**>(message, field.offset), FieldAt<size_t>(message, field.quantifier_offset)))
          RestoreLocations(item);
      } else if ((field.flags & PROTOBUF_C_FIELD_FLAG_ONEOF) == 0 ||
                 FieldAt<uint32_t>(message, field.quantifier_offset) == field.id) {
        RestoreLocations(FieldAt<ProtobufCMessage*>(message, field.offset));
      }
    }
  }

 private:
  template <class Field>
  static Field& FieldAt(ProtobufCMessage* message, unsigned offset) {
    return *reinterpret_cast<Field*>(reinterpret_cast<char*>(message) + offset);
  }

  const std::vector<TextEdit>& edits_;
  std::string text_;
  // Where each replacement begins in text_.
  std::vector<size_t> begins_;
};

}  // namespace

Result<SyntaxTree> ParseEdited(const std::string& text, const std::vector<TextEdit>& edits) {
  if (edits.empty()) return SyntaxTree::Parse(text);
  const EditedText edited(text, edits);
  Result<SyntaxTree> tree = SyntaxTree::Parse(edited.text());
  if (!tree.ok()) {
    SqlError error = FromStatus(tree.status());
    if (error.position > 0) error.position = PositionOf(text, edited.OriginalOf(edited.LocationOf(error.position)));
    return ToStatus(error);
  }
  for (PgQuery__RawStmt* statement : tree->statements()) {
    const int end = edited.OriginalOf(statement->stmt_location + statement->stmt_len);
    statement->stmt_location = edited.OriginalOf(statement->stmt_location);
    // The last statement has no length.
    if (statement->stmt_len > 0) statement->stmt_len = end - statement->stmt_location;
    edited.RestoreLocations(&statement->stmt->base);
  }
  return tree;
}

}  // namespace tusk::sql::dialect
