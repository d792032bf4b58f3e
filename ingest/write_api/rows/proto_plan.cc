#include "ingest/write_api/rows/proto_plan.h"

#include <absl/strings/ascii.h>
#include <absl/strings/escaping.h>
#include <google/protobuf/unknown_field_set.h>

#include <algorithm>
#include <bit>
#include <cstdlib>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "ingest/write_api/rows/fit_value.h"

namespace tusk::sql::ingest {
namespace {

using google::protobuf::DescriptorProto;
using ProtoField = google::protobuf::FieldDescriptorProto;
using Form = FieldPlan::Form;

constexpr size_t kMaxDescriptorBytes = 1 << 20, kMaxTypes = 10'000, kLongestName = 1024, kMaxEnumValues = 1'000'000;
constexpr int kColumnNameOption = 454943157;  // for columns whose names are none of fields

std::string ColumnNameOf(const ProtoField& field) {
  const auto& options = field.options().unknown_fields();
  for (int i = 0; i < options.field_count(); ++i) {
    if (options.field(i).number() == kColumnNameOption &&
        options.field(i).type() == google::protobuf::UnknownField::TYPE_LENGTH_DELIMITED)
      return options.field(i).length_delimited();
  }
  return field.name();
}

// A type of google.protobuf that the descriptor names, and does not have.
std::optional<DescriptorProto> WellKnown(const std::string& name) {
  static const std::map<std::string, ProtoField::Type> kWrappers = {
      {"BoolValue", ProtoField::TYPE_BOOL},     {"BytesValue", ProtoField::TYPE_BYTES},
      {"DoubleValue", ProtoField::TYPE_DOUBLE}, {"FloatValue", ProtoField::TYPE_FLOAT},
      {"Int32Value", ProtoField::TYPE_INT32},   {"Int64Value", ProtoField::TYPE_INT64},
      {"StringValue", ProtoField::TYPE_STRING}, {"UInt32Value", ProtoField::TYPE_UINT32},
      {"UInt64Value", ProtoField::TYPE_UINT64}};
  DescriptorProto type;
  type.set_name(name);
  const auto add = [&type](const char* field_name, ProtoField::Type field_type) {
    ProtoField& field = *type.add_field();
    field.set_name(field_name);
    field.set_number(type.field_size());
    field.set_type(field_type);
  };
  if (const auto wrapper = kWrappers.find(name); wrapper != kWrappers.end()) add("value", wrapper->second);
  if (name == "Timestamp" || name == "Duration") add("seconds", ProtoField::TYPE_INT64), add("nanos", ProtoField::TYPE_INT32);
  return type.field_size() > 0 ? std::optional(std::move(type)) : std::nullopt;
}

std::string DefaultOnWire(const ProtoField& field, const FieldPlan& plan) {
  const std::string& text = field.default_value();
  const auto number = static_cast<int64_t>(std::strtoull(text.c_str(), nullptr, 0));  // also of negative ones
  ByteWriter wire;
  const auto fixed = [&wire](auto value) { wire.Bytes({reinterpret_cast<const char*>(&value), sizeof value}); };
  switch (std::string bytes; plan.type) {
    case ProtoField::TYPE_DOUBLE: fixed(std::strtod(text.c_str(), nullptr)); break;
    case ProtoField::TYPE_FLOAT: fixed(std::strtof(text.c_str(), nullptr)); break;
    case ProtoField::TYPE_FIXED64:
    case ProtoField::TYPE_SFIXED64: fixed(number); break;
    case ProtoField::TYPE_FIXED32:
    case ProtoField::TYPE_SFIXED32: fixed(static_cast<int32_t>(number)); break;
    case ProtoField::TYPE_SINT32:
    case ProtoField::TYPE_SINT64: wire.Signed(number); break;
    case ProtoField::TYPE_BOOL: wire.Number(text == "true"); break;
    case ProtoField::TYPE_STRING: wire.Text(text); break;
    case ProtoField::TYPE_BYTES: wire.Text(absl::CUnescape(text, &bytes) ? bytes : text); break;
    case ProtoField::TYPE_ENUM: {
      const auto named = std::ranges::find(plan.enum_names, text, [](const auto& value) { return value.second; });
      wire.Number(static_cast<uint64_t>(named == plan.enum_names.end() ? 0 : named->first));
      break;
    }
    default: wire.Number(static_cast<uint64_t>(number));
  }
  return wire.Take();
}

// What is kept for each type, or read for each row, is small.
bool IsModest(const DescriptorProto& type, size_t path_bytes, size_t* types) {
  const auto is_short = [](const auto& named) { return named.name().size() <= kLongestName; };
  path_bytes += type.name().size() + 1;
  return path_bytes <= kLongestName && (*types += 1 + type.enum_type_size()) <= kMaxTypes &&
         std::ranges::all_of(type.field(),
                             [](const ProtoField& field) { return field.default_value().size() <= kLongestName; }) &&
         std::ranges::all_of(
             type.enum_type(),
             [&](const auto& names) { return is_short(names) && std::ranges::all_of(names.value(), is_short); }) &&
         std::ranges::all_of(type.nested_type(),
                             [&](const DescriptorProto& nested) { return IsModest(nested, path_bytes, types); });
}

class ProtoPlanner {
 public:
  explicit ProtoPlanner(const DescriptorProto& root) { Note(root, "." + root.name()); }

