#include "common/avro/evolution.h"

#include <algorithm>
#include <deque>
#include <map>
#include <set>

#include "common/avro/resolution.h"

namespace tusk::avro {
namespace {

class SchemaExtender {
 public:
  explicit SchemaExtender(std::deque<Node>* nodes) : nodes_(*nodes) {}
  bool has_changed() const { return has_changed_; }

  const Node* Extend(const Node& writer, const Node& latest, int depth) {
    const Node* const model = writer.kind == Kind::kUnion ? &latest : Counterpart(writer, latest);
    const bool has_parts = writer.kind == Kind::kRecord || writer.kind == Kind::kUnion || writer.items != nullptr;
    if (model == nullptr || !has_parts || depth > kMaxDepth) return &writer;
    const auto [known, is_new] = extended_.try_emplace(&writer);
    if (!is_new) return known->second;
    Node& node = nodes_.emplace_back(writer);
    known->second = &node;
    if (writer.items != nullptr) node.items = Extend(*writer.items, *model->items, depth + 1);
    const bool has_several_records = std::ranges::count(writer.branches, Kind::kRecord, &Node::kind) > 1;
    for (const Node*& branch : node.branches) {
      const Node* const other = Counterpart(*branch, *model);
      if (other != nullptr && (!has_several_records || NamesMatch(*branch, *other))) branch = Extend(*branch, *other, depth + 1);
    }
    if (writer.kind == Kind::kRecord) ExtendFields(writer, *model, &node, depth);
    return &node;
  }

 private:
  // Returns `latest` or that of its branches which stands for the writer's type, or null.
  static const Node* Counterpart(const Node& writer, const Node& latest) {
    if (latest.kind != Kind::kUnion) return latest.kind == writer.kind ? &latest : nullptr;
    const bool is_only = std::ranges::count(latest.branches, writer.kind, &Node::kind) == 1;
    const auto found = std::ranges::find_if(latest.branches, [&](const Node* branch) {
      return branch->kind == writer.kind && (is_only || NamesMatch(writer, *branch));
    });
    return found == latest.branches.end() ? nullptr : *found;
  }

  void ExtendFields(const Node& writer, const Node& latest, Node* node, int depth) {
    std::set<const Field*> matched;
    for (Field& field : node->fields) {
      const Field* const model = FindReaderField(latest, writer, field);
      field.aliases.clear();
      if (model == nullptr || !matched.insert(model).second) continue;
      field.type = Extend(*field.type, *model->type, depth + 1);
      if (field.name == model->name) continue;
      field.aliases = {std::exchange(field.name, model->name)};
      has_changed_ = true;
    }
    for (const Field& field : latest.fields) {
      if (matched.contains(&field) || !field.default_datum) continue;
      node->fields.push_back({field.name, field.type, {}, field.default_datum});
      has_changed_ = true;
    }
  }

  std::deque<Node>& nodes_;
  std::map<const Node*, const Node*> extended_;
  bool has_changed_ = false;
};

}  // namespace

std::optional<Schema> ExtendSchema(const Schema& writer, const Schema& latest) {
  struct Extension {
    Schema writer, latest;
    std::deque<Node> nodes{};
  };
  const auto extension = std::make_shared<Extension>(Extension{writer, latest});
  SchemaExtender extender(&extension->nodes);
  const Node* const root = extender.Extend(writer.root(), latest.root(), 0);
  return extender.has_changed() ? std::optional(Schema(extension, root)) : std::nullopt;
}

}  // namespace tusk::avro
