// One line of the audit log: who asked for what, from where, and how it ended.
//
//   {"ts":"2026-03-01T12:00:00.123Z","user":"ann","ip":"10.0.0.7","cmd":"rename","src":"/a","dst":"/b","allowed":true,
//    "result":"OK","us":184}                                                                               (on one line)
//   2026-03-01 12:00:00,123 INFO FSNamesystem.audit: allowed=true	ugi=ann (auth:SIMPLE)	ip=/10.0.0.7	cmd=rename
//   ...
//
// Invariants: one line for each record, whatever names and paths contain. Thread: pure functions and values.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/status.h"

namespace tusk::dfs::namenode {

struct AuditRecord {
  static constexpr int32_t kNoMode = -1;

  int64_t wall_ms = 0;        // when it ended, since 1970
  uint32_t took_us = 0;       // from the request's arrival to its reply
  uint32_t trace = 0;         // the request id of the channel's frame; 0: none
  uint64_t inode = 0;         // of requests that name a file by it; 0: none
  int32_t mode = kNoMode;     // permission bits that were asked for
  Code result = Code::kOk;    // kPermissionDenied: not allowed
  std::string_view cmd = {};  // constant text: HDFS's names where it has one
  std::string_view user = {};
  std::string_view ip = {};   // of whom it was done for
  std::string_view via = {};  // of the gateway that asked for them; empty: they asked themselves
  std::string_view src = {};
  std::string_view dst = {};
  std::string_view real_user = {};  // the proxy user who acted for `user`
};

void AppendJson(const AuditRecord& record, std::string* out);
// As HDFS writes it, and for the same requests: those that were carried out, and those that were not allowed.
void AppendHdfs(const AuditRecord& record, std::string* out);

}  // namespace tusk::dfs::namenode