  Result<MessagePlan> Message(const DescriptorProto& type, const Column& owner) {
    MessagePlan plan{std::vector<FieldPlan>(owner.children.size()), {}};
    for (const ProtoField& field : type.field()) {
      const std::string name = ColumnNameOf(field);
      const int place = owner.PlaceOf(name);
      if (place < 0) return NotFound(owner.path.empty() ? name : owner.path + "." + name);
      if (plan.fields[place].form != Form::kUnsent)
        return InvalidArgument("The proto descriptor has two fields for " + owner.children[place].path + ".");
      TUSK_ASSIGN(plan.fields[place], Field(field, type, owner.children[place]));
      plan.places.emplace_back(field.number(), place);
    }
    for (size_t i = 0; i < plan.fields.size(); ++i) {
      const Column& column = owner.children[i];
      if (plan.fields[i].form == Form::kUnsent && column.required && column.default_sql.empty())
        return InvalidArgument("The field " + column.path +
                               " is REQUIRED in the table, and the proto descriptor lacks it; add it there.");
    }
    std::ranges::sort(plan.places);
    if (const auto twice = std::ranges::adjacent_find(plan.places, {}, [](const auto& place) { return place.first; });
        twice != plan.places.end())
      return InvalidArgument("The proto descriptor has two fields with the number " + std::to_string(twice->first) + ".");
    return plan;
  }

 private:
  template <class Type>
  using Types = std::multimap<std::string, std::pair<std::string, const Type*>>;  // by name, with those of the types around it

  void Note(const DescriptorProto& type, const std::string& path) {
    paths_[&type] = path;
    messages_.insert({type.name(), {path, &type}});
    for (const auto& nested : type.enum_type()) enums_.insert({nested.name(), {path + "." + nested.name(), &nested}});
    for (const auto& nested : type.nested_type()) Note(nested, path + "." + nested.name());
  }

  // Libraries leave the package in names or not, so the type counts whose path ends them, or else the nearest of that name.
  template <class Type>
  const Type* Find(const Types<Type>& types, const std::string& name, const DescriptorProto& user) {
    const Type* found = nullptr;
    for (auto [type, end] = types.equal_range(name.substr(name.rfind('.') + 1)); type != end; ++type) {
      const auto& [path, candidate] = type->second;
      if (name.ends_with(path) || path == paths_[&user] + "." + name) return candidate;
      if (found == nullptr) found = candidate;
    }
    return found;
  }

