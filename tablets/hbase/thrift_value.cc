#include "tablets/hbase/thrift_value.h"

#include "common/base/try.h"

namespace tusk::tablets::hbase {

Status BindFields(const ThriftField& declared, ThriftValue* value) {
  if (value->type != declared.type) {
    return InvalidArgument(std::string(declared.name) + " has the wrong type; generate the client from HBase's Hbase.thrift, " +
                           "not from that of Thrift 2");
  }
  if (declared.type == ThriftType::kList) {
    for (ThriftValue& element : value->parts) TUSK_TRY(BindFields(declared.parts[0], &element));
  }
  if (declared.type != ThriftType::kStruct) return OkStatus();
  for (ThriftValue& field : value->parts) {
    if (field.id < 1 || static_cast<size_t>(field.id) > declared.parts.size()) continue;
    const ThriftField& part = declared.parts[static_cast<size_t>(field.id) - 1];
    if ((*value)[part.name].exists()) return InvalidArgument(std::string(part.name) + " is given twice; give it once");
    TUSK_TRY(BindFields(part, &field));
    field.name = part.name;
  }
  for (const ThriftField& part : declared.parts) {
    if (part.is_required && !(*value)[part.name].exists()) {
      return InvalidArgument(std::string(declared.name) + " needs " + part.name + ", which is missing");
    }
  }
  return OkStatus();
}

}  // namespace tusk::tablets::hbase
