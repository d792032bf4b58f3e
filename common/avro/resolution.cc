#include "common/avro/resolution.h"

#include <algorithm>
#include <deque>
#include <map>

#include "common/avro/block_codec.h"
#include "common/base/try.h"
#include "common/text/hex.h"

namespace tusk::avro {

struct Resolver::Step {
  enum class Action : uint8_t { kFail, kCopy, kToFloat, kRescale, kToString, kEnum, kItems, kRecord, kFromUnion, kToUnion };
  // A field of the writer, or a default of the reader. A field that the reader lacks has no step.
  struct Part {
    const Node* written = nullptr;
    const Step* step = nullptr;
    const Field* read = nullptr;
  };

  Action action = Action::kFail;
  const Node* writer = nullptr;
  const Node* reader = nullptr;
  std::string error{};
  // The step for the items, for the reader's branch, or for each of the writer's branches.
  std::vector<const Step*> next{};
  // The reader's index of each of the writer's symbols, which is -1 if there is none, or the index of the reader's branch.
  std::vector<int64_t> indexes{};
  std::vector<Part> parts{};
  bool is_in_order = true;
};

namespace {

using Step = Resolver::Step;
using Action = Step::Action;

constexpr size_t kMaxSteps = 4 * kMaxSchemaNodes;

bool IsInstant(Logical logical) { return logical == Logical::kTimestamp || logical == Logical::kLocalTimestamp; }

std::string DescribeType(const Node& node) {
  constexpr std::string_view kLogicalWords[] = {"",          "decimal",         "uuid",    "date", "time",
                                                "timestamp", "local timestamp", "duration"};
  if (node.logical == Logical::kNone) return std::string(TypeName(node));
  const std::string digits = "(" + std::to_string(node.precision) + "," + std::to_string(node.scale) + ")";
  return std::string(kLogicalWords[static_cast<size_t>(node.logical)]) + (node.logical == Logical::kDecimal ? digits : "");
}

// Returns the action for two types of which neither is a union.
Action ActionFor(const Node& writer, const Node& reader, AddedLogicalTypes added) {
  const Kind from = writer.kind, to = reader.kind;
  const bool is_plain_string = to == Kind::kString && reader.logical == Logical::kNone;
  if (is_plain_string && (writer.logical == Logical::kDecimal || from == Kind::kEnum)) return Action::kToString;
  if (writer.logical == Logical::kNone && reader.logical != Logical::kNone && added == AddedLogicalTypes::kRefuse)
    return Action::kFail;
  if (writer.logical != Logical::kNone && reader.logical != Logical::kNone) {
    if (writer.logical != reader.logical && !(IsInstant(writer.logical) && IsInstant(reader.logical))) return Action::kFail;
    if (writer.scale != reader.scale || writer.precision > reader.precision) return Action::kFail;
    if (writer.units_per_second != reader.units_per_second) return Action::kRescale;
  }
  if (from == Kind::kFixed && (to == Kind::kString || to == Kind::kBytes)) return Action::kToString;
  if (from >= Kind::kInt && from < to && to <= Kind::kDouble) return to == Kind::kLong ? Action::kCopy : Action::kToFloat;
  if ((from == Kind::kBytes && to == Kind::kString) || (from == Kind::kString && to == Kind::kBytes)) return Action::kCopy;
  if (from != to || writer.size != reader.size) return Action::kFail;
  if (from == Kind::kArray || from == Kind::kMap) return Action::kItems;
  return from == Kind::kRecord ? Action::kRecord : from == Kind::kEnum ? Action::kEnum : Action::kCopy;
}

class ResolutionPlanner {
 public:
  ResolutionPlanner(std::deque<Step>* steps, AddedLogicalTypes added) : steps_(*steps), added_(added) {}

  // `has_rivals` says that the writer is one of several named types of its kind in a union.
  const Step* Plan(const Node& writer, const Node& reader, bool has_rivals, int depth) {
    const auto [known, is_new] = planned_.try_emplace({&writer, &reader, has_rivals});
    if (!is_new) return known->second;
    Step& step = steps_.emplace_back(Step{.writer = &writer, .reader = &reader});
    known->second = &step;
    if (depth > 2 * kMaxDepth || steps_.size() > kMaxSteps) {
      step.error = "the schemas are too complex";
    } else if (&writer == &reader) {
      step.action = Action::kCopy;
    } else if (writer.kind == Kind::kUnion) {
      PlanFromUnion(&step, depth);
    } else if (reader.kind == Kind::kUnion) {
      PlanToUnion(&step, has_rivals, depth);
    } else if (!has_rivals || reader.kind != writer.kind || NamesMatch(writer, reader)) {
      step.action = ActionFor(writer, reader, added_);
      if (step.action == Action::kRecord) PlanRecord(&step, depth);
      if (step.action == Action::kEnum) PlanEnum(&step);
      if (step.action == Action::kItems) AddNext(&step, Plan(*writer.items, *reader.items, false, depth + 1));
    }
    if (step.action == Action::kFail && step.error.empty())
      step.error = "the file has " + DescribeType(writer) + ", which cannot be read as " + DescribeType(reader);
    return &step;
  }

