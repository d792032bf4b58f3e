// The parts of Thrift's codec that HBase's calls use.
#pragma once

#include "common/thrift/codec.h"
#include "tablets/hbase/thrift_value.h"
#include "tablets/model/limits.h"

namespace tusk::tablets::hbase {

using thrift::MessageHeader;
using thrift::MessageKind;
using thrift::MessageLimits;
using thrift::ThriftMessage;
using thrift::ThriftReader;

static_assert(thrift::kMaxMessageBytes == kMaxRequestBytes);

}  // namespace tusk::tablets::hbase
