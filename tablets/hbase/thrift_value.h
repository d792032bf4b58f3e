// The declarations against which the arguments of HBase's calls are checked.
//
// Thread: values.
#pragma once

#include <vector>

#include "common/base/status.h"
#include "common/thrift/value.h"

namespace tusk::tablets::hbase {

using thrift::ThriftType;
using thrift::ThriftValue;

struct ThriftField {
  const char* name;
  ThriftType type;
  bool is_required = false;
  // The fields of a struct, whose ids count from 1, or the element of a list.
  std::vector<ThriftField> parts = {};
};

// Checks the types in a value, and names its fields. Fields that are not declared stay without a name, as Thrift ignores them.
Status BindFields(const ThriftField& declared, ThriftValue* value);

}  // namespace tusk::tablets::hbase
