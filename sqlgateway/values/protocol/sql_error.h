// An error as PostgreSQL's clients know it: a code of five characters, one sentence, and where in the statement.
//
// Functions report every error as a Status or a Result. SqlError is the decoded form, for code that builds an error, inspects its
// SQLSTATE, or writes it to a client. ToStatus and FromStatus convert between the two.
//
// Thread: values.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "common/base/status.h"

namespace tusk::sql {

// Codes of PostgreSQL 15, appendix A.
namespace sqlstate {
inline constexpr std::string_view kSyntaxError = "42601", kUndefinedTable = "42P01", kUndefinedColumn = "42703",
                                  kUndefinedFunction = "42883", kUndefinedObject = "42704", kUndefinedSchema = "3F000",
                                  kUndefinedDatabase = "3D000", kUndefinedParameter = "42P02", kUndefinedCursor = "34000",
                                  kUndefinedStatement = "26000", kDuplicateTable = "42P07", kDuplicateColumn = "42701",
                                  kDuplicateObject = "42710", kDuplicateSchema = "42P06", kDuplicateCursor = "42P03",
                                  kDuplicateStatement = "42P05", kAmbiguousColumn = "42702", kAmbiguousFunction = "42725",
                                  kGroupingError = "42803", kDatatypeMismatch = "42804", kCannotCoerce = "42846",
                                  kIndeterminateDatatype = "42P18", kWrongObjectType = "42809", kInvalidTableDefinition = "42P16",
                                  kInvalidText = "22P02", kNumberOutOfRange = "22003", kDivisionByZero = "22012",
                                  kStringTooLong = "22001", kInvalidDatetime = "22007", kDatetimeOutOfRange = "22008",
                                  kInvalidParameter = "22023", kBadCopyFormat = "22P04", kBadEncoding = "22021",
                                  kCardinality = "21000", kNotNull = "23502", kCheck = "23514", kUnique = "23505",
                                  kDependentObjects = "2BP01", kFailedTransaction = "25P02", kActiveTransaction = "25001",
                                  kNoTransaction = "25P01", kReadOnly = "25006", kSerialization = "40001", kProtocol = "08P01",
                                  kWrongPassword = "28P01", kNotAllowed = "28000", kNoPermission = "42501", kDiskFull = "53100",
                                  kOutOfMemory = "53200", kTooManyConnections = "53300", kTooComplex = "54001",
                                  kTooManyColumns = "54011", kNotSupported = "0A000", kCancelled = "57014",
                                  kShuttingDown = "57P01", kCrashed = "57P02", kStarting = "57P03", kIo = "58030",
                                  kUndefinedFile = "58P01", kInternal = "XX000", kDataCorrupted = "XX001";
}  // namespace sqlstate

struct SqlError {
  std::string code;  // of sqlstate
  std::string message;
  std::string detail{}, hint{};
  size_t position = 0;  // in the statement's text, in characters from 1; 0: unknown
};

// Returns the error that ToStatus has encoded. Any other Status, such as one of the file system, gets the closest SQLSTATE.
SqlError FromStatus(const Status& status);
// Returns a kFailedPrecondition whose message encodes all parts of the error.
Status ToStatus(const SqlError& error);
// A shorthand for ToStatus, for an error without a detail or a position.
Status Refuse(std::string_view code, std::string message, std::string hint = {});

// Returns the Status with a readable sentence as its message, for users who are not SQL clients. The SQLSTATE is dropped.
Status ToPlainStatus(const Status& status);

// Encodes the error, without its position, as the text of an exception or of error(), in which form it passes through DuckDB.
std::string EncodeSqlError(const SqlError& error);
// Returns the error that the text contains, or nothing if the text has no encoded error.
std::optional<SqlError> DecodeSqlError(const std::string& text);

// Whether a read has failed without telling anything about its object, which may well exist and be intact.
bool IsReadFailure(const Status& status);

}  // namespace tusk::sql
