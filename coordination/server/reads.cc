// A value above coordination.max_request is answered with MarshallingError: Java's client takes a longer answer for a broken
// connection, and would connect again for ever.
#include "coordination/server/reads.h"

#include <algorithm>
#include <vector>

#include "coordination/server/jute.h"
#include "coordination/server/replies.h"

namespace tusk::coordination {
namespace {

constexpr size_t kMinTextBytes = 4;

ZError FindReadable(const Reader& reader, std::string_view path, int32_t permissions, NodeNumber* number) {
  *number = reader.tree.Find(path);
  if (*number == kNoNode) return ZError::kNoNode;
  return Allows(reader.tree.AclOf(*number), reader.caller, permissions) ? ZError::kOk : ZError::kNoAuth;
}

ZError Exists(const Reader& reader, JuteReader* in, JuteWriter* out) {
  const std::string_view path = in->Text().value_or("");
  const bool watch = in->Bool();
  if (!in->ok()) return ZError::kMarshalling;
  if (path.find('\0') != std::string_view::npos) return ZError::kBadArguments;
  NodeNumber number = kNoNode;
  const ZError error = FindReadable(reader, path, kRead, &number);
  if (watch && error != ZError::kNoAuth) reader.watches.Add(reader.watcher, path, kDataWatch);  // of a node that may come, too
  if (error == ZError::kOk) WriteStat(reader.tree.nodes().StatOf(number), out);
  return error;
}

ZError GetData(const Reader& reader, JuteReader* in, JuteWriter* out) {
  const std::string_view path = in->Text().value_or("");
  const bool watch = in->Bool();
  if (!in->ok()) return ZError::kMarshalling;
  NodeNumber number = kNoNode;
  if (const ZError error = FindReadable(reader, path, kRead, &number); error != ZError::kOk) return error;
  const Node& node = reader.tree.nodes()[number];
  if (node.data_size > reader.max_bytes) return ZError::kMarshalling;
  if (watch) reader.watches.Add(reader.watcher, path, kDataWatch);
  if (node.has_data) {
    out->Text(node.data());
  } else {
    out->Null();
  }
  WriteStat(reader.tree.nodes().StatOf(number), out);
  return ZError::kOk;
}

ZError GetChildren(const Reader& reader, bool with_stat, JuteReader* in, JuteWriter* out) {
  const std::string_view path = in->Text().value_or("");
  const bool watch = in->Bool();
  if (!in->ok()) return ZError::kMarshalling;
  NodeNumber number = kNoNode;
  if (const ZError error = FindReadable(reader, path, kRead, &number); error != ZError::kOk) return error;
  if (watch) reader.watches.Add(reader.watcher, path, kChildWatch);
  const NodeStore& nodes = reader.tree.nodes();
  out->Int(static_cast<int32_t>(nodes.Rare(number).children));
  nodes.ForEachChild(number, [&](NodeNumber child) { out->Text(nodes[child].name()); });
  if (with_stat) WriteStat(nodes.StatOf(number), out);
  return ZError::kOk;
}

ZError GetAcl(const Reader& reader, JuteReader* in, JuteWriter* out) {
  const std::string_view path = in->Text().value_or("");
  if (!in->ok()) return ZError::kMarshalling;
  NodeNumber number = kNoNode;
  if (const ZError error = FindReadable(reader, path, kRead | kAdmin, &number); error != ZError::kOk) return error;
  const Acl& acl = reader.tree.AclOf(number);
  WriteAcl(acl, !Allows(acl, reader.caller, kAdmin), out);
  WriteStat(reader.tree.nodes().StatOf(number), out);
  return ZError::kOk;
}

ZError GetAllChildrenNumber(const Reader& reader, JuteReader* in, JuteWriter* out) {
  const std::string_view path = in->Text().value_or("");
  if (!in->ok()) return ZError::kMarshalling;
  NodeNumber number = kNoNode;
  if (const ZError error = FindReadable(reader, path, kRead, &number); error != ZError::kOk) return error;
  int32_t count = -1;  // without itself
  for (std::vector<NodeNumber> open = {number}; !open.empty(); ++count) {
    const NodeNumber next = open.back();
    open.pop_back();
    reader.tree.nodes().ForEachChild(next, [&](NodeNumber child) { open.push_back(child); });
  }
  out->Int(count);
  return ZError::kOk;
}

ZError GetEphemerals(const Reader& reader, JuteReader* in, JuteWriter* out) {
  const std::string_view prefix = in->Text().value_or("");
  if (!in->ok()) return ZError::kMarshalling;
  std::vector<std::string> paths;
  if (const Session* const session = reader.tree.FindSession(reader.session)) {
    for (const NodeNumber number : session->ephemerals) {
      std::string path = reader.tree.nodes().PathOf(number);
      if (path.starts_with(prefix)) paths.push_back(std::move(path));
    }
  }
  out->Int(static_cast<int32_t>(paths.size()));
  for (const std::string& path : paths) out->Text(path);
  return ZError::kOk;
}

ZError AddWatch(const Reader& reader, JuteReader* in, JuteWriter* out) {
  const std::string_view path = in->Text().value_or("");
  const int32_t mode = in->Int();
  if (!in->ok()) return ZError::kMarshalling;
  if (mode != 0 && mode != 1) return ZError::kBadArguments;
  reader.watches.Add(reader.watcher, path, mode == 0 ? kPersistentWatch : kRecursiveWatch);
  out->Int(0);
  return ZError::kOk;
}

ZError ChangeWatches(const Reader& reader, bool remove, JuteReader* in) {
  static constexpr uint8_t kKinds[] = {0, kChildWatch, kDataWatch, kAnyWatch, kPersistentWatch, kRecursiveWatch};
  const std::string_view path = in->Text().value_or("");
  const int32_t type = in->Int();
  if (!in->ok()) return ZError::kMarshalling;
  if (type < 1 || type >= static_cast<int32_t>(std::size(kKinds))) return ZError::kBadArguments;
  const bool there =
      remove ? reader.watches.Remove(reader.watcher, path, kKinds[type]) : reader.watches.Has(reader.watcher, path, kKinds[type]);
  return there ? ZError::kOk : ZError::kNoWatcher;
}

void WriteWhoAmI(const Reader& reader, JuteWriter* out) {
  out->Int(static_cast<int32_t>(reader.caller.size()));
  for (const Identity& identity : reader.caller) {
    out->Text(identity.scheme);
    out->Text(identity.scheme == "digest" ? identity.id.substr(0, identity.id.find(':')) : identity.id);
  }
}

// Each part has an answer or an error of its own.
ZError MultiRead(const Reader& reader, JuteReader* in, std::string* out) {
  JuteWriter writer(out);
  const size_t empty = out->size();
  for (;;) {
    if (out->size() - empty > reader.max_bytes) return ZError::kMarshalling;
    const auto type = static_cast<OpCode>(in->Int());
    const bool done = in->Bool();
    in->Int();
    if (!in->ok()) return ZError::kMarshalling;
    if (done) break;
    if (type != OpCode::kGetData && type != OpCode::kGetChildren) return ZError::kMarshalling;
    const size_t begin = out->size();
    writer.Int(static_cast<int32_t>(type));
    writer.Bool(false);
    writer.Int(0);
    const ZError error = type == OpCode::kGetData ? GetData(reader, in, &writer) : GetChildren(reader, false, in, &writer);
    if (error == ZError::kMarshalling) return error;
    if (error == ZError::kOk) continue;
    out->resize(begin);
    writer.Int(-1);
    writer.Bool(false);
    writer.Int(static_cast<int32_t>(error));
    writer.Int(static_cast<int32_t>(error));
  }
  writer.Int(-1);
  writer.Bool(true);
  writer.Int(-1);
  return ZError::kOk;
}

// A client is back and tells what it watched and what it has seen: what it missed it hears now, the rest is watched again.
ZError SetWatches(const Reader& reader, bool persistent_too, JuteReader* in, std::string* out) {
  const int64_t seen = in->Long();
  const NodeStore& nodes = reader.tree.nodes();
  const auto missed = [&](ChangeKind kind, std::string_view path, NodeNumber number) {
    if (number != kNoNode && !Allows(reader.tree.AclOf(number), reader.caller, kRead)) return;
    WriteEvent(kind, path, out);
  };
  const auto for_each = [&](const auto& visit) {
    for (size_t left = in->Count(kMinTextBytes); left > 0; --left) {
      const std::string_view path = in->Text().value_or("");
      if (in->ok()) visit(path, reader.tree.Find(path));
    }
  };
  for_each([&](std::string_view path, NodeNumber number) {
    if (number == kNoNode) return missed(ChangeKind::kDeleted, path, number);
    if (nodes[number].mzxid > seen) return missed(ChangeKind::kDataChanged, path, number);
    reader.watches.Add(reader.watcher, path, kDataWatch);
  });
  for_each([&](std::string_view path, NodeNumber number) {
    if (number != kNoNode) return missed(ChangeKind::kCreated, path, number);
    reader.watches.Add(reader.watcher, path, kDataWatch);
  });
  for_each([&](std::string_view path, NodeNumber number) {
    if (number == kNoNode) return missed(ChangeKind::kDeleted, path, number);
    if (nodes.StatOf(number).pzxid > seen) return missed(ChangeKind::kChildrenChanged, path, number);
    reader.watches.Add(reader.watcher, path, kChildWatch);
  });
  if (persistent_too) {
    for_each([&](std::string_view path, NodeNumber) { reader.watches.Add(reader.watcher, path, kPersistentWatch); });
    for_each([&](std::string_view path, NodeNumber) { reader.watches.Add(reader.watcher, path, kRecursiveWatch); });
  }
  return in->ok() ? ZError::kOk : ZError::kMarshalling;
}

}  // namespace

ZError AnswerRead(const Reader& reader, int32_t xid, OpCode code, std::string_view body, std::string* out) {
  JuteReader in(body);
  if (code == OpCode::kSetWatches || code == OpCode::kSetWatches2) {
    const ZError error = SetWatches(reader, code == OpCode::kSetWatches2, &in, out);
    Reply(xid, reader.zxid, out).Finish(error);
    return error;
  }
  Reply reply(xid, reader.zxid, out);
  ZError error = ZError::kOk;
  switch (code) {
    case OpCode::kExists: error = Exists(reader, &in, &reply.body()); break;
    case OpCode::kGetData: error = GetData(reader, &in, &reply.body()); break;
    case OpCode::kGetChildren: error = GetChildren(reader, false, &in, &reply.body()); break;
    case OpCode::kGetChildren2: error = GetChildren(reader, true, &in, &reply.body()); break;
    case OpCode::kGetAcl: error = GetAcl(reader, &in, &reply.body()); break;
    case OpCode::kGetAllChildrenNumber: error = GetAllChildrenNumber(reader, &in, &reply.body()); break;
    case OpCode::kGetEphemerals: error = GetEphemerals(reader, &in, &reply.body()); break;
    case OpCode::kAddWatch: error = AddWatch(reader, &in, &reply.body()); break;
    case OpCode::kCheckWatches: error = ChangeWatches(reader, false, &in); break;
    case OpCode::kRemoveWatches: error = ChangeWatches(reader, true, &in); break;
    case OpCode::kWhoAmI: WriteWhoAmI(reader, &reply.body()); break;
    case OpCode::kSasl: reply.body().Null(); break;  // no mechanism: clients know that they are refused
    case OpCode::kMultiRead: error = MultiRead(reader, &in, out); break;
    default: error = ZError::kUnimplemented; break;
  }
  reply.Finish(error);
  return error;
}

}  // namespace tusk::coordination