 private:
  static void Fail(Step* step, std::string error) {
    step->action = Action::kFail;
    step->error = std::move(error);
  }

  static void AddNext(Step* step, const Step* next) {
    step->next.push_back(next);
    if (next->action == Action::kFail) Fail(step, next->error);
  }

  void PlanFromUnion(Step* step, int depth) {
    step->action = Action::kFromUnion;
    std::map<Kind, size_t> counts;
    for (const Node* branch : step->writer->branches) ++counts[branch->kind];
    for (const Node* branch : step->writer->branches)
      step->next.push_back(Plan(*branch, *step->reader, counts[branch->kind] > 1, depth + 1));
  }

  // A branch of the same type is preferred to one that the value can be promoted to.
  void PlanToUnion(Step* step, bool has_rivals, int depth) {
    const Node& writer = *step->writer;
    const std::vector<const Node*>& branches = step->reader->branches;
    const auto is_same_kind = [&](const Node* branch) { return branch->kind == writer.kind; };
    auto found =
        std::ranges::find_if(branches, [&](const Node* branch) { return is_same_kind(branch) && branch->name == writer.name; });
    if (found == branches.end())
      found =
          std::ranges::find_if(branches, [&](const Node* branch) { return is_same_kind(branch) && NamesMatch(writer, *branch); });
    const bool may_be_renamed = !has_rivals && std::ranges::count_if(branches, is_same_kind) == 1;
    if (found == branches.end()) {
      found = std::ranges::find_if(branches, [&](const Node* branch) {
        return is_same_kind(branch) ? may_be_renamed : ActionFor(writer, *branch, added_) != Action::kFail;
      });
    }
    if (found == branches.end())
      return Fail(step, "the file has " + DescribeType(writer) + ", which fits no branch of the reader's union");
    step->action = Action::kToUnion;
    step->indexes.push_back(found - branches.begin());
    AddNext(step, Plan(writer, **found, false, depth + 1));
  }

  static void PlanEnum(Step* step) {
    std::map<std::string_view, int64_t> indexes;
    for (const std::string& symbol : step->reader->symbols) indexes.emplace(symbol, &symbol - step->reader->symbols.data());
    const int64_t fallback = step->reader->default_symbol ? static_cast<int64_t>(*step->reader->default_symbol) : -1;
    for (const std::string& symbol : step->writer->symbols)
      step->indexes.push_back(indexes.contains(symbol) ? indexes[symbol] : fallback);
  }

  void PlanRecord(Step* step, int depth) {
    const std::vector<Field>& wanted = step->reader->fields;
    std::vector<bool> is_given(wanted.size());
    for (const Field& written : step->writer->fields) {
      Step::Part part{.written = written.type, .read = FindReaderField(*step->reader, *step->writer, written)};
      if (part.read != nullptr) {
        const auto index = static_cast<size_t>(part.read - wanted.data());
        if (is_given[index]) return Fail(step, "field " + part.read->name + ": the file has several of its aliases");
        is_given[index] = true;
        part.step = Plan(*written.type, *part.read->type, false, depth + 1);
        if (part.step->action == Action::kFail) return Fail(step, "field " + written.name + ": " + part.step->error);
      }
      step->parts.push_back(part);
    }
    for (size_t i = 0; i < wanted.size(); ++i) {
      if (is_given[i]) continue;
      if (!wanted[i].default_datum)
        return Fail(step, "field " + wanted[i].name + ": the file does not have it, and it has no default");
      const auto later = std::ranges::find_if(
          step->parts, [&](const Step::Part& part) { return part.read != nullptr && part.read > &wanted[i]; });
      step->parts.insert(later, {.read = &wanted[i]});
    }
    const Field* expected = wanted.data();
    for (const Step::Part& part : step->parts)
      step->is_in_order = step->is_in_order && (part.read == nullptr || part.read == expected++);
  }

