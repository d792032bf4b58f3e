#include "coordination/tree/command.h"

#include <algorithm>

namespace tusk::coordination {
namespace {

constexpr size_t kTimeBytes = 8;
constexpr uint64_t kMaxIdentities = 1000;

void EncodeOperation(const Operation& operation, ByteWriter* out) {
  out->Number(static_cast<uint64_t>(operation.kind));
  out->Text(operation.path);
  switch (operation.kind) {
    case OperationKind::kCreate:
      out->Signed(operation.mode);
      out->Signed(operation.ttl);
      out->Text(operation.acl);
      break;
    case OperationKind::kSetAcl: out->Text(operation.acl); [[fallthrough]];
    case OperationKind::kDelete:
    case OperationKind::kSetData:
    case OperationKind::kCheck: out->Signed(operation.version); break;
    case OperationKind::kFence: out->Signed(operation.epoch); break;
    case OperationKind::kPart:
      out->Signed(operation.epoch);
      out->Signed(operation.ttl);
      out->Text(operation.data);
      break;
  }
  if (operation.kind == OperationKind::kCreate || operation.kind == OperationKind::kSetData) {
    out->Number(operation.has_data ? 1 : 0);
    out->Text(operation.data);
  }
}

bool TakeInt32(ByteReader* in, int32_t* value) {
  const int64_t wide = in->Signed();
  *value = static_cast<int32_t>(wide);
  return *value == wide;
}

bool DecodeOperation(ByteReader* in, Operation* operation) {
  *operation = {};
  const uint64_t kind = in->Number();
  if (kind > static_cast<uint64_t>(OperationKind::kPart)) return false;
  operation->kind = static_cast<OperationKind>(kind);
  operation->path = in->Text();
  if (operation->kind == OperationKind::kCreate) {
    if (!TakeInt32(in, &operation->mode)) return false;
    operation->ttl = in->Signed();
    operation->acl = in->Text();
  } else if (operation->kind == OperationKind::kFence) {
    operation->epoch = in->Signed();
  } else if (operation->kind == OperationKind::kPart) {
    operation->epoch = in->Signed();
    operation->ttl = in->Signed();
    operation->data = in->Text();
  } else {
    if (operation->kind == OperationKind::kSetAcl) operation->acl = in->Text();
    if (!TakeInt32(in, &operation->version)) return false;
  }
  if (operation->kind == OperationKind::kCreate || operation->kind == OperationKind::kSetData) {
    const uint64_t has_data = in->Number();
    operation->has_data = has_data == 1;
    operation->data = in->Text();
    if (has_data > 1 || (has_data == 0 && !operation->data.empty())) return false;
  }
  return in->ok();
}

}  // namespace

void Encode(const ElectionRecord& note, ByteWriter* out) {
  out->Number(note.term);
  out->Text(note.leader);
  out->Text(note.previous);
  out->Number(static_cast<uint64_t>(note.reason));
  out->Signed(note.silent_ms);
}

bool Decode(ByteReader* in, ElectionRecord* note) {
  note->term = in->Number();
  note->leader = in->Text();
  note->previous = in->Text();
  const uint64_t reason = in->Number();
  note->reason = static_cast<LeaderReason>(reason);
  note->silent_ms = in->Signed();
  return in->ok() && reason <= static_cast<uint64_t>(LeaderReason::kAlone);
}

void Encode(std::span<const Operation> operations, ByteWriter* out) {
  out->Number(operations.size());
  for (const Operation& operation : operations) EncodeOperation(operation, out);
}

bool Decode(ByteReader* in, std::vector<Operation>* operations) {
  const uint64_t count = in->Number();
  if (count > in->left()) return false;
  operations->clear();
  for (uint64_t i = 0; i < count; ++i) {
    if (!DecodeOperation(in, &operations->emplace_back())) return false;
  }
  return in->ok();
}

void Encode(const Command& command, ByteWriter* out) {
  PutBigEndian(static_cast<uint64_t>(command.time_ms), out->Extend(kTimeBytes));
  out->Number(static_cast<uint64_t>(command.kind));
  out->Signed(command.session);
  out->Number(command.server);
  out->Number(command.request);
  switch (command.kind) {
    case CommandKind::kChange:
    case CommandKind::kMulti:
    case CommandKind::kReap:
      out->Number(command.caller.size());
      for (const Identity& identity : command.caller) {
        out->Text(identity.scheme);
        out->Text(identity.id);
      }
      Encode(command.operations, out);
      if (command.number == 0) break;
      out->Number(command.number);
      out->Number(command.acknowledged);
      break;
    case CommandKind::kOpenSession:
    case CommandKind::kAttachSession:
      out->Bytes({command.password.data(), command.password.size()});
      out->Signed(command.timeout_ms);
      if (!command.caller.empty()) out->Text(command.caller.front().id);
      break;
    case CommandKind::kCloseSession: out->Number(static_cast<uint64_t>(command.reason)); break;
    case CommandKind::kNoteLeader: Encode(command.note, out); break;
    case CommandKind::kNoteState:
      out->Number(command.state.version);
      out->Number(command.state.member);
      out->Number(command.state.index);
      out->Number(command.state.digest);
      break;
  }
}

bool Decode(std::string_view bytes, Command* command) {
  if (bytes.size() < kTimeBytes) return false;
  command->time_ms = static_cast<int64_t>(BigEndian(bytes));
  ByteReader in(bytes.substr(kTimeBytes));
  const uint64_t kind = in.Number();
  command->kind = static_cast<CommandKind>(kind);
  command->session = in.Signed();
  command->server = in.Number();
  command->request = in.Number();
  switch (kind) {
    case static_cast<uint64_t>(CommandKind::kChange):
    case static_cast<uint64_t>(CommandKind::kMulti):
    case static_cast<uint64_t>(CommandKind::kReap): {
      const uint64_t identities = in.Number();
      if (identities > std::min<uint64_t>(kMaxIdentities, in.left())) return false;
      command->caller.resize(identities);
      for (Identity& identity : command->caller) {
        identity.scheme = in.Text();
        identity.id = in.Text();
      }
      if (!Decode(&in, &command->operations)) return false;
      if (kind == static_cast<uint64_t>(CommandKind::kChange) && command->operations.size() != 1) return false;
      command->number = command->acknowledged = 0;
      if (in.left() == 0) break;
      command->number = in.Number();
      command->acknowledged = in.Number();
      if (command->number == 0) return false;
      break;
    }
    case static_cast<uint64_t>(CommandKind::kOpenSession):
    case static_cast<uint64_t>(CommandKind::kAttachSession): {
      const std::string_view password = in.Rest().substr(0, command->password.size());
      if (!in.Skip(command->password.size())) return false;
      std::copy(password.begin(), password.end(), command->password.begin());
      if (!TakeInt32(&in, &command->timeout_ms)) return false;
      command->caller.clear();
      if (in.left() > 0) command->caller.push_back({"ip", std::string(in.Text())});
      break;
    }
    case static_cast<uint64_t>(CommandKind::kCloseSession): {
      const uint64_t reason = in.Number();
      if (reason > static_cast<uint64_t>(CloseReason::kExpired)) return false;
      command->reason = static_cast<CloseReason>(reason);
      break;
    }
    case static_cast<uint64_t>(CommandKind::kNoteLeader):
      if (!Decode(&in, &command->note)) return false;
      break;
    case static_cast<uint64_t>(CommandKind::kNoteState):
      command->state.version = in.Number();
      command->state.member = in.Number();
      command->state.index = in.Number();
      command->state.digest = in.Number();
      break;
    default: return false;
  }
  return in.AtEnd();
}

void StampTime(int64_t time_ms, std::span<std::byte> encoded) {
  PutBigEndian(static_cast<uint64_t>(time_ms), reinterpret_cast<char*>(encoded.data()));
}

}  // namespace tusk::coordination
