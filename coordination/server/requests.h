// What ZooKeeper's clients ask for, read from their frames.
//
// Source: zookeeper.jute and ZooDefs.OpCode of ZooKeeper 3.8 and 3.9.
// Errors: kMarshalling for a body that is too short, has a negative length or an unknown operation in a multi.
// Thread: pure functions; what is read points into the frame.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "coordination/server/jute.h"
#include "coordination/tree/acl.h"
#include "coordination/tree/types.h"

namespace tusk::coordination {

enum class OpCode : int32_t {
  kCloseSession = -11,
  kCreateSession = -10,  // by the first frame, which has no code
  kCreate = 1,
  kDelete = 2,
  kExists = 3,
  kGetData = 4,
  kSetData = 5,
  kGetAcl = 6,
  kSetAcl = 7,
  kGetChildren = 8,
  kSync = 9,
  kPing = 11,
  kGetChildren2 = 12,
  kCheck = 13,
  kMulti = 14,
  kCreate2 = 15,
  kReconfig = 16,
  kCheckWatches = 17,
  kRemoveWatches = 18,
  kCreateContainer = 19,
  kCreateTtl = 21,
  kMultiRead = 22,
  kAuth = 100,
  kSetWatches = 101,
  kSasl = 102,
  kGetEphemerals = 103,
  kGetAllChildrenNumber = 104,
  kSetWatches2 = 105,
  kAddWatch = 106,
  kWhoAmI = 107,
};

struct ConnectRequest {
  int32_t protocol_version = 0;
  int64_t last_zxid = 0;
  int32_t timeout_ms = 0;
  SessionId session = 0;
  std::string_view password;
  bool has_read_only = false;  // older clients neither send it nor expect it
  bool read_only = false;
};
bool ReadConnectRequest(std::string_view frame, ConnectRequest* request);

// Who shall be a server: changes to those who are, or all. Empty: nothing of this kind was sent.
struct ReconfigRequest {
  std::string joining;  // "server.4=10.0.0.4:2888:3888:participant;2181,server.5=..."
  std::string leaving;  // "2,3"
  std::string all;      // as joining
  int64_t version = -1;
};
bool ReadReconfigRequest(std::string_view body, ReconfigRequest* request);

// The caller checks `in` afterwards.
Acl ReadAcl(JuteReader* in);

// A change: its operations, and what clients call each, which decides the form of the answer. The ACLs' texts lie in `acls`.
struct WriteRequest {
  std::vector<Operation> operations;
  std::vector<OpCode> codes;
  std::vector<std::string> acls;
};
bool IsWrite(OpCode code);  // goes through the log
ZError ReadWrite(OpCode code, std::string_view body, WriteRequest* request);

}  // namespace tusk::coordination