  std::deque<Step>& steps_;
  const AddedLogicalTypes added_;
  std::map<std::tuple<const Node*, const Node*, bool>, const Step*> planned_;
};

void RunStep(const Step& step, Decoder& in, std::string* out, int depth);

void ResolveRecord(const Step& step, Decoder& in, std::string* out, int depth) {
  if (!in.BeginRecord(*step.writer, depth)) return;
  const size_t start = out->size();
  std::vector<std::string> fields(step.is_in_order ? 0 : step.reader->fields.size());
  for (const Step::Part& part : step.parts) {
    if (part.read == nullptr) {
      in.Skip(*part.written, depth + 1);
      continue;
    }
    part.step == nullptr ? void(out->append(*part.read->default_datum)) : RunStep(*part.step, in, out, depth + 1);
    if (!in.ok()) return in.AddContext("field " + part.read->name);
    if (step.is_in_order) continue;
    fields[static_cast<size_t>(part.read - step.reader->fields.data())] = out->substr(start);
    out->resize(start);
  }
  for (const std::string& field : fields) out->append(field);
}

void ResolveToString(const Step& step, Decoder& in, std::string* out) {
  const Node& writer = *step.writer;
  if (writer.kind == Kind::kEnum) {
    if (const size_t symbol = in.Index(writer.symbols.size()); in.ok()) AppendBytes(writer.symbols[symbol], out);
    return;
  }
  const std::string_view bytes = writer.kind == Kind::kFixed ? in.Fixed(writer.size) : in.Bytes();
  if (step.reader->kind == Kind::kString && writer.logical == Logical::kDecimal) {
    const auto text = DecimalText(bytes, writer);
    return text ? AppendBytes(*text, out) : in.Damaged("a decimal has more digits than its precision");
  }
  if (step.reader->kind != Kind::kString || writer.logical != Logical::kUuid) return AppendBytes(bytes, out);
  AppendBytes(text::UuidText(bytes), out);
}

void RunStep(const Step& step, Decoder& in, std::string* out, int depth) {
  const Node& writer = *step.writer;
  if (out->size() > 2 * kMaxBlockBytes)
    return in.Fail(ResourceExhausted("Avro records take more than 512 MiB with the reader's defaults"));
  switch (step.action) {
    case Action::kFail: return in.Fail(InvalidArgument(step.error));
    case Action::kCopy: {
      const char* const start = in.position();
      in.Skip(writer, depth);
      return void(out->append(start, in.position()));
    }
    case Action::kToFloat:
      if (writer.kind == Kind::kFloat) return AppendFloat(static_cast<double>(in.Raw<float>()), out);
      return step.reader->kind == Kind::kFloat ? AppendFloat(static_cast<float>(in.Long()), out)
                                               : AppendFloat(static_cast<double>(in.Long()), out);
    case Action::kRescale: {
      const auto time = RescaleTime(in.Long(), writer.units_per_second, step.reader->units_per_second);
      const bool fits = time && (step.reader->kind == Kind::kLong || std::in_range<int32_t>(*time));
      return fits ? AppendLong(*time, out) : in.Fail(InvalidArgument("a time is out of the range of the reader's type"));
    }
    case Action::kToString: return ResolveToString(step, in, out);
    case Action::kEnum: {
      const size_t symbol = in.Index(writer.symbols.size());
      if (!in.ok()) return;
      if (step.indexes[symbol] >= 0) return AppendLong(step.indexes[symbol], out);
      return in.Fail(InvalidArgument("the reader's enum lacks the symbol " + writer.symbols[symbol] + ", and has no default"));
    }
    case Action::kItems:
      for (size_t count = 1; count > 0 && in.Enter(depth);) {
        AppendLong(static_cast<int64_t>(count = in.ItemCount()), out);
        for (size_t i = 0; i < count && in.ok(); ++i) {
          if (writer.kind == Kind::kMap) AppendBytes(in.Bytes(), out);
          RunStep(*step.next[0], in, out, depth + 1);
        }
      }
      return;
    case Action::kRecord: return ResolveRecord(step, in, out, depth);
    case Action::kFromUnion:
      if (const size_t branch = in.Index(step.next.size()); in.ok()) RunStep(*step.next[branch], in, out, depth);
      return;
    case Action::kToUnion: AppendLong(step.indexes[0], out); return RunStep(*step.next[0], in, out, depth);
  }
}

}  // namespace

Result<Resolver> Resolver::Make(const Schema& writer, const Schema& reader, AddedLogicalTypes added) {
  struct Plan {
    Schema writer, reader;
    std::deque<Step> steps{};
  };
  const auto plan = std::make_shared<Plan>(Plan{writer, reader});
  const Step* const root = ResolutionPlanner(&plan->steps, added).Plan(writer.root(), reader.root(), false, 0);
  if (root->action == Action::kFail)
    return InvalidArgument("the Avro schema of the file does not match the reader's: " + root->error);
  return Resolver(std::shared_ptr<const Step>(plan, root));
}

void Resolver::Resolve(Decoder& in, std::string* out) const { RunStep(*root_, in, out, 0); }

const Field* FindReaderField(const Node& reader, const Node& writer, const Field& written) {
  const auto named = std::ranges::find(reader.fields, written.name, &Field::name);
  if (named != reader.fields.end()) return &*named;
  const auto aliased = std::ranges::find_if(reader.fields, [&](const Field& field) {
    return std::ranges::count(field.aliases, written.name) > 0 &&
           std::ranges::count(writer.fields, field.name, &Field::name) == 0;
  });
  return aliased == reader.fields.end() ? nullptr : &*aliased;
}

bool NamesMatch(const Node& writer, const Node& reader) {
  const auto is_writers = [&](const std::string& name) { return WithoutNamespace(name) == WithoutNamespace(writer.name); };
  return is_writers(reader.name) || std::ranges::any_of(reader.aliases, is_writers);
}

}  // namespace tusk::avro
