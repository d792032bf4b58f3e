// How the gateway and a worker process talk: PostgreSQL's messages as they are, and a few of our own.
//
// The gateway starts `tusk_sqlworker` with two Unix stream sockets, kDataFd and kControlFd, and TUSK_CONF in the environment. On both, a message
// is a type byte, a length of 4 bytes that includes itself (big-endian), and the body, as PostgreSQL's are. A worker serves one session at a time.
//
//   data, gateway -> worker    kAttach {attachment, SessionState}   before the first message of a session that is not attached yet;
//                              then the client's messages after its start packet, as they are (Q P B D E C H S F d c f)
//                              X, PostgreSQL's Terminate: the client has gone (a kCancel comes, too). The worker rolls back and forgets the
//                              session, and answers kSessionIdle, in which X counts as consumed; one that does not within 5 s is killed
//   data, worker -> gateway    kReady {}                            once: it can be used
//                              the server's messages, for the client, as they are
//                              kSessionIdle {attachment, consumed, SessionState}
//                                  after a ReadyForQuery, when nothing of the session is in the worker only. `consumed` counts the client's
//                                  messages since kAttach. If the gateway has sent no more, the worker is free; else it keeps the state, and the
//                                  worker, which goes on reading, sends another one later.
//                              kNeedsCompaction {schema, table, owner}     the table has many small files now
//                              kInvalidated {}                     the engine runs no more statements: the worker ends after this round
//                              kCommitting {}                      what comes now cannot be undone, so nobody may try it again until the answer
//   control, gateway -> worker kCancel {attachment}                 ends the statement that runs for it, if it still does; comes again each 20 ms
//                                                                   until ReadyForQuery, as it may overtake the statement
//                              kAnswer {text}                       to a question, in order
//   control, worker -> gateway kAskActivity {}                      answer: JSON, a list of sessions (see ActivityJson in the gateway)
//                              kAskCancel {process, end}            pg_cancel_backend: end 0, pg_terminate_backend: 1; answer: "t" or "f"
//                              kAskViews {}                        a continuous view is being created, so tusk_sqlviews must run; answer: ""
//                              kAskSubscriptions {}                a subscription is enabled, so tusk_sqlsubscriptions must run; answer: ""
//                              kAskLocks {"t" or "f"}              whether the session has or awaits advisory locks; answer: "f" if it may not
//                              kProgress {attachment, permille, rows}   while a statement runs
// Numbers in braces are those of ByteWriter (common/base/byte_codec.h: Number), a text or state at the end is the message's rest.
//
// When a worker dies, the gateway gives the session's last SessionState and the messages since then to another one, unless bytes have gone to the
// client, or kCommitting has come, or it has seen too many; then the client gets error 57P02 and goes on. Until kCommitting a statement has only written
// files that no log names.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tusk::sql::link {

inline constexpr int kDataFd = 3, kControlFd = 4;

enum Type : char {
  kAttach = 1,
  kReady = 2,
  kSessionIdle = 3,
  kCancel = 4,
  kAnswer = 5,
  kAskActivity = 6,
  kAskCancel = 7,
  kProgress = 8,
  kCommitting = 9,
  kNeedsCompaction = 10,
  kInvalidated = 11,
  kAskViews = 12,
  kAskSubscriptions = 13,
  kAskLocks = 14,
  // The gateway sends a Thrift message. The worker answers with one, or with an error as EncodeSqlError writes it.
  kMetastoreCall = 15,
  kMetastoreReply = 16,
  kMetastoreError = 17
};

// Each of these has a worker of its own, beyond sql.workers.
inline constexpr size_t kMaxSessionsWithLocks = 32;

// With this variable, tusk_sqlviews only moves the passwords that 0.3.0 has stored in definitions.
inline constexpr const char* kMovePasswords = "TUSK_SQL_MOVE_PASSWORDS";

// With this variable, tusk_sqlworker serves no session. It runs catalog::NarrowWarehouse, and exits.
inline constexpr const char* kNarrowsAccess = "TUSK_SQL_NARROWS_ACCESS";
// This variable tells tusk_sqlviews or tusk_sqlsubscriptions how its predecessor has ended, if that was unexpected.
inline constexpr const char* kLastViewProcessEnd = "TUSK_SQL_LAST_VIEW_PROCESS_END";

// Of a VACUUM that the gateway runs for kNeedsCompaction: it joins files where that is worth its cost, and gives way to others.
inline constexpr std::string_view kAutoCompactionOption = "upkeep";

inline constexpr size_t kMaxMessageBytes = 1u << 30;  // of one message; PostgreSQL's own limit for a field

}  // namespace tusk::sql::link
