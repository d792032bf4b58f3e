#include "dfs/namenode/audit/audit_record.h"

#include <array>
#include <cstdio>

#include "common/base/json_writer.h"
#include "common/observe/log_record.h"
#include "dfs/protocol/acl.h"

namespace tusk::dfs::namenode {
namespace {

// "2026-03-01T12:00:00.123Z", until the next call. Most records have the second of the one before.
std::string_view AuditTimeText(int64_t wall_ms) {
  thread_local int64_t second = INT64_MIN;
  thread_local std::string text;
  if (wall_ms / 1000 != second) {
    second = wall_ms / 1000;
    text = observe::FormatUtc(second * 1'000'000).substr(0, 19) + ".000Z";
  }
  const auto digit = [&](int64_t tenths) { return static_cast<char>('0' + wall_ms / tenths % 10); };
  text[20] = digit(100);
  text[21] = digit(10);
  text[22] = digit(1);
  return text;
}

std::string Octal(int32_t mode) {
  if (mode == AuditRecord::kNoMode) return {};
  std::array<char, 16> text{};
  std::snprintf(text.data(), text.size(), "%04o", static_cast<unsigned>(mode));
  return text.data();
}

// Tabs divide the fields and line ends the records.
void AppendField(std::string_view name, std::string_view value, std::string* out) {
  out->append("\t").append(name).push_back('=');
  if (value.empty()) out->append("null");
  for (const char c : value) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte >= 0x20 && byte != 0x7f) {
      out->push_back(c);
    } else {
      std::array<char, 8> escaped{};
      std::snprintf(escaped.data(), escaped.size(), "\\u%04x", byte);
      out->append(escaped.data());
    }
  }
}

}  // namespace

void AppendJson(const AuditRecord& record, std::string* out) {
  JsonWriter json(out);
  json.Object([&] {
    json.AddUnlessEmpty("ts", AuditTimeText(record.wall_ms), "user", record.user, "real_user", record.real_user);
    json.AddUnlessEmpty("ip", record.ip, "via", record.via);
    json.AddUnlessEmpty("cmd", record.cmd, "src", record.src, "dst", record.dst, "inode", record.inode);
    json.AddUnlessEmpty("permission", Octal(record.mode), "allowed", record.result != Code::kPermissionDenied);
    json.AddUnlessEmpty("result", CodeName(record.result));
    json.Add("us", record.took_us);
    json.AddUnlessEmpty("request", record.trace);
  });
  out->push_back('\n');
}

void AppendHdfs(const AuditRecord& record, std::string* out) {
  const bool denied = record.result == Code::kPermissionDenied;
  if (record.result != Code::kOk && !denied) return;
  const std::string_view time = AuditTimeText(record.wall_ms);
  out->append(time.substr(0, 10)).append(" ").append(time.substr(11, 8)).append(",").append(time.substr(20, 3));
  out->append(" INFO FSNamesystem.audit: allowed=").append(denied ? "false" : "true");
  const std::string proxy = record.real_user.empty() ? "" : " (auth:PROXY) via " + std::string(record.real_user);
  AppendField("ugi", std::string(record.user) + proxy + " (auth:SIMPLE)", out);
  AppendField("ip", "/" + std::string(record.ip), out);
  AppendField("cmd", record.cmd, out);
  AppendField("src", record.src, out);
  AppendField("dst", record.dst, out);
  AppendField("perm", record.mode == AuditRecord::kNoMode ? "" : PermissionText(static_cast<uint16_t>(record.mode)), out);
  out->append("\tproto=").append(record.via.empty() ? "rpc" : "webhdfs");
  // The address above is what a gateway says of its client; this one is known.
  if (!record.via.empty()) AppendField("via", "/" + std::string(record.via), out);
  out->push_back('\n');
}

}  // namespace tusk::dfs::namenode