  Result<FieldPlan> Field(const ProtoField& field, const DescriptorProto& user, const Column& column) {
    const bool repeated = field.label() == ProtoField::LABEL_REPEATED;
    const auto mismatch = [&] {
      const std::string type =
          field.has_type_name() ? field.type_name() : absl::AsciiStrToLower(ProtoField::Type_Name(field.type()).substr(5));
      return InvalidArgument("The proto field " + field.name() + " is " + (repeated ? "repeated " : "") + type +
                             ", which the field " + column.path + " of the type " + column.TypeName() +
                             " does not take; change either.");
    };
    if (repeated && column.kind != Column::Kind::kList) return mismatch();
    const Column& target = repeated ? column.children.front() : column;
    FieldPlan plan{.form = Form::kPlain, .type = field.type(), .repeated = repeated, .message = {}};
    const auto* const names = field.has_type_name() ? Find(enums_, field.type_name(), user) : nullptr;
    if (!field.has_type()) plan.type = names != nullptr ? ProtoField::TYPE_ENUM : ProtoField::TYPE_MESSAGE;
    if (plan.type == ProtoField::TYPE_GROUP) return mismatch();
    if (plan.type != ProtoField::TYPE_MESSAGE) {
      if (!Takes(target, ScalarTypeOf(plan.type)) && plan.type != ProtoField::TYPE_STRING) return mismatch();
      if (names != nullptr) {
        if ((enum_values_ += names->value_size()) > kMaxEnumValues)
          return InvalidArgument("The fields of the proto descriptor have too many values of enumerations; send texts.");
        for (const auto& value : names->value()) plan.enum_names.emplace(value.number(), value.name());
      }
      if (field.has_default_value() && !repeated) plan.default_value = DefaultOnWire(field, plan);
      return plan;
    }
    const auto known = WellKnown(field.type_name().substr(field.type_name().rfind('.') + 1));
    const DescriptorProto* type = Find(messages_, field.type_name(), user);
    if (type == nullptr && known) type = &*known;
    if (type == nullptr)
      return InvalidArgument("The proto descriptor does not have the type " + field.type_name() + " of " + field.name() +
                             "; nest it in the row's message.");
    if (target.kind == Column::Kind::kStruct) {
      plan.form = Form::kStruct;
      TUSK_ASSIGN(plan.message.emplace_back(), Message(*type, target));
    } else if (!PlanPlainMessage(*type, target, &plan)) {
      return mismatch();
    }
    return plan;
  }

  // Libraries copy the types of google.protobuf into the descriptor under other names, so they are known by their fields.
  static bool PlanPlainMessage(const DescriptorProto& type, const Column& target, FieldPlan* plan) {
    MessagePlan& message = plan->message.emplace_back();
    std::string names;
    for (const ProtoField& field : type.field()) {
      if (field.label() == ProtoField::LABEL_REPEATED || field.has_type_name() || !field.has_type()) return false;
      if (field.type() == ProtoField::TYPE_MESSAGE || field.type() == ProtoField::TYPE_GROUP) return false;
      message.places.emplace_back(field.number(), message.fields.size());
      FieldPlan& part = message.fields.emplace_back(FieldPlan{.form = Form::kPlain, .type = field.type(), .message = {}});
      part.default_value = DefaultOnWire(ProtoField(), part);
      names += field.name() + " ";
    }
    std::ranges::sort(message.places);
    if (names == "value ") return plan->form = Form::kWrapped, Takes(target, ScalarTypeOf(message.fields.front().type));
    plan->form = type.name().ends_with("Duration") ? Form::kDuration : Form::kInstant;
    return names == "seconds nanos " &&
           Takes(target, plan->form == Form::kDuration ? Scalar::Type::kDuration : Scalar::Type::kInstant);
  }

  std::map<const DescriptorProto*, std::string> paths_;
  size_t enum_values_ = 0;  // each field has its own
  Types<DescriptorProto> messages_;
  Types<google::protobuf::EnumDescriptorProto> enums_;
};

}  // namespace

Scalar::Type ScalarTypeOf(FieldPlan::WireType type) {
  switch (type) {
    case ProtoField::TYPE_BOOL: return Scalar::Type::kBool;
    case ProtoField::TYPE_FLOAT: return Scalar::Type::kFloat;
    case ProtoField::TYPE_DOUBLE: return Scalar::Type::kDouble;
    case ProtoField::TYPE_STRING: return Scalar::Type::kText;
    case ProtoField::TYPE_BYTES: return Scalar::Type::kBytes;
    case ProtoField::TYPE_ENUM: return Scalar::Type::kEnum;
    case ProtoField::TYPE_UINT64:
    case ProtoField::TYPE_FIXED64: return Scalar::Type::kUnsigned;
    default: return Scalar::Type::kSigned;
  }
}

Result<MessagePlan> PlanProto(const DescriptorProto& descriptor, const Schema& schema) {
  size_t types = 0;
  if (descriptor.ByteSizeLong() > kMaxDescriptorBytes || !IsModest(descriptor, 0, &types))
    return InvalidArgument(
        "The proto descriptor has over 1 MB or 10,000 types, or names or default values of over 1,024 bytes; leave out what rows "
        "do not use.");
  return ProtoPlanner(descriptor).Message(descriptor, schema.row);
}

}  // namespace tusk::sql::ingest
