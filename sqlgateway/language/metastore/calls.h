// Decodes a call of any method into one form, and encodes its result or its error as that method declares.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/thrift/codec.h"
#include "sqlgateway/language/metastore/methods.h"
#include "sqlgateway/language/metastore/objects.h"

namespace tusk::sql::metastore {

inline constexpr thrift::MessageLimits kCallLimits{64 << 20, 2'000'000};

struct Request {
  Operation operation = Operation::kNothing;
  // Both are in lower case. A listing has patterns here, of which the empty one matches all names.
  std::string database{}, table{};
  // A filter, a user, a token, a function or a default value.
  std::string text{};
  std::string renewer{};
  // The values of one partition, or of the first columns of some, where an empty one matches any.
  std::vector<std::string> values{};
  // The names of partitions, of tables, or of table types.
  std::vector<std::string> names{};
  bool has_names = false;
  size_t limit = SIZE_MAX;
  // `is_lenient` stands for IF EXISTS and IF NOT EXISTS.
  bool deletes_data = false, cascades = false, is_lenient = false;
  Database new_database{};
  Table new_table{};
  std::vector<Partition> partitions{};
};

// Errors: kInvalidArgument.
Result<Request> DecodeRequest(const thrift::ThriftMessage& call);
// The call must have been decoded. A method without a result takes a value that does not exist.
std::string EncodeReply(thrift::MessageHeader call, ThriftValue result);
// The SQLSTATE chooses the exception.
std::string EncodeFailure(thrift::MessageHeader call, const Status& failure);

// The kind of TApplicationException after which clients try an older or a newer method.
inline constexpr int kUnknownMethod = 1;

}  // namespace tusk::sql::metastore
