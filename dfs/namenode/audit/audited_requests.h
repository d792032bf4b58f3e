// What the audit log says of each request: the name that its method has there (dfs/protocol/methods.h), and its path or file. Here
// is what some say beyond that, or under a name for each of their actions.
//
// Views point into the request; those of a list are valid until the next one is described. Thread: namespace loop.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "dfs/namenode/audit/audit_record.h"
#include "dfs/protocol/namenode.capnp.h"

namespace tusk::dfs::namenode {

namespace audited {

using Text = capnp::Text::Reader;

inline std::string_view View(Text text) { return {text.begin(), text.size()}; }

template <class Request>
void Refine(const Request&, AuditRecord&) {}

inline void Refine(const wire::RenameRequest::Reader& r, AuditRecord& record) {
  record.src = View(r.getFrom());
  record.dst = View(r.getTo());
}
inline void Refine(const wire::CreateSymlinkRequest::Reader& r, AuditRecord& record) { record.dst = View(r.getTarget()); }
inline void Refine(const wire::PublishRequest::Reader& r, AuditRecord& record) {
  record.src = View(r.getDeleteTree());
  record.dst = View(r.getDirectory());
}
inline void Refine(const wire::ConcatRequest::Reader& r, AuditRecord& record) {
  thread_local std::string sources;
  sources.clear();
  for (const Text source : r.getSources()) sources.append(sources.empty() ? "[" : ", ").append(source.begin(), source.size());
  record.src = sources.append("]");
  record.dst = View(r.getTarget());
}
template <class Request>
void NameRenames(const Request& r, AuditRecord& record) {
  thread_local std::string from, to;
  from.clear();
  to.clear();
  for (const auto step : r.getSteps()) {
    from.append(from.empty() ? "[" : ", ").append(View(step.getFrom()));
    to.append(to.empty() ? "[" : ", ").append(View(step.getTo()));
  }
  if constexpr (requires { r.getAttributes(); }) {
    // A path whose attributes change appears as a rename to itself, and a new or removed one as a rename from or to null.
    std::string_view last;
    for (const auto change : r.getAttributes()) {
      const std::string_view path(change.getPath().asChars().begin(), change.getPath().size());
      if (std::exchange(last, path) == path) continue;
      from.append(from.empty() ? "[" : ", ").append(path);
      to.append(to.empty() ? "[" : ", ").append(path);
    }
    for (const Text path : r.getDirectories()) {
      from.append(from.empty() ? "[null" : ", null");
      to.append(to.empty() ? "[" : ", ").append(View(path));
    }
    for (const Text path : r.getRemovals()) {
      from.append(from.empty() ? "[" : ", ").append(View(path));
      to.append(to.empty() ? "[null" : ", null");
    }
  }
  record.src = from.append("]");
  record.dst = to.append("]");
}
inline void Refine(const wire::RenameAllRequest::Reader& r, AuditRecord& record) { NameRenames(r, record); }
inline void Refine(const wire::AtomicChangeRequest::Reader& r, AuditRecord& record) { NameRenames(r, record); }
inline void Refine(const wire::SetAclRequest::Reader& r, AuditRecord& record) {
  using Change = wire::SetAclRequest::Change;
  switch (r.getChange()) {
    case Change::MODIFY: record.cmd = "modifyAclEntries"; break;
    case Change::REMOVE_ENTRIES: record.cmd = "removeAclEntries"; break;
    case Change::REMOVE_DEFAULT: record.cmd = "removeDefaultAcl"; break;
    case Change::REMOVE_ALL: record.cmd = "removeAcl"; break;
    default: break;
  }
}
inline void Refine(const wire::SetXattrRequest::Reader& r, AuditRecord& record) {
  if (r.getHow() == wire::SetXattrRequest::How::REMOVE) record.cmd = "removeXAttr";
}
inline void Refine(const wire::SetUserQuotaRequest::Reader& r, AuditRecord& record) { record.src = View(r.getUser()); }
inline void Refine(const wire::SnapshotRequest::Reader& r, AuditRecord& record) {
  using Action = wire::SnapshotRequest::Action;
  switch (r.getAction()) {
    case Action::ALLOW: record.cmd = "allowSnapshot"; break;
    case Action::DISALLOW: record.cmd = "disallowSnapshot"; break;
    case Action::CREATE: record.cmd = "createSnapshot"; break;
    case Action::RENAME: record.cmd = "renameSnapshot"; break;
    default: record.cmd = "deleteSnapshot"; break;
  }
  record.dst = View(r.getAction() == Action::RENAME ? r.getNewName() : r.getName());  // the snapshot
}
inline void Refine(const wire::StatRequest::Reader& r, AuditRecord& record) {
  if (r.getLink()) record.cmd = "getfilelinkinfo";
}
inline void Refine(const wire::ListVersionsRequest::Reader& r, AuditRecord& record) {
  if (r.getLimit() > 0) record.cmd = "listStatus";
  if (r.getReadLength() > 0) record.cmd = "open";
}
inline void Refine(const wire::GetXattrsRequest::Reader& r, AuditRecord& record) {
  if (r.getNamesOnly()) record.cmd = "listXAttrs";
}
inline void Refine(const wire::SettingsRequest::Reader& r, AuditRecord& record) {
  using Action = wire::SettingsRequest::Action;
  switch (r.getAction()) {
    case Action::SHOW: record.cmd = "settings_show"; break;
    case Action::SET: record.cmd = "settings_set"; break;
    case Action::UNSET: record.cmd = "settings_unset"; break;
    default: record.cmd = "settings_rollback"; break;
  }
  record.src = View(r.getName());
  record.dst = View(r.getValue());
}
inline void Refine(const wire::TellDataNodeRequest::Reader& r, AuditRecord& record) { record.src = View(r.getNode()); }
inline void Refine(const wire::NodeAdminRequest::Reader& r, AuditRecord& record) {
  using Action = wire::NodeAdminRequest::Action;
  const Action action = r.getAction();
  record.cmd = action == Action::DECOMMISSION ? "decommission" : action == Action::MAINTENANCE ? "maintenance" : "recommission";
  record.src = View(r.getNode());
}
inline void Refine(const wire::BalancerRequest::Reader& r, AuditRecord& record) {
  using Action = wire::BalancerRequest::Action;
  record.cmd = r.getAction() == Action::START   ? "balancer_start"
               : r.getAction() == Action::PAUSE ? "balancer_pause"
                                                : "balancer_status";
}
inline void Refine(const wire::SafeModeRequest::Reader& r, AuditRecord& record) {
  using Action = wire::SafeModeRequest::Action;
  record.cmd = r.getAction() == Action::ENTER   ? "safemode_enter"
               : r.getAction() == Action::LEAVE ? "safemode_leave"
                                                : "safemode_get";
}

}  // namespace audited

template <class Request>
AuditRecord Describe(std::string_view cmd, const Request& request) {
  AuditRecord record{.cmd = cmd};
  if constexpr (requires { request.getPath(); }) {
    record.src = audited::View(request.getPath());
  } else if constexpr (requires { request.getInode(); }) {
    record.inode = request.getInode();
  }
  if constexpr (requires { request.getMode(); }) record.mode = request.getMode();
  audited::Refine(request, record);
  return record;
}

}  // namespace tusk::dfs::namenode
