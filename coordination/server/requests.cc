#include "coordination/server/requests.h"

#include "coordination/server/jute.h"
#include "coordination/tree/acl.h"

namespace tusk::coordination {
namespace {

constexpr size_t kMinAclBytes = 12;  // permissions and two lengths

void ReadData(JuteReader* in, Operation* operation) {
  const auto data = in->Text();
  operation->has_data = data.has_value();
  operation->data = data.value_or("");
}

// One operation, alone or in a multi. False: not one that changes or checks a node.
bool ReadOperation(OpCode code, JuteReader* in, Operation* operation, std::string* acl) {
  operation->path = in->Text().value_or("");
  switch (code) {
    case OpCode::kCreate:
    case OpCode::kCreate2:
    case OpCode::kCreateContainer:
    case OpCode::kCreateTtl:
      operation->kind = OperationKind::kCreate;
      ReadData(in, operation);
      *acl = EncodeAcl(ReadAcl(in));
      operation->mode = in->Int();
      if (code == OpCode::kCreateTtl) operation->ttl = in->Long();
      // As in ZooKeeper: a time to live needs a mode that has one. Lock-delays are not of its protocol.
      if (operation->ttl >= 0 && !IsTtl(static_cast<CreateMode>(operation->mode))) operation->mode = -1;
      return true;
    case OpCode::kDelete:
      operation->kind = OperationKind::kDelete;
      operation->version = in->Int();
      return true;
    case OpCode::kSetData:
      operation->kind = OperationKind::kSetData;
      ReadData(in, operation);
      operation->version = in->Int();
      return true;
    case OpCode::kSetAcl:
      operation->kind = OperationKind::kSetAcl;
      *acl = EncodeAcl(ReadAcl(in));
      operation->version = in->Int();
      return true;
    case OpCode::kCheck:
      operation->kind = OperationKind::kCheck;
      operation->version = in->Int();
      return true;
    default: return false;
  }
}

}  // namespace

Acl ReadAcl(JuteReader* in) {
  Acl acl;
  for (size_t left = in->Count(kMinAclBytes); left > 0 && in->ok(); --left) {
    const int32_t permissions = in->Int();
    const auto scheme = in->Text(), id = in->Text();
    acl.push_back({permissions, {std::string(scheme.value_or("")), std::string(id.value_or(""))}});
  }
  return acl;
}

bool ReadConnectRequest(std::string_view frame, ConnectRequest* request) {
  JuteReader in(frame);
  request->protocol_version = in.Int();
  request->last_zxid = in.Long();
  request->timeout_ms = in.Int();
  request->session = in.Long();
  request->password = in.Text().value_or("");
  request->has_read_only = in.left() > 0;
  if (request->has_read_only) request->read_only = in.Bool();
  return in.ok();
}

bool ReadReconfigRequest(std::string_view body, ReconfigRequest* request) {
  JuteReader in(body);
  request->joining = in.Text().value_or("");
  request->leaving = in.Text().value_or("");
  request->all = in.Text().value_or("");
  request->version = in.Long();
  return in.ok();
}

bool IsWrite(OpCode code) {
  switch (code) {
    case OpCode::kCreate:
    case OpCode::kCreate2:
    case OpCode::kCreateContainer:
    case OpCode::kCreateTtl:
    case OpCode::kDelete:
    case OpCode::kSetData:
    case OpCode::kSetAcl:
    case OpCode::kCheck:
    case OpCode::kMulti:
    case OpCode::kCloseSession: return true;
    default: return false;
  }
}

ZError ReadWrite(OpCode code, std::string_view body, WriteRequest* request) {
  JuteReader in(body);
  request->operations.clear();
  request->codes.clear();
  request->acls.clear();
  const auto read_one = [&](OpCode one) {
    std::string acl;
    const bool known = ReadOperation(one, &in, &request->operations.emplace_back(), &acl);
    request->codes.push_back(one);
    request->acls.push_back(std::move(acl));
    return known && in.ok();
  };
  if (code != OpCode::kMulti) {
    if (!read_one(code)) return ZError::kMarshalling;
  } else {
    for (;;) {
      const auto type = static_cast<OpCode>(in.Int());
      const bool done = in.Bool();
      in.Int();  // an error code, of answers
      if (!in.ok()) return ZError::kMarshalling;
      if (done) break;
      // A multi cannot change ACLs: ZooKeeper's clients have no such call.
      if (type == OpCode::kSetAcl || !read_one(type)) return ZError::kMarshalling;
    }
  }
  for (size_t i = 0; i < request->operations.size(); ++i) request->operations[i].acl = request->acls[i];
  return ZError::kOk;
}

}  // namespace tusk::coordination
