// Why a call or an append fails, in the codes by which BigQuery's clients decide whether to try again. Thread: values.
#pragma once

#include <chrono>
#include <string>

#include "common/base/status.h"

namespace tusk::sql::ingest {

struct Refusal {
  enum class Kind {  // gRPC's numbers
    kInvalidArgument = 3,
    kNotFound = 5,
    kAlreadyExists = 6,
    kPermissionDenied = 7,
    kResourceExhausted = 8,
    kFailedPrecondition = 9,
    kAborted = 10,
    kOutOfRange = 11,
    kUnavailable = 14,
    kUnauthenticated = 16
  };
  enum class Reason {  // StorageError's numbers
    kNone,
    kTableNotFound,
    kAlreadyCommitted,
    kStreamNotFound,
    kStreamType,
    kStreamState,
    kFinalized,
    kExtraFields,
    kOffsetExists,
    kOffsetBeyond
  };
  Kind kind = Kind::kInvalidArgument;
  std::string message;
  Reason reason = Reason::kNone;
  std::chrono::milliseconds wait{0};  // before another try

  // Clients then connect anew, and send all again that has no answer. Whether the rows were written is not known.
  bool ends_connection() const { return kind == Kind::kUnavailable || kind == Kind::kAborted; }
};

// Of the file system or the engine, about a table.
Refusal RefusalOf(const Status& status);

}  // namespace tusk::sql::ingest
