// Errors as the Java exceptions by whose classes HBase's client decides to retry, to look for another server, or to give up.
//
// Thread: pure functions.
#pragma once

#include <string>

#include "common/base/result.h"
#include "tablets/hbase/rpc/hbase.pb.h"

namespace tusk::tablets::hbase {

// A message that begins with the name of a class and a colon gets that class. Otherwise the code decides.
pb::Exception ToException(const Status& error);
// The form for one action of a batch.
void SetException(const Status& error, pb::Pair* exception);

inline Status NotSupported(const std::string& what) {
  return {Code::kUnimplemented, what + " is not supported; docs/tablets/hbase-java.md lists what is"};
}

template <class Message>
Result<Message> Decode(std::string_view bytes) {
  Message message;
  if (message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) return message;
  return InvalidArgument("a part of the request is no valid " + message.GetTypeName());
}

}  // namespace tusk::tablets::hbase
