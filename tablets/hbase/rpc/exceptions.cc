#include "tablets/hbase/rpc/exceptions.h"

namespace tusk::tablets::hbase {
namespace {

constexpr std::string_view kNamedExceptions[] = {"TableNotFoundException",
                                                 "TableExistsException",
                                                 "TableNotEnabledException",
                                                 "TableNotDisabledException",
                                                 "NamespaceNotFoundException",
                                                 "NamespaceExistException",
                                                 "InvalidFamilyOperationException",
                                                 "UnknownScannerException",
                                                 "MultiActionResultTooLarge",
                                                 "constraint.ConstraintException",
                                                 "ipc.FatalConnectionException",
                                                 "exceptions.OutOfOrderScannerNextException",
                                                 "exceptions.UnknownProtocolException",
                                                 "regionserver.NoSuchColumnFamilyException"};

std::string_view ExceptionOfCode(Code code) {
  switch (code) {
    case Code::kNotLeader: return "NotServingRegionException";
    case Code::kResourceExhausted: return "RegionTooBusyException";
    case Code::kUnavailable:
    case Code::kDeadlineExceeded:
    case Code::kIoError:
    case Code::kStaleEpoch:
    case Code::kSafeMode:
    case Code::kCancelled: return "HBaseIOException";
    case Code::kPermissionDenied: return "security.AccessDeniedException";
    default: return "DoNotRetryIOException";
  }
}

}  // namespace

pb::Exception ToException(const Status& error) {
  std::string_view name = ExceptionOfCode(error.code()), message = error.message();
  pb::Exception exception;
  exception.set_do_not_retry(name == "DoNotRetryIOException" || error.code() == Code::kPermissionDenied);
  for (const std::string_view known : kNamedExceptions) {
    const std::string prefix = std::string(known.substr(known.rfind('.') + 1)) + ": ";
    if (!message.starts_with(prefix)) continue;
    name = known;
    message.remove_prefix(prefix.size());
    break;
  }
  exception.set_class_name("org.apache.hadoop.hbase." + std::string(name));
  exception.set_stack_trace(exception.class_name() + ": " + std::string(message));
  return exception;
}

void SetException(const Status& error, pb::Pair* exception) {
  const pb::Exception whole = ToException(error);
  exception->set_name(whole.class_name());
  exception->set_value(whole.stack_trace());
}

}  // namespace tusk::tablets::hbase
