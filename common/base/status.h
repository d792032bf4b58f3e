// The outcome of an operation: success, or a code a program can act on and one sentence a person can act on.
//
// A message says what was tried, on what, what was found and what to do next:
//   "cannot create /a/b: /a is a file, not a directory; choose another path".
// Thread: a value; no shared state.
#pragma once

#include <cstdint>
#include <ostream>
#include <string>
#include <string_view>
#include <utility>

namespace tusk {

// Codes cross the wire (rpc Error.code) and appear in documents: append only, never renumber.
enum class Code : uint16_t {
  kOk = 0,
  kInvalidArgument = 1,  // the request can never succeed as written
  kNotFound = 2,         // file, block, job ... does not exist
  kAlreadyExists = 3,
  kNotADirectory = 4,
  kIsADirectory = 5,
  kNotEmpty = 6,
  kPermissionDenied = 7,
  kFailedPrecondition = 8,  // right request, wrong state (a file is being written, a job has ended)
  kResourceExhausted = 9,   // a limit or a full queue
  kNoSpace = 10,            // a full disk, or no DataNode with room
  kUnavailable = 11,        // the peer cannot be reached or is starting: may be retried
  kDeadlineExceeded = 12,   // the time ran out; whether the operation happened is unknown
  kCancelled = 13,
  kAborted = 14,     // lost a race (a newer generation, another attempt committed)
  kCorruption = 15,  // bytes do not match their checksum, or a format is broken
  kIoError = 16,
  kNotLeader = 17,
  kStaleEpoch = 18,  // fenced: the sender's epoch is older than one already obeyed
  kSafeMode = 19,
  kLeaseConflict = 20,  // another client is writing the file
  kUnimplemented = 21,  // unknown method or version
  kInternal = 22,       // a bug
  kQuotaExceeded = 23,  // more names or bytes than a directory may have
};

inline constexpr Code kLastCode = Code::kQuotaExceeded;

// The name used in logs and JSON, e.g. "NOT_FOUND".
std::string_view CodeName(Code code);

// Tells apart failures of one code that a program treats differently. Reasons cross the wire and are stored: append only. A
// process that does not know a reason treats it like kNone.
enum class Reason : uint8_t {
  kNone = 0,
  kAskAgain = 1,      // kUnavailable: the same server will soon have the answer
  kGroupLookup = 2,   // kUnavailable: likewise, once it knows the caller's groups
  kRevokedToken = 3,  // kPermissionDenied: a newer token of the same user would do
  kTargetExists = 4,  // kAlreadyExists: the subject is the target of a step of RenameAll
  kFileOnPath = 5,    // kNotADirectory: the subject is a path that leads through a file
  kInvalidName = 6,   // kInvalidArgument
  kNameTooLong = 7,   // kInvalidArgument
  kReadOnlySnapshot = 8,
  kNoSuchSnapshot = 9,
  kHasSnapshots = 10,
  kNoSuchAttribute = 11,
  kSpaceQuota = 12,            // kQuotaExceeded: of bytes, not of names
  kRecoveryInProgress = 13,    // the file's last block is being recovered
  kTooFewDataNodes = 14,       // kUnavailable: more may yet register
  kAwaitingBlockReports = 15,  // kSafeMode: it ends by itself
  kEnteredByOperator = 16,     // kSafeMode
  kOlderDirectory = 17,        // kSafeMode: an operator must confirm the NameNode's directory
};

// The message lies apart, so that success, which nearly every function passes on, costs two words and no code of std::string.
class [[nodiscard]] Status {
 public:
  Status() = default;  // success
  Status(Code code, std::string message);
  Status(Code code, Reason reason, std::string message, std::string subject = {});
  Status(const Status& other) : code_(other.code_), details_(other.details_ == nullptr ? nullptr : Copy(other.details_)) {}
  Status(Status&& other) noexcept : code_(other.code_), details_(other.details_) { other.details_ = nullptr; }
  Status& operator=(const Status& other) { return *this = Status(other); }
  Status& operator=(Status&& other) noexcept {
    code_ = other.code_;
    const Details* const taken = std::exchange(other.details_, nullptr);
    if (details_ != nullptr) Free(details_);
    details_ = taken;
    return *this;
  }
  ~Status() {
    if (details_ != nullptr) Free(details_);
  }

  bool ok() const { return code_ == Code::kOk; }
  Code code() const { return code_; }
  const std::string& message() const noexcept;
  Reason reason() const noexcept;
  // What the reason is about, if the reason says so.
  const std::string& subject() const noexcept;

  // The same failure with `context: ` before the message, or with another message; success stays success.
  Status WithContext(std::string_view context) const;
  Status WithMessage(std::string message) const;

  // "NOT_FOUND: /a/b does not exist".
  std::string ToString() const;

  // Compares the code and the message.
  bool operator==(const Status& other) const;

 private:
  struct Details;
  static const Details* Copy(const Details* details);
  static void Free(const Details* details) noexcept;

  Code code_ = Code::kOk;
  const Details* details_ = nullptr;  // owned; null: empty
};

inline Status OkStatus() { return {}; }
Status InvalidArgument(std::string message);
Status NotFound(std::string message);
Status AlreadyExists(std::string message);
Status FailedPrecondition(std::string message);
Status ResourceExhausted(std::string message);
Status Unavailable(std::string message);
// kUnavailable with kAskAgain. The message should end with "ask again", by which clients of 0.2.0 know it.
Status AskAgain(std::string message);
Status DeadlineExceeded(std::string message);
Status Cancelled(std::string message);
Status Aborted(std::string message);
Status Corruption(std::string message);
Status IoError(std::string message);
Status Internal(std::string message);

// From errno: ENOENT becomes kNotFound, ENOSPC and EDQUOT kNoSpace, EACCES kPermissionDenied, ECONNREFUSED kUnavailable, and so
// on; the message is "`what`: `strerror`".
Status FromErrno(int error, std::string_view what);

// True for codes where the same request may succeed later without change: kUnavailable, kSafeMode, kNotLeader.
bool IsRetryable(Code code);

inline std::ostream& operator<<(std::ostream& out, const Status& status) { return out << status.ToString(); }

}  // namespace tusk
